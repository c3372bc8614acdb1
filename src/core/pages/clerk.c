#include "core/pages/clerk.h"

#include <jansson.h>

#include "base/str.h"
#include "core/crypto/keys.h"

void ledger_clerk_take(struct ledger_clerk *clerk, const json_t *object)
{
    struct arena arena = {0};
    struct ledger_page page = ledger_page_take(object, &arena);
    keys_wipe(clerk->page, sizeof clerk->page);
    if (json_dumpb(object, clerk->page, sizeof clerk->page - 1, JSON_COMPACT) >=
        sizeof clerk->page) {
        keys_wipe(clerk->page, sizeof clerk->page);
    }
    /* The same page anew leaves alone what is being typed. */
    if (!clerk->has_come || !str_equal(clerk->shown, page.path)) {
        keys_wipe(clerk->entered, sizeof clerk->entered);
        (void)str_copy(clerk->entered, sizeof clerk->entered, page.input.text);
        (void)str_copy(clerk->shown, sizeof clerk->shown, page.path);
        clerk->is_untouched = true;
        clerk->is_missing = false;
    }
    clerk->input = page.input.kind;
    clerk->most = page.input.most;
    clerk->has_come = true;
    clerk->place_hash = 0;
    ledger_place_arrive(&clerk->place, &page);
    arena_wipe(&arena);
    arena_fini(&arena);
}

void ledger_clerk_remind(struct ledger_clerk *clerk, const json_t *reminders)
{
    struct arena arena = {0};
    struct outline all = ledger_page_take(reminders, &arena).outline;
    clerk->reminders_n = 0;
    for (size_t i = 0; i < all.n && clerk->reminders_n < LEDGER_REMINDERS_MAX; i++) {
        const struct outline_part *part = &all.parts[i];
        struct ledger_reminder *to = &clerk->reminders[clerk->reminders_n];
        to->is_urgent = part->tone == OUTLINE_WRONG;
        (void)str_copy(to->line, sizeof to->line, part->line ? part->line : "");
        (void)str_copy(to->icon, sizeof to->icon, part->icon ? part->icon : "bell");
        (void)str_copy(to->label, sizeof to->label, part->label);
        clerk->reminders_n += part->id != NULL && part->go != NULL &&
                              str_copy(to->id, sizeof to->id, part->id) &&
                              str_copy(to->path, sizeof to->path, part->go);
    }
    arena_fini(&arena);
}

struct ledger_page ledger_clerk_page(const struct ledger_clerk *clerk, struct arena *arena)
{
    json_t *object = json_loads(clerk->page, 0, NULL);
    struct ledger_page page = ledger_page_take(object, arena);
    json_decref(object);
    return page;
}
