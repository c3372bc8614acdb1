/* Generates the demo history's bookings of activities and rooms, its records of past events, and
 * the volunteers who helped. */
#include "base/str.h"
#include "features/teams/content.h"
#include "features/teams/volunteer.h"
#include "system/demo/history/history.h"

enum {
    BOOKED_DAYS_AHEAD = 12,
    /* No more seats than this are booked, because larger audiences mostly come without booking. */
    SEATS_BOOKED_MAX = 24,
    FIRST_VOLUNTEERS = 18,
};

/* ---- bookings ---- */

static void arrive(struct history *history, struct event *event)
{
    ACT_VISITOR(history, OP_CHECK_IN, "'ticket':'%s'", event->id);
}

static void cancel(struct history *history, struct event *event)
{
    ACT_VISITOR(history, OP_CANCEL, "'ticket':'%s'", event->id);
}

static const char *address(struct history *history, struct identity person)
{
    if (history->lang == LANG_EN) {
        return arena_printf(&history->arena, "%s %s", person.is_woman ? "Ms" : "Mr",
                            person.surname);
    }
    return arena_printf(&history->arena, "%s%s", person.surname, person.is_woman ? "女士" : "先生");
}

/* Books a session for an invented person. event->n is the number of seats, and event->due_at the
 * session's start. */
static bool send_booking(struct history *history, struct event *event)
{
    const struct series *series = event->subject;
    struct identity person = chance_adult(history);
    const char *name = series->contact.name == NAME_FULL ? person.name : address(history, person);
    const char *more = "";
    if (series->purposes_len > 0) {
        more = arena_printf(&history->arena, ",'purpose':'%s'",
                            series->purposes[chance_index(history, series->purposes_len)].id);
    }
    if (series->guests_max > 0) {
        more =
            arena_printf(&history->arena, "%s,'guests':%d", more,
                         chance_between(history, (series->guests_max + 3) / 4, series->guests_max));
    }
    struct act act = {.kind = OP_BOOK,
                      .sealed = act_contact(history, name, person.phone),
                      .erase_days = series->contact.erase_days,
                      .may_be_refused = true};
    act_new_ticket(history, event->id);
    return act_format(history, act,
                      "'ticket':'%s','session':'%s','seats':%d,'pool':'hub','starts_at':%lld%s",
                      event->id, event->session, event->n, (long long)event->due_at, more)
        .is_done;
}

static void book(struct history *history, struct event *event)
{
    const struct series *series = event->subject;
    if (!send_booking(history, event)) {
        return;
    }
    if (chance_percent(history, 5)) {
        history_schedule(history, event, cancel, history->now + HOUR_S);
    } else if (series->bookable.has_check_in && !series->is_collected &&
               (series->bookable.capacity == 1 || chance_percent(history, 94))) {
        history_schedule(history, event, arrive,
                         event->due_at - chance_between(history, 0, 10 * MINUTE_S));
    }
}

static bool find_session(const struct history *history, const struct series *series, day_number day,
                         int32_t slot_s, struct event *out)
{
    struct session_plan plan;
    *out = (struct event){.subject = series};
    session_id_make(series->id, day, slot_s, out->session);
    if (!history_is_here(series->station) ||
        !catalogue_find_session(history->catalogue, out->session, &plan) || plan.is_withdrawn ||
        plan.user != nullptr) {
        return false;
    }
    out->due_at = plan.starts_at;
    return true;
}

/* Schedules the bookings for the session on `day`. Unless it has only one seat, at least a third of
 * the seats stay free, so that whoever tries the demo can book. */
