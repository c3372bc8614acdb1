/* The notices that a station shows today. */
#ifndef CORE_CONTENT_CATALOGUE_NOTICES_H
#define CORE_CONTENT_CATALOGUE_NOTICES_H

#include "core/content/catalogue/catalogue.h"

/* Returns the notice at this position, or NULL after the last. Closures and sudden cancellations
 * come first, then today's new notices, then changes, and older news last. */
const struct notice *notices_find_shown(const struct catalogue *catalogue, const char *station,
                                        day_number today, size_t position);

#endif
