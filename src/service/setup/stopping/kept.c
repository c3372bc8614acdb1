#include "service/setup/stopping/kept.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/offer.h"
#include "core/content/diff/shared.h"
#include "service/setup/origin.h"

/* For a removed list entry, how many neighbouring entries are remembered in order to put it back in
 * its place. A tile gets more, because its position matters more. */
constexpr int NEIGHBOURS_OF_TILE = 16;
constexpr int NEIGHBOURS = 3;

static bool has_equal(const json_t *list, size_t from, const json_t *value)
{
    while (from < json_array_size(list) && !json_equal(json_array_get(list, from), value)) {
        from++;
    }
    return from < json_array_size(list);
}

static const char *word_at(const json_t *words, size_t i)
{
    return kept_name_entry(json_array_get(words, i));
}

static bool has_tiles(const char *name)
{
    return copy_is_of_kind(name, "menu") || copy_is_of_kind(name, "season");
}

/* ---- putting back ---- */

/* Returns whether a saved entry is missing from the list and must be put back. Staff may have given
 * a saved tile's id to a different tile. The saved tile is then still needed, and this function
 * appends "-2" to its id until the id is unused. */
static bool needs_entry(const json_t *list, json_t *entry, bool is_tile)
{
    if (json_word(entry, "id")[0] == '\0') {
        return !is_tile && !has_equal(list, 0, entry);
    }
    const json_t *twin;
    while ((twin = json_array_get(list, kept_find_entry(list, json_word(entry, "id")))) !=
           nullptr) {
        if (!is_tile || offer_is_of(twin, entry)) {
            return false;
        }
        json_object_set_new(entry, "id", json_sprintf("%s-2", json_word(entry, "id")));
    }
    return true;
}

static void insert_entry(json_t *list, const json_t *piece)
{
    const json_t *neighbours = json_object_get(piece, "after");
    json_t *entry = json_object_get(piece, "value");
    size_t place = 0;
    for (size_t i = 0; place == 0 && i < json_array_size(neighbours); i++) {
        size_t at = kept_find_entry(list, word_at(neighbours, i));
        place = at < json_array_size(list) ? at + 1 : 0;
    }
    bool is_outermost = json_array_size(json_object_get(piece, "path")) == 1;
    if (needs_entry(list, entry, is_outermost && has_tiles(json_word(piece, "of")))) {
        json_array_insert(list, place, entry);
    }
}

static void restore_part(json_t *content, const json_t *piece)
{
    const json_t *path = json_object_get(piece, "path");
    const char *name = json_word(piece, "of"), *key = word_at(path, json_array_size(path) - 1);
    json_t *object = json_deep_copy(json_object_get(content, name)), *parent = object;
    for (size_t i = 0; i + 1 < json_array_size(path); i++) {
        parent = json_is_array(parent)
                     ? json_array_get(parent, kept_find_entry(parent, word_at(path, i)))
                     : json_object_get(parent, word_at(path, i));
    }
    bool is_entry = json_object_get(piece, "after") != nullptr;
    const json_t *now = json_object_get(parent, key);
    /* `instead` is the value that stopping the programme set. Any other value is a later edit, and
     * is kept. */
    if (now == nullptr || json_equal(now, json_object_get(piece, "instead"))) {
        json_object_set_new(parent, key,
                            is_entry ? json_array() : json_incref(json_object_get(piece, "value")));
    }
    if (is_entry) {
        insert_entry(json_object_get(parent, key), piece);
    }
    json_object_set_new(content, name, object);
}

static void restore_object(json_t *content, const char *station, const json_t *piece)
{
    const char *name = json_word(piece, "of");
    json_t *value = json_object_get(piece, "value");
    const char *shared = value != nullptr ? json_word(value, "replaces") : strchr(name, '/') + 1;
    if (shared[0] != '\0') {
        shared_set_declined(content, station, shared, false);
    }
    if (value != nullptr && json_object_get(content, name) == nullptr) {
        json_object_set_new(value, "station", json_string(station));
        json_object_set(content, name, value);
    }
}

static bool is_whole(const json_t *piece)
{
    return json_array_size(json_object_get(piece, "path")) == 0;
}

/* Parses a saved piece of content. Returns NULL if the text is not one. The caller owns the
 * result. */
