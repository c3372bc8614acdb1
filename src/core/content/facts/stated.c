#include "core/content/facts/stated.h"

#include <ctype.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/other_hours.h"
#include "core/content/load/check.h"
#include "core/content/load/phrases.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/setup.h"

struct bookable stated_read_times(const json_t *object, struct arena *arena)
{
    char why[THING_NAME_SIZE];
    struct reader reader = {
        .arena = arena, .kind = "", .id = "", .why = why, .why_size = sizeof why};
    struct bookable times = {.recurrence = read_recurrence(&reader, object)};
    (void)clock_parse(json_word(object, "starts"), &times.starts_s);
    (void)clock_parse(json_word(object, "ends"), &times.ends_s);
    other_hours_read(&reader, object, &times);
    return times;
}

static struct calendar read_holidays(const json_t *copy, struct arena *arena)
{
    char why[THING_NAME_SIZE];
    struct reader reader = {
        .arena = arena, .kind = "", .id = "", .why = why, .why_size = sizeof why};
    json_auto_t *list = copy_list(copy, content_kind_word(CONTENT_CALENDAR));
    size_t n = json_array_size(list);
    const json_t **years = arena_array(arena, n, sizeof(json_t *));
    for (size_t i = 0; i < n; i++) {
        years[i] = json_array_get(list, i);
    }
    struct catalogue all = {};
    read_calendars(&reader, years, n, &all);
    return all.calendar;
}

struct text stated_say_times(const json_t *copy, const json_t *event, struct arena *arena)
{
    const struct bookable times = stated_read_times(event, arena);
    /* Holidays matter only for the first day, so most events need no search for the calendars. */
    const struct calendar calendar =
        times.recurrence.from != 0 ? read_holidays(copy, arena) : (struct calendar){};
    return rhythm_say(arena, &calendar, &times);
}

unsigned stated_read_weekdays(const json_t *list)
{
    unsigned mask = 0;
    for (size_t i = 0; i < words_weekday.len; i++) {
        mask |= json_place(list, words_weekday.list[i]) >= 0 ? 1U << i : 0;
    }
    return mask;
}

const char *stated_say_limit(const json_t *within, enum lang lang, struct arena *arena)
{
    static const struct {
        const char *unit;
        enum msg words;
    } units[] = {{"minutes", MSG_TIME_LIMIT_MINUTES},
                 {"hours", MSG_TIME_LIMIT_HOURS},
                 {"desk-hours", MSG_TIME_LIMIT_DESK_HOURS},
                 {"days", MSG_TIME_LIMIT_DAYS},
                 {"working-days", MSG_TIME_LIMIT_WORKING_DAYS}};
    json_int_t n = json_integer_value(json_object_get(within, "n"));
    for (size_t i = 0; n > 0 && i < sizeof units / sizeof units[0]; i++) {
        if (str_equal(json_word(within, "unit"), units[i].unit)) {
            return text_fmt(arena, lang, units[i].words, text_number(arena, n));
        }
    }
    return "";
}

json_t *stated_make_price(const char *text, struct arena *arena)
{
    int64_t yuan = -1;
    (void)str_to_int(text, 0, INT32_MAX, &yuan);
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        struct sentence sentence = {text, lang};
        if (phrase_is_all(sentence, MSG_PHRASES_FREE)) {
            yuan = 0;
        } else if (phrase_is_all(sentence, MSG_PHRASES_PRICE)) {
            (void)phrase_next(&sentence, MSG_PHRASES_PRICE, &yuan);
        }
    }
    if (yuan < 0) {
        return nullptr;
    }
    const char *words[LANG_COUNT];
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        words[lang] = yuan == 0
                          ? text_get(lang, MSG_QUESTIONS_FREE)
                          : text_fmt(arena, lang, MSG_QUESTIONS_PRICE, text_number(arena, yuan));
    }
    return json_make_text(words[LANG_ZH], words[LANG_EN]);
}

static bool are_digits(char a, char b)
{
    return isdigit((unsigned char)a) && isdigit((unsigned char)b);
}

const char *stated_find_words(const char *text, const char *words)
{
    size_t len = strlen(words);
    const char *at = len > 0 ? strstr(text, words) : nullptr;
    while (at != nullptr &&
           ((at > text && are_digits(at[-1], at[0])) || are_digits(at[len - 1], at[len]))) {
        at = strstr(at + 1, words);
    }
    return at;
}

json_t *stated_find_entry(const json_t *list, const char *id)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        if (str_equal(json_word(json_array_get(list, i), "id"), id)) {
            return json_array_get(list, i);
        }
    }
    return nullptr;
}

bool stated_is_same(const json_t *a, const json_t *b, const char *key)
{
    a = json_object_get(a, key);
    b = json_object_get(b, key);
    return a == b || json_equal(a, b);
}

bool stated_leads_to(const json_t *link, const char *name)
{
    const char *kind = json_word(link, "target");
    return copy_is_of_kind(name, kind) &&
           str_equal(name + strlen(kind) + 1, json_word(link, "ref"));
}

const char *stated_say_eve(const json_t *event, struct arena *arena)
{
    struct bookable times = stated_read_times(event, arena);
    times.closes_minutes = (int32_t)json_integer_value(json_object_get(event, "closes_minutes"));
    return rhythm_say_eve(arena, &times);
}
