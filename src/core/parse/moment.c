#include "core/parse/moment.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/buf.h"
#include "base/scope.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/text.h"
#include "core/parse/value.h"

#define DIGITS "0123456789"

constexpr int SLIP_DAYS = 31;
constexpr int YEAR_DAYS = 365;
constexpr int MONTHS = 12;
constexpr int YEAR_FIRST = 1900;
constexpr int YEAR_LAST = 2199;
constexpr int RANGE_DAYS_MAX = 31;

struct moment_window moment_look_ahead(day_number today)
{
    return (struct moment_window){today, today - SLIP_DAYS};
}

struct moment_window moment_look_back(day_number today)
{
    return (struct moment_window){today, today + SLIP_DAYS - YEAR_DAYS};
}

struct moment_window moment_look_around(day_number today)
{
    return (struct moment_window){today, today - YEAR_DAYS / 2};
}

const char *moment_write_day(day_number day, struct arena *arena)
{
    char text[DATE_TEXT_SIZE];
    date_write(day, text);
    return arena_strdup(arena, text);
}

const char *moment_write_time(int32_t second, struct arena *arena)
{
    return arena_printf(arena, "%02d:%02d", second / HOUR_S, second % HOUR_S / MINUTE_S);
}

/* Returns the word's position in the message's list, in any language, or -1. */
static int find_word(enum msg list, const char *word, size_t len, bool may_be_cut)
{
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const char *at = text_get(lang, list);
        for (int i = 0; *at != '\0'; i++) {
            size_t whole = strcspn(at, "/");
            if ((len == whole || (may_be_cut && len >= 3)) && strncmp(at, word, len) == 0) {
                return i;
            }
            at += whole + (at[whole] == '/');
        }
    }
    return -1;
}

/* ---- dates ---- */

/* Rewrites a date such as "19 jan", "jan 19" or "19 january 2027" into a form that typed_date can
 * parse. Returns NULL for other texts. */
static const char *expand_month_name(const char *word, struct arena *arena)
{
    const char *day = nullptr, *year = "";
    int month = -1;
    for (size_t len = 0; *word != '\0'; word += len + strspn(word + len, " ,")) {
        len = strcspn(word, " ,");
        bool is_number = len > 0 && ascii_count_digits(word) == len;
        int named = find_word(MSG_MOMENT_MONTHS, word, len, true);
        if (is_number && len <= 2 && day == nullptr) {
            day = arena_strndup(arena, word, len);
        } else if (is_number && len == 4 && year[0] == '\0') {
            year = arena_printf(arena, "%.4s-", word);
        } else if (named >= 0 && month < 0) {
            month = named;
        } else {
            return nullptr;
        }
    }
    return day != nullptr && month >= 0 ? arena_printf(arena, "%s%d%s%s", year, month + 1,
                                                       text_get(LANG_ZH, MSG_TYPED_MONTH), day)
                                        : nullptr;
}

/* Rewrites a date such as "0119", "1/19" or "2027 1 19" into a form that typed_date can parse. In
 * English, 5/12 may be in May or in December, and stays as it is. */
static const char *expand_numbers(const char *word, enum lang lang, struct arena *arena)
{
    const char *month = text_get(LANG_ZH, MSG_TYPED_MONTH);
    size_t len = strlen(word), first = ascii_count_digits(word);
    if (first == len) {
        return len == 4 ? arena_printf(arena, "%.2s%s%s", word, month, word + 2) : word;
    }
    if (first == 4 && strspn(word, DIGITS " ") == len) {
        char *dashed = arena_strdup(arena, word);
        for (char *at = strchr(dashed, ' '); at != nullptr; at = strchr(at, ' ')) {
            *at = '-';
        }
        return dashed;
    }
    const char *day = word + first + 1;
    if (first == 0 || first > 2 || strchr("-/.", word[first]) == nullptr ||
        strpbrk(day, "-/.") != nullptr || (lang != LANG_ZH && strtol(day, nullptr, 10) <= MONTHS)) {
        return word;
    }
    return arena_printf(arena, "%.*s%s%s", (int)first, word, month, day);
}

