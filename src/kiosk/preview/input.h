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
    /* If visitors cannot use the previewed object yet at `at`, the preview may move its clock to
     * when they can. */
    bool may_wait;
    int width_px, height_px;
    bool is_mute, is_deaf, recognises, lacks_printer;
    const json_t *content; /* [[kind, id, object]…] */
    const json_t *feed;    /* may be NULL */
};

/* Parses and checks the preview's JSON input into *out. Returns NULL on success, or a sentence that
 * says what is wrong. The strings in *out belong to `json` or to the arena. */
const char *scene_input_read(const json_t *json, struct arena *arena, struct scene_input *out);

#endif
