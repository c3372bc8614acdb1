/* Decides when and where each session takes place. */
#include "core/content/catalogue/timetable.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/station_periods.h"

/* ---- the content at an instant ---- */

struct periods {
    const struct timetable_period *all;
    size_t n;
};

/* Returns the index of the first timetable period whose `subject` (the id of an event or session)
 * does not sort before the given one. The periods are sorted by subject. */
static size_t find_first(const struct catalogue *catalogue, const char *subject)
{
    size_t first = 0, end = catalogue->periods_len;
    while (first < end) {
        size_t middle = first + (end - first) / 2;
        if (strcmp(catalogue->periods[middle].subject, subject) < 0) {
            first = middle + 1;
        } else {
            end = middle;
        }
    }
    return first;
}

static struct periods take_periods(const struct catalogue *catalogue, size_t first,
                                   const char *subject)
{
    size_t end = first;
    while (end < catalogue->periods_len && str_equal(catalogue->periods[end].subject, subject)) {
        end++;
    }
    return end > first ? (struct periods){&catalogue->periods[first], end - first}
                       : (struct periods){nullptr, 0};
}

static struct periods find_periods(const struct catalogue *catalogue, const char *subject)
{
    return take_periods(catalogue, find_first(catalogue, subject), subject);
}

static bool covers(const struct timetable_period *period, instant at)
{
    return period->from <= at && at < period->until;
}

/* Returns the first start or end of a period after `at`, or `bound` if that is earlier. */
static instant next_boundary(struct periods periods, instant at, instant bound)
{
    for (size_t i = 0; i < periods.n; i++) {
        instant edge = periods.all[i].from > at ? periods.all[i].from : periods.all[i].until;
        bound = edge > at && edge < bound ? edge : bound;
    }
    return bound;
}

/* All the inputs that decide when and where one session takes place. */
struct question {
    const struct catalogue *catalogue;
    const struct series *series;
    const struct session_ref *ref;
    char id[CONTENT_ID_SIZE];
    struct periods of_programme, of_calendar, of_session;
};

struct rules {
    const struct series *series; /* NULL if the event or room is not in the content at that time */
    const struct calendar *calendar;
    instant since; /* when this version of the series came into force */
};

static struct rules find_rules(const struct question *question, instant at)
{
    struct rules rules = {question->of_programme.n == 0 ? question->series : nullptr,
                          &question->catalogue->calendar, INT64_MIN};
    for (size_t i = 0; i < question->of_programme.n; i++) {
        const struct timetable_period *period = &question->of_programme.all[i];
        if (period->series != nullptr && covers(period, at)) {
            rules.series = period->series;
            rules.since = period->from;
        }
    }
    for (size_t i = 0; i < question->of_calendar.n; i++) {
        if (covers(&question->of_calendar.all[i], at)) {
            rules.calendar = question->of_calendar.all[i].calendar;
        }
    }
    return rules;
}

static const struct session_change *find_change(const struct question *question, instant at)
{
    const struct catalogue *catalogue = question->catalogue;
    for (size_t i = 0; i < question->of_session.n; i++) {
        const struct timetable_period *period = &question->of_session.all[i];
        if (period->change != nullptr && covers(period, at)) {
            return period->change;
        }
    }
    for (size_t i = 0; i < catalogue->changes_len; i++) {
        const struct session_change *change = &catalogue->changes[i];
        if (!change->has_periods && str_equal(change->session, question->id)) {
            return change;
        }
    }
    return nullptr;
}

static const struct notice *find_listed_notice(const struct catalogue *catalogue, const char *id,
                                               bool with_dated)
{
    for (size_t i = 0; i < catalogue->notices_len; i++) {
        const struct notice *notice = &catalogue->notices[i];
        for (size_t k = 0; (with_dated || !notice->has_periods) && k < notice->sessions_len; k++) {
            if (str_equal(notice->sessions[k], id)) {
                return notice;
            }
        }
    }
    return nullptr;
}

