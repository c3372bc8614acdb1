#include "core/migrations/migrations.h"

/* Hub: a care entry keeps the building in which the resident lived. Earlier entries get the present
 * one, under which they were counted until now. */
const char format_42_visits[] =
    "ALTER TABLE care_entry ADD COLUMN estate TEXT NOT NULL DEFAULT '';"
    "ALTER TABLE care_entry ADD COLUMN building INTEGER NOT NULL DEFAULT 0;"
    "DROP INDEX IF EXISTS care_entry_counted;"
    "UPDATE care_entry SET estate = r.estate, building = r.building FROM resident r"
    " WHERE r.id = care_entry.person;"
    "CREATE INDEX care_entry_counted"
    " ON care_entry(person, result, day, grid, undone, estate, building);";
