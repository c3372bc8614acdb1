/* Hires staff for tests that include the kiosk's headers. Those cannot include support/hire.h,
 * because both define a struct clerk. */
#ifndef FEATURES_CLOSURES_COLLEAGUES_H
#define FEATURES_CLOSURES_COLLEAGUES_H

struct world;

/* Hires the officers "li" and "wu". */
void colleagues_hire(struct world *world);

#endif
