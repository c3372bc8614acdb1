/* Works out what care is due for a resident from the care entries, the oldest first. Only
 * standing.c uses it. */
#ifndef FEATURES_CARE_TALLY_H
#define FEATURES_CARE_TALLY_H

#include "features/care/standing.h"

enum { SHUT_LOOKS = 2 };

struct entry {
    day_number day;
    enum care_way way;
    enum care_result result;
    instant at;
    day_number back_on; /* the day of the resident's return; 0 if it is not known */
    enum care_says says;
    day_number leaves_on;
};

struct tally {
    struct care_standing *out;
    const struct care_file *file;
    day_number failed_on, away_on, back_on, doubt_on;
    struct care_trip trip;
    /* This kiosk has recorded the resident's stay in hospital, and the hub has not acknowledged
     * that op yet. */
    bool is_stay_unsent;
    struct care_stay stay;
    /* A bit for each way of care (enum care_way) in which the visit was already postponed or
     * unanswered, and cannot be put off again. */
    unsigned spent;
    day_number seen_on, looked_on, unseen_on, rests_until;
    /* How many daily checks in a row found the resident's curtain shut, and that count before the
     * day of the last check. */
    int shut, shut_before;
    bool has_no_reply, is_evacuated;
    struct entry knock; /* the visit with an unanswered door from which the alert's time runs */
    /* True if a shut curtain or an unanswered call had already raised an alert when the visit
     * `knock` was made. */
    bool is_knock_in_alert;
    instant silent_at, rings_at, taken_at;
    /* when a staff member last took on the care alert, kept even after a result is entered */
    instant task_from;
    char taker[CONTENT_ID_SIZE];
    /* Staff took the resident to be absent until this time, although a care entry made afterwards
     * shows an earlier return. */
    instant excused_until;
};

static inline int32_t least(int32_t a, int32_t b)
{
    return a < b ? a : b;
}

static inline day_number later_day(day_number a, day_number b)
{
    return a > b ? a : b;
}

static inline void count_sign(struct care_stay *stay, enum care_sign sign, instant at)
{
    if (stay->since != 0 && (stay->sign == CARE_SIGN_NONE || at < stay->sign_at)) {
        stay->sign = sign;
        stay->sign_at = at;
    }
}

static inline struct care_stay begin_stay(day_number day, instant at)
{
    return (struct care_stay){.since = day, .told_on = day, .told_at = at};
}

/* Returns the time at which the due call or check counts as missed. Nothing is missed on the day on
 * which the care was agreed, or while staff took the resident to be absent and so had it on no
 * list. */
static inline instant missed_at(const struct tally *tally, const struct care_due *due)
{
    int32_t hour_s = due->kind->until_s;
    day_number listed_on =
        tally->excused_until != 0 ? day_of_instant(tally->excused_until - hour_s) + 1 : 0;
    return instant_of_day(later_day(later_day(due->day, due->since + 1), listed_on), hour_s);
}

void care_tally_count(struct tally *tally, const struct entry *entry);
/* Returns the time by which staff must find out whether the resident is really still absent, or
 * confirm a stay in hospital. Returns 0 if neither is needed. It becomes `confirm_by` in struct
 * care_standing. */
instant care_tally_find_limit(const struct tally *tally);
/* Returns whether the last visit with an unanswered door belongs to the present alert. */
bool care_tally_has_knock(const struct tally *tally);

#endif
