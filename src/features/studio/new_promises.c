#include "features/studio/new_promises.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/facts/stated.h"
#include "core/content/load/key_forms.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/teams.h"

constexpr int DATES_NAMED = 7;

static const char *join(const struct wording *wording, const char *line, const char *more)
{
    if (line[0] == '\0') {
        return more;
    }
    return more[0] == '\0' ? line : arena_printf(wording->arena, "%s · %s", line, more);
}

static const char *say_text(const struct wording *wording, const json_t *object, const char *key)
{
    return arena_strdup(wording->arena, json_text(json_object_get(object, key), wording->lang));
}

static const char *say_dates(const struct wording *wording, const json_t *dates)
{
    const char *line = "";
    for (size_t i = 0; i < json_array_size(dates) && i <= DATES_NAMED; i++) {
        line =
            join(wording, line,
                 i < DATES_NAMED ? words_of_day(wording, json_day(json_array_get(dates, i))) : "…");
    }
    return line;
}

static const char *say_sessions(const struct wording *wording, const struct bookable *times)
{
    const struct recurrence *days = &times->recurrence;
    const char *line = "";
    for (size_t i = 0; i < days->dates_len && i < DATES_NAMED; i++) {
        const char *hours =
            rhythm_say_hours(wording->arena, session_find_hours(times, days->dates[i]));
        line = join(
            wording, line,
            arena_printf(wording->arena, "%s %s", words_of_day(wording, days->dates[i]), hours));
    }
    return join(wording, line, days->dates_len > DATES_NAMED ? "…" : "");
}

static const char *say_times(const struct wording *wording, const struct edit *edit)
{
    const char *when = say_text(wording, edit->now, "when");
    if (when[0] != '\0' || json_object_get(edit->now, "repeat") == nullptr) {
        return when;
    }
    const struct bookable times = stated_read_times(edit->now, wording->arena);
    const char *eve = thing_kind(&edit->thing) == CONTENT_SERIES
                          ? stated_say_eve(edit->now, wording->arena)
                          : nullptr;
    when = text_in(stated_say_times(wording->copy, edit->now, wording->arena), wording->lang);
    const json_t *dates = json_object_get(json_object_get(edit->now, "repeat"), "dates");
    if (when[0] == '\0' && times.other_hours_len > 0) {
        when = say_sessions(wording, &times);
    } else if (when[0] == '\0' && dates != nullptr) {
        when = arena_printf(wording->arena, "%s %s–%s", say_dates(wording, dates),
                            json_word(edit->now, "starts"), json_word(edit->now, "ends"));
    }
    return eve != nullptr
               ? text_fmt(wording->arena, wording->lang, MSG_QUESTIONS_BOOK_BY, when, eve)
               : when;
}

static const char *say_loan(const struct wording *wording, const json_t *lendable)
{
    const char *unit = json_object_get(lendable, "days") != nullptr ? "days" : "hours";
    json_auto_t *period = json_pack("{ss sO*}", "unit", unit, "n", json_object_get(lendable, unit));
    const char *length = stated_say_limit(period, wording->lang, wording->arena);
    return join(wording,
                length[0] != '\0'
                    ? text_fmt(wording->arena, wording->lang, MSG_PROGRAMMES_LOAN_PERIOD, length)
                    : "",
                text_get(wording->lang, MSG_PROGRAMMES_LOAN_TERMS));
}

static const char *say_duty(const struct wording *wording, const json_t *duty)
{
    const struct recurrence weekly = {RECUR_WEEKLY, .weekday_mask = (uint8_t)stated_read_weekdays(
                                                        json_object_get(duty, "weekdays"))};
    const char *line =
        weekly.weekday_mask != 0 ? rhythm_say_days(wording->arena, wording->lang, &weekly) : "";
    line = join(wording, line, say_dates(wording, json_object_get(duty, "dates")));
    const char *starts = json_word(duty, "starts"), *attends = json_word(duty, "attends");
    enum msg followed = json_is_true(json_object_get(duty, "overnight")) ? MSG_ROTA_STATION_NIGHT
                                                                         : MSG_ROTA_STATION_HOURS;
    line = join(wording, line,
                starts[0] != '\0'
                    ? arena_printf(wording->arena, "%s–%s", starts, json_word(duty, "ends"))
                    : text_get(wording->lang, followed));
    const char *place = text_word(wording->lang, "key_word.attends", attends);
    return join(wording, join(wording, line, place != nullptr ? place : ""),
                json_word(duty, "phone"));
}

