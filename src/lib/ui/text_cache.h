/* Caches the line breaks that were already worked out in one frame. A screen is measured in several
 * layouts before one is drawn, and most texts get the same width in each. The cache is in the
 * frame's arena, so a visitor's words are wiped with the frame. */
#ifndef LIB_UI_TEXT_CACHE_H
#define LIB_UI_TEXT_CACHE_H

#include "lib/ui/text.h"

struct text_cache;

struct text_request {
    const char *utf8;
    struct font font;
    int width_px;
    size_t max_lines;
    bool is_heading;
};

struct text_cache *text_cache_create(struct arena *arena);

/* Returns what text_layout or text_layout_heading returns; the caller must not change the lines.
 * Use each cache with only one `measure`. Nothing is cached if `cache` is NULL or is in another
 * arena. */
struct text_lines text_cache_layout(struct text_cache *cache, struct arena *arena,
                                    const struct text_measure *measure,
                                    const struct text_request *request);

#endif
