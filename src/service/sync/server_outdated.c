/* Reduces the feed of changes for a kiosk whose release is too old for the hub's data
 * (core/fleet/level.h). */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/fleet/level.h"
#include "service/sync/server_private.h"

void server_outdated_mirror_run(char *run)
{
    for (size_t i = 0, len = strlen(run); i < len / 2; i++) {
        char first = run[i];
        run[i] = run[len - 1 - i];
        run[len - 1 - i] = first;
    }
}

/* Takes back the session places that are reserved for an outdated kiosk. It hears of no changes to
 * sessions, so it must not promise places offline. */
static void recall_pools(const json_t *rows)
{
    for (size_t i = 0; i < json_array_size(rows); i++) {
        json_t *pool = json_object_get(json_array_get(rows, i), "b");
        if (str_equal(wire_text(json_array_get(rows, i), "t"), "pool") && json_is_object(pool)) {
            json_object_set(pool, "recall", json_object_get(pool, "granted"));
        }
    }
}

void server_outdated_reduce(struct arena *arena, struct buf *rows, struct feed_page *page)
{
    /* Never send a snapshot, because the kiosk would then delete everything that it was not sent,
     * such as its content. */
    page->is_snapshot = false;
    server_outdated_mirror_run(page->cursor.run);
    json_auto_t *list =
        json_loads(arena_printf(arena, "[%s]", rows->len > 0 ? rows->data : ""), 0, nullptr);
    level_reduce_rows(list);
    recall_pools(list);
    SCOPED_FREE char *text = json_dumps(list, JSON_COMPACT | JSON_EMBED);
    buf_clear(rows);
    buf_puts(rows, text != nullptr ? text : "");
}
