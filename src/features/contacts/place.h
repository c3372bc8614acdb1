/* The questions with which staff correct a place in a request. */
#ifndef FEATURES_CONTACTS_PLACE_H
#define FEATURES_CONTACTS_PLACE_H

#include "features/contacts/revision.h"

/* How much of the stored place is already filled in when the questions are shown. */
enum place_start { PLACE_FROM_NOTHING, PLACE_FROM_BUILDING, PLACE_FROM_DOOR };

/* Adds the form fields for a place in a request. If staff changed the place, adds the new one and
 * its area of the community (grid, 网格) to `revision`. */
void contact_ask_place(struct answer_revision *revision, const struct field *field,
                       enum place_start start);

#endif
