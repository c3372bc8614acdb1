#include "features/publishing/timeline.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/rules_version.h"
#include "core/store/ops/replica.h"
#include "features/publishing/forecast.h"
#include "features/publishing/guard.h"

/* A timeline's key in the feed is this prefix followed by its name, so that it differs from the
 * content's key. */
#define KEY_PREFIX "dated/"

/* ---- the table ---- */

/* Returns when the object left the content for good, or 0. */
static instant find_over_at(const json_t *timeline)
{
    const json_t *periods = json_object_get(timeline, "periods");
    const json_t *last = json_array_get(periods, json_array_size(periods) - 1);
    return json_is_null(json_array_get(last, 1)) ? json_integer_value(json_array_get(last, 0)) : 0;
}

/* Stores a timeline, or deletes its row if `timeline` is NULL. */
static void write_row(struct store *store, const char *name, const json_t *timeline)
{
    db_run(store->db, "DELETE FROM timeline WHERE name = ?1", "s", name);
    if (timeline != nullptr) {
        SCOPED_FREE char *body = json_dumps(timeline, JSON_COMPACT | JSON_SORT_KEYS);
        db_run(store->db,
               "INSERT INTO timeline(name, station, over_at, body) VALUES(?1, ?2, ?3, ?4)", "ssis",
               name, json_word(timeline, "station"), find_over_at(timeline), body);
    }
}

/* Returns whether the timeline's oldest period can be dropped. A kiosk needs the periods of the
 * days whose records it still has, and the upper limit keeps the row within the size of a sync
 * response. */
static bool can_drop_first(const json_t *periods, instant now)
{
    constexpr int PERIODS_MIN = 64;
    constexpr int PERIODS_MAX = 500;
    size_t n = json_array_size(periods);
    instant until = json_integer_value(json_array_get(json_array_get(periods, 1), 0));
    return n > PERIODS_MAX || (n > PERIODS_MIN && until < now - REPLICA_KEPT_S);
}

static void tell_kiosks(struct store *store, const char *name, const char *station,
                        const json_t *timeline, instant now)
{
    SCOPED_ARENA arena = {};
    json_t *latest = json_deep_copy(timeline), *periods = json_object_get(latest, "periods");
    while (can_drop_first(periods, now)) {
        json_array_remove(periods, 0);
    }
    SCOPED_FREE char *body =
        latest != nullptr ? json_dumps(latest, JSON_COMPACT | JSON_SORT_KEYS) : nullptr;
    feed_put(store, "timeline", arena_printf(&arena, KEY_PREFIX "%s", name),
             station[0] != '\0' ? arena_printf(&arena, "station:%s", station) : "*", body);
    json_decref(latest);
}

/* Stores the `timelines` that differ from `old`, and returns whether there were any. */
static bool write_changed(struct store *store, const json_t *old, const json_t *timelines,
                          instant now)
{
    json_t *all = json_copy((json_t *)old), *latest = nullptr;
    const char *name = nullptr;
    bool has_changed = false;
    json_object_update(all, (json_t *)timelines);
    json_object_foreach(all, name, latest)
    {
        const json_t *timeline = json_object_get(timelines, name);
        if (!json_equal(timeline, json_object_get(old, name))) {
            write_row(store, name, timeline);
            tell_kiosks(store, name, json_word(latest, "station"), timeline, now);
            has_changed = true;
        }
    }
    json_decref(all);
    return has_changed;
}

/* ---- following the content ---- */

static json_t *read_copy(struct store *store, bool is_whole)
{
    json_t *copy = json_object();
    struct query *query =
        is_whole ? db_query(store->db, "SELECT kind, id, body FROM content ORDER BY kind, id", "")
                 : db_query(store->db,
                            "SELECT kind, id, body FROM content WHERE kind IN('series', 'room',"
                            " 'change', 'notice', 'calendar', 'station', 'duty')"
                            " ORDER BY kind, id",
                            "");
    while (query_next(query)) {
        char name[THING_NAME_SIZE];
        struct content_row row = {query_text(query, 0), query_text(query, 1), query_text(query, 2)};
        thing_name(&(struct thing){.kind = row.kind, .id = row.id}, name);
        json_object_set_new(copy, name, publication_parse_row(store, &row));
    }
    return copy;
}

