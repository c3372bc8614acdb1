/* Tells whether the resident who phoned in a request has asked for their identity to be withheld
 * (JOT_WITHHELD). Hub only. */
#ifndef FEATURES_REQUESTS_WITHHELD_H
#define FEATURES_REQUESTS_WITHHELD_H

#include "core/store/store.h"

bool withheld_is(struct store *store, const char *ticket);

#endif
