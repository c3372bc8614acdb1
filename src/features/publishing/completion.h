/* Completes the end of a publication that had stopped or restarted a programme.
 *
 * An end undoes its own edits. That is not enough if other programmes have stopped or started
 * since, because programmes share tiles, pages and forms. What they need depends on the shipped
 * examples, which an op cannot read if it is to replay as it was judged. So the end leaves a
 * request, service/setup/stopping/resettle.h works out the right content, and the hub submits the
 * difference as a second op in the same transaction:
 *
 *   edit_end op station edits      (the edits have no `was`) */
#ifndef FEATURES_PUBLISHING_COMPLETION_H
#define FEATURES_PUBLISHING_COMPLETION_H

#include "core/content/diff/edit.h"
#include "features/publishing/publication_row.h"

/* The kind of the timer that answers a request. Its key is the publication's id. */
#define DUE_COMPLETION "completion"
/* This member marks the edit that puts back the record of a programme that the publication had
 * added and staff have stopped since. That programme stays stopped. */
#define UNDOING_STAYS "stays"

/* The end of a publication with these edits has made `after` of `before`. Returns the edits that
 * undo its changes to the programmes' records, and to the objects of which those keep pieces.
 * The list is empty if the end has only removed a programme that the publication had added. Returns
 * NULL if no programme has stopped, started or gone. The caller owns the result. */
json_t *completion_list_undoing(const struct mechanism *const *features, const json_t *edits,
                                const json_t *before, const json_t *after);
/* Returns those edits if the row's end needs to be completed, and otherwise NULL. The row still has
 * the revision of its beginning. */
json_t *completion_find_undoing(struct store *store, const struct publication_row *row,
                                const json_t *before, const json_t *after);
/* Leaves a request if the row's end needs to be completed. `is_latest_decision` is true for a
 * take-back at the hub, whose author has seen all that it will change. */
void completion_request(struct store *store, const struct publication_row *row,
                        const json_t *before, const json_t *after, bool is_latest_decision);
/* Deletes the request and its timer. Returns {"station", "undoing", "is_taken_back"}, which the
 * caller owns, or NULL if there is no request. */
json_t *completion_take_request(struct store *store, const char *id);
/* Sets each thing as its edit has it now. */
void completion_apply(json_t *copy, const json_t *edits);
/* The op's `edits` have made `after`. Leaves the row only the leftovers that staff can still act
 * on: a tile that has no room, and a programme that could not return or stop. */
void completion_update_leftovers(const struct mechanism *const *features,
                                 struct publication_row *row, const json_t *edits,
                                 const json_t *after);
/* Submits the op that makes `settled` of the station's `content`. */
void completion_submit(struct store *store, const struct due_row *due, const char *station,
                       const json_t *content, const json_t *settled, instant now);

#endif