static json_t *read_piece(const json_t *text)
{
    char kind[THING_NAME_SIZE];
    json_t *piece = json_loads(kept_name_entry(text), 0, nullptr);
    const json_t *value = json_object_get(piece, "value");
    char *slash = str_copy(kind, sizeof kind, json_word(piece, "of")) ? strchr(kind, '/') : nullptr;
    if (slash != nullptr) {
        *slash = '\0';
    }
    if (slash == nullptr || slash[1] == '\0' || content_kind_parse(kind) < 0 ||
        (is_whole(piece) && value != nullptr && !str_equal(json_word(value, "id"), slash + 1))) {
        json_decref(piece);
        return nullptr;
    }
    return piece;
}

enum stage { STAGE_OBJECTS, STAGE_PARTS, STAGE_TILES };

static void restore(json_t *content, const char *station, enum stage stage)
{
    json_auto_t *records = copy_list(content, content_kind_word(CONTENT_ORIGIN));
    for (size_t r = 0; r < json_array_size(records); r++) {
        const json_t *texts = json_object_get(json_array_get(records, r), "kept");
        for (size_t i = 0; i < json_array_size(texts); i++) {
            json_auto_t *piece = read_piece(json_array_get(texts, i));
            if (piece != nullptr && is_whole(piece) && stage == STAGE_OBJECTS) {
                restore_object(content, station, piece);
            } else if (!is_whole(piece) &&
                       stage == (has_tiles(json_word(piece, "of")) ? STAGE_TILES : STAGE_PARTS)) {
                restore_part(content, piece);
            }
        }
    }
}

void kept_restore(json_t *content, const char *station)
{
    restore(content, station, STAGE_OBJECTS);
    restore(content, station, STAGE_PARTS);
}

void kept_restore_tiles(json_t *content, const char *station)
{
    restore(content, station, STAGE_TILES);
}

/* ---- finding what was removed ---- */

struct comparison {
    const char *name;
    json_t *path, *pieces;
};

static void compare(const struct comparison *comparison, const json_t *full, const json_t *left);

static void compare_at(const struct comparison *comparison, const char *step, const json_t *full,
                       const json_t *left)
{
    json_array_append_new(comparison->path, json_string(step));
    compare(comparison, full, left);
    json_array_remove(comparison->path, json_array_size(comparison->path) - 1);
}

/* Records `value` as a removed piece at the current path. Returns the piece, which the comparison
 * owns. */
static json_t *add_piece(const struct comparison *comparison, const json_t *value)
{
    json_t *piece = json_pack("{s:s, s:o, s:O}", "of", comparison->name, "path",
                              json_copy(comparison->path), "value", value);
    json_array_append_new(comparison->pieces, piece);
    return piece;
}

static void compare_lists(const struct comparison *comparison, const json_t *full,
                          const json_t *left)
{
    size_t most = has_tiles(comparison->name) ? NEIGHBOURS_OF_TILE : NEIGHBOURS;
    for (size_t i = 0, next = 0; i < json_array_size(full); i++) {
        const json_t *entry = json_array_get(full, i), *other = json_array_get(left, next);
        const char *name = kept_name_entry(entry);
        if (json_equal(entry, other) ||
            (name[0] != '\0' && str_equal(name, kept_name_entry(other)) &&
             !has_equal(full, i, other))) {
            compare_at(comparison, name, entry, other);
            next++;
            continue;
        }
        json_t *neighbours = json_array();
        for (size_t k = i; k-- > 0 && i - k <= most;) {
            json_array_append_new(neighbours, json_string(word_at(full, k)));
        }
        json_object_set_new(add_piece(comparison, entry), "after", neighbours);
    }
}

static void compare(const struct comparison *comparison, const json_t *full, const json_t *left)
{
    const char *key;
    json_t *value;
    if (json_equal(full, left)) {
        return;
    }
    if (json_is_array(full)) {
        compare_lists(comparison, full, left);
    } else if (json_is_object(left)) {
        json_object_foreach((json_t *)full, key, value)
        {
            compare_at(comparison, key, value, json_object_get(left, key));
        }
        /* The next branch saves a value that was changed, so that restarting the programme can
         * restore it. It skips home screens: a large tile that was put back at the normal size for
         * lack of room keeps that size. */
    } else if (!has_tiles(comparison->name)) {
        json_object_set(add_piece(comparison, full), "instead", (json_t *)left);
    }
}

