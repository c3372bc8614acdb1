/* Events that a service offers side by side, so that a booking can move from one to another. */
#ifndef CORE_CONTENT_CATALOGUE_ALTERNATIVES_H
#define CORE_CONTENT_CATALOGUE_ALTERNATIVES_H

#include "core/content/catalogue/catalogue.h"

/* Returns whether a booking may move from one event to another, which is always so for the same id.
 * Different events must belong to the same way (option) of a service and treat the holder's details
 * alike, because a moved booking asks for no new details or consent. */
bool alternatives_allow_move(const struct catalogue *catalogue, const char *from, const char *to);

#endif
