#include "core/content/catalogue/parsed_rows.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include <glib.h>
#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue_read.h"
#include "core/content/catalogue/errands.h"

/* Limits the memory of the cache of parsed pages. A cached page is not freed when its content
 * changes, because an older catalogue may still point to it. After this many bytes, further pages
 * are not cached. */
constexpr int PAGE_BYTES_MOST = 16 << 20;

struct parsed_rows {
    pthread_mutex_t mutex;
    /* The cache of parsed JSON, as {KIND: {ID: [source text, parsed object]}}. */
    json_t *kinds;
    size_t len;
    GHashTable *pages;  /* maps a parsed object in `kinds` to its struct kept_page */
    struct arena arena; /* holds the memory of the cached pages */
    size_t page_bytes_left;
    /* The set of rows last given to parsed_rows_offer_set, which later loads can reuse, or NULL. */
    struct row_set *offered;
};

/* Returns a content object's sort key. Staff cannot edit the key `order`, so posters that they have
 * arranged have a `position` instead, and sort before all objects without one. */
static int64_t read_order(const json_t *object)
{
    const json_t *position = json_object_get(object, "position");
    return position != nullptr ? INT32_MIN + json_integer_value(position)
                               : json_integer_value(json_object_get(object, "order"));
}

struct object_head parsed_rows_read_head(const json_t *object)
{
    return (struct object_head){.id = json_string_value(json_object_get(object, "id")),
                                .photo = json_string_value(json_object_get(object, "photo")),
                                .subjects = json_object_get(object, "subjects"),
                                .order = read_order(object)};
}

struct parsed_rows *parsed_rows_create(void)
{
    struct parsed_rows *parsed = xalloc(sizeof *parsed);
    pthread_mutex_init(&parsed->mutex, nullptr);
    parsed->kinds = json_object();
    parsed->pages = g_hash_table_new(nullptr, nullptr);
    return parsed;
}

struct parsed_rows *parsed_rows_create_lasting(void)
{
    struct parsed_rows *parsed = parsed_rows_create();
    parsed->page_bytes_left = PAGE_BYTES_MOST;
    return parsed;
}

void parsed_rows_destroy(struct parsed_rows *parsed)
{
    if (parsed != nullptr) {
        parsed_rows_release_set(parsed->offered);
        json_decref(parsed->kinds);
        g_hash_table_destroy(parsed->pages);
        arena_fini(&parsed->arena);
        pthread_mutex_destroy(&parsed->mutex);
        free(parsed);
    }
}

static json_t *find_kept(struct parsed_rows *parsed, const struct content_row *row)
{
    pthread_mutex_lock(&parsed->mutex);
    const json_t *kept = json_object_get(json_object_get(parsed->kinds, row->kind), row->id);
    json_t *object =
        kept != nullptr && str_equal(json_string_value(json_array_get(kept, 0)), row->json)
            ? json_incref(json_array_get(kept, 1))
            : nullptr;
    pthread_mutex_unlock(&parsed->mutex);
    return object;
}

/* If the content row is a page, parses it and caches the result. An invalid page is not cached, so
 * that each later load parses it again and reports the error. The caller holds the mutex. */
static void keep_page(struct parsed_rows *parsed, const struct content_row *row, json_t *object)
{
    size_t bytes = strlen(row->json) + sizeof(struct kept_page);
    if (!str_equal(row->kind, content_kind_word(CONTENT_PAGE)) || bytes > parsed->page_bytes_left) {
        return;
    }
    parsed->page_bytes_left -= bytes;
    struct reader reader = {.arena = &parsed->arena, .kind = row->kind, .id = row->id};
    struct kept_page *kept = arena_alloc(&parsed->arena, sizeof *kept);
    kept->head = parsed_rows_read_head(object);
    read_page(&reader, object, &kept->page);
    if (groups_read_groupable(&reader, CONTENT_PAGE, object, &kept->groupable) &&
        !reader.has_failed) {
        /* All three ids point to one copy of the text, so that loading the catalogue touches less
         * memory. */
        kept->head.id = kept->groupable.id = kept->page.id;
        kept->identity = errands_identify(text_in(kept->page.name, LANG_ZH), &parsed->arena);
        g_hash_table_insert(parsed->pages, object, kept);
    }
}

static void keep(struct parsed_rows *parsed, const struct content_row *row, json_t *object)
{
    json_t *entry = json_pack("[o O]", json_string_nocheck(row->json), object);
    pthread_mutex_lock(&parsed->mutex);
    if (json_object_get(parsed->kinds, row->kind) == nullptr) {
        json_object_set_new_nocheck(parsed->kinds, row->kind, json_object());
    }
    json_t *of_kind = json_object_get(parsed->kinds, row->kind);
    const json_t *replaced = json_array_get(json_object_get(of_kind, row->id), 1);
    parsed->len += replaced == nullptr;
    g_hash_table_remove(parsed->pages, replaced);
    json_object_set_new_nocheck(of_kind, row->id, entry);
    keep_page(parsed, row, object);
    pthread_mutex_unlock(&parsed->mutex);
}

