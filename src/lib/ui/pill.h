/* A button in the shape of a chip, which selects one of a few views of a page. The conventions of
 * widget.h apply. */
#ifndef LIB_UI_PILL_H
#define LIB_UI_PILL_H

#include "lib/ui/widget.h"

/* Draws the button over the whole box. The chosen one is a filled button. */
int pill_put(const struct ui *ui, struct box box, const struct button *button);

#endif
