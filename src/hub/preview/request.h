/* Writes the input of the preview program. src/kiosk/preview/input.c describes it. */
#ifndef HUB_PREVIEW_REQUEST_H
#define HUB_PREVIEW_REQUEST_H

#include "core/domain/content.h"
#include "core/store/store.h"

struct json_t;

#define PREVIEW_WRITTEN "written"

struct preview_request {
    const char *station;
    const struct json_t *copy; /* of the station's content (core/content/diff/copy.h) */
    /* The content without the member's own texts, or NULL. With it, the input lists those texts
     * under PREVIEW_WRITTEN, for the card. */
    const struct json_t *given;
    enum content_kind kind;
    const char *id;
    instant at;
    bool may_wait; /* The preview may show the later moment at which the object is offered. */
};

struct preview_screen {
    int width_px, height_px;
    bool is_known; /* A kiosk has reported this size. Otherwise it is the usual one. */
    bool is_mute, is_deaf, recognises; /* as in struct vitals */
    bool lacks_printer;
};

/* Returns the screen of the station's kiosk that the hub has heard from last. */
struct preview_screen preview_find_screen(struct store *store, const char *station);
/* Returns the input in the arena: JSON, and a line for each picture. The store supplies those, and
 * what else the station's kiosks know, such as the free places. */
const char *preview_request_write(const struct preview_request *request,
                                  struct preview_screen screen, struct store *store,
                                  struct arena *arena);

#endif
