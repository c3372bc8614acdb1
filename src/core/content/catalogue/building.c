#include "core/content/catalogue/building.h"

#include <ctype.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/register.h"
#include "core/parse/address_token.h"

const struct estate *catalogue_recall_estate(const struct catalogue *catalogue, const char *id)
{
    const struct estate *found = catalogue_find_estate(catalogue, id);
    return found == nullptr && catalogue->retired != nullptr
               ? catalogue_find_estate(catalogue->retired, id)
               : found;
}

const struct building_run *building_find_run(const struct estate *estate, int64_t number)
{
    for (size_t i = 0; estate != nullptr && i < estate->buildings_len; i++) {
        if (estate->buildings[i].first <= number && number <= estate->buildings[i].last) {
            return &estate->buildings[i];
        }
    }
    return nullptr;
}

const char *building_find_label(const struct estate *estate, int64_t number, enum lang lang)
{
    for (size_t i = 0; estate != nullptr && i < estate->labels_len; i++) {
        if (estate->labels[i].number == number) {
            return text_in(estate->labels[i].name, lang);
        }
    }
    return nullptr;
}

const char *building_find_plan_label(const struct catalogue *catalogue, const char *station,
                                     const struct plan_point *point, enum lang lang)
{
    const struct ground_plan *plan = catalogue_find_plan(catalogue, station);
    const struct estate *named = nullptr, *last = nullptr;
    size_t n = 0;
    for (size_t i = 0; plan != nullptr && i < catalogue->estates_len; i++) {
        if (catalogue_is_for(catalogue->estates[i].station, station)) {
            last = &catalogue->estates[i];
            n++;
            if (strstr(plan->name.zh, last->name.zh) != nullptr &&
                (named == nullptr || strlen(last->name.zh) > strlen(named->name.zh))) {
                named = last;
            }
        }
    }
    return building_find_label(n == 1 ? last : named, point->number, lang);
}

bool building_has_labels(const struct catalogue *catalogue, const char *station)
{
    for (size_t i = 0; i < catalogue->estates_len; i++) {
        if (catalogue->estates[i].labels_len > 0 &&
            catalogue_is_for(catalogue->estates[i].station, station)) {
            return true;
        }
    }
    return false;
}

/* ---- reading ---- */

/* Building names are compared symbol by symbol. A symbol is a normalised character, or NUMBER plus
 * the value of a whole number. NUMBER lies above all Unicode code points. */
constexpr int NUMBER = 0x200000;
constexpr int AFTER_NAME = ADDRESS_BUILDING | ADDRESS_VAGUE | ADDRESS_ONLY_ZH;

/* Reads the next character or whole number as a symbol, and advances `*at`. Returns 0 at the end of
 * the text. */
static uint32_t take_symbol(const char **at)
{
    size_t bytes = 0;
    *at = address_skip_spaces(*at);
    int32_t number = address_take_number(at);
    uint32_t symbol = number >= 0 ? NUMBER + (uint32_t)number : address_peek(*at, &bytes);
    *at += bytes;
    return symbol;
}

static bool is_at_end(const char *at)
{
    return take_symbol(&at) == 0;
}

/* Skips the longest address word of these kinds at the start of the text, and returns the rest.
 * Returns the text itself if no such word begins it. */
static const char *skip_word(const char *text, unsigned kinds)
{
    (void)address_take_word(&text, kinds | ADDRESS_SPACED);
    return text;
}

/* Matches a building's label against the start of `text`. `at` points into the text, after any
 * leading word such as "Block". */
static struct building_match match_label(const char *label, const char *text, const char *at)
{
    const char *own = skip_word(label, ADDRESS_BEFORE);
    struct building_match match = {.is_label = true};
    bool lacks_start = own != label && at == text;
    while (!is_at_end(own)) {
        at += *own == ' ' && *at == '-' && own[1] != '-';
        if (take_symbol(&own) != take_symbol(&at)) {
            break;
        }
        if (is_at_end(skip_word(own, AFTER_NAME))) {
            const char *rest = skip_word(at, AFTER_NAME);
            match.len = (size_t)(rest - text);
            match.is_short =
                rest == at && (!is_at_end(own) || (lacks_start && (unsigned char)at[-1] < 0x80));
        } else if (is_at_end(skip_word(own, ADDRESS_GROUP))) {
            match.len = (size_t)(at - text);
            match.is_short = true;
        }
    }
    return match;
}

