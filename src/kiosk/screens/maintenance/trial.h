/* Trying out the parts of the machine, and looking at it again and again while somebody reads how
 * it is (screen `machine`), slowly, and only then. Main thread, pure: the shell looks at disk and
 * printer by effects and answers by events. */
#ifndef KIOSK_SCREENS_MAINTENANCE_TRIAL_H
#define KIOSK_SCREENS_MAINTENANCE_TRIAL_H

#include "kiosk/screens/maintenance/finding.h"

/* Whether it can be tried out by touching a button now. */
bool machine_can_try(const struct app *app, enum machine_part part);
void machine_try(struct app *app, enum machine_part part, struct effects *effects);
void machine_load(struct app *app);
void machine_wipe_fingers(struct app *app);
/* For struct screens. */
void machine_follow(struct app *app, const struct event *event, struct effects *effects);

#endif
