/* Finds and replaces the station's former phone numbers, address and hours in all texts. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/week_json.h"
#include "core/content/facts/mention.h"
#include "core/content/facts/stale.h"
#include "core/content/facts/stated.h"
#include "core/content/load/check.h"
#include "core/content/load/key_forms.h"

struct detail {
    /* The old text and its replacement. `now` is NULL if there is no single clear replacement. */
    const char *was, *now;
    bool is_hours;
    struct detail *next;
};

struct finder {
    struct arena *arena;
    const char *station;
    struct detail *details;
    struct thing object; /* the object whose texts are being searched */
    bool has_new_hours, reads_hours;
    const struct stale_detail *first, **end;
};

/* ---- listing the station's changed phone numbers, address and hours ---- */

static void add_detail(struct finder *finder, const char *was, const char *now, bool is_hours)
{
    struct detail **at = &finder->details;
    while (*at != nullptr && !str_equal((*at)->was, was)) {
        at = &(*at)->next;
    }
    if (*at == nullptr && was[0] != '\0') {
        *at = arena_alloc(finder->arena, sizeof **at);
        **at = (struct detail){was, now[0] != '\0' ? now : nullptr, is_hours, nullptr};
    } else if (*at != nullptr && (*at)->now != nullptr && !str_equal((*at)->now, now)) {
        (*at)->now = nullptr;
    }
}

static void add_phones(struct finder *finder, const json_t *was, const json_t *now)
{
    constexpr int WITH_AREA_CODE_LEAST = 11;
    static const char *const keys[] = {"phone", "night_phone", "text_phone"};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        const char *old = json_word(was, keys[i]);
        bool is_kept = false;
        for (size_t k = 0; k < sizeof keys / sizeof keys[0]; k++) {
            /* An old phone number is not outdated while any of the station's three phone fields
             * still has it. The exception is a night or SMS phone that merely repeated the old main
             * number, because staff may have forgotten to change that field too. */
            bool was_desk = i == 0 && k > 0 && str_equal(old, json_word(was, keys[k]));
            is_kept = is_kept || (!was_desk && str_equal(old, json_word(now, keys[k])));
        }
        if (is_kept) {
            continue;
        }
        add_detail(finder, old, json_word(now, keys[i]), false);
        /* Texts often omit the area code, so the number is also searched for without it. A Chinese
         * area code has three digits if it begins with 01 or 02, and otherwise four. */
        if (old[0] == '0' && strlen(old) >= WITH_AREA_CODE_LEAST) {
            old += old[1] <= '2' ? 3 : 4;
            add_detail(finder, old + (*old == '-'), json_word(now, keys[i]), false);
        }
    }
}

static void add_address(struct finder *finder, const json_t *was, const json_t *now)
{
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const char *old = json_text_only(was, lang), *address = json_text(now, lang);
        const char *old_street = mention_cut_address(old, lang, finder->arena),
                   *street = mention_cut_address(address, lang, finder->arena);
        if (!str_equal(old, address)) {
            add_detail(finder, old, address, false);
        }
        if (!str_equal(old_street, street) && !str_equal(old_street, old)) {
            add_detail(finder, old_street, street, false);
        }
    }
}

/* Returns the station's weekly opening hours. A station in the older JSON format has no `week` key;
 * the opening and closing times under its `desk` key then apply from Monday to Friday. */
static struct opening_week read_week(const json_t *station)
{
    struct opening_week week = {};
    const json_t *desk = json_object_get(station, "desk");
    struct opening_day day = {.n = 1};
    if (!week_read_json(json_object_get(station, "week"), &week) &&
        clock_parse(json_word(desk, "opens"), &day.spans[0].from_s) &&
        clock_parse(json_word(desk, "closes"), &day.spans[0].until_s)) {
        for (int row = MONDAY; row <= FRIDAY; row++) {
            week.days[row][OPENING_STAFFED] = day;
        }
    }
    return week;
}

static const char *say_spans(const struct opening_day *day, int first, int n, struct arena *arena)
{
    const char *words = "";
    for (int i = first; i < first + n; i++) {
        words = arena_printf(arena, "%s%s%s\u2013%s", words, i > first ? " " : "",
                             rhythm_say_clock(arena, day->spans[i].from_s),
                             rhythm_say_clock(arena, day->spans[i].until_s));
    }
    return words;
}

