/* A test that includes the kiosk's headers cannot include support/hire.h: both have a struct clerk.
 */
#ifndef FEATURES_CLOSURES_COLLEAGUES_H
#define FEATURES_CLOSURES_COLLEAGUES_H

struct world;

/* Hires the officers "li" and "wu". */
void colleagues_hire(struct world *world);

#endif
