#include "core/content/catalogue/notices.h"

#include <string.h>
#include <strings.h>

#include "base/ascii.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/ended.h"
#include "core/content/catalogue/station_periods.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/text.h"
#include "core/parse/numerals.h"

constexpr int WEEK_DAYS = 7;

/* The ranks by which notices are sorted for display, lowest first. Closures and this week's
 * cancellations rank by the number of days until they begin, and important notices by the number of
 * days until they expire. */
enum {
    RANK_CLOSED,
    RANK_IMPORTANT = RANK_CLOSED + WEEK_DAYS + 1,
    RANK_ENDING = RANK_IMPORTANT + WEEK_DAYS + 2,
    RANK_NEW,
    RANK_CALLED_OFF,
    RANK_NEWS,
    RANKS
};

static bool is_important(const struct notice *notice)
{
    return notice->kind == NOTICE_CHANGE && notice->closure == nullptr && !notice->is_sudden;
}

static int rank_of(const struct notice *notice, day_number today)
{
    if (notice->closure != nullptr) {
        int days = (int)(day_of_instant(notice->closure->from) - today);
        if (days < 0) {
            return RANK_CLOSED;
        }
        return RANK_CLOSED + (days < WEEK_DAYS ? days : WEEK_DAYS);
    }
    if (notice->is_sudden && notice->until - today <= WEEK_DAYS) {
        return RANK_CLOSED + (int)(notice->until - today);
    }
    if (is_important(notice)) {
        int days = (int)(notice->until - today);
        return RANK_IMPORTANT + (days <= WEEK_DAYS ? days : WEEK_DAYS + 1);
    }
    if (notice->until <= today + 1) {
        return RANK_ENDING;
    }
    if (notice->from == today) {
        return RANK_NEW;
    }
    return notice->kind == NOTICE_NEWS ? RANK_NEWS : RANK_CALLED_OFF;
}

const struct notice *notices_find_shown(const struct catalogue *catalogue, const char *station,
                                        day_number today, size_t position)
{
    for (int rank = 0; rank < RANKS; rank++) {
        for (size_t i = 0; i < catalogue->notices_len; i++) {
            const struct notice *notice = &catalogue->notices[i];
            if (notice->from <= today && today <= notice->until && !notice->is_poster &&
                catalogue_is_for(notice->station, station) && rank_of(notice, today) == rank &&
                !ended_is_advertised(catalogue, notice, instant_of_day(today, 0)) &&
                position-- == 0) {
                return notice;
            }
        }
    }
    return nullptr;
}

struct home_notices notices_choose_for_home(const struct catalogue *catalogue, const char *station,
                                            day_number today)
{
    struct home_notices home = {};
    const struct notice *first[2] = {}, *important = nullptr, *closure = nullptr, *notice = nullptr;
    for (; (notice = notices_find_shown(catalogue, station, today, home.n)) != nullptr; home.n++) {
        important = important == nullptr && is_important(notice) ? notice : important;
        closure = closure == nullptr && notice->closure != nullptr ? notice : closure;
        if (home.n < 2) {
            first[home.n] = notice;
        }
    }
    /* An important notice leads and is pinned to the screen. Without one, the nearest closure
     * leads, ahead of any cancelled session. If there are other notices, that closure is pinned and
     * the second notice is required too, so that a small screen drops neither. */
    bool closure_leads = important == nullptr && home.n > 1 && closure != nullptr;
    const struct notice *next = closure != nullptr ? closure : first[0];
    home.lead = important != nullptr ? important : next;
    home.second = home.lead == first[0] ? first[1] : first[0];
    home.second = home.lead != next ? next : home.second;
    home.is_lead_pinned = important != nullptr || closure_leads;
    home.needs_both = closure_leads || (important != nullptr && home.second != nullptr &&
                                        rank_of(home.second, today) < RANK_ENDING);
    return home;
}

/* ---- replacing relative words such as 明天 (tomorrow) with dates ---- */

/* Returns the entry for the relative date word, such as "tomorrow", that `text` begins with, or
 * NULL. The entries of the list are separated by "|" and have these forms:
 *   WORD=N   N days from today. Text after N follows the date; a final "+" adds the next date.
 *   WORD=wN  N weeks from this week, if a weekday follows the word.
 *   WORD     No date. It keeps a phrase such as 以后天天 from being read as containing 后天. */
