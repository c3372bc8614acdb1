/* Lets a kiosk show content publications before its hub has applied them: those made at this kiosk
 * at once, and the scheduled starts and ends of others by its own clock. It does so only for edits
 * that no rule depends on. */
#include <stdlib.h>

#include "core/content/diff/editable.h"
#include "core/content/load/check.h"
#include "features/publishing/turn.h"

static instant hub_time(struct store *store)
{
    return store->env->wall(store->env->ctx) + store_meta_int(store, "offset", 0);
}

static int64_t amendments(struct store *store)
{
    /* The sum grows whenever a publication starts or ends, so a changed sum shows that one has. */
    return db_int(store->db, 0,
                  "SELECT coalesce(sum(CASE WHEN ends_at <> 0 AND ends_at <= ?1 THEN 2"
                  " WHEN starts_at <= ?1 THEN 1 ELSE 0 END), 0) FROM publication"
                  " WHERE " PUBLICATION_IS_LIVE,
                  "i", hub_time(store));
}

/* Returns whether two JSON values differ only in their translatable texts, which are objects with
 * the key "zh". */
static bool is_reworded(const json_t *was, const json_t *now)
{
    const char *key;
    json_t *value;
    bool is = was != nullptr && now != nullptr && json_typeof(was) == json_typeof(now) &&
              json_array_size(was) == json_array_size(now);
    if (!is || json_object_get(was, "zh") != nullptr) {
        return is;
    }
    for (size_t i = 0; i < json_array_size(was); i++) {
        is = is && is_reworded(json_array_get(was, i), json_array_get(now, i));
    }
    json_object_foreach((json_t *)was, key, value)
    {
        is = is && is_reworded(value, json_object_get(now, key));
    }
    return json_is_array(was) || json_is_object(was)
               ? is && json_object_size(was) == json_object_size(now)
               : json_equal(was, now);
}

/* Returns whether the edit changes only something that visitors read, and nothing that a rule
 * uses. */
static bool is_only_read(const struct mechanism *const *features, const struct edit *edit)
{
    struct editable_key key;
    enum content_kind kind = thing_kind(&edit->thing);
    if (kind == CONTENT_PAGE || kind == CONTENT_SERVICE || kind == CONTENT_CATEGORY ||
        kind == CONTENT_SUBJECT) {
        return true;
    }
    return editable_find_key(features, &edit->thing, &key) &&
           (key.rule->type == VALUE_TEXT || key.rule->type == VALUE_BODY ||
            is_reworded(edit->was, edit->now));
}

static void prepare(const struct mechanism *const *features, struct publication_row *row,
                    instant now)
{
    json_t *faces = json_array();
    size_t n = edits_are_daily(features, row->edits) ? json_array_size(row->edits) : 0;
    for (size_t i = 0; i < n; i++) {
        struct edit edit = edit_at(row->edits, i);
        if (edit_is_face(&edit) ||
            (row->state != PUBLICATION_UNSENT && is_only_read(features, &edit))) {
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
         row != nullptr && turn_find_time(row) <= now; row = turn_find_next(rows)) {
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