json_t *parsed_rows_get(struct parsed_rows *parsed, const struct content_row *row)
{
    json_t *object = parsed != nullptr ? find_kept(parsed, row) : nullptr;
    if (object == nullptr) {
        object = json_loads(row->json, JSON_REJECT_DUPLICATES, nullptr);
        if (parsed != nullptr && object != nullptr) {
            keep(parsed, row, object);
        }
    }
    return object;
}

const struct kept_page *parsed_rows_find_page(struct parsed_rows *parsed, const json_t *object)
{
    if (parsed == nullptr) {
        return nullptr;
    }
    pthread_mutex_lock(&parsed->mutex);
    const struct kept_page *kept = g_hash_table_lookup(parsed->pages, object);
    pthread_mutex_unlock(&parsed->mutex);
    return kept;
}

void parsed_rows_trim(struct parsed_rows *parsed, size_t rows)
{
    if (parsed == nullptr) {
        return;
    }
    pthread_mutex_lock(&parsed->mutex);
    if (parsed->len > rows + rows / 4) {
        g_hash_table_remove_all(parsed->pages);
        json_object_clear(parsed->kinds);
        parsed->len = 0;
    }
    pthread_mutex_unlock(&parsed->mutex);
}

/* ---- sets of rows ---- */

int parsed_rows_compare(const void *a, const void *b)
{
    const struct content_row *left = a, *right = b;
    int order = strcmp(left->kind, right->kind);
    return order != 0 ? order : strcmp(left->id, right->id);
}

static struct row_set *acquire_offered(struct parsed_rows *parsed)
{
    pthread_mutex_lock(&parsed->mutex);
    struct row_set *set =
        parsed->offered != nullptr ? g_atomic_rc_box_acquire(parsed->offered) : nullptr;
    pthread_mutex_unlock(&parsed->mutex);
    return set;
}

struct row_set *parsed_rows_make_set(struct parsed_rows *parsed, struct row_set fetched)
{
    struct row_set *set = g_atomic_rc_box_dup(sizeof fetched, &fetched);
    if (parsed == nullptr) {
        return set;
    }
    struct row_set *old = acquire_offered(parsed);
    set->objects = arena_array(&set->arena, set->n, sizeof(json_t *));
    set->stations = arena_array(&set->arena, set->n, sizeof *set->stations);
    for (size_t i = 0, k = 0, old_n = old != nullptr ? old->n : 0; i < set->n; i++) {
        struct content_row *row = &set->rows[i];
        while (k < old_n && parsed_rows_compare(&old->rows[k], row) < 0) {
            k++;
        }
        /* The old and the new rows are walked in step, which finds an unchanged page faster than a
         * look-up does. */
        bool is_same = k < old_n && parsed_rows_find_page(parsed, old->objects[k]) != nullptr &&
                       parsed_rows_compare(&old->rows[k], row) == 0 &&
                       str_equal(old->rows[k].json, row->json);
        set->objects[i] = is_same ? json_incref(old->objects[k]) : parsed_rows_get(parsed, row);
        const char *station = is_same
                                  ? old->stations[k]
                                  : json_string_value(json_object_get(set->objects[i], "station"));
        /* The short strings are copied next to each other, so that a loop over the rows does not
         * touch the memory of their long JSON texts. */
        set->stations[i] = station != nullptr ? arena_strdup(&set->arena, station) : nullptr;
        row->kind = arena_strdup(&set->arena, row->kind);
        row->id = arena_strdup(&set->arena, row->id);
    }
    parsed_rows_release_set(old);
    return set;
}

static void clear_set(void *box)
{
    struct row_set *set = box;
    for (size_t i = 0; set->objects != nullptr && i < set->n; i++) {
        json_decref(set->objects[i]);
    }
    arena_fini(&set->arena);
}

void parsed_rows_release_set(struct row_set *set)
{
    if (set != nullptr) {
        g_atomic_rc_box_release_full(set, clear_set);
    }
}

void parsed_rows_offer_set(struct parsed_rows *parsed, struct row_set *set)
{
    pthread_mutex_lock(&parsed->mutex);
    struct row_set *replaced = parsed->offered;
    parsed->offered = g_atomic_rc_box_acquire(set);
    pthread_mutex_unlock(&parsed->mutex);
    parsed_rows_release_set(replaced);
}

struct row_set *parsed_rows_take_set(struct parsed_rows *parsed, int64_t revision, int64_t edition)
{
    struct row_set *set = acquire_offered(parsed);
    if (set != nullptr && (set->revision != revision || set->edition != edition)) {
        parsed_rows_release_set(set);
        return nullptr;
    }
    return set;
}
