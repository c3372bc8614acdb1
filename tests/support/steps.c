#include "support/steps.h"

#include "base/str.h"
#include "support/check.h"

struct ledger_page steps_walk(const struct ledger_asker *asker, const char *path,
                              const char *const *steps, struct arena *arena)
{
    struct ledger_place *place = arena_alloc(arena, sizeof *place);
    for (;; steps++) {
        CHECK(str_copy(place->path, sizeof place->path, path));
        struct ledger_page page = ledger_make(asker, place, arena);
        if (steps == nullptr || *steps == nullptr) {
            return page;
        }
        const struct outline_part *part = ledger_page_part(&page, *steps);
        if (page.input.kind != LEDGER_NO_INPUT) {
            CHECK(ledger_place_type(place, &page.input, *steps));
            path = page.input.then;
        } else if (part != nullptr && part->go != nullptr) {
            path = part->go;
        } else {
            /* The page has no part with the id that this step names. This check always fails, and
             * prints the page's path and that id. */
            CHECK_STR(page.path, *steps);
            return page;
        }
    }
}