static void plan_bookings(struct history *history, struct event *event, day_number day)
{
    const struct series *series = event->subject;
    const struct bookable *bookable = &series->bookable;
    int capacity = bookable->capacity < SEATS_BOOKED_MAX ? bookable->capacity : SEATS_BOOKED_MAX;
    int percent = series->is_collected ? 25 : chance_trend(history, 35, 52);
    int seats = capacity == 1 ? 1 : capacity * (percent + chance_between(history, -12, 12)) / 100;
    for (; seats > 0; seats -= event->n) {
        event->n = bookable->party_max > 1 && seats > 1 && chance_percent(history, 40) ? 2 : 1;
        /* The booking is made on a random day before the session, with early days more likely,
         * because most people book soon after they hear of it. */
        int latest = chance_between(history, 0, day - 1 - history_today(history));
        instant at = chance_today(history, 9, 18);
        history_schedule(history, event, book,
                         at + chance_between(history, 0, latest) * (instant)DAY_S);
    }
}

/* Plans bookings for the session that today comes within the booking horizon. On the first day, it
 * does so for all sessions within it. */
static void plan_series(struct history *history, const struct series *series)
{
    const struct bookable *bookable = &series->bookable;
    int ahead = bookable->opens_days < BOOKED_DAYS_AHEAD ? bookable->opens_days : BOOKED_DAYS_AHEAD;
    for (int n = history->now == history->start ? 1 : ahead; n > 0 && n <= ahead; n++) {
        struct event event;
        day_number day = history_today(history) + n;
        int32_t slot_s = -1;
        if (bookable->slot_s > 0) {
            int slots = (bookable->ends_s - bookable->starts_s) / bookable->slot_s;
            slot_s = bookable->starts_s + chance_between(history, 0, slots - 1) * bookable->slot_s;
        }
        if ((!series->is_room || chance_percent(history, 30)) &&
            find_session(history, series, day, slot_s, &event)) {
            plan_bookings(history, &event, day);
        }
    }
}

/* Makes the booking whose receipt the demo's user can scan. It is for the first suitable activity
 * at least two days after the history ends. */
static void book_for_handout(struct history *history, struct event *event)
{
    const struct catalogue *catalogue = history->catalogue;
    for (day_number day = history_today(history) + 3; day < history_today(history) + 30; day++) {
        for (size_t i = 0; i < catalogue->series_len; i++) {
            const struct series *series = &catalogue->series[i];
            if (series->is_confidential || series->is_collected || series->bookable.capacity < 2 ||
                !find_session(history, series, day, -1, event)) {
                continue;
            }
            event->n = 1;
            if (send_booking(history, event)) {
                handout_add_receipt(history, series->name, event->id, TICKET_BOOKING);
                return;
            }
        }
    }
}

/* ---- records of events ---- */

static void enlist(struct history *history, [[maybe_unused]] struct event *event)
{
    bool is_student = chance_percent(history, 20);
    struct identity person = is_student
                                 ? chance_person(history, 20, chance_percent(history, 50), nullptr)
                                 : chance_adult(history);
    struct act act = {.kind = OP_VOLUNTEER,
                      .by = &history->staff[MEMBER_HEAD],
                      .sealed = arena_printf(&history->arena, "{\"name\":\"%s\"}", person.name),
                      .erase_days = VOLUNTEER_KEPT_DAYS};
    struct outcome outcome =
        act_format(history, act, "'station':'" HISTORY_STATION "','student':%s",
                   is_student ? "true" : "false");
    if (outcome.is_done && history->volunteers_n < HISTORY_VOLUNTEERS_MAX) {
        str_copy(history->volunteers[history->volunteers_n++], HISTORY_ID_SIZE, outcome.id);
    }
}

/* Returns the quoted id of the volunteer team that meets at the event `series`, or, if that is
 * NULL, of any team that suits the occasion. Returns "" if there is none. */
static const char *team_of(struct history *history, const struct series *series,
                           const struct occasion *occasion)
{
    const struct catalogue *catalogue = history->catalogue;
    size_t first = chance_index(history, catalogue_len(catalogue, CONTENT_TEAM));
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_TEAM); i++) {
        const struct team *team =
            &catalogue_teams(catalogue)[(first + i) % catalogue_len(catalogue, CONTENT_TEAM)];
        if (history_is_here(team->station) &&
            (series != nullptr
                 ? series_list_has(team->meet, series->id)
                 : occasion != nullptr && str_equal(team->request, occasion->request))) {
            return arena_printf(&history->arena, "'%s'", team->id);
        }
    }
    return "";
}

