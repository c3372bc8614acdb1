#include "core/content/catalogue/rhythm_words.h"

#include <string.h>

#include "base/str.h"
#include "core/domain/deadline.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/other_hours.h"
#include "core/i18n/msg/setup.h"

constexpr int ALL_WEEK = 0x7F;
constexpr int RANGE_LEAST = 3;
constexpr int LONGEST_MONTH = 31;

const char *rhythm_pick_word(struct arena *arena, enum lang lang, enum msg list, int place)
{
    const char *at = text_get(lang, list);
    for (; place > 0 && *at != '\0'; at++) {
        place -= *at == '|';
    }
    return arena_strndup(arena, at, strcspn(at, "|"));
}

static const char *say_weekdays(struct arena *arena, enum lang lang, unsigned mask)
{
    const char *names[SUNDAY + 1] = {""};
    int n = 0, first = 0, last = 0;
    for (int day = MONDAY; day <= SUNDAY; day++) {
        if ((mask >> day & 1U) != 0) {
            first = n == 0 ? day : first;
            last = day;
            names[n++] = text_fmt(arena, lang, MSG_RHYTHM_PLURAL,
                                  rhythm_pick_word(arena, lang, MSG_RHYTHM_WEEKDAY_NAMES, day));
        }
    }
    if (n >= RANGE_LEAST && last - first + 1 == n) {
        return text_fmt(arena, lang, MSG_RHYTHM_RANGE, names[0], names[n - 1]);
    }
    const char *words = names[0];
    for (int i = 1; i < n; i++) {
        words =
            text_fmt(arena, lang, i + 1 < n ? MSG_RHYTHM_MORE : MSG_RHYTHM_LAST, words, names[i]);
    }
    return words;
}

static const char *say_month_day(struct arena *arena, enum lang lang, int day)
{
    int ending = day / 10 != 1 && day % 10 <= 3 ? day % 10 : 0;
    return arena_printf(arena, "%d%s", day,
                        rhythm_pick_word(arena, lang, MSG_RHYTHM_DAY_ENDINGS, ending));
}

const char *rhythm_say_days(struct arena *arena, enum lang lang, const struct recurrence *days)
{
    switch (days->kind) {
    case RECUR_WEEKLY:
        if (days->weekday_mask == 0) {
            return "";
        }
        return days->weekday_mask == ALL_WEEK
                   ? text_get(lang, MSG_RHYTHM_DAILY)
                   : text_fmt(arena, lang, MSG_RHYTHM_WEEKLY,
                              say_weekdays(arena, lang, days->weekday_mask));
    case RECUR_MONTHLY_DAY:
        return days->month_day == LONGEST_MONTH && days->or_last
                   ? text_get(lang, MSG_RHYTHM_MONTH_END)
                   : text_fmt(arena, lang, MSG_RHYTHM_MONTH_DAY,
                              say_month_day(arena, lang, days->month_day));
    case RECUR_MONTHLY_NTH:
        return text_fmt(
            arena, lang, MSG_RHYTHM_MONTH_WEEKDAY,
            rhythm_pick_word(arena, lang, MSG_RHYTHM_WEEK_NAMES, days->nth),
            rhythm_pick_word(arena, lang, MSG_RHYTHM_WEEKDAY_NAMES, (int)days->weekday));
    case RECUR_QUARTER_END_DAY:
        return text_fmt(arena, lang, MSG_RHYTHM_QUARTER,
                        say_month_day(arena, lang, days->month_day));
    case RECUR_SCHOOL_DAYS:
        return text_get(lang, MSG_RHYTHM_SCHOOL);
    case RECUR_WORKING_DAYS:
        return text_get(lang, MSG_RHYTHM_WORKING);
    case RECUR_DAILY:
        return text_get(lang, MSG_RHYTHM_DAILY);
    default:
        return "";
    }
}

const char *rhythm_say_clock(struct arena *arena, int32_t second)
{
    second -= second > DAY_S ? DAY_S : 0;
    return arena_printf(arena, "%d:%02d", second / HOUR_S, second % HOUR_S / MINUTE_S);
}

const char *rhythm_say_hours(struct arena *arena, struct session_hours hours)
{
    return arena_printf(arena, "%s\u2013%s", rhythm_say_clock(arena, hours.starts_s),
                        rhythm_say_clock(arena, hours.ends_s));
}

const char *rhythm_say_eve(struct arena *arena, const struct bookable *bookable)
{
    int32_t second = DAY_S + bookable->starts_s - bookable->closes_minutes * MINUTE_S;
    return second >= 0 && second < DAY_S ? rhythm_say_clock(arena, second) : nullptr;
}

struct text rhythm_say_deadline(struct arena *arena, const struct bookable *bookable,
                                int32_t starts_s)
{
    if (bookable->closes_minutes == 0 || bookable->slot_s != 0) {
        return (struct text){"", ""};
    }
    int32_t before_s = deadline_find_minutes(bookable, starts_s) * MINUTE_S,
            days = (before_s - starts_s + DAY_S - 1) / DAY_S;
    const char *time = rhythm_say_clock(arena, days * DAY_S + starts_s - before_s),
               *words[LANG_COUNT];
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        if (days > 1) {
            words[lang] =
                text_fmt(arena, lang, MSG_RHYTHM_CLOSES_EARLIER, text_number(arena, days), time);
        } else if (days == 1) {
            words[lang] = text_fmt(arena, lang, MSG_RHYTHM_CLOSES_EVE, time);
        } else {
            words[lang] = text_fmt(arena, lang, MSG_RHYTHM_CLOSES_THAT_DAY, time);
        }
    }
    return (struct text){words[LANG_ZH], words[LANG_EN]};
}

