/* The report that an amenity is broken, which is the same from a kiosk, a phone and the desk. */
#ifndef SERVICE_INTENT_BROKEN_AMENITY_H
#define SERVICE_INTENT_BROKEN_AMENITY_H

#include "features/riders/content.h"
#include "service/intent/intent.h"

/* Adds the amenity to a request, in front of its other answers. Returns false if the request
 * becomes too large. */
bool intent_name_amenity(struct intent *intent, const struct amenity *amenity);

#endif
