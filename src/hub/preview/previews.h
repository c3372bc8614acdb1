/* Caches the previews that staff have asked for lately, with their reports and pictures. A preview
 * belongs to the staff member who asked for it. These functions wait for the preview program, so
 * the hub's writer thread must not call them. */
#ifndef HUB_PREVIEW_PREVIEWS_H
#define HUB_PREVIEW_PREVIEWS_H

#include "base/arena.h"
#include "base/child.h"
#include "base/lang.h"

enum { PREVIEW_OUTPUT_MAX = 16 << 20 };

enum preview_outcome {
    PREVIEW_DONE,
    PREVIEW_MISSING, /* The preview program, yizhan-preview, is not installed. */
    PREVIEW_FAILED,  /* The program failed or took too long, and the log says why. */
    PREVIEW_BUSY,    /* Too many previews are being drawn. */
    PREVIEW_UNKNOWN, /* The staff member has no preview with this key, or it has left the cache. */
};

enum {
    PREVIEW_KEY_SIZE = 33,
    PREVIEWS_KEPT_MAX = 96, /* the number of cached inputs, reports and pictures together */
    PREVIEWS_KEPT_BYTES = 16 << 20,
};

struct previews;

/* Creates the cache. If `program` is NULL, the yizhan-preview beside the running program is
 * used. */
struct previews *previews_create(const struct env *env, const char *program);
void previews_destroy(struct previews *previews);

struct preview_bytes {
    const char *data; /* allocated in the arena, and followed by a NUL */
    size_t len;
};

/* Puts the preview program's JSON report on `input` into `out`, and into `key` the key by which
 * previews_picture finds the preview's pages. The first page in `lang` is rendered at once, because
 * the preview card shows it. */
enum preview_outcome previews_report(struct previews *previews, const char *member,
                                     const char *input, enum lang lang, char key[PREVIEW_KEY_SIZE],
                                     struct arena *arena, struct preview_bytes *out);

struct preview_page {
    enum lang lang;
    bool is_large;
    int number; /* the page number, from 1 */
};
/* Puts the picture of one page of the preview `key` into `out`, as a PNG or a JPEG. */
enum preview_outcome previews_picture(struct previews *previews, const char *member,
                                      const char *key, struct preview_page page,
                                      struct arena *arena, struct preview_bytes *out);

#endif