const char *moment_read_day(const char *text, struct moment_window window, enum lang lang,
                            struct arena *arena, day_number *out)
{
    constexpr int TODAYS_POSITION = 2;
    const char *word = typed_word(arena, text), *named = expand_month_name(word, arena);
    int near = find_word(MSG_MOMENT_NEAR_DAYS, word, strlen(word), false);
    day_number day = window.today + near - TODAYS_POSITION;
    bool has_year = false;
    enum typed_result result = TYPED_READ;
    if (near < 0) {
        result = typed_date(named != nullptr ? named : expand_numbers(word, lang, arena),
                            window.earliest, &day, &has_year);
    }
    if (result == TYPED_READ && date_of_day(day).year >= YEAR_FIRST &&
        date_of_day(day).year <= YEAR_LAST) {
        *out = day;
        return nullptr;
    }
    if (result == TYPED_OTHER_DAY) {
        return text_fmt(arena, lang, MSG_FILE_OTHER_WEEKDAY, moment_write_day(day, arena),
                        text_weekday(lang, instant_of_day(day, 0)));
    }
    if (result == TYPED_NO_SUCH || result == TYPED_AMBIGUOUS) {
        return text_fmt(arena, lang,
                        result == TYPED_NO_SUCH ? MSG_FILE_NO_SUCH_DAY : MSG_FILE_WHICH_DAY, word);
    }
    struct date today = date_of_day(window.today);
    return text_fmt(arena, lang, MSG_MOMENT_BAD_DAY,
                    text_date(arena, lang, instant_of_day(window.today, 0)),
                    arena_printf(arena, "%d%02d%02d", today.year, today.month, today.day));
}

int32_t moment_read_birth_year(const char *word, day_number today)
{
    size_t digits = ascii_count_digits(word);
    const char *unit = word + digits + strspn(word + digits, " ");
    enum msg units = digits == 4 ? MSG_TYPED_YEAR : MSG_MOMENT_YEARS_OLD;
    if (digits == 0 || digits > 4 ||
        (unit[0] != '\0' && find_word(units, unit, strlen(unit), false) < 0)) {
        return 0;
    }
    int32_t number = (int32_t)strtol(word, nullptr, 10);
    return digits == 4 ? number : date_of_day(today).year - number;
}

/* ---- times ---- */

const char *moment_read_time(const char *text, enum lang lang, struct arena *arena, int32_t *out)
{
    const char *word = typed_word(arena, text), *whole = word;
    size_t len = strlen(word);
    int32_t second = 0;
    if (len <= 4 && ascii_count_digits(word) == len) {
        whole = len <= 2 ? arena_printf(arena, "%s:00", word)
                         : arena_printf(arena, "%.*s:%s", (int)len - 2, word, word + len - 2);
    }
    switch (typed_clock(whole, &second)) {
    case TYPED_READ:
        *out = second;
        return nullptr;
    case TYPED_AMBIGUOUS:
        return text_fmt(arena, lang, MSG_FILE_WHICH_TIME, word,
                        moment_write_time(second + DAY_S / 2, arena),
                        moment_write_time(second, arena));
    case TYPED_NO_SUCH:
        return text_fmt(arena, lang, MSG_FILE_NO_SUCH_TIME, word);
    default:
        return text_get(lang, MSG_MOMENT_BAD_TIME);
    }
}

/* ---- respelling typed dates for content ---- */

static const char *respell_day(struct moment_window window, enum lang lang, struct arena *arena,
                               const char **text)
{
    day_number day = 0;
    const char *problem = moment_read_day(*text, window, lang, arena, &day);
    *text = problem == nullptr ? moment_write_day(day, arena) : *text;
    return problem;
}

