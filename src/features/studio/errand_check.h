/* Offers, on the review page, to confirm an entry of the errand guide that staff have edited. An
 * edit alone does not confirm the entry, so visitors would still read that it is only general
 * information. For a new entry, the review asks whether it replaces one with a similar name.
 * Private to studio/. */
#ifndef FEATURES_STUDIO_ERRAND_CHECK_H
#define FEATURES_STUDIO_ERRAND_CHECK_H

#include "features/studio/maker.h"

void errand_check_put_offers(struct maker *maker);

#endif
