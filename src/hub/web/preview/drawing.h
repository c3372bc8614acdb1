/* Draws a preview of a kiosk screen after the handler that ordered the preview has returned.
 * Drawing may take seconds, and a member's requests run one after another. So the answer is
 * completed later, while the member's other requests go on. */
#ifndef HUB_WEB_PREVIEW_DRAWING_H
#define HUB_WEB_PREVIEW_DRAWING_H

#include "hub/preview/card.h"
#include "hub/web/counter.h"

/* Completes the answer of the request that made this order. It needs no session and no database.
 * Without time it draws nothing, and the answer says that the hub is busy. */
void preview_draw(const struct preview_order *order, bool has_time, struct arena *arena,
                  struct counter_answer *answer);

#endif
