/* An event's cover on a screen. */
#ifndef KIOSK_LAYOUT_COVER_H
#define KIOSK_LAYOUT_COVER_H

#include "core/content/catalogue/event_cover.h"
#include "lib/ui/widget.h"

/* Fills the box with an event's cover picture, and rounds `corners` by `radius_px`. The box should
 * be between square and 2:1. High contrast mode shows only the event's icon. The cover is
 * decoration, so it adds no node for speech or keyboard focus. */
void cover_put(const struct ui *ui, struct box box, const struct event_cover *cover, int radius_px,
               unsigned corners);

#endif
