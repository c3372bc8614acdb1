#include "service/setup/nearby.h"

#include <string.h>
#include <strings.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/diff/copy.h"
#include "core/content/load/schema_rules.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/text.h"
#include "core/parse/address_token.h"

constexpr int LINES_MAX = 40;
constexpr int LINE_BYTES_MAX = 900;
constexpr int LANDMARKS_MAX = 60;
constexpr int LAST_BUILDING = 999;

struct nearby_reader {
    struct nearby_target target;
    enum lang lang;
    struct arena *arena;
    json_t *streets; /* the streets that were added */
};

/* ---- words ---- */

/* If the text at *at begins, after spaces, with one of the words in the message `list` in either
 * language, moves *at past it and returns true. The message's words are separated by semicolons. */
static bool take_word(const char **at, enum msg list)
{
    const char *from = address_skip_spaces(*at);
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        for (const char *word = text_get(lang, list); *word != '\0'; word += *word == ';') {
            size_t len = strcspn(word, ";");
            if (strncasecmp(from, word, len) == 0) {
                *at = from + len;
                return true;
            }
            word += len;
        }
    }
    return false;
}

static bool is_mark(uint32_t sign)
{
    return sign == ',' || sign == ';' || sign == ':' || sign == 0x3001 || sign == 0x3002;
}

static const char *skip_marks(const char *at)
{
    size_t bytes = 0;
    for (uint32_t sign = 0;
         (sign = address_peek(at, &bytes)) == ' ' || sign == '.' || is_mark(sign);) {
        at += bytes;
    }
    return at;
}

static const char *skip_sign(const char *at)
{
    size_t bytes = 0;
    (void)address_peek(at, &bytes);
    return at + bytes;
}

/* ---- objects ---- */

static const char *get_name(const json_t *object)
{
    return json_text(json_object_get(object, "name"), LANG_ZH);
}

static const char *judge_name(const struct nearby_reader *reader, const char *name,
                              const json_t *others)
{
    const char *problem = nullptr;
    for (size_t i = 0; i < json_array_size(others); i++) {
        if (str_equal(get_name(json_array_get(others, i)), name)) {
            return text_fmt(reader->arena, reader->lang, MSG_NEARBY_TWICE, name);
        }
    }
    const struct rule rule = TEXT("name", REQUIRED, NAME);
    json_decref(content_key_read(&rule, name, 0, reader->lang, reader->arena, &problem));
    return problem;
}

static const char *judge_object_name(const struct nearby_reader *reader, const char *kind,
                                     const char *name)
{
    json_auto_t *others = copy_list(reader->target.content, kind);
    return judge_name(reader, name, others);
}

/* Adds the object to the content, takes ownership of it, and returns the id that it gets. */
static const char *add_object(const struct nearby_reader *reader, const char *kind, json_t *object)
{
    const struct nearby_target *to = &reader->target;
    const char *id = nullptr;
    for (int n = 1; id == nullptr || copy_object(to->content, kind, id) != nullptr; n++) {
        id = arena_printf(reader->arena, "%s-%s%s-%d", to->station, kind, to->salt, n);
    }
    json_object_update_new(object, json_pack("{ss ss}", "id", id, "station", to->station));
    (void)copy_set(to->content, &(struct thing){kind, id, "", ""}, object);
    json_decref(object);
    return id;
}

/* Returns the grid (area) for the streets, and creates it if needed. Every place needs one, because
 * community workers' rights and the statistics go by grid. */
static const char *need_grid(struct nearby_reader *reader)
{
    if (reader->target.grid == nullptr) {
        json_t *name =
            json_make_text(text_get(LANG_ZH, MSG_NEARBY_GRID), text_get(LANG_EN, MSG_NEARBY_GRID));
        reader->target.grid = add_object(reader, "grid", json_pack("{so}", "name", name));
    }
    return reader->target.grid;
}

/* ---- estates ---- */

/* Reads an estate's buildings, as a count ("12 栋") or a range ("5-12 栋"), into *first and *last.
 * Returns the rest of the line, or NULL if the text begins otherwise. */
static const char *take_buildings(const char *text, int32_t *first, int32_t *last)
{
    const char *at = skip_marks(text);
    bool is_apart = at > text;
    (void)take_word(&at, MSG_NEARBY_WORDS_TOTAL);
    at = address_skip_spaces(at);
    *first = 1;
    *last = address_take_number(&at);
    bool has_word = take_word(&at, MSG_NEARBY_WORDS_BUILDINGS);
    if (*last >= 0 && take_word(&at, MSG_NEARBY_WORDS_TO)) {
        at = address_skip_spaces(at);
        *first = *last;
        *last = address_take_number(&at);
        has_word = take_word(&at, MSG_NEARBY_WORDS_BUILDINGS) ||
                   address_take_word(&at, ADDRESS_BUILDING) != 0;
    }
    /* A bare number before a comma begins a list of buildings, and is not part of the estate's
     * name. */
    size_t bytes = 0;
    uint32_t next = address_peek(address_skip_spaces(at), &bytes);
    bool is_count = has_word || is_mark(next) || (is_apart && (next == 0 || next == '.'));
    return *last >= 0 && is_count ? skip_marks(at) : nullptr;
}

