#include "features/residents/import/left_out.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "core/parse/person_name.h"

/* The length of one checksum. The stored text has the checksums one after the other. */
constexpr size_t MARK_LEN = 8;
#define META_KEY "import_left_out.%s"

struct left_out left_out_read(const struct import_request *request, const struct copy_key *key,
                              struct arena *arena)
{
    struct left_out left_out = {.key = key, .marks = json_object()};
    const size_t size = LEFT_OUT_MAX * MARK_LEN + 1;
    char *text = arena_alloc(arena, size);
    if (store_meta_get(request->store, arena_printf(arena, META_KEY, request->station), text,
                       size)) {
        for (size_t at = 0, len = strlen(text); at + MARK_LEN <= len; at += MARK_LEN) {
            json_object_setn_new(left_out.marks, text + at, MARK_LEN, json_true());
        }
    }
    return left_out;
}

static void make_mark(const struct left_out *left_out, const struct listed_person *listed,
                      char out[MARK_LEN + 1])
{
    SCOPED_SECRET_BUF text = {};
    buf_printf(&text, "left out|%" PRIx64 "|%s|%" PRId32 "|%s|%s",
               person_name_hash(listed->details.name), listed->estate->id, listed->building,
               listed->details.unit, listed->details.room);
    (void)snprintf(out, MARK_LEN + 1, "%08" PRIx32,
                   copy_key_mark(left_out->key, text.data, text.len));
}

const char *left_out_find(const struct left_out *left_out, const struct listed_person *listed,
                          struct arena *arena)
{
    char mark[MARK_LEN + 1];
    if (json_object_size(left_out->marks) == 0) {
        return nullptr;
    }
    make_mark(left_out, listed, mark);
    return json_object_get(left_out->marks, mark) != nullptr ? arena_strdup(arena, mark) : nullptr;
}

void left_out_add(struct left_out *left_out, const struct listed_person *listed)
{
    char mark[MARK_LEN + 1];
    make_mark(left_out, listed, mark);
    json_object_set_new(left_out->marks, mark, json_true());
    left_out->is_changed = true;
}

void left_out_remove(struct left_out *left_out, const char *mark)
{
    json_object_del(left_out->marks, mark);
    left_out->is_changed = true;
}

const char *left_out_end(struct left_out *left_out, struct arena *arena)
{
    json_auto_t *marks = left_out->marks;
    left_out->marks = nullptr;
    if (!left_out->is_changed) {
        return nullptr;
    }
    char *text = arena_alloc(arena, LEFT_OUT_MAX * MARK_LEN + 1), *end = text;
    size_t left = json_object_size(marks);
    for (void *at = json_object_iter(marks); at != nullptr; at = json_object_iter_next(marks, at)) {
        if (left-- <= LEFT_OUT_MAX) {
            memcpy(end, json_object_iter_key(at), MARK_LEN);
            end += MARK_LEN;
        }
    }
    *end = '\0';
    return text;
}

enum status left_out_store(struct store *store, const char *station, const char *text)
{
    SCOPED_ARENA arena = {};
    return store_meta_set(store, arena_printf(&arena, META_KEY, station), text);
}
