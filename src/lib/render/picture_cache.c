#include "lib/render/picture_cache.h"

#include <malloc.h>
#include <stdlib.h>

#include "base/arena.h"
#include "base/log.h"
#include "base/thread.h"

#define LOG_MODULE "pictures"

enum stage { STAGE_WAITING, STAGE_DECODING, STAGE_FINISHED };

struct cached {
    struct cached *next;
    uint64_t key;
    struct picture_fit fit;
    bool is_black;
    enum stage stage;
    uint64_t used_in; /* the number of the last display list that used this picture */
    bool is_shown;    /* The picture is in the window's current display list. */
    /* The thread that decodes the picture may use `file` and `decoded` without the mutex. */
    struct buf file;
    struct decoded decoded; /* It no longer changes once decoding has finished. */
};

struct picture_cache {
    /* The mutex protects the list of pictures, `stage`, `is_shown` and `wake`. Only the painting
     * thread changes the list, so it may read the list without the mutex. */
    struct thread thread;
    struct cached *first; /* the list of pictures, in the order in which they were requested */
    void (*wake)(void *ctx);
    void *wake_ctx;
    uint64_t list;
    enum picture_need need;
    bool is_paused; /* The thread begins no picture. The mutex protects this too. */
};

static size_t count_bytes(struct picture_fit fit)
{
    return (size_t)fit.width_px * (size_t)fit.height_px * sizeof(uint32_t);
}

static bool is_opaque(const struct picture *picture)
{
    uint32_t all = UINT32_MAX;
    for (size_t i = 0; i < (size_t)picture->width_px * (size_t)picture->height_px; i++) {
        all &= picture->dots[i];
    }
    return all >> 24 == 0xFF;
}

/* ---- decoding; the mutex is held ---- */

static void decode(struct picture_cache *cache, struct cached *one)
{
    one->stage = STAGE_DECODING;
    thread_unlock(&cache->thread);
    if (picture_read_to_fit(one->file.data, one->file.len, one->fit, &one->decoded.picture) != OK) {
        LOG_WARN("a picture of %zu bytes is damaged, and is not shown", one->file.len);
    } else if (one->is_black) {
        picture_ink(&one->decoded.picture);
    }
    one->decoded.is_opaque = is_opaque(&one->decoded.picture);
    buf_fini(&one->file);
    thread_lock(&cache->thread);
    one->stage = STAGE_FINISHED;
    thread_wake(&cache->thread);
}

static struct cached *find_next_to_decode(const struct picture_cache *cache)
{
    struct cached *found = nullptr;
    for (struct cached *one = cache->first; one != nullptr; one = one->next) {
        if (one->stage == STAGE_WAITING &&
            (found == nullptr || (one->is_shown && !found->is_shown))) {
            found = one;
        }
    }
    return found;
}

static void *run(void *ctx)
{
    struct picture_cache *cache = ctx;
    thread_lock(&cache->thread);
    while (!cache->thread.is_stopping) {
        struct cached *one = cache->is_paused ? nullptr : find_next_to_decode(cache);
        if (one == nullptr) {
            thread_sleep(&cache->thread);
            continue;
        }
        decode(cache, one);
        if (one->is_shown && cache->wake != nullptr) {
            cache->wake(cache->wake_ctx);
        }
        if (find_next_to_decode(cache) == nullptr) {
            /* Return freed memory to the system. Decoding takes several megabytes for a moment,
             * which malloc would keep. */
            thread_unlock(&cache->thread);
            (void)malloc_trim(0);
            thread_lock(&cache->thread);
        }
    }
    thread_unlock(&cache->thread);
    return nullptr;
}

/* ---- making room; the mutex is held ---- */

static void drop(struct picture_cache *cache, struct cached **link)
{
    struct cached *one = *link;
    while (one->stage == STAGE_DECODING) {
        thread_sleep(&cache->thread);
    }
    *link = one->next;
    buf_fini(&one->file);
    picture_fini(&one->decoded.picture);
    free(one);
}

static bool may_drop(const struct picture_cache *cache, const struct cached *one)
{
    return one->used_in != cache->list &&
           (cache->need != NEED_SOON || (!one->is_shown && one->stage != STAGE_DECODING));
}

/* Returns a picture's rank for eviction, lowest first. A picture that is being decoded comes last,
 * because dropping it means waiting for it. */
static uint64_t rank(const struct cached *one)
{
    return one->stage == STAGE_DECODING ? UINT64_MAX : one->used_in;
}

