/* What staff read of things, in the same words at the terminal and on the counter's page. */
#ifndef CORE_I18N_SHELF_H
#define CORE_I18N_SHELF_H

#include "core/domain/shelf.h"
#include "core/i18n/text.h"

/* "": all are zero. */
const char *text_shelf_sums(struct arena *arena, enum lang lang, const struct shelf_sums *sums);

struct shelf_words {
    const char *title, *line, *tag;
};
struct shelf_words text_shelf_row(struct arena *arena, enum lang lang, const struct shelf_row *row,
                                  instant now);

#endif