/* Enters the staff's record of an activity that has taken place. event->subject is its series or
 * NULL, event->detail its occasion or NULL, and event->n its length in minutes. */
static void write_record(struct history *history, struct event *event)
{
    const struct series *series = event->subject;
    const struct occasion *occasion = event->detail;
    char date[DATE_TEXT_SIZE];
    int seats = 30;
    if (series != nullptr) {
        seats = series->bookable.capacity > 0 ? series->bookable.capacity : 160;
    }
    int came = seats * (chance_trend(history, 50, 75) + chance_between(history, -10, 15)) / 100;
    const char *words = "";
    if (occasion != nullptr && occasion->sayings_len > 0) {
        words =
            text_in(occasion->sayings[chance_index(history, occasion->sayings_len)], history->lang);
    }
    date_write(day_of_instant(event->due_at), date);
    bool is_noted =
        ACT_STAFF(history, MEMBER_HEAD, OP_RECAP,
                  "'event':'%s','station':'" HISTORY_STATION "','date':'%s','version':1,"
                  "'came':%d,'minutes':%d,'words':'%s','teams':[%s]",
                  event->session, date, came, event->n, act_escape(history, words),
                  team_of(history, series, occasion))
            .is_done;
    if (is_noted && series != nullptr) {
        record_photos_add(history, series, event->session);
    }
    size_t first = chance_index(history, history->volunteers_n);
    size_t helpers = is_noted && occasion != nullptr ? 1 + chance_index(history, 3) : 0;
    for (size_t i = 0; i < helpers && i < history->volunteers_n; i++) {
        ACT_STAFF(history, MEMBER_HEAD, OP_VOLUNTEER_HOURS, "'op':'%s','event':'%s','minutes':%d",
                  history->volunteers[(first + i) % history->volunteers_n], event->session,
                  event->n);
    }
}

static void plan_records(struct history *history)
{
    const struct catalogue *catalogue = history->catalogue;
    day_number today = history_today(history);
    struct event event;
    for (size_t i = 0; i < catalogue->series_len; i++) {
        const struct series *series = &catalogue->series[i];
        if (find_session(history, series, today, -1, &event)) {
            int32_t length_s = series->bookable.ends_s - series->bookable.starts_s;
            event.detail = catalogue_occasion_of(catalogue, series->id);
            event.n = length_s / MINUTE_S;
            history_schedule(history, &event, write_record,
                             event.due_at + length_s + 10 * (instant)MINUTE_S);
        }
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_OCCASION); i++) {
        const struct occasion *occasion = &catalogue_occasions(catalogue)[i];
        if (history_is_here(occasion->station) && occasion->series.len == 0 &&
            chance_percent(history, occasion->request[0] != '\0' ? 20 : 7)) {
            event = (struct event){.detail = occasion, .n = 90, .due_at = history->now};
            session_id_make(occasion->id, today, 10 * HOUR_S, event.session);
            history_schedule(history, &event, write_record, chance_today(history, 14, 17));
        }
    }
}

void activities_plan_day(struct history *history)
{
    const struct catalogue *catalogue = history->catalogue;
    bool is_first_day = history->now == history->start;
    for (int n = is_first_day ? FIRST_VOLUNTEERS : chance_count(history, 14); n > 0; n--) {
        history_schedule(history, nullptr, enlist, chance_today(history, 9, 10));
    }
    for (size_t i = 0; i < catalogue->series_len; i++) {
        plan_series(history, &catalogue->series[i]);
    }
    for (size_t i = 0; i < catalogue->rooms_len; i++) {
        plan_series(history, &catalogue->rooms[i]);
    }
    plan_records(history);
    if (history_today(history) + 1 == day_of_instant(history->end)) {
        history_schedule(history, nullptr, book_for_handout, chance_today(history, 15, 17));
    }
}
