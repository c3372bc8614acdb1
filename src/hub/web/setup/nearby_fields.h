/* The two lists of service/setup/nearby.h as fields of a form. */
#ifndef HUB_WEB_SETUP_NEARBY_FIELDS_H
#define HUB_WEB_SETUP_NEARBY_FIELDS_H

#include "hub/html/components.h"
#include "service/setup/nearby.h"

struct nearby nearby_fields_read(const char *form, struct arena *arena);
void nearby_fields_put(struct html *html, const struct nearby *nearby, bool shows_problems);

#endif
