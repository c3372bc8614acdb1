#include "service/describe/hours.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/on_offer.h"
#include "core/content/catalogue/presence_words.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/opening_words.h"
#include "core/i18n/say.h"

constexpr int DAYS = 7;

static bool has_week(const struct describer *by, instant at)
{
    return station_find_hours(by->station, at).week != nullptr;
}

/* Returns one day's hours, with its holiday, closures and duties, or NULL if it has none. */
static const char *say_day(const struct describer *by, enum presence_aspect aspect, day_number day)
{
    const char *text = nullptr;
    instant midnight = instant_of_day(day, 0), end = midnight + DAY_S;
    /* Hours that staff entered today take effect only from that minute. For display they are
     * extended back to midnight, so that visitors see the whole span. */
    const struct station_period so_far = {CONTENT_STATION, by->now - second_of_instant(by->now),
                                          by->now, station_find_hours(by->station, by->now),
                                          .next = by->station->periods};
    struct station shown = *by->station;
    shown.periods = &so_far;
    for (instant at = midnight; at < end;) {
        struct presence_span span = presence_find_span(by->catalogue, &shown, aspect, at, end);
        if (span.until <= at) {
            break;
        }
        if (span.from == midnight && span.until == end) {
            return say(by, MSG_HOURS_ALL_DAY);
        }
        const char *one = arena_printf(by->arena, "%s–%s", text_clock(by->arena, span.from),
                                       span.until == end ? say(by, MSG_HOURS_MIDNIGHT)
                                                         : text_clock(by->arena, span.until));
        text = text != nullptr ? say(by, MSG_HOURS_JOIN_SPANS, text, one) : one;
        at = span.until;
    }
    return text;
}

/* Returns the hours of the day's events, or NULL if it has none. */
static const char *say_events(const struct describer *by, day_number day)
{
    struct presence_span events = on_offer_find_events(by->catalogue, by->station->id, day);
    return events.from != 0 ? text_span(by->arena, events.from, events.until) : nullptr;
}

/* ---- the parts ---- */

/* Returns today's opening hours in words. A station without weekly opening hours shows the hours of
 * its desk instead. */
const char *describe_today(const struct describer *by)
{
    day_number today = day_of_instant(by->now);
    bool has_door = has_week(by, by->now);
    const char *hours = say_day(by, has_door ? PRESENCE_OPEN : PRESENCE_THERE, today);
    if (hours != nullptr) {
        return say(by, has_door ? MSG_OPENING_OPEN_TODAY : MSG_OPENING_DESK_TODAY, hours);
    }
    const char *events = has_door ? say_events(by, today) : nullptr;
    if (events != nullptr) {
        return say(by, MSG_OPENING_EVENTS_TODAY, events);
    }
    return say(by, has_door ? MSG_OPENING_SHUT_TODAY : MSG_OPENING_NO_DESK_TODAY);
}

/* Returns the usual staffed hours. Each group of days starts a line, so that no day seems to belong
 * to the hours before it. */
const char *describe_usual_week(const struct describer *by)
{
    const char *rest = station_say_kind(by->station, OPENING_STAFFED, by->now, by->lang, by->arena);
    const char *comma = say(by, MSG_HOURS_JOIN_GROUPS, "", ""), *lines = "";
    for (const char *at = strstr(rest, comma); at != nullptr && strchr(at, ':') != nullptr;
         at = strstr(rest, comma)) {
        lines = arena_printf(by->arena, "%s%.*s\n", lines, (int)(at - rest), rest);
        rest = at + strlen(comma);
    }
    return on_offer_add_duties(by->catalogue, by->station, by->now,
                               arena_printf(by->arena, "%s%s", lines, rest), by->lang, by->arena);
}

const char *describe_address(const struct describer *by)
{
    return describe_text(by, by->station->address);
}

