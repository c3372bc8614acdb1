#include "core/content/diff/copy.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"

static const char *const target_keys[] = {"target", "ref", "quick", "holds"};
enum { TARGET_KEYS = sizeof target_keys / sizeof target_keys[0] };

/* ---- plain values ---- */

const char *json_word(const json_t *object, const char *key)
{
    const char *word = json_string_value(json_object_get(object, key));
    return word != NULL ? word : "";
}

const char *json_text_only(const json_t *text, enum lang lang)
{
    if (json_is_string(text)) {
        return lang == LANG_ZH ? json_string_value(text) : "";
    }
    return json_word(text, lang == LANG_ZH ? "zh" : "en");
}

const char *json_text(const json_t *text, enum lang lang)
{
    const char *words = json_text_only(text, lang);
    return words[0] != '\0' ? words : json_text_only(text, LANG_ZH);
}

json_t *json_make_text(const char *zh, const char *en)
{
    return en[0] == '\0' ? json_string(zh) : json_pack("{s:s, s:s}", "zh", zh, "en", en);
}

json_t *json_make_day(day_number day)
{
    char text[DATE_TEXT_SIZE];
    date_write(day, text);
    return json_string(text);
}

day_number json_day(const json_t *date)
{
    struct date parsed;
    return json_is_string(date) && date_parse(json_string_value(date), &parsed)
               ? day_of_date(parsed)
               : 0;
}

int json_place(const json_t *words, const char *word)
{
    for (size_t i = 0; i < json_array_size(words); i++) {
        const char *there = json_string_value(json_array_get(words, i));
        if (there != NULL && str_equal(there, word)) {
            return (int)i;
        }
    }
    return -1;
}

/* ---- things ---- */

bool thing_equal(const struct thing *a, const struct thing *b)
{
    return str_equal(a->kind, b->kind) && str_equal(a->id, b->id) && str_equal(a->item, b->item) &&
           str_equal(a->key, b->key);
}

enum content_kind thing_kind(const struct thing *thing)
{
#define WORD(name, word) word,
    static const char *const words[] = {CONTENT_KIND_LIST(WORD)};
#undef WORD
    int kind = 0;
    while (kind < CONTENT_KIND_COUNT && !str_equal(words[kind], thing->kind)) {
        kind++;
    }
    return (enum content_kind)kind;
}

bool thing_has_tiles(const struct thing *thing)
{
    return str_equal(thing->kind, "menu") || str_equal(thing->kind, "season");
}

static const char *list_of(const struct thing *thing)
{
    return thing->item[0] == '\0' ? NULL : thing_has_tiles(thing) ? KEY_ORDER : "holidays";
}

bool thing_find_key(const struct mechanism *const *features, const struct thing *thing,
                    struct content_key *out)
{
    return content_key_find(features, thing_kind(thing), list_of(thing), thing->key, out);
}

size_t thing_keys(const struct mechanism *const *features, const struct thing *thing,
                  struct content_key out[CONTENT_KEYS_MAX])
{
    return content_keys(features, thing_kind(thing), list_of(thing), out);
}

/* Every look-up calls this, and snprintf would take longer than the look-up. */
void thing_name(const struct thing *thing, char out[THING_NAME_SIZE])
{
    size_t kind = strnlen(thing->kind, THING_NAME_SIZE - 2);
    size_t id = strnlen(thing->id, THING_NAME_SIZE - 2 - kind);
    memcpy(out, thing->kind, kind);
    out[kind] = '/';
    memcpy(out + kind + 1, thing->id, id);
    out[kind + 1 + id] = '\0';
}

/* ---- rows ---- */

json_t *copy_of_rows(const struct content_row *rows, size_t n)
{
    json_t *copy = json_object();
    for (size_t i = 0; i < n; i++) {
        char name[THING_NAME_SIZE];
        thing_name(&(struct thing){.kind = rows[i].kind, .id = rows[i].id}, name);
        json_object_set_new(copy, name, content_object_of_row(&rows[i]));
    }
    return copy;
}

