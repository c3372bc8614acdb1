/* Reads retired objects (core/store/records/retired.h) without the catalogue in force, so that the
 * store can use them while it builds that catalogue. */
#ifndef CORE_STORE_DATABASE_RETIRED_READ_H
#define CORE_STORE_DATABASE_RETIRED_READ_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

/* Returns a catalogue of the retired objects with this id, which is empty if there are none. */
const struct catalogue *retired_read(struct store *store, const char *id, struct arena *arena);
/* Adds the retired confidential forms to the catalogue. Requests filed with them still exist under
 * a neutral title, so ordinary forms with the same title must go on hiding their details, or the
 * two could be told apart. */
void retired_add_confidential(struct store *store, struct catalogue *catalogue,
                              struct arena *arena);

/* Returns whether retired objects of this kind are loaded into the catalogue's `retired`. `kind` is
 * an enum content_kind, or -1. */
bool retired_kind_is_recalled(int kind);
/* Loads the retired objects that records may still name into the catalogue's `retired`. */
void retired_add_recalled(struct store *store, struct catalogue *catalogue, struct arena *arena);

#endif
