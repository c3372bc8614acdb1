/* Goes through staff pages as a kiosk does. Header only. */
#ifndef SUPPORT_STEPS_H
#define SUPPORT_STEPS_H

#include "base/str.h"
#include "core/pages/ledger.h"
#include "support/check.h"

#define STEPS(...) ((const char *const[]){__VA_ARGS__, NULL})

/* Each step is typed if the page asks for a text, and is otherwise the id of a part that leads on.
 * `steps` ends with NULL, and may be NULL. Returns the last page. */
static inline struct ledger_page steps_walk(const struct ledger_asker *asker, const char *path,
                                            const char *const *steps, struct arena *arena)
{
    struct ledger_place *place = arena_alloc(arena, sizeof *place);
    for (;; steps++) {
        CHECK(str_copy(place->path, sizeof place->path, path));
        struct ledger_page page = ledger_make(asker, place, arena);
        if (steps == NULL || *steps == NULL) {
            return page;
        }
        const struct outline_part *part = ledger_page_part(&page, *steps);
        if (page.input.kind != LEDGER_NO_INPUT) {
            CHECK(ledger_place_type(place, &page.input, *steps));
            path = page.input.then;
        } else if (part != NULL && part->go != NULL) {
            path = part->go;
        } else {
            CHECK_STR(page.path, *steps); /* It has no such part. */
            return page;
        }
    }
}

#endif