static const char *say_number(const struct wording *wording, enum msg words, json_int_t number)
{
    return text_fmt(wording->arena, wording->lang, words, text_number(wording->arena, number));
}

static json_int_t get_number(const json_t *object, const char *key)
{
    return json_integer_value(json_object_get(object, key));
}

/* Formats a quantity of a supply. The unit is added only in Chinese, because the content has no
 * English units. */
static const char *say_amount(const struct wording *wording, const json_t *supply, json_int_t n)
{
    const char *number = text_number(wording->arena, n), *unit = json_word(supply, "unit");
    return wording->lang == LANG_ZH && unit[0] != '\0'
               ? arena_printf(wording->arena, "%s %s", number, unit)
               : number;
}

static const char *say_supply(const struct wording *wording, const json_t *supply)
{
    const json_t *quota = json_object_get(supply, "quota");
    const char *per = json_word(quota, "per");
    json_int_t each = get_number(supply, "each") > 0 ? get_number(supply, "each") : 1;
    enum msg limit = MSG_SUPPLY_A_SEASON;
    if (str_equal(per, "day")) {
        limit = MSG_SUPPLY_A_DAY;
    } else if (str_equal(per, "week")) {
        limit = MSG_SUPPLY_A_WEEK;
    }
    const char *line = text_fmt(wording->arena, wording->lang, MSG_PROGRAMMES_STOCK,
                                say_amount(wording, supply, get_number(supply, "count")));
    line = join(wording, line,
                quota == nullptr
                    ? text_get(wording->lang, MSG_SUPPLY_NO_QUOTA)
                    : text_fmt(wording->arena, wording->lang, limit,
                               say_amount(wording, supply, get_number(quota, "times") * each)));
    return join(wording, line, text_get(wording->lang, MSG_QUESTIONS_FREE));
}

/* Describes the event's booking deadline. Returns NULL if there is none, or if it is on the day
 * before, which say_times already describes. */
static const char *say_deadline(const struct wording *wording, const json_t *event)
{
    int32_t before_s = (int32_t)get_number(event, "closes_minutes") * MINUTE_S;
    int32_t starts_s = stated_read_times(event, wording->arena).starts_s;
    int32_t days = (before_s - starts_s + DAY_S - 1) / DAY_S;
    const char *time = rhythm_say_clock(wording->arena, days * DAY_S + starts_s - before_s);
    if (before_s == 0 || days == 1) {
        return nullptr;
    }
    if (days == 0) {
        return text_fmt(wording->arena, wording->lang, MSG_EVENT_RULES_SAME_DAY, time);
    }
    return text_fmt(wording->arena, wording->lang, MSG_EVENT_RULES_DAYS_BEFORE,
                    text_number(wording->arena, days), time);
}

