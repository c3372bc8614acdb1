/* Lists the texts that still have the station's old number, address or hours in the review, and
 * offers to replace those. Private to studio/. */
#ifndef FEATURES_STUDIO_OLD_DETAILS_H
#define FEATURES_STUDIO_OLD_DETAILS_H

#include "features/studio/maker.h"

void old_details_put_offers(struct maker *maker);

#endif
