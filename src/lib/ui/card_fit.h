/* Measures what a card has room for. */
#ifndef LIB_UI_CARD_FIT_H
#define LIB_UI_CARD_FIT_H

#include "lib/ui/card.h"

/* How many columns of cells, up to `most`, the box holds without breaking a word of a label. */
int card_cell_columns(const struct ui *ui, struct box box, const struct cell *cells, size_t n,
                      int most);

#endif
