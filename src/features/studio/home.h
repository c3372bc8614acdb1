/* Publishes the draft of the home screens from their own page. Private to studio/. */
#ifndef FEATURES_STUDIO_HOME_H
#define FEATURES_STUDIO_HOME_H

#include "features/studio/maker.h"

/* Adds the problems that the draft would cause, and the planned changes that it would spoil.
 * Returns whether there is an error. */
bool home_put_warnings(struct maker *maker);
/* The deed that publishes the draft. */
void home_publish_draft(struct doing *doing, const struct studio_deed *deed);
/* Adds what the last touch led to, and the way to take a publication back. */
void home_put_outcome(struct maker *maker);

/* Publishes a draft that has only its last step, unless the page would warn of it. */
void home_publish_unless_warned(struct doing *doing);
/* Says that the change, or its take-back, was accepted. Returns false if a part was left out, which
 * only the publication's own page explains. */
bool home_report(struct studio *studio, enum lang lang);

#endif
