#include "core/content/catalogue/promise_words.h"

#include <ctype.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/station_periods.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/text.h"

struct promise_words {
    struct text written;
};

const struct promise_words *promise_words_make(struct text written, struct arena *arena)
{
    struct promise_words *words = arena_alloc(arena, sizeof *words);
    words->written = written;
    return words;
}

bool promise_words_equal(const struct urgency *a, const struct urgency *b)
{
    return str_equal(a->promise->written.zh, b->promise->written.zh);
}

static bool has_day_off(const struct opening_week *week)
{
    bool has = false;
    for (int row = MONDAY; week != nullptr && row <= FRIDAY; row++) {
        has = has || week->days[row][OPENING_STAFFED].n == 0;
    }
    return has;
}

/* Returns whether the station may be unstaffed on a working day during a time limit of `days` days
 * that starts at `at`. A closure that was announced after `at` has not moved the request's due
 * time, and so is ignored here too. */
static bool misses_days(const struct station *station, instant at, int32_t days)
{
    constexpr int HOLIDAYS_MAX = 10;
    instant until = at + (2 * (instant)days + HOLIDAYS_MAX) * DAY_S;
    bool misses = has_day_off(station_find_hours(station, at).week);
    for (const struct station_period *one = station->periods; one != nullptr; one = one->next) {
        misses = misses || (one->from < until && at < one->until &&
                            (one->kind == CONTENT_NOTICE ? one->announced_at <= at
                                                         : has_day_off(one->hours.week)));
    }
    return misses && station_is_ever_staffed(station, 0, at);
}

static const char *replace_word(struct arena *arena, enum lang lang, const char *text,
                                enum msg from, enum msg to)
{
    const char *word = text_get(lang, from), *other = text_get(lang, to);
    if (lang == LANG_EN && text[0] == toupper((unsigned char)word[0]) &&
        strncmp(text + 1, word + 1, strlen(word) - 1) == 0) {
        text = arena_printf(arena, "%c%s%s", toupper((unsigned char)other[0]), other + 1,
                            text + strlen(word));
    }
    for (const char *at = strstr(text, word); at != nullptr; at = strstr(text, word)) {
        text = arena_printf(arena, "%.*s%s%s", (int)(at - text), text, other, at + strlen(word));
    }
    return text;
}

static const char *fit(const struct station *station, const char *text, instant at, int32_t days,
                       struct arena *arena)
{
    /* All limits of up to a week are checked as a week, so that a form's description and its
     * promises agree on "working day" or "staffed day". */
    constexpr int USUAL_DAYS_MAX = 7;
    if (text == nullptr || station == nullptr ||
        !misses_days(station, at, days > USUAL_DAYS_MAX ? days : USUAL_DAYS_MAX)) {
        return text;
    }
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        text = replace_word(arena, lang, text, MSG_HOURS_WORKING_DAY, MSG_HOURS_STAFFED_DAY);
        text = replace_word(arena, lang, text, MSG_HOURS_WORKING_HOUR, MSG_HOURS_STAFFED_HOUR);
    }
    return text;
}

const char *promise_words_fit(const struct station *station, const char *text, instant at,
                              struct arena *arena)
{
    return fit(station, text, at, 0, arena);
}

const char *promise_words_say(const struct station *station, const struct urgency *urgency,
                              instant at, enum lang lang, struct arena *arena)
{
    if (urgency == nullptr || urgency->promise == nullptr) {
        return "";
    }
    return fit(station, text_in(urgency->promise->written, lang), at,
               urgency->term.unit == TERM_WORKING_DAYS ? urgency->term.n : 0, arena);
}

bool promise_words_ask_to_ring(const struct urgency *urgency)
{
    if (urgency == nullptr || urgency->promise == nullptr) {
        return false;
    }
    const char *words = text_in(urgency->promise->written, LANG_ZH);
    return strstr(words, "119") != nullptr || strstr(words, "110") != nullptr ||
           (strstr(words, "120") != nullptr &&
            /* 120 is the ambulance's number, but unless life is in danger it may be a count of
             * minutes. */
            urgency->is_danger);
}

const struct urgency *promise_words_fit_number(const struct urgency *urgency, bool has_number,
                                               struct arena *arena)
{
    if (has_number || urgency == nullptr || urgency->days_after_contact == 0 ||
        promise_words_ask_to_ring(urgency)) {
        return urgency;
    }
    struct urgency *fitted = arena_alloc(arena, sizeof *fitted);
    *fitted = *urgency;
    fitted->promise = promise_words_make((struct text){text_get(LANG_ZH, MSG_HOURS_FOLLOW_UP),
                                                       text_get(LANG_EN, MSG_HOURS_FOLLOW_UP)},
                                         arena);
    return fitted;
}