static const struct notice *find_notice(const struct question *question, instant at)
{
    for (size_t i = 0; i < question->of_session.n; i++) {
        const struct timetable_period *period = &question->of_session.all[i];
        if (period->notice != nullptr && covers(period, at)) {
            return period->notice;
        }
    }
    return find_listed_notice(question->catalogue, question->id, false);
}

static void apply_change(const struct catalogue *catalogue, struct session_plan *plan)
{
    const struct session_change *change = plan->change;
    const struct series *room = timetable_find_programme(catalogue, change->room);
    struct text where =
        room != nullptr && text_is_empty(change->where) ? room->name : change->where;
    plan->was_at = change->starts_at != plan->starts_at ? plan->starts_at : 0;
    plan->starts_at = change->starts_at;
    plan->ends_at = change->ends_at;
    plan->is_elsewhere = !text_is_empty(where);
    plan->where = plan->is_elsewhere ? where : plan->where;
    plan->room = plan->is_elsewhere ? change->room : plan->room;
}

/* Returns the session's time and place under the given timetable and calendar (`rules`) and staff's
 * `change` of this session, which may be NULL. The plan's `series` is NULL if there is no such
 * session. A session that staff moved to another day takes place regardless of the activity's usual
 * days and of holidays. */
static struct session_plan plan_by(const struct question *question, struct rules rules,
                                   const struct session_change *change)
{
    struct session_plan plan = {};
    const struct session_ref *ref = question->ref;
    if (rules.series == nullptr) {
        return plan;
    }
    const struct bookable *bookable = &rules.series->bookable;
    if (change != nullptr && day_of_instant(change->starts_at) != ref->day &&
        bookable->slot_s == 0 && ref->start_s < 0) {
        plan.starts_at = instant_of_day(ref->day, session_find_hours(bookable, ref->day).starts_s);
    } else if (!session_times(bookable, rules.calendar, ref, &plan.starts_at, &plan.ends_at)) {
        return plan;
    }
    plan.series = rules.series;
    plan.where = rules.series->facts.where;
    plan.room = rules.series->room;
    plan.change = change;
    if (change != nullptr) {
        apply_change(question->catalogue, &plan);
    }
    return plan;
}

/* ---- a session through time ---- */

/* Returns an instant before which the session cannot have begun. */
static instant find_earliest(const struct question *question)
{
    instant at = instant_of_day(question->ref->day, 0);
    if (question->catalogue->periods_len == 0) {
        return at;
    }
    const struct session_change *change = find_change(question, at);
    at = change != nullptr && change->starts_at < at ? change->starts_at : at;
    for (size_t i = 0; i < question->of_session.n; i++) {
        change = question->of_session.all[i].change;
        at = change != nullptr && change->starts_at < at ? change->starts_at : at;
    }
    return at;
}

/* Returns the end of the room's slot that is running at this instant, or 0. */
static instant find_running_end(const struct question *question, instant at)
{
    struct rules rules = find_rules(question, at - 1);
    struct session_ref ref = *question->ref;
    instant starts_at = 0, ends_at = 0;
    if (rules.series == nullptr || rules.series->bookable.slot_s == 0 ||
        day_of_instant(at) != ref.day) {
        return 0;
    }
    const struct bookable *room = &rules.series->bookable;
    ref.start_s = second_of_instant(at) - (second_of_instant(at) - room->starts_s) % room->slot_s;
    /* A new timetable's slots must start after the instant of its publication, unless it was
     * published at midnight. */
    instant first = rules.since > instant_of_day(ref.day, 0) ? rules.since + 1 : rules.since;
    return session_times(room, rules.calendar, &ref, &starts_at, &ends_at) && starts_at >= first &&
                   starts_at <= at
               ? ends_at
               : 0;
}

struct decision {
    struct session_plan plan;
    struct rules rules;
    /* The end of the room's latest slot that had begun. A slot of a newer timetable must not
     * overlap it. */
    instant busy_until;
    instant at; /* the time of the last content change that was applied */
};

/* Returns the change (a move or cancellation) that applies to the session from `at` on. The session
 * keeps its earlier change if the new one would put it into the past. */
