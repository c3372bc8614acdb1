/* The inspection ids that controls had in earlier releases. The ledgers' forms got new ids in
 * release 110ee341, and the visitors' forms lost steps in release bcb53ca8. People's programs rely
 * on the ids of every release. */
#ifndef KIOSK_SCREENS_FORMER_IDS_H
#define KIOSK_SCREENS_FORMER_IDS_H

#include "base/arena.h"
#include "core/pages/outline.h"
#include "kiosk/app/app.h"
#include "lib/ui/draw.h"

struct former_ids {
    struct arena *arena;
    const char *path;  /* of the ledger's page that is shown, or "" */
    const char *field; /* the field that this page asks for, or "" */
    const char *place; /* the question for a place that a visitor can only type, or "" */
    struct outline outline;
};

/* Reads the page that is shown into the arena, which the caller wipes. */
struct former_ids former_ids_begin(const struct app *app, struct arena *arena);
/* Returns the former id of the node that now has `id`, or NULL. */
const char *former_ids_find(const struct former_ids *former, const char *id);

/* A step that an earlier release had before the page that is shown, or on it. A script may still
 * tap it, and nothing happens. In particular, it gives no consent. */
struct former_step {
    const char *id;
    enum role role;
    const char *value;
};

enum { FORMER_STEPS_MAX = 2 };

/* Returns how many the page has. */
size_t former_ids_list_steps(const struct app *app, struct former_step out[FORMER_STEPS_MAX]);

#endif
