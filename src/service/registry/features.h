/* The registry of features. A store is opened with it, and content is read with it. */
#ifndef SERVICE_REGISTRY_FEATURES_H
#define SERVICE_REGISTRY_FEATURES_H

#include "core/store/mechanism.h"

/* NULL ends the list. */
extern const struct mechanism *const mechanisms[];

#endif
