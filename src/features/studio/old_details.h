/* Lists, on the review page, the texts that still contain the station's old phone number, address
 * or hours, and offers to update them. Private to studio/. */
#ifndef FEATURES_STUDIO_OLD_DETAILS_H
#define FEATURES_STUDIO_OLD_DETAILS_H

#include "features/studio/maker.h"

void old_details_put_offers(struct maker *maker);

#endif
