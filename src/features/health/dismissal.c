#include "features/health/dismissal.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"

#define META_DISMISSED "health_dismissed"

const char *dismissal_make_key(const struct health_finding *finding, struct arena *arena)
{
    if (!finding->is_advice || finding->level != HEALTH_WARNING) {
        return nullptr;
    }
    return arena_printf(arena, "%s/%s/%s/%s", health_check_id(finding->check), finding->trouble,
                        finding->subject, finding->variant != nullptr ? finding->variant : "");
}

json_t *dismissal_read_all(struct store *store)
{
    struct query *query =
        db_query(store->db, "SELECT value FROM meta WHERE key = ?1", "s", META_DISMISSED);
    json_t *all = query_next(query) ? json_loads(query_text(query, 0), 0, nullptr) : nullptr;
    query_end(query);
    return all != nullptr ? all : json_object();
}

static void write_all(struct store *store, const json_t *all)
{
    SCOPED_FREE char *text = json_dumps(all, JSON_COMPACT | JSON_SORT_KEYS);
    db_run(store->db,
           "INSERT INTO meta(key, value) VALUES(?1, ?2)"
           " ON CONFLICT(key) DO UPDATE SET value = excluded.value",
           "ss", META_DISMISSED, text);
}

static unsigned find_part(const char *key)
{
    return str_starts(key, health_check_id(HEALTH_ALARM_CHAIN)) ? HEALTH_OF_FEATURES : 0U;
}

unsigned dismissal_find_parts(struct store *store)
{
    json_t *all = dismissal_read_all(store), *stations = nullptr;
    const char *key = nullptr;
    unsigned parts = 0;
    json_object_foreach(all, key, stations)
    {
        parts |= find_part(key);
    }
    json_decref(all);
    return parts;
}

static bool has_ended(const struct health *health, const char *key)
{
    for (size_t i = 0; i < health->n; i++) {
        const char *present = dismissal_make_key(&health->findings[i], health->arena);
        if (present != nullptr && str_equal(present, key)) {
            return false;
        }
    }
    return (find_part(key) & ~health->parts) == 0;
}

void dismissal_forget_ended(struct store *store, const struct health *health)
{
    /* Most checks are skipped while the database has trouble, so a missing warning may not have
     * ended. */
    if (health_find(health, HEALTH_DATABASE, nullptr) != nullptr) {
        return;
    }
    json_t *all = dismissal_read_all(store), *stations = nullptr;
    size_t before = json_object_size(all);
    const char *key = nullptr;
    void *next = nullptr;
    json_object_foreach_safe(all, next, key, stations)
    {
        if (has_ended(health, key)) {
            json_object_del(all, key);
        }
    }
    if (json_object_size(all) != before) {
        write_all(store, all);
    }
    json_decref(all);
}

/* ---- the ops ---- */

static void decide(struct application *a)
{
    verdict_set_by_hub(a, row_text(a->body.json, "warning")[0] != '\0' ? REASON_NONE
                                                                       : REASON_BAD_BODY);
}

/* Deliberately does nothing when an op that dismisses or restores a health warning is applied. The
 * change is recorded only when the op first arrives, because replaying the log must not hide a
 * warning that has come back. */
static void derive_nothing([[maybe_unused]] struct application *a)
{
}

static void record(struct application *a)
{
    if (a->kind != OP_WARNING_DISMISS && a->kind != OP_WARNING_RESTORE) {
        return;
    }
    const char *key = row_text(a->body.json, "warning"),
               *station = row_text(a->body.json, "station");
    json_auto_t *all = dismissal_read_all(a->store);
    if (json_object_get(all, key) == nullptr) {
        json_object_set_new(all, key, json_object());
    }
    json_t *stations = json_object_get(all, key);
    if (a->kind == OP_WARNING_DISMISS) {
        json_object_set_new(stations, station, json_true());
    } else {
        json_object_del(stations, station);
    }
    if (json_object_size(stations) == 0) {
        json_object_del(all, key);
    }
    write_all(a->store, all);
}

static const struct op_row ops[] = {
    {OP_WARNING_DISMISS, BY_HUB, "warning", decide, derive_nothing},
    {OP_WARNING_RESTORE, BY_HUB, "warning", decide, derive_nothing},
    {0},
};
const struct mechanism mechanism_dismissal = {.ops = ops, .heard = record};
