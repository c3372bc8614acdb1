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

/* The timer that finishes ending a publication which affects stopped programmes
 * (completion_request). Its key is the publication's id. */
#define DUE_COMPLETION "completion"
/* This JSON member marks an edit that restores the record of a programme which the publication had
 * added and staff have stopped since. That programme stays stopped. */
#define UNDOING_STAYS "stays"

/* Returns the edits that undo what the end of a publication did to the records that track whether a
 * programme is stopped, and to the content objects of which those records keep saved pieces. The
 * publication had these `edits`, and its end turned the content `before` into `after`. The list is
 * empty if the end only removed a programme that the publication had added. Returns NULL if no
 * programme was stopped, restarted or removed. The caller owns the result. */
json_t *completion_list_undoing(const struct mechanism *const *features, const json_t *edits,
                                const json_t *before, const json_t *after);
/* Returns the edits of completion_list_undoing if ending this publication needs a follow-up op, and
 * otherwise NULL. `row` must still hold the content revision at which the publication began. */
json_t *completion_find_undoing(struct store *store, const struct publication_row *row,
                                const json_t *before, const json_t *after);
/* Schedules the follow-up op that finishes ending this publication, if one is needed.
 * `is_latest_decision` is true if staff took the publication back at the hub, where they saw all
 * that this will change. */
void completion_request(struct store *store, const struct publication_row *row,
                        const json_t *before, const json_t *after, bool is_latest_decision);
/* Deletes what completion_request stored for this publication, and its timer. Returns the stored
 * {"station", "undoing", "is_taken_back"}, which the caller owns, or NULL if there is none. */
json_t *completion_take_request(struct store *store, const char *id);
/* Applies the edits to the copy of the content, by setting each object or key to its edit's new
 * value. */
void completion_apply(json_t *copy, const json_t *edits);
/* After the op's `edits` have produced `after`, keeps in the publication's list of unapplied edits
 * only those that staff can still act on: a tile that has no room, and a programme that could not
 * return or stop. */
void completion_update_leftovers(const struct mechanism *const *features,
                                 struct publication_row *row, const json_t *edits,
                                 const json_t *after);
/* Submits the op that turns the station's `content` into `settled`. */
void completion_submit(struct store *store, const struct due_row *due, const char *station,
                       const json_t *content, const json_t *settled, instant now);

#endif