static const struct session_change *choose_change(const struct question *question, instant at,
                                                  const struct decision *decision)
{
    const struct session_plan *plan = &decision->plan;
    const struct session_change *change = find_change(question, at);
    if (plan->series == nullptr || change == plan->change) {
        return change;
    }
    const struct bookable *usual = &plan->series->bookable;
    const struct session_ref *ref = question->ref;
    const struct session_hours hours = session_find_hours(usual, ref->day);
    int32_t start_s = ref->start_s >= 0 ? ref->start_s : hours.starts_s;
    int32_t end_s = ref->start_s >= 0 ? start_s + usual->slot_s : hours.ends_s;
    instant starts_at = change != nullptr ? change->starts_at : instant_of_day(ref->day, start_s);
    instant ends_at = change != nullptr ? change->ends_at : instant_of_day(ref->day, end_s);
    return (plan->starts_at <= at ? ends_at : starts_at) <= at ? plan->change : change;
}

/* Updates the session's plan in `decision` for a change of the content at `at`, before the session
 * is over. No change puts a session into the past. A session that has begun keeps its timetable,
 * though it can still be moved or called off. */
static void follow_boundary(const struct question *question, instant at, struct decision *decision)
{
    bool exists = decision->plan.series != nullptr;
    bool has_begun = exists && decision->plan.starts_at <= at;
    struct rules rules = find_rules(question, at);
    instant running_end = find_running_end(question, at);
    decision->busy_until = running_end > decision->busy_until ? running_end : decision->busy_until;
    if (has_begun && rules.series == nullptr) {
        /* The event was retired while this session was running. The session keeps any move and any
         * cancellation notice, although retiring the event removes both from the content. */
        return;
    }
    decision->at = at;
    const struct session_change *change = choose_change(question, at, decision);
    struct session_plan next = plan_by(question, rules, change);
    struct session_plan kept = plan_by(question, decision->rules, change);
    if ((has_begun && kept.series != nullptr && kept.starts_at <= at) ||
        (exists && next.series != nullptr && next.starts_at <= at)) {
        decision->plan = kept.series != nullptr ? kept : decision->plan;
    } else if (next.series == nullptr ||
               (next.starts_at > at && (exists || next.starts_at >= decision->busy_until))) {
        decision->plan = next;
        decision->rules = rules;
    }
}

/* Returns whether the event's current recurrence alone decides its days, with no other timetable,
 * calendar or changed session. The search relies on session ids beginning with the event's id, and
 * on the calendar's empty subject sorting first. */
static bool has_one_rhythm(const struct catalogue *catalogue, const char *id)
{
    size_t first = find_first(catalogue, id);
    bool has =
        (first == catalogue->periods_len || !str_starts(catalogue->periods[first].subject, id)) &&
        (catalogue->periods_len == 0 || catalogue->periods[0].subject[0] != '\0');
    for (size_t i = 0; has && i < catalogue->changes_len; i++) {
        has = catalogue->changes[i].session[0] != id[0] ||
              !str_starts(catalogue->changes[i].session, id);
    }
    return has;
}

/* Returns the moment from which no change of the content affects the session. */
static instant find_last_moment(const struct question *question, const struct session_plan *plan,
                                instant at)
{
    if (plan->series != nullptr) {
        return plan->ends_at;
    }
    /* The session does not exist so far. Once its day is over, only a change that moves it can
     * still make it take place. */
    if (question->of_session.n > 0 || find_change(question, at) != nullptr) {
        return INT64_MAX;
    }
    return instant_of_day(question->ref->day + 1, 0);
}