struct content_row *copy_to_rows(const json_t *copy, struct arena *arena, size_t *n)
{
    struct content_row *rows = arena_array(arena, json_object_size(copy), sizeof *rows);
    const char *name;
    json_t *object;
    *n = 0;
    json_object_foreach((json_t *)copy, name, object)
    {
        size_t len = strcspn(name, "/");
        const char *kind = arena_strndup(arena, name, len);
        rows[(*n)++] = (struct content_row){kind, arena_strdup(arena, name + len + 1),
                                            content_object_to_row(kind, object, arena)};
    }
    return rows;
}

/* ---- reading ---- */

const json_t *copy_object(const json_t *copy, const char *kind, const char *id)
{
    char name[THING_NAME_SIZE];
    thing_name(&(struct thing){.kind = kind, .id = id}, name);
    return json_object_get(copy, name);
}

/* In its list; the list's length: it is not there. */
static size_t place_of_item(const json_t *list, const struct thing *thing)
{
    size_t n = json_array_size(list), at = 0;
    int64_t index = (int64_t)n;
    if (!thing_has_tiles(thing)) {
        (void)str_to_int(thing->item, 0, (int64_t)n, &index);
        return (size_t)index;
    }
    while (at < n && !str_equal(json_word(json_array_get(list, at), "id"), thing->item)) {
        at++;
    }
    return at;
}

static json_t *holder_in(json_t *object, const struct thing *thing)
{
    if (list_of(thing) == NULL) {
        return object;
    }
    json_t *list = json_object_get(object, list_of(thing));
    return json_array_get(list, place_of_item(list, thing));
}

const json_t *copy_holder(const json_t *copy, const struct thing *thing)
{
    return holder_in((json_t *)copy_object(copy, thing->kind, thing->id), thing);
}

static json_int_t order_of(const json_t *object)
{
    return json_integer_value(json_object_get(object, "order"));
}

struct listed {
    json_int_t order;
    const char *id;
    json_t *object;
};

static int compare_listed(const void *a, const void *b)
{
    const struct listed *left = a, *right = b;
    return left->order != right->order ? (left->order < right->order ? -1 : 1)
                                       : strcmp(left->id, right->id);
}

bool copy_is_of_kind(const char *name, const char *kind)
{
    return name[0] == kind[0] && str_starts(name, kind) && name[strlen(kind)] == '/';
}

json_t *copy_list(const json_t *copy, const char *kind)
{
    json_t *list = json_array(), *object;
    const char *name;
    struct listed *all = xrealloc(NULL, (json_object_size(copy) + 1) * sizeof *all);
    size_t n = 0;
    json_object_foreach((json_t *)copy, name, object)
    {
        if (copy_is_of_kind(name, kind)) {
            all[n++] = (struct listed){order_of(object), json_word(object, "id"), object};
        }
    }
    qsort(all, n, sizeof *all, compare_listed);
    for (size_t i = 0; i < n; i++) {
        json_array_append(list, all[i].object);
    }
    free(all);
    return list;
}

const json_t *copy_menu(const json_t *copy, const char *audience)
{
    const char *name;
    json_t *object;
    json_object_foreach((json_t *)copy, name, object)
    {
        if (copy_is_of_kind(name, "menu") && str_equal(json_word(object, "audience"), audience)) {
            return object;
        }
    }
    return NULL;
}

static bool is_order(const struct thing *thing)
{
    return thing->item[0] == '\0' && str_equal(thing->key, KEY_ORDER);
}

static bool is_target(const struct thing *thing)
{
    return thing->item[0] != '\0' && str_equal(thing->key, KEY_TARGET);
}

/* What has the member that a key names, and the member's own name. */
static json_t *parent_of(json_t *holder, const char **key)
{
    char outer[CONTENT_KEY_SIZE];
    const char *dot = strchr(*key, '.');
    if (dot == NULL) {
        return holder;
    }
    (void)snprintf(outer, sizeof outer, "%.*s", (int)(dot - *key), *key);
    *key = dot + 1;
    return json_object_get(holder, outer);
}