struct building_match building_read_start(const struct estate *estate, const char *text)
{
    const char *at = skip_word(text, ADDRESS_BEFORE);
    struct building_match best = {};
    for (size_t i = 0; estate != nullptr && i < estate->labels_len * LANG_COUNT; i++) {
        const struct building_label *label = &estate->labels[i / LANG_COUNT];
        struct building_match match =
            match_label(text_in(label->name, (enum lang)(i % LANG_COUNT)), text, at);
        if (match.len > best.len) {
            best = match;
            best.number = label->number;
        } else if (match.len == best.len) {
            best.number = best.number == label->number ? best.number : 0;
            best.is_short = best.is_short && match.is_short;
        }
    }
    int32_t number = (int32_t)take_symbol(&at) - NUMBER;
    size_t len = number >= 0 ? (size_t)(skip_word(at, AFTER_NAME) - text) : 0;
    bool is_plain = building_find_run(estate, number) != nullptr &&
                    building_find_label(estate, number, LANG_ZH) == nullptr;
    if (len > best.len || (len == best.len && is_plain)) {
        best = (struct building_match){.number = is_plain ? number : 0, .len = len};
    }
    return best;
}

int32_t building_read(const struct estate *estate, const char *text)
{
    struct building_match match = building_read_start(estate, text);
    return is_at_end(text + match.len) ? match.number : 0;
}

bool building_is_group(const struct estate *estate, int64_t number)
{
    const struct building_run *run = building_find_run(estate, number);
    const char *at = building_find_label(estate, number, LANG_ZH);
    if (at == nullptr || run == nullptr || run->units * run->floors * run->rooms > 1) {
        return false;
    }
    while (!is_at_end(skip_word(at, ADDRESS_GROUP))) {
        (void)take_symbol(&at);
    }
    return !is_at_end(at);
}

/* ---- wording ---- */

const char *building_name(const struct estate *estate, int64_t number, enum building_style style,
                          enum lang lang, struct arena *arena)
{
    static const enum msg numbered[] = {[BUILDING_USUAL] = MSG_PLACE_BUILDING_NAME,
                                        [BUILDING_ALARM] = MSG_ALARM_BUILDING};
    const char *label = building_find_label(estate, number, lang);
    if (label != nullptr) {
        return arena_strdup(arena, label);
    }
    const char *digits = text_number(arena, number);
    return style == BUILDING_TYPED ? digits : text_fmt(arena, lang, numbered[style], digits);
}

const char *building_address(const struct estate *estate, int64_t number, enum building_style style,
                             enum lang lang, struct arena *arena)
{
    const char *name = text_in(estate->name, lang);
    return number == 0 ? name
                       : text_fmt(arena, lang, MSG_BUILDING_IN_ESTATE, name,
                                  building_name(estate, number, style, lang, arena));
}

const char *building_list_names(const struct estate *estate, enum lang lang, struct arena *arena)
{
    constexpr int MOST = 12;
    const char *names[MOST + 1] = {};
    size_t n = 0;
    int32_t first = 0;
    for (size_t i = 0; i < estate->buildings_len; i++) {
        for (int32_t at = estate->buildings[i].first; at <= estate->buildings[i].last && n <= MOST;
             at++) {
            first = first == 0 ? at : first;
            if (building_find_label(estate, at, lang) != nullptr ||
                building_find_label(estate, at + 1, lang) != nullptr ||
                building_find_run(estate, at + 1) == nullptr) {
                names[n++] = first < at ? arena_printf(arena, "%d–%d", (int)first, (int)at)
                                        : building_name(estate, at, BUILDING_TYPED, lang, arena);
                first = 0;
            }
        }
    }
    names[MOST] = "…";
    return text_join(arena, lang, names, n);
}

/* Returns whether the address `shown` contains this building name as a whole word. In such an
 * address, a space precedes the building. */
static bool has_name(const char *shown, const char *name)
{
    for (const char *at = shown; (at = strchr(at, ' ')) != nullptr;) {
        size_t bytes = 0;
        if (str_starts(++at, name)) {
            uint32_t next = address_peek(at + strlen(name), &bytes);
            if (next < 0x80 ? !isalnum((int)next) : !utf8_is_chinese(next)) {
                return true;
            }
        }
    }
    return false;
}

const char *building_update_shown(const struct catalogue *catalogue, const json_t *place,
                                  const char *shown, enum lang lang, struct arena *arena)
{
    const char *id = json_string_value(json_object_get(place, "estate"));
    const struct estate *estate =
        id != nullptr && catalogue != nullptr ? catalogue_find_estate(catalogue, id) : nullptr;
    int64_t number = json_integer_value(json_object_get(place, "building"));
    if (building_find_run(estate, number) == nullptr ||
        has_name(shown, building_name(estate, number, BUILDING_USUAL, LANG_ZH, arena)) ||
        has_name(shown, building_name(estate, number, BUILDING_USUAL, LANG_EN, arena))) {
        return shown;
    }
    return text_fmt(arena, lang, MSG_BUILDING_NOW_CALLED, shown,
                    building_name(estate, number, BUILDING_USUAL, lang, arena));
}