/* Returns the content before the op, or NULL if the op writes no timelines. The very first content
 * gets none, because it has no past. Once timelines exist, they are also updated for an op of an
 * earlier release, which a restored hub may receive again. */
json_t *timeline_begin(struct application *a)
{
    bool is_dated = a->kind == OP_TIMELINES || guard_has_dates(a) ||
                    db_int(a->store->db, 0, "SELECT 1 FROM timeline LIMIT 1", "") != 0;
    return is_dated && db_int(a->store->db, 0, "SELECT 1 FROM content LIMIT 1", "") != 0
               ? read_copy(a->store, false)
               : nullptr;
}

/* Drops new timelines of station hours. An op of an earlier release must start none, so that it
 * replays as it did. */
static void drop_new_hours(json_t *timelines, const json_t *old)
{
    const char *name = nullptr;
    json_t *timeline = nullptr;
    void *next = nullptr;
    json_object_foreach_safe(timelines, next, name, timeline)
    {
        if (forecast_is_of_hours(name) && json_object_get(old, name) == nullptr) {
            json_object_del(timelines, name);
        }
    }
}

bool timeline_follow(struct application *a, json_t *before)
{
    if (before == nullptr) {
        return false;
    }
    struct store *store = a->store;
    struct publication_rows rows = publication_rows_pending(store);
    bool needs_whole = false;
    for (size_t i = 0; i < rows.n; i++) {
        needs_whole = needs_whole || forecast_is_concerned(rows.all[i].edits);
    }
    json_t *old = store_timelines(store, ""), *today = read_copy(store, needs_whole);
    /* If the clock is unset (1970), all past publications would seem still to come. Use the current
     * content revision instead, which is a timestamp. */
    instant now = a->context->arrived_at >= EARLIEST_CLOCK ? a->context->arrived_at
                                                           : revision_in_force(store);
    json_auto_t *timelines =
        forecast_timelines(&(struct forecast){store->mechanisms, old, before, today, rows, now,
                                              a->verdict.rules < RULES_SEPARATE_PLANS, nullptr});
    if (a->verdict.rules < RULES_DATED_HOURS) {
        drop_new_hours(timelines, old);
    }
    bool has_changed = write_changed(store, old, timelines, now);
    if (has_changed) {
        publication_amended(store);
    }
    publication_rows_fini(&rows);
    json_decref(today);
    json_decref(old);
    json_decref(before);
    return has_changed;
}

/* ---- replication ---- */

static void merge_row(struct store *store, const char *key, [[maybe_unused]] const char *text,
                      const json_t *body)
{
    if (str_starts(key, KEY_PREFIX)) {
        write_row(store, key + strlen(KEY_PREFIX), body);
        publication_amended(store);
    }
}

static void drop_rows(struct store *store, [[maybe_unused]] const char *own)
{
    db_run(store->db,
           "DELETE FROM timeline WHERE '" KEY_PREFIX "' || name"
           " NOT IN (SELECT key FROM stage WHERE tbl = 'timeline')",
           "");
    if (db_status(store->db) == OK && db_changes(store->db) > 0) {
        publication_amended(store);
    }
}

static bool is_over(struct store *store, const char *key, instant before)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM timeline WHERE name = ?1 AND over_at <> 0 AND over_at < ?2", "si",
                  key + strlen(KEY_PREFIX), before) != 0;
}

static void forget(struct store *store, instant before)
{
    db_run(store->db, "DELETE FROM timeline WHERE over_at <> 0 AND over_at < ?1", "i", before);
}

const struct replica_row timeline_rows[] = {
    {"timeline", PHASE_CONTENT, nullptr, merge_row, drop_rows, is_over, forget},
    {0},
};
