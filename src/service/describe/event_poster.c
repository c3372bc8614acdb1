#include "service/describe/event_poster.h"
#include "service/describe/session.h"

#include "base/str.h"
#include "core/content/catalogue/cover.h"
#include "core/content/catalogue/rhythm_words.h"
#include "core/content/catalogue/timetable.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/event_picture.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/say.h"

constexpr int DAYS_AHEAD = 366;
constexpr int DATES_LISTED = 6;
constexpr int DATES_BESIDE_RHYTHM = 3;

/* An event's next sessions. The array holds one more than is listed, to tell whether there are
 * further dates. */
struct dates {
    struct session_plan all[DATES_LISTED + 1];
    size_t n;
};

static struct dates find_dates(const struct describer *by, const struct series *event)
{
    struct dates dates = {.n = 0};
    day_number today = day_of_instant(by->now);
    for (day_number day = today - 1; day <= today + DAYS_AHEAD && dates.n <= DATES_LISTED; day++) {
        struct session_walk walk = timetable_walk(by->catalogue, event, day, day);
        while (dates.n <= DATES_LISTED && timetable_next(&walk)) {
            if (!walk.plan.is_withdrawn && walk.plan.ends_at > by->now) {
                dates.all[dates.n++] = walk.plan;
            }
        }
    }
    return dates;
}

static const char *join(const struct describer *by, const char *first, const char *between,
                        const char *second)
{
    return arena_printf(by->arena, "%s%s%s", first,
                        first[0] != '\0' && second[0] != '\0' ? between : "", second);
}

static const char *say_difference(const struct describer *by, struct text own, struct text usual)
{
    return str_equal(own.zh, usual.zh) ? "" : describe_text(by, own);
}

/* Returns up to `most` of the event's dates, one a line. Paper and messages are read days later, so
 * no date is called "tomorrow". */
static const char *say_dates(const struct describer *by, const struct dates *dates, size_t most,
                             const struct facts *usual)
{
    const char *lines = "";
    for (size_t i = 0; i < dates->n && i < most; i++) {
        const struct session_plan *plan = &dates->all[i];
        const char *line = join(by, text_day(by->arena, by->lang, plan->starts_at), " ",
                                text_span(by->arena, plan->starts_at, plan->ends_at));
        line = join(by, line, " · ", say_difference(by, plan->where, usual->where));
        line = join(by, line, " · ", say_difference(by, plan->series->facts.cost, usual->cost));
        lines = join(by, lines, "\n", line);
    }
    return lines;
}

static void add_time(const struct describer *by, struct description *out, enum msg label,
                     const char *value, bool is_main)
{
    description_add(by, out,
                    (struct description_line){SAYS_TIME, .icon = "calendar",
                                              .label = say(by, label), .value = value,
                                              .is_main = is_main});
}

/* Adds the event's facts for a poster, with the main ones first. */
static void add_facts(const struct describer *by, const struct facts *facts,
                      struct description *out)
{
    struct description all = {};
    description_add_facts(by, &all, facts, FACT_ON_POSTER);
    for (int is_main = 1; is_main >= 0; is_main--) {
        for (size_t i = 0; i < all.n; i++) {
            if (all.lines[i].is_main == is_main) {
                description_add(by, out, all.lines[i]);
            }
        }
    }
}

/* Adds the event's times. If its regular schedule is about to end or change, only the dates are
 * given, because the schedule would mislead. */
static void add_times(const struct describer *by, const struct dates *dates,
                      const struct facts *usual, struct description *out)
{
    bool has_more = dates->n > DATES_LISTED;
    bool has_rhythm = has_more && dates->all[0].series->bookable.recurrence.kind != RECUR_DATES;
    for (size_t i = 0; i < dates->n; i++) {
        has_rhythm = has_rhythm && str_equal(dates->all[i].series->facts.when.zh, usual->when.zh);
    }
    if (has_rhythm) {
        add_time(by, out, MSG_FIELD_WHEN, describe_text(by, usual->when), true);
        add_time(by, out, MSG_ANNOUNCE_NEXT, say_dates(by, dates, DATES_BESIDE_RHYTHM, usual),
                 false);
    } else {
        add_time(by, out, MSG_FIELD_WHEN,
                 join(by, say_dates(by, dates, DATES_LISTED, usual), "\n",
                      has_more ? text_get(by->lang, MSG_ANNOUNCE_MORE_DATES) : ""),
                 dates->n <= DATES_BESIDE_RHYTHM);
    }
}

