/* 探访关爱: what others ask of the care files. Hub and terminals; nothing here opens an envelope.
 */
#ifndef FEATURES_CARE_CARE_H
#define FEATURES_CARE_CARE_H

#include "core/store/store.h"

/* What somebody needs in an emergency. */
enum care_escape {
    CARE_NO_FILE, /* there is none, or it is closed */
    CARE_CALL,    /* they can leave by themselves once they are told */
    CARE_CARRY,
};
/* person: an id of the register (features/residents/people.h). */
enum care_escape care_escape_of(struct store *store, const char *person);

#endif
