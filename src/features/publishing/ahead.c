/* A kiosk shows publications ahead of its hub: its own at once, and the starts and ends of others
 * by its own clock. It plays the hub's turns for the edits that no rule depends on. */
#include <stdlib.h>

#include "features/publishing/turn.h"

static instant hub_time(struct store *store)
{
    return store->env->wall(store->env->ctx) + store_meta_int(store, "offset", 0);
}

static int64_t amendments(struct store *store)
{
    /* The sum grows with each start and with each end. */
    return db_int(store->db, 0,
                  "SELECT coalesce(sum(CASE WHEN ends_at <> 0 AND ends_at <= ?1 THEN 2"
                  " WHEN starts_at <= ?1 THEN 1 ELSE 0 END), 0) FROM publication"
                  " WHERE " PUBLICATION_IS_LIVE,
                  "i", hub_time(store));
}

static void prepare(const struct mechanism *const *features, struct publication_row *row,
                    instant now)
{
    json_t *faces = json_array();
    size_t n = edits_are_daily(features, row->edits) ? json_array_size(row->edits) : 0;
    for (size_t i = 0; i < n; i++) {
        struct edit edit = edit_at(row->edits, i);
        if (edit_is_face(&edit)) {
            edit_append(faces, &edit);
        }
    }
    json_decref(row->edits);
    row->edits = faces;
    if (row->state == PUBLICATION_UNSENT && row->starts_at < row->at) {
        row->starts_at = row->at < now ? row->at : now;
    }
    if (row->back != 0) {
        instant at = row->changed_at < now ? row->changed_at : now;
        row->state = row->starts_at > at && row->state != PUBLICATION_IN_FORCE ? PUBLICATION_BACK
                                                                               : row->state;
        row->ends_at = row->ends_at != 0 && row->ends_at < at ? row->ends_at : at;
    }
}

static void amend(struct store *store, struct arena *arena, struct content_row **content, size_t *n)
{
    instant now = hub_time(store);
    struct publication_rows rows = publication_rows_ahead(store, now);
    if (rows.n == 0) {
        return;
    }
    json_t *copy = copy_of_rows(*content, *n);
    for (size_t i = 0; i < rows.n; i++) {
        prepare(store->mechanisms, &rows.all[i], now);
    }
    for (struct publication_row *row = turn_find_next(rows);
         row != NULL && turn_find_time(row) <= now; row = turn_find_next(rows)) {
        json_t *after = turn_foresee(store->mechanisms, row, rows, copy, day_of_instant(now));
        json_decref(copy);
        copy = after;
    }
    *content = copy_to_rows(copy, arena, n);
    json_decref(copy);
    publication_rows_fini(&rows);
}

const struct mechanism mechanism_publication_replica = {
    .rows = publication_replica_rows, .amend = amend, .amendments = amendments};