struct text rhythm_say_common_deadline(struct arena *arena, const struct bookable *bookable)
{
    const struct text usual = rhythm_say_deadline(arena, bookable, bookable->starts_s);
    for (size_t i = 0; i < bookable->other_hours_len; i++) {
        int32_t starts_s = bookable->other_hours[i].hours.starts_s;
        if (!str_equal(rhythm_say_deadline(arena, bookable, starts_s).zh, usual.zh)) {
            return (struct text){"", ""};
        }
    }
    return usual;
}

/* Returns `words` with the text `days` and these hours appended, or `words` unchanged if `days` is
 * empty. */
static const char *add_hours(struct arena *arena, enum lang lang, const char *words,
                             const char *days, struct session_hours hours)
{
    if (days[0] == '\0') {
        return words;
    }
    const char *more =
        text_fmt(arena, lang, MSG_RHYTHM_HOURS, days, rhythm_say_hours(arena, hours));
    return words[0] != '\0' ? text_fmt(arena, lang, MSG_HOURS_JOIN_KINDS, words, more) : more;
}

/* Returns an event's days and hours as text. Single dates are not named, because the sentence stays
 * in use after they have passed, and screens list them anyway. */
static const char *say_days_and_hours(struct arena *arena, enum lang lang,
                                      const struct bookable *bookable)
{
    struct recurrence usual = bookable->recurrence;
    bool has_dates = false;
    for (size_t i = 0; i < bookable->other_hours_len; i++) {
        usual.weekday_mask &= (uint8_t)~bookable->other_hours[i].weekday_mask;
        has_dates = has_dates || bookable->other_hours[i].dates_len > 0;
    }
    const char *words = add_hours(arena, lang, "", rhythm_say_days(arena, lang, &usual),
                                  (struct session_hours){bookable->starts_s, bookable->ends_s});
    for (size_t i = 0; i < bookable->other_hours_len; i++) {
        const struct other_hours *other = &bookable->other_hours[i];
        const struct recurrence own = {RECUR_WEEKLY, .weekday_mask = other->weekday_mask};
        words = add_hours(arena, lang, words,
                          usual.kind == RECUR_WEEKLY ? rhythm_say_days(arena, lang, &own)
                                                     : say_weekdays(arena, lang, own.weekday_mask),
                          other->hours);
    }
    return has_dates ? text_fmt(arena, lang, MSG_HOURS_JOIN_KINDS, words,
                                text_get(lang, MSG_OTHER_HOURS_SOME))
                     : words;
}

day_number rhythm_find_first_day(const struct calendar *calendar, const struct recurrence *days)
{
    constexpr int YEAR_DAYS = 366;
    day_number first = days->from;
    (void)recurrence_days(days, calendar, days->from, days->from + YEAR_DAYS, &first, 1);
    return first;
}

/* Returns 0 unless the first and the last day leave a weekly rhythm a single date. */
static day_number find_only_day(const struct calendar *calendar, const struct bookable *bookable)
{
    const struct recurrence *days = &bookable->recurrence;
    day_number found[2];
    bool is_bounded = days->kind == RECUR_WEEKLY && days->from != 0 && days->until != 0 &&
                      days->also_len == 0 && bookable->other_hours_len == 0;
    return is_bounded && recurrence_days(days, calendar, days->from, days->until, found, 2) == 1
               ? found[0]
               : 0;
}

static const char *say_all(struct arena *arena, enum lang lang, const struct calendar *calendar,
                           const struct bookable *bookable)
{
    const struct recurrence *days = &bookable->recurrence;
    if (rhythm_say_days(arena, lang, days)[0] == '\0') {
        return "";
    }
    day_number only = find_only_day(calendar, bookable);
    const char *words =
        only != 0 ? add_hours(arena, lang, "", text_day(arena, lang, instant_of_day(only, 0)),
                              (struct session_hours){bookable->starts_s, bookable->ends_s})
                  : say_days_and_hours(arena, lang, bookable);
    /* Each slot of a room closes at another time. */
    const char *eve = bookable->slot_s == 0 ? rhythm_say_eve(arena, bookable) : nullptr;
    words = eve != nullptr ? text_fmt(arena, lang, MSG_QUESTIONS_BOOK_BY, words, eve) : words;
    if (only != 0) {
        return words;
    }
    /* A first day alone is soon history, and the list of dates shows it until then. */
    if (days->from != 0 && days->until != 0) {
        instant first = instant_of_day(rhythm_find_first_day(calendar, days), 0);
        words = text_fmt(arena, lang, MSG_RHYTHM_FROM, words, text_date(arena, lang, first));
    }
    return days->until == 0 ? words
                            : text_fmt(arena, lang, MSG_RHYTHM_UNTIL, words,
                                       text_date_year(arena, lang, instant_of_day(days->until, 0)));
}

struct text rhythm_say(struct arena *arena, const struct calendar *calendar,
                       const struct bookable *bookable)
{
    static const struct calendar no_holidays = {};
    const struct calendar *known = calendar != nullptr ? calendar : &no_holidays;
    return (struct text){say_all(arena, LANG_ZH, known, bookable),
                         say_all(arena, LANG_EN, known, bookable)};
}

struct text rhythm_say_form(struct arena *arena, const struct request_kind *kind)
{
    struct recurrence days = {.kind = RECUR_WEEKLY};
    for (size_t i = 0; i < kind->fields_len && days.weekday_mask == 0; i++) {
        if (kind->fields[i].condition.kind != CONDITION_IF) {
            days.weekday_mask = kind->fields[i].days.weekday_mask;
        }
    }
    return (struct text){rhythm_say_days(arena, LANG_ZH, &days),
                         rhythm_say_days(arena, LANG_EN, &days)};
}
