#include "hub/preview/previews.h"

#include <limits.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/scope.h"
#include "base/str.h"

struct kept {
    char *name; /* MEMBER/KEY/PART */
    char *data;
    size_t len;
};

struct previews {
    const struct env *env;
    char program[PATH_MAX];
    pthread_mutex_t mutex;               /* protects the rest */
    struct kept kept[PREVIEWS_KEPT_MAX]; /* The one that was used last comes first. */
    size_t kept_len, kept_bytes;
};

struct previews *previews_create(const struct env *env, const char *program)
{
    struct previews *previews = xalloc(sizeof *previews);
    previews->env = env;
    if (program != nullptr) {
        str_copy(previews->program, sizeof previews->program, program);
    } else {
        file_beside_program("yizhan-preview", "/usr/lib/yizhan-hub", previews->program);
    }
    pthread_mutex_init(&previews->mutex, nullptr);
    return previews;
}

static void drop_oldest(struct previews *previews)
{
    struct kept *oldest = &previews->kept[--previews->kept_len];
    previews->kept_bytes -= oldest->len;
    free(oldest->name);
    free(oldest->data);
}

void previews_destroy(struct previews *previews)
{
    while (previews->kept_len > 0) {
        drop_oldest(previews);
    }
    pthread_mutex_destroy(&previews->mutex);
    free(previews);
}

/* ---- the cache ---- */

static struct preview_bytes copy_bytes(struct arena *arena, const char *data, size_t len)
{
    char *copy = arena_alloc(arena, len + 1);
    if (len > 0) {
        memcpy(copy, data, len);
    }
    copy[len] = '\0';
    return (struct preview_bytes){copy, len};
}

static void put_first(struct previews *previews, size_t at)
{
    struct kept used = previews->kept[at];
    memmove(&previews->kept[1], &previews->kept[0], at * sizeof used);
    previews->kept[0] = used;
}

/* The caller holds the mutex. An entry that is found becomes the first. */
static bool bring_forward(struct previews *previews, const char *name)
{
    for (size_t i = 0; i < previews->kept_len; i++) {
        if (str_equal(previews->kept[i].name, name)) {
            put_first(previews, i);
            return true;
        }
    }
    return false;
}

static bool recall(struct previews *previews, const char *name, struct arena *arena,
                   struct preview_bytes *out)
{
    pthread_mutex_lock(&previews->mutex);
    bool is_kept = bring_forward(previews, name);
    if (is_kept) {
        *out = copy_bytes(arena, previews->kept[0].data, previews->kept[0].len);
    }
    pthread_mutex_unlock(&previews->mutex);
    return is_kept;
}

static void keep(struct previews *previews, const char *name, struct preview_bytes bytes)
{
    pthread_mutex_lock(&previews->mutex);
    if (!bring_forward(previews, name)) {
        while (previews->kept_len == PREVIEWS_KEPT_MAX ||
               (previews->kept_len > 0 && previews->kept_bytes + bytes.len > PREVIEWS_KEPT_BYTES)) {
            drop_oldest(previews);
        }
        previews->kept[previews->kept_len] = (struct kept){
            xstrdup(name), memcpy(xalloc(bytes.len + 1), bytes.data, bytes.len), bytes.len};
        previews->kept_bytes += bytes.len;
        put_first(previews, previews->kept_len++);
    }
    pthread_mutex_unlock(&previews->mutex);
}

/* ---- running the program ---- */

static enum preview_outcome outcome_of(enum status status)
{
    switch (status) {
    case OK:
        return PREVIEW_DONE;
    case ERR_NOT_FOUND:
        return PREVIEW_MISSING;
    default:
        return PREVIEW_FAILED;
    }
}

/* Returns the output that is kept under the name, or runs the program to make it. */
static enum preview_outcome fetch(struct previews *previews, const char *name,
                                  const char *const *words, const char *input, struct arena *arena,
                                  struct preview_bytes *out)
{
    SCOPED_BUF output = {};
    if (recall(previews, name, arena, out)) {
        return PREVIEW_DONE;
    }
    enum status status =
        child_run(previews->env,
                  (struct child_task){words, input, strlen(input), PREVIEW_OUTPUT_MAX}, &output);
    enum preview_outcome outcome = outcome_of(status);
    if (outcome == PREVIEW_DONE) {
        *out = copy_bytes(arena, output.data, output.len);
        keep(previews, name, *out);
    }
    return outcome;
}

enum preview_outcome previews_report(struct previews *previews, const char *member,
                                     const char *input, char key[PREVIEW_KEY_SIZE],
                                     struct arena *arena, struct preview_bytes *out)
{
    const char *const words[] = {previews->program, nullptr};
    struct preview_bytes bytes = {input, strlen(input)};
    unsigned char hash[HASH_SIZE];
    previews->env->hash(previews->env->ctx, input, bytes.len, hash);
    hex_encode(hash, PREVIEW_KEY_SIZE / 2, key);
    enum preview_outcome outcome =
        fetch(previews, arena_printf(arena, "%s/%s/report", member, key), words, input, arena, out);
    if (outcome == PREVIEW_DONE) {
        keep(previews, arena_printf(arena, "%s/%s/input", member, key), bytes);
    }
    return outcome;
}

enum preview_outcome previews_picture(struct previews *previews, const char *member,
                                      const char *key, struct preview_page page,
                                      struct arena *arena, struct preview_bytes *out)
{
    const char *lang = page.lang == LANG_ZH ? "zh" : "en";
    const char *number = arena_printf(arena, "%d", page.number);
    const char *const words[] = {previews->program,
                                 "--lang",
                                 lang,
                                 "--page",
                                 number,
                                 page.is_large ? "--large" : nullptr,
                                 nullptr};
    const char *name =
        arena_printf(arena, "%s/%s/%s-%d-%s", member, key, lang, page.is_large, number);
    struct preview_bytes input;
    if (!recall(previews, arena_printf(arena, "%s/%s/input", member, key), arena, &input)) {
        return PREVIEW_UNKNOWN;
    }
    return fetch(previews, name, words, input.data, arena, out);
}
