/* The forms, activities, rooms and stock items that were removed from content. The hub keeps the
 * last version of each, so that its records keep their names and stay open to the same staff. A
 * kiosk keeps none. All results are in the arena or in the store's catalogue.
 *
 * Walls and their pages, matchings, kinds of help, partners, teams, occasions, hardship classes and
 * estates are kept too. The catalogue has them in `retired`, where the catalogue_recall_* functions
 * of their features find them. Their rows have the time of the removal in "retired_at". */
#ifndef CORE_STORE_RECORDS_RETIRED_H
#define CORE_STORE_RECORDS_RETIRED_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

/* Whether the kind is one of the first group above, or one of the second. */
bool retired_is_kept(const char *kind_word);
bool retired_is_recalled(const char *kind_word);
/* Hub: keeps this row, which is being removed. Rows of other kinds are ignored. */
void retired_keep(struct store *store, const struct content_row *row);
/* Hub: forgets the objects that are in force again. */
void retired_forget_restored(struct store *store);

/* These return the object in force, or else the retired one, or else NULL. They serve the reading
 * of records; nothing new can be filed or booked with a retired object. */
const struct request_kind *retired_find_request(struct store *store, const char *id,
                                                struct arena *arena);
const struct series *retired_find_bookable(struct store *store, const char *id,
                                           struct arena *arena);
/* Returns whether the records of this form, or of this activity or room, must stay neutral. They
 * must if no version of it is known. */
bool retired_is_discreet(struct store *store, bool is_request, const char *id);
/* Returns what catalogue_programme does, also for a retired object. */
struct text retired_find_title(struct store *store, bool is_request, const char *id,
                               struct arena *arena);
/* Returns the name of a retired object, or `otherwise` if none is kept. */
struct text retired_find_name(struct store *store, enum content_kind kind, const char *id,
                              const char *otherwise, struct arena *arena);

#endif
