/* Publishes changes of the home screens apart from the rest of the draft. Private to studio/. */
#ifndef FEATURES_STUDIO_HOME_H
#define FEATURES_STUDIO_HOME_H

#include "features/studio/maker.h"

/* Adds the problems that these edits would cause, and the planned changes that they would spoil.
 * Returns whether there is an error. */
bool home_put_warnings(struct maker *maker, json_t *edits);
/* The deed that publishes home_list_edits. */
void home_publish_draft(struct doing *doing, const struct studio_deed *deed);
/* Adds what the last touch led to, and the way to take a publication back. */
void home_put_outcome(struct maker *maker);

/* Publishes this changed copy of the content in force, which it takes over. */
void home_propose(struct doing *doing, const struct thing *tile, json_t *after);
/* Says that the change, or its take-back, was accepted. Returns false if a part was left out, which
 * only the publication's own page explains. */
bool home_report(struct studio *studio, enum lang lang);

#endif
