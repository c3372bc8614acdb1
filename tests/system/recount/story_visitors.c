/* Bookings, events with their volunteers, and the rest stop. */
#include "base/str.h"
#include "features/lending/content.h"
#include "features/teams/content.h"
#include "system/recount/story.h"

enum { TRIES = 40 };

/* One of the station's on that day, into story->ref; false: none was found. */
static bool find_session(struct life *life, struct story *story, day_number day, bool is_room,
                         struct session_plan *out)
{
    const struct catalogue *catalogue = life->catalogue;
    for (int i = 0; i < TRIES; i++) {
        const struct series *series =
            is_room ? STORY_ANY(life, catalogue->rooms) : STORY_ANY(life, catalogue->series);
        const struct bookable *bookable = &series->bookable;
        session_id_make(series->id, day, bookable->slot_s > 0 ? bookable->starts_s : -1,
                        story->ref);
        if (str_equal(series->station, story->scene->station) &&
            catalogue_find_session(catalogue, story->ref, out)) {
            return true;
        }
    }
    return false;
}

/* ---- bookings ---- */

static instant arrive(struct life *life, struct story *story)
{
    /* Of some parties only one comes. */
    STORY_DO(life, story, OP_CHECK_IN, "'ticket':'%s'%s", story->id,
             story->id[TICKET_SIZE - 2] % 4 == 0 ? ",'came':1" : "");
    return 0;
}

static instant cancel(struct life *life, struct story *story)
{
    STORY_DO(life, story, OP_CANCEL, "'ticket':'%s'", story->id);
    return 0;
}

/* Some come in a crowd, which fills a small session and its waiting list. */
instant story_booking(struct life *life, struct story *story)
{
    struct session_plan plan;
    day_number day = day_of_instant(life->clock.wall) + 1 + story_roll(life, 3);
    if (!find_session(life, story, day, story_chance(life, 15), &plan) ||
        plan.series->bookable.capacity == 0) {
        return 0;
    }
    const struct bookable *bookable = &plan.series->bookable;
    bool is_crowd = bookable->capacity <= 12 && bookable->waiting_max > 0 && story_chance(life, 25);
    for (int left = is_crowd ? bookable->capacity + 4 : 1; left > 0;) {
        int seats = 1 + story_roll(life, (size_t)bookable->party_max), what = story_roll(life, 10);
        left -= seats;
        story_take_ticket(life, story);
        story->step = what < 2 ? cancel : arrive;
        story->at = what < 2 ? story_within(life, 12) : plan.starts_at;
        if (story_act(life, story, (struct act){.kind = OP_BOOK, .has_contact = true},
                      "'ticket':'%s','session':'%s','seats':%d,'pool':'hub','starts_at':%lld",
                      story->id, story->ref, seats, (long long)plan.starts_at)
                .is_done &&
            what < 8) {
            story_add(life, story);
        }
    }
    return 0;
}

/* ---- events ---- */

static void note_hours(struct life *life, struct story *story, int minutes)
{
    const char *volunteer = story->scene->volunteers[story_roll(life, STORY_VOLUNTEERS)];
    if (volunteer[0] != '\0') {
        STORY_DO(life, story, OP_VOLUNTEER_HOURS, "'op':'%s','event':'%s','minutes':%d", volunteer,
                 story->ref, minutes);
    }
}

/* story->id is its date, story->n the last version. */
static instant recap(struct life *life, struct story *story)
{
    int minutes = 45 + 25 * story_roll(life, 5);
    if (story->n > 0 && story_chance(life, 35)) {
        STORY_DO(life, story, OP_RECAP_DROP,
                 "'event':'%s','station':'%s','date':'%s','version':%lld", story->ref,
                 story->scene->station, story->id, (long long)++story->n);
    } else {
        STORY_DO(life, story, OP_RECAP,
                 "'event':'%s','station':'%s','date':'%s','version':%lld,'came':%d,'minutes':%d,"
                 "'words':'','teams':[]",
                 story->ref, story->scene->station, story->id, (long long)++story->n,
                 story_roll(life, 90), minutes);
        for (int n = story_roll(life, 4); n > 0; n--) {
            note_hours(life, story, story_chance(life, 70) ? minutes : 20 * story_roll(life, 4));
        }
    }
    return story_chance(life, 25) ? story_within(life, 15 * 24) : 0;
}

