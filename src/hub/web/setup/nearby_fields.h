/* The form fields for the lists of nearby estates and streets (service/setup/nearby.h). */
#ifndef HUB_WEB_SETUP_NEARBY_FIELDS_H
#define HUB_WEB_SETUP_NEARBY_FIELDS_H

#include "hub/html/components.h"
#include "service/setup/nearby.h"

struct nearby nearby_fields_read(const char *form, struct arena *arena);
void nearby_fields_put(struct html *html, const struct nearby *nearby, bool shows_problems);

#endif
