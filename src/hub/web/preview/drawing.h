/* Renders a preview of a kiosk screen after the handler that asked for it has returned. Rendering
 * may take seconds, and a staff member's requests run one after another, so the HTTP response is
 * completed later while that member's other requests go on. */
#ifndef HUB_WEB_PREVIEW_DRAWING_H
#define HUB_WEB_PREVIEW_DRAWING_H

#include "hub/preview/card.h"
#include "hub/web/counter.h"

/* Renders the preview that `order` describes, and completes the HTTP response `answer` with it. It
 * needs no login and no database. If `has_time` is false it renders nothing, and the response says
 * that the hub is busy. */
void preview_draw(const struct preview_order *order, bool has_time, struct arena *arena,
                  struct counter_answer *answer);

#endif
