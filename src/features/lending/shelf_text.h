/* What staff read of things, in the same words at the terminal and on the counter's page. */
#ifndef FEATURES_LENDING_SHELF_TEXT_H
#define FEATURES_LENDING_SHELF_TEXT_H

#include "core/i18n/text.h"
#include "features/lending/shelf_rows.h"

/* "": all are zero. */
const char *text_shelf_sums(struct arena *arena, enum lang lang, const struct shelf_sums *sums);

struct shelf_words {
    const char *title, *line, *tag;
};
struct shelf_words text_shelf_row(struct arena *arena, enum lang lang, const struct shelf_row *row,
                                  instant now);

#endif