json_t *copy_get(const json_t *copy, const struct thing *thing)
{
    json_t *holder = (json_t *)copy_holder(copy, thing), *value = NULL;
    const char *key = thing->key;
    if (holder == NULL || key[0] == '\0') {
        return json_incref(holder);
    }
    if (is_order(thing)) {
        const json_t *tiles = json_object_get(holder, KEY_ORDER);
        value = json_array();
        for (size_t i = 0; i < json_array_size(tiles); i++) {
            json_array_append_new(value, json_string(json_word(json_array_get(tiles, i), "id")));
        }
    } else if (is_target(thing)) {
        value = json_object();
        for (size_t i = 0; i < TARGET_KEYS; i++) {
            json_object_set(value, target_keys[i], json_object_get(holder, target_keys[i]));
        }
    } else {
        const json_t *parent = parent_of(holder, &key);
        value = json_incref(json_object_get(parent, key));
    }
    return value;
}

/* ---- writing ---- */

static void set_member(json_t *object, const char *key, const json_t *value)
{
    if (value != NULL) {
        json_object_set_new(object, key, json_deep_copy(value));
    } else {
        json_object_del(object, key);
    }
}

/* Tiles that `ids` names take each other's places in its order; the others stay where they are. */
static void set_order(json_t *menu, const json_t *ids)
{
    json_t *tiles = json_object_get(menu, KEY_ORDER);
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        for (size_t k = i + 1; k < json_array_size(tiles); k++) {
            json_t *first = json_array_get(tiles, i), *second = json_array_get(tiles, k);
            int place = json_place(ids, json_word(second, "id"));
            if (place >= 0 && place < json_place(ids, json_word(first, "id"))) {
                json_incref(first);
                json_array_set(tiles, i, second);
                json_array_set_new(tiles, k, first);
            }
        }
    }
}

static void set_item(json_t *object, const struct thing *thing, const json_t *value)
{
    if (json_object_get(object, list_of(thing)) == NULL) {
        json_object_set_new(object, list_of(thing), json_array());
    }
    json_t *list = json_object_get(object, list_of(thing));
    size_t at = place_of_item(list, thing);
    json_array_remove(list, at);
    if (value != NULL) {
        json_array_insert_new(list, at, json_deep_copy(value));
    }
}

static void set_object(json_t *copy, const struct thing *thing, const json_t *value)
{
    char name[THING_NAME_SIZE];
    thing_name(thing, name);
    json_t *object = json_deep_copy(value);
    if (object == NULL) {
        json_object_del(copy, name);
    } else {
        if (json_object_get(object, "order") == NULL) {
            json_t *all = copy_list(copy, thing->kind);
            json_int_t last = order_of(json_array_get(all, json_array_size(all) - 1));
            json_object_set_new(object, "order", json_integer(last + 1));
            json_decref(all);
        }
        json_object_set_new(copy, name, object);
    }
}

bool copy_set(json_t *copy, const struct thing *thing, const json_t *value)
{
    char name[THING_NAME_SIZE];
    const char *key = thing->key;
    if (key[0] == '\0' && thing->item[0] == '\0') {
        set_object(copy, thing, value);
        return true;
    }
    const json_t *before = copy_object(copy, thing->kind, thing->id);
    if (before == NULL || (key[0] != '\0' && copy_holder(copy, thing) == NULL)) {
        return false;
    }
    /* Nobody changes a copy's values in place, so the object's versions share its other keys. */
    bool is_outermost = thing->item[0] == '\0' && !is_order(thing) && strchr(key, '.') == NULL;
    json_t *object = is_outermost ? json_copy((json_t *)before) : json_deep_copy(before);
    json_t *holder = holder_in(object, thing);
    if (key[0] == '\0') {
        set_item(object, thing, value);
    } else if (is_order(thing)) {
        set_order(object, value);
    } else if (is_target(thing)) {
        for (size_t i = 0; i < TARGET_KEYS; i++) {
            set_member(holder, target_keys[i], json_object_get(value, target_keys[i]));
        }
    } else {
        json_t *parent = parent_of(holder, &key);
        set_member(parent, key, value);
    }
    thing_name(thing, name);
    json_object_set_new(copy, name, object);
    return true;
}
