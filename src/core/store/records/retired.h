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

/* Both test a kind of content whose objects the hub keeps after they are retired. retired_is_kept
 * returns whether the kind is a form, activity, room or stock item. retired_is_recalled returns
 * whether it is one of the other such kinds, which the catalogue has in `retired`. */
bool retired_is_kept(const char *kind_word);
bool retired_is_recalled(const char *kind_word);
/* Keeps, on the hub, the last version of a content row that is being removed. Rows of kinds that
 * are not kept are ignored. */
void retired_keep(struct store *store, const struct content_row *row);
/* Deletes, on the hub, the retired copies of objects that are back in the content. */
void retired_forget_restored(struct store *store);

/* These return the current form, or the current activity or room, with this id, or else the retired
 * one, or else NULL. They are for reading old records; nothing new can be filed or booked with a
 * retired object. */
const struct request_kind *retired_find_request(struct store *store, const char *id,
                                                struct arena *arena);
const struct series *retired_find_bookable(struct store *store, const char *id,
                                           struct arena *arena);
/* Returns whether the records of this form, or of this activity or room, must be shown under a
 * neutral title. They must if no version of it is known. */
bool retired_is_discreet(struct store *store, bool is_request, const char *id);
/* Returns the title under which records of this form, activity or room are shown, as
 * catalogue_programme does, but also for a retired object. */
struct text retired_find_title(struct store *store, bool is_request, const char *id,
                               struct arena *arena);
/* Returns the name of a retired object, or `otherwise` if none is kept. */
struct text retired_find_name(struct store *store, enum content_kind kind, const char *id,
                              const char *otherwise, struct arena *arena);

#endif
