/* Warns of mistakes in the content keys `declines` and `replaces`, by which a station drops a
 * shared form or uses its own version of it. */
#ifndef CORE_CONTENT_LOAD_RULES_SHARED_H
#define CORE_CONTENT_LOAD_RULES_SHARED_H

#include "core/content/load/check.h"

void check_shared_forms(struct checker *checker);

/* Whether the object is a shared form that this station declines or replaces. */
bool check_is_hidden(const struct checker *checker, const struct object *form, const char *station);

#endif