/* Splits a range at its word for "to": cuts `text` before that word and returns the part after it.
 * Returns NULL if there is no such word. */
static const char *cut_range(char *text)
{
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        for (const char *list = text_get(lang, MSG_MOMENT_UNTIL); *list != '\0';) {
            size_t len = strcspn(list, "/");
            for (char *at = text; *at != '\0'; at++) {
                if (at > text && strncmp(at, list, len) == 0) {
                    *at = '\0';
                    return at + len;
                }
            }
            list += len + (list[len] == '/');
        }
    }
    return nullptr;
}

/* Like cut_range, but splits at a dash, unless the text reads as a single date. "1-12-27" is no
 * range, because its 27 may be a year. */
static const char *cut_at_dash(char *text, struct moment_window window, enum lang lang,
                               struct arena *arena)
{
    day_number day = 0;
    if (moment_read_day(text, window, lang, arena, &day) == nullptr) {
        return nullptr;
    }
    size_t passed = 0;
    for (char *at = strchr(text, '-'); at != nullptr; at = strchr(at + 1, '-'), passed++) {
        const char *end = at + strspn(at, "-");
        const char *first = arena_strndup(arena, text, (size_t)(at - text));
        if ((passed != 1 || strchr(end, '-') != nullptr) &&
            moment_read_day(first, window, lang, arena, &day) == nullptr) {
            *at = '\0';
            return end;
        }
    }
    return nullptr;
}

/* Parses a typed date or range of dates, and appends each of its days to `all`. A range's end may
 * leave out its month. Returns NULL, or a sentence that says what is wrong. */
static const char *add_days(char *text, struct moment_window window, enum lang lang,
                            struct arena *arena, struct buf *all)
{
    const char *end = cut_range(text);
    end = end != nullptr ? end : cut_at_dash(text, window, lang, arena);
    day_number first = 0;
    const char *problem = moment_read_day(text, window, lang, arena, &first);
    day_number last = first;
    if (problem == nullptr && end != nullptr) {
        window.earliest = first;
        end = typed_word(arena, end);
        const char *in_month = arena_printf(arena, "%d%s%s", date_of_day(first).month,
                                            text_get(LANG_ZH, MSG_TYPED_MONTH), end);
        if (moment_read_day(end, window, lang, arena, &last) != nullptr) {
            problem = moment_read_day(in_month, window, lang, arena, &last);
        }
        if (problem != nullptr || last < first || last - first >= RANGE_DAYS_MAX) {
            return text_fmt(arena, lang, MSG_MOMENT_BAD_RANGE, text_number(arena, RANGE_DAYS_MAX));
        }
    }
    for (day_number day = first; problem == nullptr && day <= last; day++) {
        buf_printf(all, "%s%s", all->len > 0 ? ", " : "", moment_write_day(day, arena));
    }
    return problem;
}

const char *moment_respell(enum moment_kind kind, struct moment_window window, enum lang lang,
                           struct arena *arena, const char **text)
{
    const char *problem = nullptr;
    if (kind == MOMENT_DAY) {
        problem = respell_day(window, lang, arena, text);
    } else if (kind == MOMENT_TIME) {
        int32_t second = 0;
        problem = moment_read_time(*text, lang, arena, &second);
        *text = problem == nullptr ? moment_write_time(second, arena) : *text;
    } else if (kind == MOMENT_DAYS) {
        SCOPED_BUF all = {};
        const char *at = typed_word(arena, *text);
        for (at += strspn(at, ",;[] "); problem == nullptr && *at != '\0';
             at += strspn(at, ",;[] ")) {
            char *day = arena_strndup(arena, at, strcspn(at, ",;]"));
            at += strlen(day);
            problem = add_days(day, window, lang, arena, &all);
        }
        *text = problem == nullptr && all.len > 0 ? arena_strdup(arena, all.data) : *text;
    }
    return problem;
}