/* Works out a session's time and place, ignoring changes of the content from `horizon` on. */
static bool plan_until(const struct catalogue *catalogue, const struct series *series,
                       const struct session_ref *ref, instant horizon, struct session_plan *out)
{
    struct question question = {.catalogue = catalogue, .series = series, .ref = ref};
    if (ref->start_s >= DAY_S || !date_is_valid(date_of_day(ref->day))) {
        return false;
    }
    session_id_make(series->bookable.id, ref->day, ref->start_s, question.id);
    /* The periods are sorted by subject. The calendar's empty subject comes first, and a session's
     * periods follow its event's, because its id begins with the event's id. */
    size_t first = find_first(catalogue, series->bookable.id);
    question.of_programme = take_periods(catalogue, first, series->bookable.id);
    question.of_calendar = take_periods(catalogue, 0, "");
    first += question.of_programme.n;
    if (first < catalogue->periods_len &&
        str_starts(catalogue->periods[first].subject, series->bookable.id)) {
        question.of_session = find_periods(catalogue, question.id);
    }
    instant at = find_earliest(&question);
    struct decision decision = {.rules = find_rules(&question, at), .at = at};
    struct session_plan *plan = &decision.plan;
    *plan = plan_by(&question, decision.rules, find_change(&question, at));
    for (;;) {
        instant end = find_last_moment(&question, plan, at);
        instant next = next_boundary(question.of_programme, at, end);
        next = next_boundary(question.of_calendar, at, next);
        next = next_boundary(question.of_session, at, next);
        if (next >= end || next >= horizon) {
            break;
        }
        at = next;
        follow_boundary(&question, at, &decision);
    }
    if (plan->series == nullptr) {
        return false;
    }
    plan->notice = find_notice(&question, decision.at);
    const struct station *station =
        catalogue->has_closures ? catalogue_find_station(catalogue, series->station) : nullptr;
    const struct notice *closure =
        station != nullptr ? station_find_call_off(station, plan) : nullptr;
    plan->notice = closure != nullptr ? closure : plan->notice;
    plan->user = plan->series->is_room
                     ? catalogue_room_user(catalogue, series->id, plan->starts_at, plan->ends_at)
                     : nullptr;
    plan->is_withdrawn = plan->user != nullptr || plan->notice != nullptr;
    *out = *plan;
    return true;
}

bool catalogue_plan_session(const struct catalogue *catalogue, const struct series *series,
                            const struct session_ref *ref, struct session_plan *out)
{
    return plan_until(catalogue, series, ref, INT64_MAX, out);
}

/* ---- finding sessions by their ids ---- */

const struct series *timetable_programme_at(const struct catalogue *catalogue, size_t i)
{
    if (i < catalogue->series_len) {
        return &catalogue->series[i];
    }
    i -= catalogue->series_len;
    if (i < catalogue->rooms_len) {
        return &catalogue->rooms[i];
    }
    i -= catalogue->rooms_len;
    for (size_t k = 0; k < catalogue->absent_len; k++) {
        if (!catalogue->absent[k].is_planned && i-- == 0) {
            return catalogue->absent[k].series;
        }
    }
    return nullptr;
}

static const struct series *find_programme(const struct catalogue *catalogue, const char *id,
                                           bool with_planned)
{
    const struct series *series = catalogue_find_bookable(catalogue, id);
    for (size_t i = 0; series == nullptr && i < catalogue->absent_len; i++) {
        const struct absent_programme *absent = &catalogue->absent[i];
        if ((with_planned || !absent->is_planned) && str_equal(absent->series->id, id)) {
            series = absent->series;
        }
    }
    return series;
}

const struct series *timetable_find_programme(const struct catalogue *catalogue, const char *id)
{
    return find_programme(catalogue, id, false);
}

bool catalogue_find_session(const struct catalogue *catalogue, const char *session_id,
                            struct session_plan *out)
{
    struct session_ref ref;
    if (!session_id_parse(session_id, &ref)) {
        return false;
    }
    const struct series *series = timetable_find_programme(catalogue, ref.bookable);
    return series != nullptr && catalogue_plan_session(catalogue, series, &ref, out);
}

const struct series *timetable_series_of(const struct catalogue *catalogue,
                                         const struct series *series, const char *session_id)
{
    struct session_plan plan;
    return catalogue_find_session(catalogue, session_id, &plan) ? plan.series : series;
}

