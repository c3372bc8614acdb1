/* Helpers that navigate through staff pages as a kiosk does. */
#ifndef SUPPORT_STEPS_H
#define SUPPORT_STEPS_H

#include "base/str.h"
#include "core/pages/ledger.h"
#include "support/check.h"

#define STEPS(...) ((const char *const[]){__VA_ARGS__, nullptr})

/* Walks from `path` and returns the last page. Each step is typed if the page asks for a text, and
 * is otherwise the id of the part to follow. `steps` ends with NULL, and may be NULL. */
struct ledger_page steps_walk(const struct ledger_asker *asker, const char *path,
                              const char *const *steps, struct arena *arena);

#endif
