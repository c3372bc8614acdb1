#include "hub/preview/previews.h"

#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/scope.h"
#include "base/str.h"

struct kept {
    char *name; /* the cache key, in the form MEMBER/KEY/PART */
    char *data;
    size_t len;
};

struct previews {
    const struct env *env;
    char program[PATH_MAX];
    pthread_mutex_t mutex;               /* protects the fields below */
    struct kept kept[PREVIEWS_KEPT_MAX]; /* The most recently used entry comes first. */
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

/* Moves the entry with this name to the front of the cache, and returns whether it exists. The
 * caller holds the mutex. */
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

static const char *name_picture(const char *member, const char *key, struct preview_page page,
                                struct arena *arena)
{
    return arena_printf(arena, "%s/%s/%d-%d-%d", member, key, (int)page.lang, page.is_large,
                        page.number);
}

static enum preview_outcome run(struct previews *previews, struct preview_bytes input,
                                struct preview_page page, bool wants_report, struct buf *output)
{
    char number[16];
    (void)snprintf(number, sizeof number, "%d", page.number);
    const char *words[8] = {previews->program, "--lang", page.lang == LANG_ZH ? "zh" : "en",
                            "--page", number};
    size_t n = 5;
    if (page.is_large) {
        words[n++] = "--large";
    }
    words[n] = wants_report ? "--report" : nullptr;
    return outcome_of(
        child_run(previews->env,
                  (struct child_task){words, input.data, input.len, PREVIEW_OUTPUT_MAX}, output));
}

/* Runs the preview program once to get both its report and the picture of the first page, because
 * most of a run's time goes into starting the program. */
static enum preview_outcome make_report(struct previews *previews, struct preview_bytes input,
                                        struct preview_page first, const char *picture_name,
                                        struct arena *arena, struct preview_bytes *out)
{
    SCOPED_BUF output = {};
    enum preview_outcome outcome = run(previews, input, first, true, &output);
    if (outcome != PREVIEW_DONE) {
        return outcome;
    }
    size_t len = output.len > 0 ? strcspn(output.data, "\n") : 0;
    *out = copy_bytes(arena, output.data, len);
    if (len + 1 < output.len) {
        keep(previews, picture_name,
             (struct preview_bytes){output.data + len + 1, output.len - len - 1});
    }
    return PREVIEW_DONE;
}

enum preview_outcome previews_report(struct previews *previews, const char *member,
                                     const char *input, enum lang lang, char key[PREVIEW_KEY_SIZE],
                                     struct arena *arena, struct preview_bytes *out)
{
    struct preview_bytes bytes = {input, strlen(input)};
    struct preview_page first = {.lang = lang, .number = 1};
    unsigned char hash[HASH_SIZE];
    previews->env->hash(previews->env->ctx, input, bytes.len, hash);
    hex_encode(hash, PREVIEW_KEY_SIZE / 2, key);
    const char *name = arena_printf(arena, "%s/%s/report", member, key);
    enum preview_outcome outcome =
        recall(previews, name, arena, out)
            ? PREVIEW_DONE
            : make_report(previews, bytes, first, name_picture(member, key, first, arena), arena,
                          out);
    if (outcome == PREVIEW_DONE) {
        keep(previews, name, *out);
        keep(previews, arena_printf(arena, "%s/%s/input", member, key), bytes);
    }
    return outcome;
}

enum preview_outcome previews_picture(struct previews *previews, const char *member,
                                      const char *key, struct preview_page page,
                                      struct arena *arena, struct preview_bytes *out)
{
    const char *name = name_picture(member, key, page, arena);
    struct preview_bytes input;
    SCOPED_BUF output = {};
    if (!recall(previews, arena_printf(arena, "%s/%s/input", member, key), arena, &input)) {
        return PREVIEW_UNKNOWN;
    }
    if (recall(previews, name, arena, out)) {
        return PREVIEW_DONE;
    }
    enum preview_outcome outcome = run(previews, input, page, false, &output);
    if (outcome == PREVIEW_DONE) {
        *out = copy_bytes(arena, output.data, output.len);
        keep(previews, name, *out);
    }
    return outcome;
}
