/* Works out which stations do not offer each of the forms that stations share. */
#ifndef CORE_CONTENT_CATALOGUE_NOT_AT_H
#define CORE_CONTENT_CATALOGUE_NOT_AT_H

#include "core/content/catalogue/catalogue.h"

/* Fills in each form's `not_at`, the stations that do not offer it. The catalogue must still be
 * loading into this arena. */
void not_at_fill(struct catalogue *catalogue, struct arena *arena);

#endif
