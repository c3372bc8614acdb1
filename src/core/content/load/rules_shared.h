/* Warns of mistakes in the files' `declines` and `replaces`. */
#ifndef CORE_CONTENT_LOAD_RULES_SHARED_H
#define CORE_CONTENT_LOAD_RULES_SHARED_H

#include "core/content/load/check.h"

void check_shared_forms(struct checker *checker, const struct object *const *objects, size_t len);

#endif
