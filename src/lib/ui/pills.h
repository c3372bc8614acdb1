/* Round tabs of equal width in one line. Same rules as widget.h. */
#ifndef LIB_UI_PILLS_H
#define LIB_UI_PILLS_H

#include "lib/ui/widget.h"

/* Returns whether the tabs fit in this width, each with its label on one line and wide enough for a
 * finger. */
bool pills_fit(const struct ui *ui, int width_px, const struct chip *pills, size_t n);
void pills_put(const struct ui *ui, struct box box, const struct chip *pills, size_t n);

#endif