static const char *find_day_word(const char *text, enum lang lang)
{
    for (const char *entry = text_get(lang, MSG_NOTICE_DATES_WORDS); *entry != '\0';) {
        if (strncasecmp(text, entry, strcspn(entry, "=|")) == 0) {
            return entry;
        }
        entry += strcspn(entry, "|");
        entry += *entry == '|';
    }
    return nullptr;
}

/* Returns the weekday (0 is Monday) whose Chinese name begins `text`, such as 三 for Wednesday, and
 * sets `*len` to the name's length. Returns -1 if the text begins with no weekday. */
static int read_weekday(const char *text, size_t *len)
{
    const char *names = text_get(LANG_ZH, MSG_NOTICE_DATES_WEEKDAY_NAMES);
    for (int n = 0; *names != '\0'; n++, names += *len + (names[*len] == '|')) {
        *len = strcspn(names, "|");
        if (strncmp(text, names, *len) == 0) {
            return n < WEEK_DAYS ? n : SUNDAY;
        }
    }
    return -1;
}

/* If `text` begins with a relative date such as "tomorrow", returns the calendar date as text, and
 * otherwise NULL. Sets `*len` to the number of bytes that the caller should skip. */
static const char *say_date(const char *text, day_number today, enum lang lang, size_t *len,
                            struct arena *arena)
{
    const char *entry = find_day_word(text, lang);
    *len = entry != nullptr ? strcspn(entry, "=|") : 1;
    if (entry == nullptr || entry[*len] != '=') {
        return nullptr;
    }
    const char *meaning = entry + *len + 1;
    day_number day = today + meaning[0] - '0';
    if (meaning[0] == 'w') {
        size_t more = 0;
        int weekday = read_weekday(text + *len, &more);
        if (weekday < 0) {
            return nullptr;
        }
        *len += more;
        day = today - (day_number)weekday_of_day(today) + (*++meaning - '0') * WEEK_DAYS + weekday;
    }
    int tail = (int)strcspn(meaning + 1, "+|");
    return arena_printf(
        arena, "%s%.*s%s", text_date(arena, lang, instant_of_day(day, 0)), tail, meaning + 1,
        meaning[tail + 1] == '+' ? text_date(arena, lang, instant_of_day(day + 1, 0)) : "");
}

const char *notices_write_dates(const char *text, day_number today, enum lang lang,
                                struct arena *arena)
{
    const char *done = nullptr, *rest = text;
    size_t len = 0;
    for (const char *at = text; *at != '\0'; at += len) {
        const char *date = say_date(at, today, lang, &len, arena);
        if (date != nullptr) {
            done = arena_printf(arena, "%s%.*s%s", done != nullptr ? done : "", (int)(at - rest),
                                rest, date);
            rest = at + len;
        }
    }
    return done != nullptr ? arena_printf(arena, "%s%s", done, rest) : nullptr;
}

/* ---- days that a text names ---- */

static const char *drop_spaces(const char *text, struct arena *arena)
{
    char *kept = arena_strdup(arena, text), *to = kept;
    for (const char *at = text; *at != '\0'; at++) {
        bool is_unbroken = str_starts(at, "\u00a0");
        *to = *at;
        to += *at != ' ' && !is_unbroken;
        at += is_unbroken;
    }
    *to = '\0';
    return kept;
}

/* Three lists with entries separated by "|". `all` holds the ways to write one date. A match is not
 * that date if it follows a word of `not_after` or precedes a word of `not_before`. */
struct spellings {
    const char *all, *not_after, *not_before;
};

static const char *next_entry(const char *entry)
{
    entry += strcspn(entry, "|");
    return entry + (*entry == '|');
}

static bool starts_with_entry(const char *text, const char *list)
{
    while (*list != '\0' && strncmp(text, list, strcspn(list, "|")) != 0) {
        list = next_entry(list);
    }
    return *list != '\0';
}

/* Rewrites the Chinese numerals in dates as digits: 一月十五日 (15 January) becomes 1月15日. A day
 * below 10 with no month before it is left alone, because it may be no date, as in 一日游 (day
 * trip). */