const char *describe_ways_to_book(const struct describer *by)
{
    const char *phone = text_phone_written(by->arena, by->station->phone);
    return join(by, text_get(by->lang, MSG_ANNOUNCE_AT_STATION), "\n",
                phone[0] != '\0' ? text_fmt(by->arena, by->lang, MSG_ANNOUNCE_CALL, phone) : "");
}

static const char *say_terms(const struct describer *by, const struct dates *dates)
{
    const struct bookable *rules = &dates->all[0].series->bookable;
    instant opens_at = session_opens_at(rules, dates->all[0].starts_at);
    const char *terms =
        text_fmt(by->arena, by->lang, MSG_ANNOUNCE_PLACES, text_number(by->arena, rules->capacity));
    if (opens_at > by->now) {
        terms = join(by, terms, " · ",
                     text_fmt(by->arena, by->lang, MSG_SESSION_NOT_OPEN,
                              text_date(by->arena, by->lang, opens_at)));
    }
    return terms;
}

bool describe_event_poster(const struct describer *by, const struct series *event,
                           struct description *out)
{
    struct dates dates = find_dates(by, event);
    if (dates.n == 0) {
        return false;
    }
    const struct series *dated = dates.all[0].series;
    struct facts facts = dated->facts;
    if (dates.n == 1 || !dates.all[0].is_elsewhere) {
        facts.where = dates.all[0].where;
    }
    *out = (struct description){.title = describe_text(by, event->name),
                                .line = describe_text(by, event->line),
                                .icon = event->icon,
                                .cover = cover_find(by->catalogue, event)};
    add_times(by, &dates, &facts, out);
    /* The list of facts omits a booking deadline that `facts.when` already contains. So clear
     * `when` unless the times above were given in exactly those words, or the deadline would appear
     * nowhere. */
    if (!str_equal(out->lines[0].value, describe_text(by, facts.when))) {
        facts.when = (struct text){};
    }
    if (dates.n == 1) {
        facts.deadline =
            describe_deadline(by, &dates.all[0].series->bookable, dates.all[0].starts_at);
    }
    add_facts(by, &facts, out);
    bool needs_booking = dated->bookable.capacity > 0;
    const char *how = needs_booking ? describe_ways_to_book(by) : say(by, MSG_ANNOUNCE_JUST_COME);
    description_add(by, out,
                    (struct description_line){SAYS_REMARK, .icon = "ticket",
                                              .value = needs_booking ? say_terms(by, &dates) : ""});
    description_add(by, out, (struct description_line){SAYS_PASSAGE, .value = how});
    if (needs_booking) {
        const struct destination page = {LEADS_TO_OBJECT, CONTENT_SERIES, .id = event->id};
        description_add_action(
            out, (struct description_action){
                     .label = say(by, MSG_SESSION_BOOK),
                     .to = dated->bookable.is_by_phone ? page : (struct destination){}});
    }
    return true;
}

struct description describe_planned_session(const struct describer *by,
                                            const struct session_plan *plan)
{
    struct description session = {.title = describe_text(by, plan->series->name),
                                  .when = text_span(by->arena, plan->starts_at, plan->ends_at),
                                  .cover = cover_find(by->catalogue, plan->series)};
    const struct facts facts = {.where = plan->where, .cost = plan->series->facts.cost};
    description_add_facts(by, &session, &facts, FACT_ON_POSTER);
    if (plan->series->bookable.capacity > 0) {
        description_add_action(&session,
                               (struct description_action){.label = say(by, MSG_SESSION_BOOK),
                                                           .to = {LEADS_TO_OBJECT, CONTENT_SERIES,
                                                                  .id = plan->series->id}});
    }
    return session;
}
