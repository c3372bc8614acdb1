#include "core/migrations/migrations.h"

const char format_47_cases[] =
    /* features/escalation/care_alert.h: who is on the way, and whether a taking has run out. */
    "ALTER TABLE care_alert ADD COLUMN taker TEXT NOT NULL DEFAULT '';"
    "ALTER TABLE care_alert ADD COLUMN is_dropped INTEGER NOT NULL DEFAULT 0;"

    /* Hub: the home in which a resident's device is installed. */
    "CREATE TABLE sensor_home("
    " device TEXT NOT NULL PRIMARY KEY,"
    " estate TEXT NOT NULL,"
    " building INTEGER NOT NULL,"
    " household TEXT NOT NULL,"
    " entry INTEGER NOT NULL) STRICT;"
    "INSERT INTO sensor_home(device, estate, building, household, entry)"
    " SELECT d.id, r.estate, r.building, r.household, r.op FROM sensor_device d"
    " JOIN resident r ON r.id = d.person;";
