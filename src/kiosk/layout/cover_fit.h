/* A cover in a box of any shape. */
#ifndef KIOSK_LAYOUT_COVER_FIT_H
#define KIOSK_LAYOUT_COVER_FIT_H

#include "kiosk/layout/cover.h"

/* Like cover_put, with a card's corner radius. A box that is taller than a square or flatter than
 * 2:1 gets a smaller cover in its middle, with four round corners. */
void cover_fit_put(const struct ui *ui, struct box box, const struct event_cover *cover,
                   unsigned corners);

#endif
