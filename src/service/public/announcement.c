#include "service/public/announcement.h"

#include "base/str.h"
#include "core/content/catalogue/rhythm_words.h"
#include "core/content/catalogue/timetable.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/events.h"
#include "service/public/station_pages.h"
#include "service/public/switch.h"

constexpr int DAYS_AHEAD = 366;
constexpr int DATES_LISTED = 6;
constexpr int DATES_BESIDE_RHYTHM = 3;

/* It has one more than is listed, to tell whether there are further dates. */
struct dates {
    struct session_plan all[DATES_LISTED + 1];
    size_t n;
};

static struct dates find_dates(const struct announcer *by, const struct series *event)
{
    const struct catalogue *catalogue = store_catalogue(by->store);
    struct dates dates = {.n = 0};
    day_number today = day_of_instant(by->now);
    for (day_number day = today - 1; day <= today + DAYS_AHEAD && dates.n <= DATES_LISTED; day++) {
        struct session_walk walk = timetable_walk(catalogue, event, day, day);
        while (dates.n <= DATES_LISTED && timetable_next(&walk)) {
            if (!walk.plan.is_withdrawn && walk.plan.ends_at > by->now) {
                dates.all[dates.n++] = walk.plan;
            }
        }
    }
    return dates;
}

static const char *join(const struct announcer *by, const char *first, const char *between,
                        const char *second)
{
    return arena_printf(by->arena, "%s%s%s", first,
                        first[0] != '\0' && second[0] != '\0' ? between : "", second);
}

static const char *say_difference(const struct announcer *by, struct text own, struct text usual)
{
    return str_equal(own.zh, usual.zh) ? "" : text_in(own, by->lang);
}

/* Paper and messages are read days later, so no date is called "tomorrow". */
static const char *say_dates(const struct announcer *by, const struct dates *dates, size_t most,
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

static void add_fact(const struct announcer *by, struct announcement *out, enum msg label,
                     const char *value, bool is_main)
{
    if (value[0] != '\0') {
        out->facts[out->n++] = (struct announced_fact){text_get(by->lang, label), value, is_main};
    }
}

static void add_listed(const struct announcer *by, const struct facts *facts, bool is_main,
                       struct announcement *out)
{
    const struct listed_facts list = fact_table_list(facts, FACT_ON_POSTER);
    for (const struct listed_fact *one = list.all; one < list.all + list.n; one++) {
        if (((one->row->surfaces & FACT_IS_MAIN) != 0) == is_main) {
            add_fact(by, out, one->row->label, text_in(one->text, by->lang), is_main);
        }
    }
}

/* A rhythm that is about to end or to change would mislead, so only the dates are given then. */
static void add_times(const struct announcer *by, const struct dates *dates,
                      const struct facts *usual, struct announcement *out)
{
    bool has_more = dates->n > DATES_LISTED;
    bool has_rhythm = has_more && dates->all[0].series->bookable.recurrence.kind != RECUR_DATES;
    for (size_t i = 0; i < dates->n; i++) {
        has_rhythm = has_rhythm && str_equal(dates->all[i].series->facts.when.zh, usual->when.zh);
    }
    if (has_rhythm) {
        add_fact(by, out, MSG_FIELD_WHEN, text_in(usual->when, by->lang), true);
        add_fact(by, out, MSG_ANNOUNCE_NEXT, say_dates(by, dates, DATES_BESIDE_RHYTHM, usual),
                 false);
    } else {
        add_fact(by, out, MSG_FIELD_WHEN,
                 join(by, say_dates(by, dates, DATES_LISTED, usual), "\n",
                      has_more ? text_get(by->lang, MSG_ANNOUNCE_MORE_DATES) : ""),
                 dates->n <= DATES_BESIDE_RHYTHM);
    }
}

const char *announcement_link_events(const struct announcer *by)
{
    const char *home = station_page_link_home(by->store, by->station->id, by->arena);
    return home != nullptr && public_switch_is_on(by->store) &&
                   station_page_is_offered(by->station, STATION_PAGE_ACTIVITIES)
               ? join(by, home, "/", station_page_word(STATION_PAGE_ACTIVITIES))
               : nullptr;
}

const char *announcement_say_ways(const struct announcer *by)
{
    const char *phone = text_phone_written(by->arena, by->station->phone);
    return join(by, text_get(by->lang, MSG_ANNOUNCE_AT_STATION), "\n",
                phone[0] != '\0' ? text_fmt(by->arena, by->lang, MSG_ANNOUNCE_CALL, phone) : "");
}

static const char *say_booking(const struct announcer *by, const struct dates *dates)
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
    return join(by, terms, "\n", announcement_say_ways(by));
}

bool announcement_make(const struct announcer *by, const struct series *event,
                       struct announcement *out)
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
    *out = (struct announcement){.name = text_in(event->name, by->lang),
                                 .line = text_in(event->line, by->lang),
                                 .needs_booking = dated->bookable.capacity > 0};
    add_times(by, &dates, &facts, out);
    /* The deadline is left out only if the times above have stated it. */
    facts.when = str_equal(out->facts[0].value, text_in(facts.when, by->lang)) ? facts.when
                                                                               : (struct text){};
    if (dates.n == 1) {
        facts.deadline = rhythm_say_deadline(by->arena, &dated->bookable,
                                             second_of_instant(dates.all[0].starts_at));
    }
    add_listed(by, &facts, true, out);
    add_listed(by, &facts, false, out);
    out->how =
        out->needs_booking ? say_booking(by, &dates) : text_get(by->lang, MSG_ANNOUNCE_JUST_COME);
    const char *events = announcement_link_events(by);
    if (events != nullptr && out->needs_booking && dated->bookable.is_by_phone) {
        out->link = arena_printf(by->arena, "%s/%s%s", events, event->id,
                                 by->lang == LANG_EN ? "?lang=en" : "");
    }
    return true;
}

const char *announcement_write_message(const struct announcer *by, const struct announcement *told)
{
    const char *text = text_fmt(by->arena, by->lang, MSG_ANNOUNCE_HEADLINE,
                                text_in(by->station->name, by->lang), told->name);
    text = join(by, text, "\n", told->line);
    for (size_t i = 0; i < told->n; i++) {
        text = join(by, text, "\n",
                    text_fmt(by->arena, by->lang, MSG_ANNOUNCE_FACT, told->facts[i].label,
                             told->facts[i].value));
    }
    text = join(by, text, "\n", told->how);
    return told->link != nullptr
               ? join(by, text, "\n", text_fmt(by->arena, by->lang, MSG_ANNOUNCE_LINK, told->link))
               : text;
}