/* Returns the saved piece for a whole removed object, as the object was at its removal. Any parts
 * that it lacked then stay in the records of their own programmes, so that stopping one programme
 * seldom rewrites the record of another. */
static json_t *make_whole_piece(const struct keeping *keeping, const char *name)
{
    const json_t *value = json_object_get(keeping->before, name);
    value = value != nullptr ? value : json_object_get(keeping->grown, name);
    if (value == nullptr) {
        return nullptr;
    }
    return json_pack("{s:s, s:O*}", "of", name, "value",
                     json_word(value, "station")[0] != '\0' ? value : nullptr);
}

static json_t *find_pieces(const struct keeping *keeping, const json_t *after)
{
    struct comparison comparison = {.path = json_array(), .pieces = json_array()};
    json_t *object;
    json_object_foreach((json_t *)keeping->full, comparison.name, object)
    {
        const json_t *left = json_object_get(after, comparison.name);
        if (left == nullptr) {
            json_array_append_new(comparison.pieces, make_whole_piece(keeping, comparison.name));
        } else if (!copy_is_of_kind(comparison.name, content_kind_word(CONTENT_ORIGIN))) {
            compare(&comparison, object, left);
        }
    }
    json_decref(comparison.path);
    return comparison.pieces;
}

/* ---- storing ---- */

static bool agree_on(const json_t *a, const json_t *b, const char *key)
{
    return json_object_get(a, key) == json_object_get(b, key) ||
           json_equal(json_object_get(a, key), json_object_get(b, key));
}

/* Returns whether a piece that a record has saved is still needed. If it is among the newly removed
 * `pieces`, it is taken out of that list. */
static bool claim(const json_t *stored, json_t *pieces, const json_t *after)
{
    for (size_t i = 0; i < json_array_size(pieces); i++) {
        const json_t *piece = json_array_get(pieces, i);
        if (agree_on(piece, stored, "of") && agree_on(piece, stored, "path")) {
            if (agree_on(piece, stored, "value")) {
                return json_array_remove(pieces, i) == 0;
            }
            if (is_whole(stored)) {
                return false;
            }
        }
    }
    return json_object_get(after, json_word(stored, "of")) == nullptr;
}

static void prune_record(const struct keeping *keeping, const json_t *record, json_t *pieces,
                         json_t *after)
{
    const json_t *texts = json_object_get(record, "kept");
    json_t *staying = json_array();
    for (size_t i = 0; i < json_array_size(texts); i++) {
        json_auto_t *stored = read_piece(json_array_get(texts, i));
        if (stored == nullptr || claim(stored, pieces, after)) {
            json_array_append(staying, json_array_get(texts, i));
        }
    }
    origin_set(after, keeping->station, json_word(record, "programme"), "kept", staying);
}

/* Saves a piece in a programme's record. If several programmes stop together, each saves its own
 * first object, so that restarting it needs only a small publication. */
static void store_piece(const struct keeping *keeping, const json_t *records, const json_t *piece,
                        json_t *after)
{
    const char *programme = keeping->programme;
    for (size_t i = 0; i < json_array_size(records); i++) {
        const json_t *record = json_array_get(records, i);
        if (json_object_get(record, "stopped") != nullptr &&
            json_place(json_object_get(record, "objects"), json_word(piece, "of")) == 0) {
            programme = json_word(record, "programme");
        }
    }
    SCOPED_FREE char *text = json_dumps(piece, JSON_COMPACT | JSON_SORT_KEYS);
    json_t *texts = json_array();
    json_array_extend(texts,
                      json_object_get(origin_find(after, keeping->station, programme), "kept"));
    json_array_append_new(texts, json_string(text));
    origin_set(after, keeping->station, programme, "kept", texts);
}

void kept_store(const struct keeping *keeping, json_t *after)
{
    json_auto_t *pieces = find_pieces(keeping, after);
    json_auto_t *records = copy_list(after, content_kind_word(CONTENT_ORIGIN));
    for (size_t i = 0; i < json_array_size(records); i++) {
        if (json_object_get(json_array_get(records, i), "kept") != nullptr) {
            prune_record(keeping, json_array_get(records, i), pieces, after);
        }
    }
    for (size_t i = 0; i < json_array_size(pieces); i++) {
        store_piece(keeping, records, json_array_get(pieces, i), after);
    }
}
