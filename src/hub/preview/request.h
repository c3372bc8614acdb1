/* Writes the input of the preview program. src/kiosk/preview/input.c describes it. */
#ifndef HUB_PREVIEW_REQUEST_H
#define HUB_PREVIEW_REQUEST_H

#include "core/domain/content.h"
#include "core/store/store.h"

struct json_t;

#define PREVIEW_WRITTEN "written"

struct preview_request {
    const char *station;
    const struct json_t *copy; /* a copy of the station's content (core/content/diff/copy.h) */
    /* The content without the texts that the staff member wrote, or NULL. If set, the input lists
     * the member's own texts under PREVIEW_WRITTEN, for the preview card. */
    const struct json_t *given;
    enum content_kind kind;
    const char *id;
    instant at;
    /* If visitors cannot see the object yet at the time `at`, the preview may use the later time at
     * which they can. */
    bool may_wait;
};

struct preview_screen {
    int width_px, height_px;
    /* Whether a kiosk has reported this screen size. Otherwise it is the default size. */
    bool is_known;
    /* the kiosk has no reading aloud, has no voice notes, or recognises speech (as in struct
     * vitals) */
    bool is_mute, is_deaf, recognises;
    bool lacks_printer;
};

/* Returns the screen properties of the station's kiosk that contacted the hub most recently. */
struct preview_screen preview_find_screen(struct store *store, const char *station);
/* Returns the preview program's input, allocated in the arena: JSON, followed by a line for each
 * picture. `store` supplies the pictures and the other data that the station's kiosks have, such as
 * the free places. */
const char *preview_request_write(const struct preview_request *request,
                                  struct preview_screen screen, struct store *store,
                                  struct arena *arena);

#endif
