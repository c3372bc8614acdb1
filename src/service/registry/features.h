/* What the code can do; a store is opened with it. */
#ifndef SERVICE_REGISTRY_FEATURES_H
#define SERVICE_REGISTRY_FEATURES_H

#include "core/store/mechanism.h"

/* NULL ends the list. */
extern const struct mechanism *const mechanisms[];

#endif