instant story_event(struct life *life, struct story *story)
{
    struct session_plan plan;
    const struct occasion *occasion;
    day_number day = day_of_instant(life->clock.wall);
    day -= story_chance(life, 30) ? story_roll(life, 9) : 0;
    if (story_chance(life, 70) && find_session(life, story, day, false, &plan)) {
        day = day_of_instant(plan.starts_at);
    } else {
        do {
            STORY_PICK_OF(life, story, occasion, catalogue_occasions, CONTENT_OCCASION);
        } while (occasion->series.len > 0);
        session_id_make(occasion->id, day, (1 + story_roll(life, 600)) * MINUTE_S, story->ref);
    }
    date_write(day, story->id);
    story->step = recap;
    return recap(life, story);
}

static instant leave_list(struct life *life, struct story *story)
{
    STORY_DO(life, story, OP_VOLUNTEER_END, "'op':'%s'", story->id);
    return 0;
}

instant story_volunteer(struct life *life, struct story *story)
{
    struct act act = {.kind = OP_VOLUNTEER, .sealed = "{\"name\":\"陈晓\"}"};
    struct outcome outcome =
        story_act(life, story, act, "'station':'%s','student':false", story->scene->station);
    str_copy(story->id, sizeof story->id, outcome.id);
    str_copy(story->scene->volunteers[story_roll(life, STORY_VOLUNTEERS)], STORY_ID_SIZE,
             outcome.id);
    story->step = leave_list;
    return story_within(life, 300 * 24);
}

/* ---- the rest stop ---- */

/* Some do it again within the hours in which it counts once, or just after them. */
instant story_check_in(struct life *life, struct story *story)
{
    const struct station *station = catalogue_find_station(life->catalogue, story->scene->station);
    story->n = story->n != 0 ? story->n : 1 + story_roll(life, 255);
    story_act(life, story,
              (struct act){.kind = OP_PRESENT, .has_contact = true, .contact = (int)story->n},
              "'what':'rider','grid':'%s'", station->check_in.grid);
    return story_chance(life, 20) ? story_within(life, 5) : 0;
}

static instant bring_back(struct life *life, struct story *story)
{
    STORY_DO(life, story, OP_RETURN, "'group':'%s'", story->ref);
    return 0;
}

instant story_loan(struct life *life, struct story *story)
{
    const struct lendable *lendable;
    do {
        lendable = STORY_ANY_OF(life, catalogue_lendables, CONTENT_LENDABLE);
    } while (!str_equal(lendable->article.station, story->scene->station) ||
             lendable->lent != LENT_COUNTED);
    story_take_ticket(life, story);
    STORY_DO(life, story, OP_LEND, "'ticket':'%s','item':'%s','group':'%s'", story->id,
             lendable->article.id, lendable->article.group);
    str_copy(story->ref, sizeof story->ref, lendable->article.group);
    story->step = bring_back;
    return story_within(life, 30);
}

instant story_hand_out(struct life *life, struct story *story)
{
    const struct article *article;
    do {
        article = &STORY_ANY_OF(life, catalogue_supplies, CONTENT_SUPPLY)->article;
    } while (!str_equal(article->station, story->scene->station));
    struct act act = {
        .kind = OP_HAND_OUT, .has_contact = true, .is_at_counter = story_chance(life, 25)};
    char desk[200] = "";
    if (act.is_at_counter) {
        snprintf(desk, sizeof desk, "'station':'%s','helper':'%s','settles':1,", article->station,
                 story->scene->head.id);
    }
    struct outcome outcome = story_act(life, story, act, "%s'item':'%s','group':'%s','n':%d", desk,
                                       article->id, article->group, 1 + story_roll(life, 2));
    if (!outcome.is_done && story_chance(life, 10)) { /* it may have run out */
        STORY_DO(life, story, OP_COUNT, "'station':'%s','group':'%s','n':%d", story->scene->station,
                 article->group, article->count);
    }
    return 0;
}
