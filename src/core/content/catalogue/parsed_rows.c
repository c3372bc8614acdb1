#include "core/content/catalogue/parsed_rows.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"

struct parsed_rows {
    pthread_mutex_t mutex;
    json_t *kinds; /* {KIND: {ID: [text, object]}} */
    size_t len;
};

struct parsed_rows *parsed_rows_create(void)
{
    struct parsed_rows *parsed = xalloc(sizeof *parsed);
    pthread_mutex_init(&parsed->mutex, NULL);
    parsed->kinds = json_object();
    return parsed;
}

void parsed_rows_destroy(struct parsed_rows *parsed)
{
    if (parsed != NULL) {
        json_decref(parsed->kinds);
        pthread_mutex_destroy(&parsed->mutex);
        free(parsed);
    }
}

static json_t *find_kept(struct parsed_rows *parsed, const struct content_row *row)
{
    pthread_mutex_lock(&parsed->mutex);
    const json_t *kept = json_object_get(json_object_get(parsed->kinds, row->kind), row->id);
    json_t *object =
        kept != NULL && str_equal(json_string_value(json_array_get(kept, 0)), row->json)
            ? json_incref(json_array_get(kept, 1))
            : NULL;
    pthread_mutex_unlock(&parsed->mutex);
    return object;
}

static void keep(struct parsed_rows *parsed, const struct content_row *row, json_t *object)
{
    json_t *entry = json_pack("[o O]", json_string_nocheck(row->json), object);
    pthread_mutex_lock(&parsed->mutex);
    if (json_object_get(parsed->kinds, row->kind) == NULL) {
        json_object_set_new_nocheck(parsed->kinds, row->kind, json_object());
    }
    json_t *of_kind = json_object_get(parsed->kinds, row->kind);
    parsed->len += json_object_get(of_kind, row->id) == NULL;
    json_object_set_new_nocheck(of_kind, row->id, entry);
    pthread_mutex_unlock(&parsed->mutex);
}

json_t *parsed_rows_get(struct parsed_rows *parsed, const struct content_row *row)
{
    json_t *object = parsed != NULL ? find_kept(parsed, row) : NULL;
    if (object == NULL) {
        object = json_loads(row->json, JSON_REJECT_DUPLICATES, NULL);
        if (parsed != NULL && object != NULL) {
            keep(parsed, row, object);
        }
    }
    return object;
}

void parsed_rows_trim(struct parsed_rows *parsed, size_t rows)
{
    if (parsed == NULL) {
        return;
    }
    pthread_mutex_lock(&parsed->mutex);
    if (parsed->len > rows + rows / 4) {
        json_object_clear(parsed->kinds);
        parsed->len = 0;
    }
    pthread_mutex_unlock(&parsed->mutex);
}
