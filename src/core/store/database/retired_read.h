/* Reads retired objects (core/store/records/retired.h) without the catalogue in force, so that the
 * store can use them while it builds that catalogue. */
#ifndef CORE_STORE_DATABASE_RETIRED_READ_H
#define CORE_STORE_DATABASE_RETIRED_READ_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

/* Returns a catalogue of the retired objects with this id, which is empty if there are none. */
const struct catalogue *retired_read(struct store *store, const char *id, struct arena *arena);
/* Tells the catalogue of the retired confidential forms. Their requests remain, so the ordinary
 * forms with their neutral titles must stay discreet. */
void retired_add_confidential(struct store *store, struct catalogue *catalogue,
                              struct arena *arena);

/* `kind` is an enum content_kind, or -1. */
bool retired_kind_is_recalled(int kind);
/* Sets the catalogue's `retired`. */
void retired_add_recalled(struct store *store, struct catalogue *catalogue, struct arena *arena);

#endif
