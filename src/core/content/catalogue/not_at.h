/* Works out which stations do not offer each of the forms that stations share. */
#ifndef CORE_CONTENT_CATALOGUE_NOT_AT_H
#define CORE_CONTENT_CATALOGUE_NOT_AT_H

#include "core/content/catalogue/catalogue.h"

/* Fills in `not_at` of the forms of a catalogue that is being loaded into this arena. */
void not_at_fill(struct catalogue *catalogue, struct arena *arena);

#endif