const struct notice *catalogue_find_session_notice(const struct catalogue *catalogue,
                                                   const char *session_id)
{
    struct session_plan plan;
    return catalogue_find_session(catalogue, session_id, &plan)
               ? plan.notice
               : find_listed_notice(catalogue, session_id, true);
}

struct text catalogue_session_why(const struct catalogue *catalogue, const char *session_id)
{
    struct session_plan plan = {};
    if (!catalogue_find_session(catalogue, session_id, &plan)) {
        plan.notice = find_listed_notice(catalogue, session_id, true);
    }
    if (plan.notice != nullptr) {
        return plan.notice->title;
    }
    return plan.change != nullptr ? plan.change->why : (struct text){};
}

struct text catalogue_session_where(const struct catalogue *catalogue, const struct series *series,
                                    const char *session_id)
{
    struct session_plan plan;
    return catalogue_find_session(catalogue, session_id, &plan) ? plan.where : series->facts.where;
}

/* ---- iterating over sessions ---- */

/* Returns the i-th move or cancellation of a single session. The index runs over the catalogue's
 * current changes and then over its timetable periods. Returns NULL for a period without a change,
 * and for a current change that the periods already cover. */
static const struct session_change *change_at(const struct catalogue *catalogue, size_t i)
{
    if (i >= catalogue->changes_len) {
        return catalogue->periods[i - catalogue->changes_len].change;
    }
    return catalogue->changes[i].has_periods ? nullptr : &catalogue->changes[i];
}

/* Advances the walk over the periods of other events, and returns whether any session change is
 * left to examine. */
static bool seek_change(struct session_walk *walk)
{
    const struct catalogue *catalogue = walk->catalogue;
    if (walk->moved == catalogue->changes_len) {
        walk->moved += find_first(catalogue, walk->series->id);
    }
    size_t i = walk->moved - catalogue->changes_len;
    return walk->moved < catalogue->changes_len ||
           (i < catalogue->periods_len &&
            str_starts(catalogue->periods[i].subject, walk->series->id));
}

/* Returns the start of the first slot at or after `from_s`, or `bound` if that is earlier. */
static int32_t next_slot(const struct series *series, int32_t from_s, int32_t bound)
{
    const struct bookable *room = &series->bookable;
    if (room->slot_s == 0) {
        return bound;
    }
    int32_t passed = from_s > room->starts_s ? from_s - room->starts_s : 0;
    int32_t start_s = room->starts_s + (passed + room->slot_s - 1) / room->slot_s * room->slot_s;
    return start_s + room->slot_s <= room->ends_s && start_s < bound ? start_s : bound;
}

/* Advances the walk to the next slot that any timetable of the day could have, or else to the next
 * day. */
static void step(struct session_walk *walk)
{
    struct periods periods = find_periods(walk->catalogue, walk->series->id);
    int32_t from_s = walk->next_s + 1;
    walk->next_s = periods.n == 0 ? next_slot(walk->series, from_s, DAY_S) : DAY_S;
    for (size_t i = 0; i < periods.n; i++) {
        const struct timetable_period *period = &periods.all[i];
        if (period->series != nullptr && period->until > instant_of_day(walk->day, 0) &&
            period->from < instant_of_day(walk->day + 1, 0)) {
            walk->next_s = next_slot(period->series, from_s, walk->next_s);
        }
    }
    if (walk->next_s == DAY_S) {
        walk->day++;
        walk->next_s = -1;
    }
}

static bool is_within(const struct session_walk *walk, day_number day)
{
    return walk->first <= day && day <= walk->last;
}

struct session_walk timetable_walk(const struct catalogue *catalogue, const struct series *series,
                                   day_number first, day_number last)
{
    struct session_walk walk = {.catalogue = catalogue,
                                .series = series,
                                .first = first,
                                .last = last,
                                .day = first,
                                .next_s = -1};
    (void)str_copy(walk.ref.bookable, sizeof walk.ref.bookable, series->id);
    return walk;
}