static const char *write_digits(const char *text, struct arena *arena)
{
    const char *month = text_get(LANG_ZH, MSG_NOTICE_DATES_MONTH_MARK);
    const char *done = "", *rest = text, *after_month = nullptr;
    for (const char *at = text, *end = text; *at != '\0'; at = end) {
        after_month = str_starts(at, month) ? at + strlen(month) : after_month;
        int number = numerals_take(&end);
        if (number < 0) {
            end++;
        } else if (str_starts(end, month) ||
                   ((number >= 10 || at == after_month) &&
                    starts_with_entry(end, text_get(LANG_ZH, MSG_NOTICE_DATES_DAY_MARKS)))) {
            done = arena_printf(arena, "%s%.*s%d", done, (int)(at - rest), rest, number);
            rest = end;
        }
    }
    return arena_printf(arena, "%s%s", done, rest);
}

/* Returns whether the match at `at` is a whole date, and not part of a longer expression. For
 * example, 5日 (the 5th) must not match in 15日, nor 周五 (Friday) in 每周五 (every Friday), nor
 * 15号 (the 15th) in 15号楼 (building 15). */
static bool stands_alone(const char *text, const char *at, size_t len, struct spellings spellings)
{
    bool is_part = (at > text && ascii_is_digit(at[-1]) && ascii_is_digit(at[0])) ||
                   (ascii_is_digit(at[len]) && ascii_is_digit(at[len - 1]));
    for (const char *word = spellings.not_after; *word != '\0'; word = next_entry(word)) {
        size_t n = strcspn(word, "|");
        is_part = is_part || ((size_t)(at - text) >= n && strncasecmp(at - n, word, n) == 0);
    }
    for (const char *word = spellings.not_before; *word != '\0'; word = next_entry(word)) {
        is_part = is_part || strncasecmp(at + len, word, strcspn(word, "|")) == 0;
    }
    return !is_part;
}

static bool has_spelling(const char *text, struct spellings spellings, struct arena *arena)
{
    for (const char *one = drop_spaces(spellings.all, arena); *one != '\0'; one = next_entry(one)) {
        const char *word = arena_strndup(arena, one, strcspn(one, "|"));
        for (const char *at = strstr(text, word); at != nullptr; at = strstr(at + 1, word)) {
            if (stands_alone(text, at, strlen(word), spellings)) {
                return true;
            }
        }
    }
    return false;
}

/* Returns whether the text refers to `day` without a full date, as in "Friday" or "the 15th". Such
 * words are ambiguous, so each form is matched only if `day` is close enough to `today`. */
static bool names_near_day(const char *text, day_number day, day_number today, struct arena *arena)
{
    constexpr int WITHOUT_MONTH_DAYS = 20;
    const char *not_after = text_get(LANG_ZH, MSG_NOTICE_DATES_NOT_AFTER);
    const char *number = text_number(arena, date_of_day(day).day);
    const char *weekday = text_weekday(LANG_ZH, instant_of_day(day, 0));
    size_t bytes = 0;
    /* A Chinese weekday name begins with 周 (week). Its size in bytes is measured here, so that the
     * table below can pass on the rest of the name alone. */
    (void)utf8_next(weekday, strlen(weekday), &bytes);
    struct date now = date_of_day(today), then = date_of_day(day);
    int months = (then.year - now.year) * 12 + then.month - now.month;
    const struct {
        bool is_near;
        enum msg words;
        const char *value, *not_after, *not_before;
    } ways[] = {
        {day < today + WEEK_DAYS, MSG_NOTICE_DATES_WEEKDAY, weekday + bytes, not_after, ""},
        {months == 0, MSG_NOTICE_DATES_THIS_MONTH, number, "", ""},
        {months == 1, MSG_NOTICE_DATES_NEXT_MONTH, number, "", ""},
        {day <= today + WITHOUT_MONTH_DAYS, MSG_NOTICE_DATES_DAY_ALONE, number, not_after, ""},
        {day <= today + WITHOUT_MONTH_DAYS, MSG_NOTICE_DATES_NUMBER_ALONE, number,
         arena_printf(arena, "%s|%s", not_after, text_get(LANG_ZH, MSG_NOTICE_DATES_STREETS)),
         text_get(LANG_ZH, MSG_NOTICE_DATES_NOT_BEFORE)}};
    for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
        if (ways[i].is_near &&
            has_spelling(text,
                         (struct spellings){text_fmt(arena, LANG_ZH, ways[i].words, ways[i].value),
                                            ways[i].not_after, ways[i].not_before},
                         arena)) {
            return true;
        }
    }
    return false;
}