/* Returns the phone that is answered now. If the kiosk's clock has lost the time, the duty roster
 * would name the wrong person. The night phone is then used if there is one, because it is answered
 * at more hours. */
struct desk_phone describe_find_phone(const struct describer *by)
{
    const struct station *station = by->station;
    if (by->has_lost_time) {
        bool has_night = station->night_phone[0] != '\0';
        return (struct desk_phone){.number = has_night ? station->night_phone : station->phone,
                                   .is_night = has_night};
    }
    return presence_find(by->catalogue, station, by->now).phone;
}

const char *describe_phone(const struct describer *by)
{
    struct desk_phone phone = describe_find_phone(by);
    return say(by, phone.is_night || phone.is_on_call ? MSG_OPENING_DUTY_PHONE : MSG_OPENING_PHONE,
               phone.number);
}

struct description_line describe_presence(const struct describer *by)
{
    if (by->has_lost_time) {
        return (struct description_line){SAYS_PRESENCE, .icon = "clock",
                                         .label = describe_text(by, by->station->hours),
                                         .mood = MOOD_INFO};
    }
    struct presence_words words =
        presence_say_now(by->catalogue, by->station, by->now, by->lang, by->arena);
    return (struct description_line){SAYS_PRESENCE, .icon = words.is_there ? "user" : "clock",
                                     .label = words.title, .value = words.line,
                                     .mood = words.is_there ? MOOD_PLAIN : MOOD_WARNING};
}

void describe_closures(const struct describer *by, instant until, struct description *out)
{
    const struct notice **all = station_list_closures(by->station, by->now, until, by->arena);
    for (size_t i = 0; i <= CLOSURE_NOTICE_DAYS && all[i] != nullptr; i++) {
        description_add(
            by, out,
            (struct description_line){
                SAYS_STATE, .icon = "calendar",
                .label = closure_say_title(all[i], by->now, by->lang, by->arena),
                .value = presence_say_closure(by->catalogue, all[i], by->lang, by->arena),
                .mood = MOOD_WARNING});
    }
}

/* ---- the table ---- */

/* The hours of one row. Each is NULL if there are none. */
struct day_hours {
    const char *open, *events, *staffed;
    bool has_door; /* The station has weekly opening hours. */
};

static struct description_line make_row(const struct describer *by, const char *day,
                                        struct day_hours hours)
{
    const char *nobody = say(by, MSG_OPENING_NO_STAFF);
    struct description_line row = {
        SAYS_DAY, .label = day, .note = hours.staffed != nullptr ? hours.staffed : nobody,
        .sentence =
            hours.staffed != nullptr ? say(by, MSG_OPENING_STAFFED, hours.staffed) : nobody};
    if (!hours.has_door) {
        return row;
    }
    const char *door = say(by, MSG_HOURS_SHUT);
    if (hours.open != nullptr) {
        door = say(by, MSG_OPENING_OPEN, hours.open);
    } else if (hours.events != nullptr) {
        door = say(by, MSG_OPENING_EVENTS_ONLY, hours.events);
    }
    bool is_empty = hours.open == nullptr && hours.events == nullptr && hours.staffed == nullptr;
    row.value = hours.open != nullptr ? hours.open : door;
    row.sentence = is_empty ? door : arena_printf(by->arena, "%s\n%s", door, row.sentence);
    return row;
}

static struct description_line make_day(const struct describer *by, int days_ahead)
{
    instant at = by->now + (instant)days_ahead * DAY_S;
    day_number day = day_of_instant(at);
    const char *open = say_day(by, PRESENCE_OPEN, day);
    const struct day_hours hours = {open, open == nullptr ? say_events(by, day) : nullptr,
                                    say_day(by, PRESENCE_THERE, day),
                                    has_week(by, by->now) && has_week(by, at)};
    struct description_line row = make_row(by, text_day(by->arena, by->lang, at), hours);
    row.mood = days_ahead == 0 ? MOOD_GOOD : MOOD_PLAIN;
    return row;
}

