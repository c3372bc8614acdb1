/* The timers by which publications begin and end. They are not derived from ops. */
#ifndef FEATURES_PUBLISHING_TIMERS_H
#define FEATURES_PUBLISHING_TIMERS_H

#include "core/store/store.h"

/* Inside a batch, after a rebuild that has changed the publications: gives each one its timer. */
void publication_timers_set(struct store *store);

#endif
