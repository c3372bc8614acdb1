#include "service/setup/rhythm_codes.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/load/check.h"

#define WORD(name, word) word,
static const char *const weekday_words[] = {WEEKDAY_LIST(WORD)};
static const char *const every_words[] = {EVERY_LIST(WORD)};
#undef WORD

constexpr int WEEK_DAYS = 7;
constexpr int MASKS = 127;
constexpr int PLAIN = 3;
constexpr int MONTH_DAYS = 31;
constexpr int SHORTEST_MONTH = 28;
constexpr int WEEKS = 6;

bool rhythm_get(int n, struct recurrence *out)
{
    static const int32_t weeks[WEEKS] = {1, 2, 3, 4, -1, 5};
    static const enum recurrence_kind plain[PLAIN] = {RECUR_DAILY, RECUR_WORKING_DAYS,
                                                      RECUR_SCHOOL_DAYS};
    int by_date = n - PLAIN - MASKS, by_weekday = by_date - 2 * MONTH_DAYS;
    if (n < PLAIN) {
        *out = (struct recurrence){.kind = plain[n]};
    } else if (by_date < 0) {
        *out = (struct recurrence){.kind = RECUR_WEEKLY, .weekday_mask = (uint8_t)(n - PLAIN + 1)};
    } else if (by_weekday < 0) {
        *out = (struct recurrence){.kind = by_date < MONTH_DAYS ? RECUR_MONTHLY_DAY
                                                                : RECUR_QUARTER_END_DAY,
                                   .month_day = by_date % MONTH_DAYS + 1,
                                   .or_last = by_date % MONTH_DAYS >= SHORTEST_MONTH};
    } else if (by_weekday < WEEKS * WEEK_DAYS) {
        *out = (struct recurrence){.kind = RECUR_MONTHLY_NTH,
                                   .nth = weeks[by_weekday / WEEK_DAYS],
                                   .weekday = (enum weekday)(by_weekday % WEEK_DAYS)};
    }
    return by_weekday < WEEKS * WEEK_DAYS;
}

const char *rhythm_encode(const struct recurrence *days, struct arena *arena)
{
    const char *every = every_words[days->kind], *list = "";
    switch (days->kind) {
    case RECUR_WEEKLY:
        for (int day = 0; day < WEEK_DAYS; day++) {
            if ((days->weekday_mask >> day & 1) != 0) {
                list = arena_printf(arena, "%s%s%s", list, list[0] != '\0' ? "," : "",
                                    weekday_words[day]);
            }
        }
        return list;
    case RECUR_MONTHLY_DAY:
    case RECUR_QUARTER_END_DAY:
        return arena_printf(arena, "%s:%d", every, days->month_day);
    case RECUR_MONTHLY_NTH:
        return arena_printf(arena, "%s:%d:%s", every, days->nth, weekday_words[days->weekday]);
    case RECUR_DATES:
        return nullptr;
    default:
        return every;
    }
}

bool rhythm_decode(const char *code, struct recurrence *out)
{
    SCOPED_ARENA arena = {};
    bool is_found = false;
    for (int n = 0; !is_found && code[0] != '\0' && rhythm_get(n, out); n++) {
        is_found = str_equal(rhythm_encode(out, &arena), code);
    }
    return is_found;
}

json_t *rhythm_list_weekdays(unsigned mask)
{
    json_t *list = json_array();
    for (int day = 0; day < WEEK_DAYS; day++) {
        if ((mask >> day & 1U) != 0) {
            json_array_append_new(list, json_string(weekday_words[day]));
        }
    }
    return list;
}

void rhythm_store(json_t *object, const struct recurrence *days)
{
    static const char *const kept[] = {"also", "except", "skip_holidays", "from", "until"};
    json_t *repeat = json_pack("{s:s}", "every", every_words[days->kind]);
    for (size_t i = 0; i < sizeof kept / sizeof kept[0]; i++) {
        json_object_set(repeat, kept[i],
                        json_object_get(json_object_get(object, "repeat"), kept[i]));
    }
    if (days->kind == RECUR_WEEKLY) {
        json_object_set_new(repeat, "weekdays", rhythm_list_weekdays(days->weekday_mask));
    } else if (days->kind == RECUR_MONTHLY_NTH) {
        json_object_set_new(repeat, "nth", json_integer(days->nth));
        json_object_set_new(repeat, "weekday", json_string(weekday_words[days->weekday]));
    } else if (days->month_day != 0) {
        json_object_set_new(repeat, "day", json_integer(days->month_day));
        json_object_set_new(repeat, "or_last", days->or_last ? json_true() : nullptr);
    }
    json_object_set_new(object, "repeat", repeat);
}

/* Returns the time of day around this colon of the text, such as "9:00" or "14:00", as HH:MM.
 * Returns "" if `colon` is NULL or too near the start. */
static const char *find_clock(const char *text, const char *colon, struct arena *arena)
{
    if (colon == nullptr || colon - text < 2) {
        return "";
    }
    return arena_printf(arena, "%c%.4s", strchr("12", colon[-2]) != nullptr ? colon[-2] : '0',
                        colon - 1);
}

void rhythm_unpack(json_t *service, struct arena *arena)
{
    const char *when = json_text(json_object_get(service, "when"), LANG_ZH);
    const char *starts = find_clock(when, strchr(when, ':'), arena),
               *ends = find_clock(when, strrchr(when, ':'), arena);
    struct bookable times = {};
    SCOPED_ARENA scratch = {};
    bool has_hours = clock_parse(starts, &times.starts_s) && clock_parse(ends, &times.ends_s);
    for (int n = 0; has_hours && rhythm_get(n, &times.recurrence); n++) {
        if (str_equal(rhythm_say(&scratch, nullptr, &times).zh, when)) {
            rhythm_store(service, &times.recurrence);
            json_object_set_new(service, "starts", json_string(starts));
            json_object_set_new(service, "ends", json_string(ends));
            break;
        }
    }
}

void rhythm_pack(json_t *service, struct arena *arena)
{
    const struct bookable times = stated_read_times(service, arena);
    const struct text when = rhythm_say(arena, nullptr, &times);
    if (!text_is_empty(when) &&
        !str_equal(when.zh, json_text(json_object_get(service, "when"), LANG_ZH))) {
        json_object_set_new(service, "when", json_make_text(when.zh, when.en));
    }
    json_object_del(service, "repeat");
    json_object_del(service, "starts");
    json_object_del(service, "ends");
}
