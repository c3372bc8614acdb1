/* Publishes the draft of the kiosk's home screens directly from the page on which they are edited.
 * Private to studio/. */
#ifndef FEATURES_STUDIO_HOME_H
#define FEATURES_STUDIO_HOME_H

#include "features/studio/maker.h"

/* Adds the problems that the draft would cause, and the planned changes that it would spoil.
 * Returns whether there is an error. */
bool home_put_warnings(struct maker *maker);
/* The page action that publishes the draft. */
void home_publish_draft(struct doing *doing, const struct studio_deed *deed);
/* Adds the result of the staff member's last action to the page, and a control to take a
 * publication back. */
void home_put_outcome(struct maker *maker);

/* Publishes a draft that has only one change (one undo step), unless the page would show a warning
 * about it. */
void home_publish_unless_warned(struct doing *doing);
/* Tells staff that their change to the home screen, or its undoing, was accepted. Returns false if
 * a part was left out, because only the publication's own page explains that. */
bool home_report(struct studio *studio, enum lang lang);

#endif