static bool has_clock(const struct opening_week *week, int32_t second)
{
    bool has = false;
    for (int kind = 0; kind < OPENING_KINDS; kind++) {
        for (int row = 0; row < OPENING_ROWS; row++) {
            const struct opening_day *day = &week->days[row][kind];
            for (int i = 0; i < day->n; i++) {
                has = has || day->spans[i].from_s == second || day->spans[i].until_s == second;
            }
        }
    }
    return has;
}

/* Records an old opening or closing time as outdated if the new hours, `after`, do not contain it.
 * No replacement is offered, because a text may mention the same time for another reason. */
static void add_clock(struct finder *finder, const struct opening_week *after, int32_t second)
{
    if (!has_clock(after, second)) {
        add_detail(finder, rhythm_say_clock(finder->arena, second), "", true);
    }
}

/* Returns as text the new opening hours in `day` that replace span `i` of the old hours `old`, or
 * "" if it is unclear which do. */
static const char *say_replacement(const struct opening_day *old, const struct opening_day *day,
                                   int i, struct arena *arena)
{
    if (old->n == day->n) {
        return say_spans(day, i, 1, arena);
    }
    return old->n == 1 ? say_spans(day, 0, day->n, arena) : "";
}

/* Records each old span of opening hours with the new span that replaces it. Unchanged spans are
 * recorded too: a span that changes on only some days then has two different replacements, and
 * add_detail() keeps neither. */
static void add_hours(struct finder *finder, const json_t *was, const json_t *now)
{
    const struct opening_week before = read_week(was), after = read_week(now);
    for (int kind = 0; kind < OPENING_KINDS; kind++) {
        for (int row = 0; row < OPENING_ROWS; row++) {
            const struct opening_day *old = &before.days[row][kind], *day = &after.days[row][kind];
            for (int i = 0; i < old->n; i++) {
                add_detail(finder, say_spans(old, i, 1, finder->arena),
                           say_replacement(old, day, i, finder->arena), true);
                add_clock(finder, &after, old->spans[i].from_s);
                add_clock(finder, &after, old->spans[i].until_s);
            }
        }
    }
}

/* Lists the station's changed phone numbers, address and hours in `finder`. Returns false if none
 * has changed. */
static bool list_details(struct finder *finder, const json_t *before, const json_t *after)
{
    const json_t *was = copy_object(before, "station", finder->station),
                 *now = copy_object(after, "station", finder->station);
    finder->end = &finder->first;
    if (was == nullptr || now == nullptr || was == now) {
        return false;
    }
    add_phones(finder, was, now);
    add_address(finder, json_object_get(was, "address"), json_object_get(now, "address"));
    add_hours(finder, was, now);
    for (struct detail **at = &finder->details; *at != nullptr;) {
        if ((*at)->now != nullptr && str_equal((*at)->was, (*at)->now)) {
            *at = (*at)->next;
        } else {
            finder->has_new_hours = finder->has_new_hours || (*at)->is_hours;
            at = &(*at)->next;
        }
    }
    return finder->details != nullptr;
}

/* ---- replacing outdated details in one text ---- */

/* Returns the length of the time or time span written at `at`, or 0. Sets `*found` if it matches
 * opening hours that have changed. A text that consists of a single time is never matched, because
 * it is a setting and not a sentence. */
static size_t measure_hours(const struct finder *finder, const char *text, const char *at,
                            const struct detail **found)
{
    struct mentioned_hours hours;
    size_t len = finder->reads_hours ? mention_read_hours(text, at, &hours) : 0;
    if (len == 0 || (hours.until_s == 0 && len == strlen(text))) {
        return len;
    }
    const struct opening_day day = {.n = 1,
                                    .spans = {{.from_s = hours.from_s, .until_s = hours.until_s}}};
    const char *words = hours.until_s != 0 ? say_spans(&day, 0, 1, finder->arena)
                                           : rhythm_say_clock(finder->arena, hours.from_s);
    for (const struct detail *one = finder->details; one != nullptr; one = one->next) {
        *found = one->is_hours && str_equal(one->was, words) ? one : *found;
    }
    return len;
}