const char *new_promises_say_booking(const struct wording *wording, const struct edit *edit,
                                     bool has_phones)
{
    constexpr int CLAUSES_MAX = 7;
    constexpr int USUAL_OPENS_DAYS = 14;
    const json_t *event = edit->now;
    if (thing_kind(&edit->thing) != CONTENT_SERIES || !edit_is_whole(edit) ||
        get_number(event, "capacity") == 0) {
        return nullptr;
    }
    json_int_t party = get_number(event, "party_max"), waiting = get_number(event, "waiting_max"),
               turn = get_number(event, "turn_minutes"), kept = get_number(event, "kiosk_places");
    bool is_by_phone = has_phones && json_is_true(json_object_get(event, "by_phone"));
    const char *clauses[CLAUSES_MAX] = {
        say_number(wording, MSG_EVENT_RULES_PARTY, party > 0 ? party : 1),
        turn > 0 ? say_number(wording, MSG_EVENT_RULES_TURN, turn) : nullptr,
        waiting > 0 ? say_number(wording, MSG_EVENT_RULES_WAITING, waiting)
                    : text_get(wording->lang, MSG_EVENT_RULES_NO_WAITING),
        say_number(wording, MSG_EVENT_RULES_OPENS,
                   json_object_get(event, "opens_days") != nullptr ? get_number(event, "opens_days")
                                                                   : USUAL_OPENS_DAYS),
        say_deadline(wording, event),
        text_get(wording->lang, is_by_phone ? MSG_EVENT_RULES_PHONES : MSG_EVENT_RULES_NO_PHONES),
        is_by_phone && kept > 0 ? say_number(wording, MSG_EVENT_RULES_KEPT, kept) : nullptr};
    const char *sentence = clauses[0];
    for (size_t i = 1; i < CLAUSES_MAX; i++) {
        if (clauses[i] != nullptr) {
            sentence =
                text_fmt(wording->arena, wording->lang, MSG_EVENT_RULES_AND, sentence, clauses[i]);
        }
    }
    return text_fmt(wording->arena, wording->lang, MSG_EVENT_RULES_SENTENCE, sentence);
}

const char *new_promises_append(const struct wording *wording, const struct station *station,
                                const struct edit *edit, const char *line)
{
    const uint64_t promising = KIND(SERVICE) | KIND(SERIES) | KIND(ROOM) | KIND(QUEUE) |
                               KIND(REQUEST) | KIND(LENDABLE) | KIND(SUPPLY);
    enum content_kind kind = thing_kind(&edit->thing);
    if (kind == CONTENT_DUTY && edit_is_whole(edit) && edit->now != nullptr) {
        return join(wording, line, say_duty(wording, edit->now));
    }
    if (!edit_is_whole(edit) || edit->now == nullptr || (promising >> kind & 1U) == 0) {
        return line;
    }
    line = join(wording, line,
                promise_words_fit(kind == CONTENT_REQUEST ? station : nullptr,
                                  say_times(wording, edit), instant_of_day(wording->today, 0),
                                  wording->arena));
    const json_t *skipped = json_object_get(json_object_get(edit->now, "repeat"), "except");
    if (skipped != nullptr) {
        line = join(wording, line,
                    text_fmt(wording->arena, wording->lang, MSG_EVENT_RULES_SKIPS,
                             say_dates(wording, skipped)));
    }
    for (const char *keys = "where cost whom who bring not_done", *key = nullptr;
         (key = key_list_next(&keys, wording->arena)) != nullptr;) {
        line = join(wording, line, say_text(wording, edit->now, key));
    }
    json_int_t places = json_integer_value(json_object_get(edit->now, "capacity"));
    if (kind == CONTENT_SERIES && places > 0) {
        line = join(wording, line,
                    text_fmt(wording->arena, wording->lang, MSG_PROGRAMMES_PLACES,
                             text_number(wording->arena, places)));
    }
    const json_t *urgencies = json_object_get(edit->now, "urgencies");
    for (size_t i = 0; i < json_array_size(urgencies); i++) {
        const char *promise = say_text(wording, json_array_get(urgencies, i), "promise");
        const char *fitted =
            promise_words_fit(station, promise, instant_of_day(wording->today, 0), wording->arena);
        line = join(wording, line, strstr(line, fitted) == nullptr ? fitted : "");
    }
    const char *terms = "";
    if (kind == CONTENT_LENDABLE) {
        terms = say_loan(wording, edit->now);
    } else if (kind == CONTENT_SUPPLY) {
        terms = say_supply(wording, edit->now);
    }
    return join(wording, line, terms);
}
