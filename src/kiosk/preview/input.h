/* The checked input of yizhan-preview. */
#ifndef KIOSK_PREVIEW_INPUT_H
#define KIOSK_PREVIEW_INPUT_H

#include <jansson.h>

#include "base/arena.h"
#include "base/instant.h"
#include "core/domain/content.h"

struct scene_input {
    const char *station, *id;
    enum content_kind kind;
    instant at;
    bool may_wait; /* The preview may show the later moment at which the object is offered. */
    int width_px, height_px;
    bool is_mute, is_deaf, recognises, lacks_printer;
    const json_t *content; /* [[kind, id, object]…] */
    const json_t *feed;    /* may be NULL */
};

/* Returns NULL, or a sentence that says what is wrong. The texts are the JSON's or the arena's. */
const char *scene_input_read(const json_t *json, struct arena *arena, struct scene_input *out);

#endif