static bool walk_until(struct session_walk *walk, instant horizon)
{
    const struct catalogue *catalogue = walk->catalogue;
    const struct bookable *usual = &walk->series->bookable;
    while (walk->day <= walk->last) {
        if (walk->next_s < 0 && has_one_rhythm(catalogue, usual->id) &&
            !recurrence_has_day(&usual->recurrence, &catalogue->calendar, walk->day)) {
            walk->day++;
            continue;
        }
        walk->ref.day = walk->day;
        walk->ref.start_s = walk->next_s;
        step(walk);
        if (plan_until(catalogue, walk->series, &walk->ref, horizon, &walk->plan) &&
            is_within(walk, day_of_instant(walk->plan.starts_at))) {
            return true;
        }
    }
    while (seek_change(walk)) {
        const struct session_change *change = change_at(catalogue, walk->moved++);
        if (change != nullptr && is_within(walk, day_of_instant(change->starts_at)) &&
            session_id_parse(change->session, &walk->ref) && !is_within(walk, walk->ref.day) &&
            str_equal(walk->ref.bookable, walk->series->id) &&
            plan_until(catalogue, walk->series, &walk->ref, horizon, &walk->plan) &&
            walk->plan.change == change) {
            return true;
        }
    }
    return false;
}

bool timetable_next(struct session_walk *walk)
{
    return walk_until(walk, INT64_MAX);
}

/* ---- rooms that activities need ---- */

/* Returns whether a session of the activity uses the room between `from` and `until`. A session
 * that is moved or called off halfway has still used the room until then. */
static bool needs_room(const struct catalogue *catalogue, const struct series *series,
                       const char *room, instant from, instant until)
{
    if (series == nullptr || series->is_room) {
        return false;
    }
    struct session_walk walk =
        timetable_walk(catalogue, series, day_of_instant(from) - 1, day_of_instant(until));
    while (walk_until(&walk, until)) {
        if (!walk.plan.is_withdrawn && walk.plan.starts_at < until && from < walk.plan.ends_at &&
            str_equal(walk.plan.room, room)) {
            return true;
        }
    }
    return false;
}

/* Returns the activity that needs the room between `from` and `until`, or NULL. An activity that is
 * only in a future timetable counts too, so that nobody can book the room for its hours. */
const struct series *catalogue_room_user(const struct catalogue *catalogue, const char *room,
                                         instant from, instant until)
{
    for (size_t i = 0; i < catalogue->series_len; i++) {
        const struct series *series = &catalogue->series[i];
        if (str_equal(series->room, room) && needs_room(catalogue, series, room, from, until)) {
            return series;
        }
    }
    for (size_t i = 0; i < catalogue->periods_len; i++) {
        const struct timetable_period *period = &catalogue->periods[i];
        if (period->series != nullptr && period->until > from - 2 * (instant)DAY_S &&
            period->from < until && str_equal(period->series->room, room) &&
            needs_room(catalogue, period->series, room, from, until)) {
            return period->series;
        }
    }
    for (size_t i = 0; i < catalogue->changes_len + catalogue->periods_len; i++) {
        struct session_ref ref;
        const struct session_change *change = change_at(catalogue, i);
        bool may_meet = change != nullptr && change->starts_at < until && from < change->ends_at &&
                        session_id_parse(change->session, &ref);
        const struct series *series =
            may_meet ? find_programme(catalogue, ref.bookable, true) : nullptr;
        if (needs_room(catalogue, series, room, from, until)) {
            return series;
        }
    }
    return nullptr;
}

bool timetable_has_overlap(const struct catalogue *catalogue, const char *session,
                           const struct session_plan *plan)
{
    struct session_ref own;
    struct session_walk walk =
        timetable_walk(catalogue, plan->series, day_of_instant(plan->starts_at) - 1,
                       day_of_instant(plan->ends_at));
    while (session_id_parse(session, &own) && timetable_next(&walk)) {
        if (walk.ref.day != own.day && !walk.plan.is_withdrawn &&
            walk.plan.starts_at < plan->ends_at && plan->starts_at < walk.plan.ends_at) {
            return true;
        }
    }
    return false;
}