/* Returns the text with the station's old phone numbers, address and hours replaced by the new
 * ones. A text that has an old value is also added to the finder's results. New values are matched
 * too and the longest match wins, because a new address may contain the old one. */
static const char *mend_text(struct finder *finder, const char *text)
{
    const char *done = "", *rest = text;
    bool is_stale = false;
    for (const char *at = text; *at != '\0';) {
        const struct detail *found = nullptr;
        size_t len = measure_hours(finder, text, at, &found);
        for (const struct detail *one = finder->details; one != nullptr; one = one->next) {
            size_t old = one->is_hours ? 0 : mention_read_words(text, at, one->was),
                   fresh = one->is_hours ? 0 : mention_read_words(text, at, one->now);
            if (old > len || fresh > len) {
                found = old > fresh ? one : nullptr;
                len = old > fresh ? old : fresh;
            }
        }
        is_stale = is_stale || found != nullptr;
        if (found != nullptr && found->now != nullptr) {
            done =
                arena_printf(finder->arena, "%s%.*s%s", done, (int)(at - rest), rest, found->now);
            rest = at + len;
        }
        at += len > 0 ? len : 1;
    }
    const char *mended = rest != text ? arena_printf(finder->arena, "%s%s", done, rest) : nullptr;
    if (is_stale) {
        struct stale_detail *one = arena_alloc(finder->arena, sizeof *one);
        *one = (struct stale_detail){finder->object, arena_strdup(finder->arena, text), mended,
                                     nullptr};
        *finder->end = one;
        finder->end = &one->next;
    }
    return mended != nullptr ? mended : text;
}

/* ---- replacing outdated details in all content ---- */

static void mend_value(struct finder *finder, json_t *value)
{
    const char *key;
    json_t *member;
    if (json_is_string(value)) {
        const char *mended = mend_text(finder, json_string_value(value));
        if (mended != json_string_value(value)) {
            (void)json_string_set(value, mended);
        }
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        mend_value(finder, json_array_get(value, i));
    }
    json_object_foreach(value, key, member)
    {
        if (!key_list_has("id picture checksum badge week", key) &&
            !(str_equal(key, "hours") && json_object_get(value, "week") != nullptr)) {
            mend_value(finder, member);
        }
    }
}

/* Returns a copy of the object with the station's old phone numbers, address and hours replaced;
 * the caller frees it. Hours are replaced only in a station or an object that belongs to one, and
 * not if it has a `starts` or `outage` key, because its texts then describe its own times. */
static json_t *mend_object(struct finder *finder, struct thing thing, const json_t *object)
{
    json_t *mended = json_deep_copy(object);
    finder->object = thing;
    finder->reads_hours =
        finder->has_new_hours &&
        (json_word(object, "station")[0] != '\0' || str_equal(thing.kind, "station")) &&
        json_object_get(object, "starts") == nullptr &&
        json_object_get(object, "outage") == nullptr;
    mend_value(finder, mended);
    return mended;
}

const struct stale_detail *stale_find_details(const json_t *before, const json_t *after,
                                              const char *station, day_number today,
                                              struct arena *arena)
{
    struct finder finder = {.arena = arena, .station = station};
    const char *name;
    json_t *object;
    if (!list_details(&finder, before, after)) {
        return nullptr;
    }
    json_object_foreach((json_t *)after, name, object)
    {
        size_t len = strcspn(name, "/");
        struct thing thing = {arena_strndup(arena, name, len), arena_strdup(arena, name + len + 1),
                              "", ""};
        if (!key_list_has("duty origin", thing.kind) &&
            !(str_equal(thing.kind, "notice") &&
              json_day(json_object_get(object, "until")) < today)) {
            json_decref(mend_object(&finder, thing, object));
        }
    }
    return finder.first;
}

void stale_replace_details(const json_t *before, json_t *after, const char *station,
                           const struct thing *object, struct arena *arena)
{
    struct finder finder = {.arena = arena, .station = station};
    if (list_details(&finder, before, after) && copy_holder(after, object) != nullptr) {
        json_auto_t *mended = mend_object(&finder, *object, copy_holder(after, object));
        (void)copy_set(after, object, mended);
    }
}