static void add_days(const struct describer *by, struct description *out)
{
    const struct opening_week *week = station_find_hours(by->station, by->now).week;
    description_add(
        by, out,
        (struct description_line){SAYS_DAYS_HEAD, .label = say(by, MSG_OPENING_DAYS),
                                  .value = week != nullptr ? say(by, MSG_HOURS_WHEN_OPEN) : nullptr,
                                  .note = say(by, MSG_HOURS_WHEN_STAFFED)});
    const char *first = nullptr; /* the first day of the last row */
    for (int i = 0; i < DAYS; i++) {
        struct description_line row = make_day(by, i), *last = &out->lines[out->n - 1];
        if (by->read_on == READ_ON_PAPER && i > 0 && str_equal(row.sentence, last->sentence)) {
            last->label = say(by, MSG_CLOSURE_SPAN, first, row.label);
        } else {
            first = row.label;
            description_add(by, out, row);
        }
    }
    /* On paper the row for holidays is left out, because the usual hours already include it. */
    if (week != nullptr && by->read_on != READ_ON_PAPER) {
        const struct opening_day *usual = week->days[OPENING_HOLIDAYS];
        const struct day_hours hours = {
            .open = opening_say_day(by->arena, by->lang, &usual[OPENING_OPEN]),
            .staffed = opening_say_day(by->arena, by->lang, &usual[OPENING_STAFFED]),
            .has_door = true};
        description_add(by, out, make_row(by, opening_say_row(by->lang, OPENING_HOLIDAYS), hours));
    }
}

/* ---- the page ---- */

static void add_phone(const struct describer *by, enum msg label, const char *number,
                      struct description *out)
{
    description_add(by, out,
                    (struct description_line){SAYS_CONTACT, .icon = "phone",
                                              .label = say(by, label), .value = number,
                                              .to = {LEADS_TO_CALL, .id = number}});
}

static void add_contacts(const struct describer *by, struct description *out)
{
    const struct station *station = by->station;
    const char *answered = describe_find_phone(by).number;
    if (!str_equal(answered, station->phone) && !str_equal(answered, station->night_phone)) {
        add_phone(by, MSG_SOS_DUTY_PHONE, answered, out);
    }
    add_phone(by, MSG_OPENING_PHONE_LABEL, station->phone, out);
    add_phone(by, MSG_OPENING_AFTER_HOURS, station->night_phone, out);
    description_add(by, out,
                    (struct description_line){SAYS_PLACE, .icon = "pin",
                                              .label = say(by, MSG_OPENING_ADDRESS),
                                              .value = describe_place(by, station->address)});
}

struct description describe_hours(const struct describer *by)
{
    const char *usual = station_say_usual(by->station, by->now, by->lang, by->arena);
    struct description hours = {.title = say(by, MSG_OPENING_TITLE)};
    add_contacts(by, &hours);
    if (by->read_on == READ_ON_PAPER) {
        description_add(by, &hours,
                        (struct description_line){SAYS_TIME, .label = say(by, MSG_OPENING_USUAL),
                                                  .value = usual});
    } else if (by->has_lost_time || !has_week(by, by->now)) {
        /* The usual hours are shown only if the table is incomplete. A complete table is better,
         * because it includes the duties. */
        hours.line = usual;
    }
    if (by->has_lost_time) {
        return hours;
    }
    if (by->read_on != READ_ON_PAPER) {
        description_add(by, &hours, describe_presence(by));
    }
    describe_closures(by, by->now + (instant)CLOSURE_DAYS_MAX * DAY_S, &hours);
    description_add(by, &hours,
                    (struct description_line){
                        SAYS_STATE, .icon = "calendar",
                        .label = station_say_planned(by->station, by->now, by->lang, by->arena),
                        .mood = MOOD_WARNING});
    add_days(by, &hours);
    return hours;
}
