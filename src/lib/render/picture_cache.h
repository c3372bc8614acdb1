/* Caches decoded pictures, each in the size in which it is shown. A background thread decodes them;
 * it starts with the first request, and sleeps while there is none. Only the thread that paints may
 * call these functions. */
#ifndef LIB_RENDER_PICTURE_CACHE_H
#define LIB_RENDER_PICTURE_CACHE_H

#include "lib/image/picture.h"

constexpr size_t PICTURE_CACHE_BYTES = 12 * 1000 * 1000;

/* How urgently a picture is needed. A picture can evict those that are less urgent or older. */
enum picture_need {
    NEED_SOON,  /* for a screen that may come next */
    NEED_SHOWN, /* for the window, which does not wait */
    NEED_NOW,   /* for a caller that waits */
};

struct picture_order {
    uint64_t key; /* a hash of the picture's file and of this struct's other members */
    struct picture_fit fit;
    bool is_black;
    const void *file; /* the encoded picture, which the cache copies */
    size_t len;
};

/* A decoded picture. It has no pixels if the file was damaged. */
struct decoded {
    struct picture picture;
    bool is_opaque;
};

struct picture_cache;
struct picture_cache *picture_cache_create(void);
void picture_cache_destroy(struct picture_cache *cache);
/* The cache's thread calls `wake` whenever it has finished a picture that the window waits for. */
void picture_cache_set_wake(struct picture_cache *cache, void (*wake)(void *ctx), void *ctx);

/* While the cache is paused, its thread begins no further picture. */
void picture_cache_pause(struct picture_cache *cache, bool is_paused);

/* Begins the requests for the pictures of one display list. These pictures never evict each
 * other. */
void picture_cache_begin(struct picture_cache *cache, enum picture_need need);
/* Looks up a picture, and returns false if it has not been requested with picture_cache_order.
 * Otherwise *out is the picture, which stays valid until the next picture_cache_begin, or NULL if
 * it is not decoded yet. */
bool picture_cache_find(struct picture_cache *cache, uint64_t key, const struct decoded **out);
/* Asks for a picture to be decoded. It does nothing if the cache has no room. */
void picture_cache_order(struct picture_cache *cache, const struct picture_order *order);

/* Drops the pictures that were used longest ago, until a quarter of the cache is empty. */
void picture_cache_trim(struct picture_cache *cache);
void picture_cache_forget_black(struct picture_cache *cache);
void picture_cache_clear(struct picture_cache *cache);
/* Returns the memory in use, including the room reserved for pictures that are not decoded yet. */
size_t picture_cache_count_bytes(const struct picture_cache *cache);

#endif
