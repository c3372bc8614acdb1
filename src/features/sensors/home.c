#include "features/sensors/home.h"

#include "base/scope.h"
#include "core/domain/rules_version.h"
#include "core/store/internal.h"
#include "features/residents/import_log.h"

#define INSERT_HOME "INSERT INTO sensor_home(device, estate, building, household, entry)"
#define FROM_REGISTER                                                                              \
    INSERT_HOME " SELECT d.id, r.estate, r.building, r.household, r.op FROM sensor_device d"       \
                " JOIN resident r ON r.id = d.person"
#define OR_REPLACE                                                                                 \
    " ON CONFLICT(device) DO UPDATE SET estate = excluded.estate, building = excluded.building,"   \
    " household = excluded.household, entry = excluded.entry"
#define IF_UNMOVED_OR_2                                                                            \
    " WHERE ?2 <> 0 OR (sensor_home.estate = excluded.estate"                                      \
    " AND sensor_home.building = excluded.building AND sensor_home.household = excluded.household)"
#define ENTRIES "SELECT h.entry FROM sensor_home h JOIN sensor_device d ON d.id = h.device"

void sensor_home_set(struct application *a, const char *device)
{
    db_run(a->store->db, FROM_REGISTER " WHERE d.id = ?1" OR_REPLACE, "s", device);
}

void sensor_home_set_door(struct application *a, const struct sensor_device *device)
{
    db_run(a->store->db, INSERT_HOME " VALUES(?1, ?2, ?3, '', ?4)", "ssii", device->id,
           device->estate, (int64_t)device->building, a->n);
    a->stays_open = true;
}

/* Schedules the erasure of the register entry that a device no longer needs for its address. An
 * entry that an import has replaced stays for as long as the import could be undone. */
void sensor_home_release(struct application *a, int64_t entry)
{
    if (a->store->is_rebuilding) {
        return;
    }
    bool is_imported = db_int(a->store->db, 0,
                              "SELECT 1 FROM import_row WHERE was_op = ?1 AND state = 'in' LIMIT 1",
                              "i", entry) != 0;
    db_run(
        a->store->db,
        "UPDATE envelope SET erase_at = ?2 WHERE op = ?1 AND box IS NOT NULL AND erase_at IS NULL"
        " AND NOT EXISTS (SELECT 1 FROM resident r WHERE r.op > 0 AND r.op = ?1)"
        " AND NOT EXISTS (SELECT 1 FROM resident_merged WHERE ?1 IN(own_entry, kept_entry))"
        " AND NOT EXISTS (" ENTRIES " WHERE h.entry = ?1 AND d.detached_at = 0)",
        "ii", entry, a->judged_at + (is_imported ? IMPORT_UNDO_DAYS * (instant)DAY_S : 0));
}

void sensor_home_forget(struct application *a, const char *person)
{
    struct db *db = a->store->db;
    if (!a->store->is_rebuilding) {
        db_run(db,
               "UPDATE envelope SET erase_at = ?2 WHERE box IS NOT NULL"
               " AND op IN (" ENTRIES " WHERE d.person = ?1)",
               "si", person, a->judged_at);
    }
    db_run(db,
           "UPDATE sensor_device SET estate = h.estate, building = h.building FROM sensor_home h"
           " WHERE h.device = sensor_device.id AND sensor_device.person = ?1",
           "s", person);
    db_run(
        db,
        "DELETE FROM sensor_home WHERE device IN (SELECT id FROM sensor_device WHERE person = ?1)",
        "s", person);
    db_run(db, "UPDATE sensor_device SET person = '' WHERE person = ?1", "s", person);
}

static bool changes_entries(const struct application *a)
{
    return a->kind == OP_IMPORT_REVERT ||
           (a->kind == OP_RESIDENT && row_text(a->body.json, "person")[0] != '\0');
}

void sensor_home_record_rules(struct application *a)
{
    if (is_hub(a->store) && changes_entries(a)) {
        a->verdict.rules = RULES_LATEST;
    }
}

/* Follows a change of the resident's register entry. A device at the same address takes the new
 * entry, and any other keeps its old one. */
static void follow_entry(struct application *a, const char *person, int64_t moves_along)
{
    SCOPED_ARENA arena = {};
    struct sensor_device *devices = nullptr;
    size_t n = sensor_device_list_of(a->store, person, &arena, &devices);
    db_run(a->store->db, FROM_REGISTER " WHERE d.person = ?1" OR_REPLACE IF_UNMOVED_OR_2, "si",
           person, moves_along);
    for (size_t i = 0; i < n && !a->store->is_rebuilding; i++) {
        if (devices[i].has_new_address && moves_along == 0) {
            db_run(a->store->db, "UPDATE envelope SET erase_at = NULL WHERE op = ?1", "i",
                   devices[i].entry);
        } else {
            sensor_home_release(a, devices[i].entry);
        }
    }
}

void sensor_home_follow(struct application *a)
{
    int64_t moves_along = a->verdict.rules < RULES_SENSOR_HOMES;
    if (a->kind == OP_IMPORT_REVERT) {
        db_run(a->store->db,
               FROM_REGISTER
               " WHERE d.person IN (SELECT subject FROM import_row WHERE import = ?1)" OR_REPLACE
                   IF_UNMOVED_OR_2,
               "si", row_text(a->body.json, "undo"), moves_along);
    } else if (changes_entries(a)) {
        follow_entry(a, row_text(a->body.json, "person"), moves_along);
    }
}
