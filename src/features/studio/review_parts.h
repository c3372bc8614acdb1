/* The parts from which review.c makes its page. This header is private to the folder. */
#ifndef FEATURES_STUDIO_REVIEW_PARTS_H
#define FEATURES_STUDIO_REVIEW_PARTS_H

#include "features/studio/maker.h"

/* ---- review_draft.c ---- */
/* Returns the id of the review page's button `what` for the content object `thing`. The id does not
 * depend on the object's position in the list of edits, because colleagues' publications can change
 * that position. */
const char *review_name_part(struct maker *maker, const char *what, const struct thing *thing);
void review_remove_edits(json_t *edits, const struct thing *thing);
/* Whether the draft edits an object of this kind. */
bool review_edits_kind(const struct studio *studio, const char *kind);
/* Whether the publication's last day is before its first one, or has passed. */
bool review_ends_too_soon(const struct studio *studio);

/* ---- review_plan.c ---- */
/* Returns text that names the stations at which the draft will be published. */
const char *review_say_where(struct maker *maker);
void review_put_plan(struct maker *maker);

/* ---- review_cautions.c ---- */
void review_put_cautions(struct maker *maker);
/* Adds warnings to the review page about stored records, texts and form choices that the draft
 * makes outdated. */
void review_put_left_behind(struct maker *maker);

/* ---- review_publish.c ---- */
void review_put_main(struct maker *maker);

#endif