static bool names_day(const char *text, day_number day, day_number today, struct arena *arena)
{
    struct date date = date_of_day(day);
    instant at = instant_of_day(day, 0);
    const char *month = text_number(arena, date.month), *number = text_number(arena, date.day);
    struct spellings dates = {
        arena_printf(arena, "%s|%s|%s", text_date(arena, LANG_ZH, at),
                     text_date(arena, LANG_EN, at),
                     text_fmt(arena, LANG_ZH, MSG_NOTICE_DATES_SPELLINGS, month, number)),
        "", ""};
    struct spellings digits = {
        arena_printf(arena, "%s.%s|%s/%s|%s/%s", month, number, month, number, number, month), "",
        text_get(LANG_ZH, MSG_NOTICE_DATES_NOT_BEFORE)};
    return has_spelling(text, dates, arena) || has_spelling(text, digits, arena) ||
           names_near_day(text, day, today, arena);
}

const char *notices_warn_of_later_day(const char *title, const char *body, day_number today,
                                      day_number last, enum lang lang, struct arena *arena)
{
    constexpr int AHEAD_DAYS = 120;
    const char *text = arena_printf(arena, "%s\n%s", title, body);
    const char *dated = notices_write_dates(text, today, LANG_ZH, arena);
    text = write_digits(drop_spaces(dated != nullptr ? dated : text, arena), arena);
    for (day_number day = today + AHEAD_DAYS; last >= today && day > last; day--) {
        if (names_day(text, day, today, arena)) {
            return text_fmt(arena, lang, MSG_NOTICE_DATES_NAMES_LATER,
                            text_date(arena, lang, instant_of_day(day, 0)),
                            text_date(arena, lang, instant_of_day(last, 0)));
        }
    }
    return nullptr;
}

/* ---- the wording that readers see ---- */

bool notices_is_caution(const struct notice *notice)
{
    return notice->kind == NOTICE_CLOSED || notice->closure != nullptr || notice->is_outage ||
           notice->is_warning;
}

bool notices_is_untranslated(struct text text, enum lang lang)
{
    const char *words = text_in(text, lang);
    bool is_same = lang != LANG_ZH && str_equal(words, text_in(text, LANG_ZH));
    for (size_t at = 0, len = strlen(words), bytes = 0; is_same && at < len; at += bytes) {
        if (utf8_is_chinese(utf8_next(words + at, len - at, &bytes))) {
            return true;
        }
    }
    return false;
}

const char *notices_say_body(const struct notice *notice, enum lang lang, struct arena *arena)
{
    const char *body = text_in(notice->is_sudden ? notice->title : notice->body, lang);
    if (!notices_is_untranslated(notice->title, lang) &&
        !notices_is_untranslated(notice->body, lang)) {
        return body;
    }
    return arena_printf(arena, "%s%s%s", text_get(lang, MSG_NOTICES_ONLY_CHINESE),
                        body[0] != '\0' ? "\n" : "", body);
}

const char *notices_say_posted(const struct notice *notice, enum lang lang, struct arena *arena)
{
    return notice->is_sudden || notice->closure != nullptr
               ? nullptr
               : text_fmt(arena, lang, MSG_NOTICE_DATES_POSTED,
                          text_date(arena, lang, instant_of_day(notice->from, 0)));
}

const char *notices_say_title(const struct catalogue *catalogue, const struct notice *notice,
                              instant now, enum lang lang, struct arena *arena)
{
    struct session_plan plan;
    day_number today = day_of_instant(now);
    if (notice->is_sudden && catalogue_find_session(catalogue, notice->sessions[0], &plan)) {
        return text_fmt(arena, lang, MSG_NOTICES_SUDDEN, text_in(plan.series->name, lang),
                        text_moment(arena, lang, plan.starts_at, now));
    }
    const char *title = notice->closure != nullptr ? closure_say_title(notice, now, lang, arena)
                                                   : text_in(notice->title, lang);
    const char *posted = notice->from < today ? notices_say_posted(notice, lang, arena) : nullptr;
    title = posted != nullptr ? text_fmt(arena, lang, MSG_NOTICE_DATES_AFTER_TITLE, title, posted)
                              : title;
    return notices_is_untranslated(notice->title, lang)
               ? text_fmt(arena, lang, MSG_NOTICES_IN_CHINESE, title)
               : title;
}