static const char *add_estate(struct nearby_reader *reader, const char *line)
{
    int32_t first = 0, last = 0;
    const char *end = line, *rest = nullptr;
    while (*end != '\0' && (rest = take_buildings(end, &first, &last)) == nullptr) {
        end = skip_sign(end);
    }
    if (end == line || rest == nullptr || *rest != '\0' || first < 1 || last < first ||
        last > LAST_BUILDING) {
        return text_get(reader->lang, MSG_NEARBY_NO_BUILDINGS);
    }
    const char *name = arena_strndup(reader->arena, line, (size_t)(end - line));
    const char *problem = judge_object_name(reader, "estate", name);
    if (problem == nullptr) {
        const char *grid =
            reader->target.grid != nullptr
                ? reader->target.grid
                : add_object(reader, "grid", json_pack("{so}", "name", json_make_text(name, "")));
        (void)add_object(reader, "estate",
                         json_pack("{ss so s[{si si sb}]}", "grid", grid, "name",
                                   json_make_text(name, ""), "buildings", "first", first, "last",
                                   last, "typed_doors", 1));
    }
    return problem;
}

/* ---- streets ---- */

/* Reads the next name. A space ends a name only between two Chinese characters, because "Bus stop"
 * and "地铁 A 口" are each one name. */
static const char *take_name(const char **at, struct arena *arena)
{
    const char *from = *at, *end = from;
    size_t bytes = 0;
    for (uint32_t before = 0; *end != '\0'; end += bytes) {
        const char *next = address_skip_spaces(end);
        uint32_t sign = address_peek(next, &bytes);
        if (*skip_marks(end) == '\0' || is_mark(sign) ||
            (next > end && utf8_is_chinese(before) && utf8_is_chinese(sign))) {
            break;
        }
        before = address_peek(end, &bytes);
    }
    *at = skip_marks(end);
    return arena_strndup(arena, from, (size_t)(end - from));
}

static const char *add_street(struct nearby_reader *reader, const char *line)
{
    const char *name = take_name(&line, reader->arena);
    const char *problem = *line == '\0' ? text_get(reader->lang, MSG_NEARBY_NO_LANDMARKS)
                                        : judge_object_name(reader, "road", name);
    json_t *landmarks = json_array();
    for (int n = 1; problem == nullptr && *line != '\0'; n++) {
        const char *landmark = take_name(&line, reader->arena);
        problem = n > LANDMARKS_MAX ? text_get(reader->lang, MSG_NEARBY_TOO_LONG)
                                    : judge_name(reader, landmark, landmarks);
        json_array_append_new(landmarks,
                              json_pack("{so ss so}", "id", json_sprintf("spot-%d", n), "grid",
                                        need_grid(reader), "name", json_make_text(landmark, "")));
    }
    const char *id =
        add_object(reader, "road",
                   json_pack("{so so}", "name", json_make_text(name, ""), "landmarks", landmarks));
    json_array_append(reader->streets, (json_t *)copy_object(reader->target.content, "road", id));
    return problem;
}

/* Returns the index of the street's landmark that names the other street, or -1. */
static int find_crossing(const json_t *street, const json_t *other)
{
    const json_t *landmarks = json_object_get(street, "landmarks");
    for (size_t i = 0; street != other && i < json_array_size(landmarks); i++) {
        const char *name = get_name(json_array_get(landmarks, i));
        if (str_starts(name, get_name(other))) {
            name += strlen(get_name(other));
            (void)take_word(&name, MSG_NEARBY_WORDS_CROSSING);
            if (*name == '\0') {
                return (int)i;
            }
        }
    }
    return -1;
}

/* Links two streets that cross. The content lists a crossing under only one of its streets, chosen
 * so that no street is left without a landmark. */
static void link_crossing(json_t *street, const json_t *other)
{
    json_t *own = json_object_get(street, "landmarks");
    const json_t *others = json_object_get(other, "landmarks");
    int here = find_crossing(street, other), there = find_crossing(other, street);
    if (here < 0) {
        return;
    }
    if (there < 0 ||
        json_object_get(json_array_get(others, (size_t)there), "crossing") == nullptr) {
        json_object_set(json_array_get(own, (size_t)here), "crossing",
                        json_object_get(other, "id"));
    } else if (json_array_size(own) > 1) {
        json_array_remove(own, (size_t)here);
    }
}

/* ---- lists ---- */

static const char *add_lines(struct nearby_reader *reader, enum nearby_list list, const char *text)
{
    for (int n = 0; text != nullptr && *text != '\0'; text += *text == '\n') {
        size_t len = strcspn(text, "\n");
        const char *line = skip_marks(arena_strndup(reader->arena, text, len));
        text += len;
        if (*line == '\0') {
            continue;
        }
        if (++n > LINES_MAX || len > LINE_BYTES_MAX) {
            return text_get(reader->lang, MSG_NEARBY_TOO_LONG);
        }
        const char *problem =
            list == NEARBY_ESTATES ? add_estate(reader, line) : add_street(reader, line);
        if (problem != nullptr) {
            return text_fmt(reader->arena, reader->lang, MSG_NEARBY_IN_LINE, line, problem);
        }
    }
    return nullptr;
}

bool nearby_add(struct nearby *nearby, struct nearby_target target, enum lang lang,
                struct arena *arena)
{
    struct nearby_reader reader = {target, lang, arena, json_array()};
    bool is_sound = true;
    for (enum nearby_list list = 0; list < NEARBY_LISTS; list++) {
        nearby->problems[list] = add_lines(&reader, list, nearby->lines[list]);
        is_sound = is_sound && nearby->problems[list] == nullptr;
    }
    json_auto_t *all = copy_list(target.content, "road");
    for (size_t i = 0; i < json_array_size(reader.streets); i++) {
        for (size_t k = 0; k < json_array_size(all); k++) {
            link_crossing(json_array_get(reader.streets, i), json_array_get(all, k));
        }
    }
    json_decref(reader.streets);
    return is_sound;
}

bool nearby_check(struct nearby *nearby, enum lang lang, struct arena *arena)
{
    json_auto_t *content = json_object();
    return nearby_add(nearby, (struct nearby_target){content, "", nullptr, ""}, lang, arena);
}