static bool make_room(struct picture_cache *cache, size_t bytes)
{
    size_t kept = bytes;
    for (const struct cached *one = cache->first; one != nullptr; one = one->next) {
        kept += may_drop(cache, one) ? 0 : count_bytes(one->fit);
    }
    while (kept <= PICTURE_CACHE_BYTES &&
           picture_cache_count_bytes(cache) + bytes > PICTURE_CACHE_BYTES) {
        struct cached **oldest = nullptr;
        for (struct cached **link = &cache->first; *link != nullptr; link = &(*link)->next) {
            if (may_drop(cache, *link) && (oldest == nullptr || rank(*link) < rank(*oldest))) {
                oldest = link;
            }
        }
        if (oldest == nullptr) {
            return false;
        }
        drop(cache, oldest);
    }
    return kept <= PICTURE_CACHE_BYTES;
}

/* ---- for the thread that paints ---- */

struct picture_cache *picture_cache_create(void)
{
    struct picture_cache *cache = xalloc(sizeof *cache);
    *cache = (struct picture_cache){};
    thread_init(&cache->thread);
    return cache;
}

void picture_cache_destroy(struct picture_cache *cache)
{
    thread_stop(&cache->thread);
    thread_join(&cache->thread);
    picture_cache_clear(cache);
    thread_fini(&cache->thread);
    free(cache);
}

void picture_cache_set_wake(struct picture_cache *cache, void (*wake)(void *ctx), void *ctx)
{
    thread_lock(&cache->thread);
    cache->wake = wake;
    cache->wake_ctx = ctx;
    thread_unlock(&cache->thread);
}

void picture_cache_pause(struct picture_cache *cache, bool is_paused)
{
    thread_lock(&cache->thread);
    cache->is_paused = is_paused;
    if (!is_paused && find_next_to_decode(cache) != nullptr) {
        thread_wake(&cache->thread);
    }
    thread_unlock(&cache->thread);
}

void picture_cache_begin(struct picture_cache *cache, enum picture_need need)
{
    cache->list++;
    cache->need = need;
    thread_lock(&cache->thread);
    for (struct cached *one = cache->first; one != nullptr; one = one->next) {
        one->is_shown = one->is_shown && need != NEED_SHOWN;
    }
    thread_unlock(&cache->thread);
}

/* Returns whether the caller must wait until a picture is decoded. Even painting for the window
 * must wait if the decoding thread cannot be started. */
static bool must_wait(struct picture_cache *cache)
{
    return cache->need == NEED_NOW ||
           (!cache->thread.is_started && thread_start(&cache->thread, run, cache) != OK);
}

bool picture_cache_find(struct picture_cache *cache, uint64_t key, const struct decoded **out)
{
    struct cached *one = cache->first;
    while (one != nullptr && one->key != key) {
        one = one->next;
    }
    if (one == nullptr) {
        return false;
    }
    thread_lock(&cache->thread);
    one->used_in = cache->list;
    one->is_shown = one->is_shown || cache->need == NEED_SHOWN;
    while (one->stage != STAGE_FINISHED && must_wait(cache)) {
        if (one->stage == STAGE_WAITING) {
            decode(cache, one);
        } else {
            thread_sleep(&cache->thread);
        }
    }
    *out = one->stage == STAGE_FINISHED ? &one->decoded : nullptr;
    if (one->stage == STAGE_WAITING) {
        thread_wake(&cache->thread);
    }
    thread_unlock(&cache->thread);
    return true;
}

void picture_cache_order(struct picture_cache *cache, const struct picture_order *order)
{
    thread_lock(&cache->thread);
    if (make_room(cache, count_bytes(order->fit))) {
        struct cached **end = &cache->first, *one = xalloc(sizeof *one);
        *one = (struct cached){.key = order->key,
                               .fit = order->fit,
                               .is_black = order->is_black,
                               .used_in = cache->list};
        buf_append(&one->file, order->file, order->len);
        while (*end != nullptr) {
            end = &(*end)->next;
        }
        *end = one;
    }
    thread_unlock(&cache->thread);
}

void picture_cache_trim(struct picture_cache *cache)
{
    thread_lock(&cache->thread);
    (void)make_room(cache, PICTURE_CACHE_BYTES / 4);
    thread_unlock(&cache->thread);
}

static void forget(struct picture_cache *cache, bool is_only_black)
{
    thread_lock(&cache->thread);
    for (struct cached **link = &cache->first; *link != nullptr;) {
        if ((*link)->is_black || !is_only_black) {
            drop(cache, link);
        } else {
            link = &(*link)->next;
        }
    }
    thread_unlock(&cache->thread);
}

void picture_cache_forget_black(struct picture_cache *cache)
{
    forget(cache, true);
}

void picture_cache_clear(struct picture_cache *cache)
{
    forget(cache, false);
}

size_t picture_cache_count_bytes(const struct picture_cache *cache)
{
    size_t bytes = 0;
    for (const struct cached *one = cache->first; one != nullptr; one = one->next) {
        bytes += count_bytes(one->fit);
    }
    return bytes;
}
