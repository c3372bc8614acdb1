#include <string.h>

#include "core/content/catalogue/catalogue.h"

/* False: content has no such session any more. */
static bool make_notice(const struct catalogue *catalogue, const struct session_off *off,
                        struct notice *out)
{
    struct session_plan plan;
    if (!catalogue_find_session(catalogue, off->session, &plan)) {
        return false;
    }
    *out = (struct notice){.id = off->session,
                           .station = plan.series->station,
                           .kind = NOTICE_CLOSED,
                           .title = off->why,
                           .body = {"", ""},
                           .from = day_of_instant(off->at),
                           .until = day_of_instant(plan.ends_at - 1),
                           .sessions = &off->session,
                           .sessions_len = 1,
                           .is_sudden = true};
    return true;
}

void catalogue_call_off(struct catalogue *catalogue, const struct session_off *offs, size_t n,
                        struct arena *arena)
{
    size_t len = catalogue->notices_len;
    struct notice *notices = arena_array(arena, len + n, sizeof *notices);
    if (len > 0) {
        memcpy(notices, catalogue->notices, len * sizeof *notices);
    }
    for (size_t i = 0; i < n; i++) {
        len += make_notice(catalogue, &offs[i], &notices[len]);
    }
    catalogue->notices = notices;
    catalogue->notices_len = len;
}
