#include "features/care/concern.h"

#include "base/arena.h"

constexpr int ANSWER_WITHIN_S = 2 * DAY_S;

/* Returns the time from which the community worker is asked whether the resident is home from
 * hospital: CARE_STAY_DAYS after the stay was last reported, or at an earlier sign of a return. */
static instant find_question(const struct care_stay *stay)
{
    instant weekly_at = instant_of_day(stay->told_on + CARE_STAY_DAYS, 0);
    return stay->sign != CARE_SIGN_NONE && stay->sign_at < weekly_at ? stay->sign_at : weekly_at;
}

unsigned care_find_follow_ups(const struct care_standing *standing, instant now)
{
    const struct care_stay *stay = &standing->stay;
    bool is_asked = stay->since != 0 && (stay->sign != CARE_SIGN_NONE || standing->doubt_on != 0 ||
                                         now >= find_question(stay));
    bool may_be_back = standing->expected_on != 0 || (standing->doubt_on != 0 && stay->since == 0);
    bool may_have_left = standing->trip.leaves_on != 0 && stay->since == 0 &&
                         day_of_instant(now) >= standing->trip.leaves_on;
    if (standing->alert != CARE_CALM) {
        return 0;
    }
    return (standing->failed_on != 0 ? CARE_CONCERN_FAILED : 0U) |
           (is_asked ? CARE_CONCERN_HOSPITAL : 0U) | (may_be_back ? CARE_CONCERN_RETURN : 0U) |
           (may_have_left ? CARE_CONCERN_TRIP : 0U) |
           (standing->unkept_on != 0 ? CARE_CONCERN_UNKEPT : 0U);
}

unsigned care_find_concerns(const struct care_file *file, const struct care_standing *standing,
                            instant now)
{
    if (file->is_over) {
        return 0;
    }
    unsigned concerns = care_find_follow_ups(standing, now) & CARE_FOLLOW_UPS;
    if (day_of_instant(now) <= standing->failed_on + 1) {
        concerns &= ~(unsigned)CARE_CONCERN_FAILED;
    }
    /* After a care file is opened, the community worker has all of ANSWER_WITHIN_S to say whether
     * the resident is home from hospital, however long the stay has lasted, because nobody was
     * asked before. */
    bool is_new = now >= file->opened_at && now < file->opened_at + ANSWER_WITHIN_S;
    bool is_doubt_old = standing->doubt_on != 0 && day_of_instant(now) > standing->doubt_on + 1;
    if (is_new || (!is_doubt_old && now < find_question(&standing->stay) + ANSWER_WITHIN_S)) {
        concerns &= ~(unsigned)CARE_CONCERN_HOSPITAL;
    }
    return concerns | (standing->alert != CARE_CALM ? CARE_CONCERN_ALERT : 0U) |
           (file->steward[0] == '\0' ? CARE_CONCERN_NO_STEWARD : 0U) |
           (standing->lost[0] != '\0' ? CARE_CONCERN_LOST_KIND : 0U);
}

struct care_concerns care_list_concerns(struct store *store, const char *station, instant now,
                                        struct arena *arena)
{
    struct care_files files = care_files_of(store, station, false, arena);
    struct care_concerns list = {arena_array(arena, files.n + 1, sizeof *list.all), 0};
    for (const struct care_file *file = files.all; file < files.all + files.n; file++) {
        struct care_standing standing;
        care_stand(store, file, now, &standing);
        list.all[list.n] = (struct care_listed){file, care_find_concerns(file, &standing, now)};
        list.n += list.all[list.n].concerns != 0;
    }
    return list;
}
