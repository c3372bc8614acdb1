/* Hashes the ids of a catalogue's long lists, so that a search by id skips the other objects. */
#ifndef CORE_CONTENT_CATALOGUE_ID_INDEX_H
#define CORE_CONTENT_CATALOGUE_ID_INDEX_H

#include "core/content/catalogue/catalogue.h"

enum indexed_list {
    INDEXED_SERVICES,
    INDEXED_SERIES,
    INDEXED_ROOMS,
    INDEXED_REQUESTS, /* each form is also indexed by the id of the form that it replaces */
    INDEXED_PAGES,
    INDEXED_GROUPABLES,
    INDEXED_LISTS
};

/* Indexes the lists that the catalogue has gained since the last call. */
void id_index_update(struct catalogue *catalogue, struct arena *arena);

/* Returns the first position in the list, at or after `from`, whose object may have this id, or
 * SIZE_MAX. The caller must still compare the id, because in a list without an index every position
 * is returned. */
size_t id_index_next(const struct catalogue *catalogue, enum indexed_list list, const char *id,
                     size_t from);

#endif
