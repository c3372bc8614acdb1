#include "core/migrations/migrations.h"

const char format_49_indexes[] =
    /* A kiosk that is its own hub shows its things and amenities from the reports of damage alone,
     * without reading every loan and every refused request. */
    "DROP INDEX IF EXISTS thing_act_broken;"
    "CREATE INDEX thing_act_broken ON thing_act(station, grp, at, op) WHERE act = 'broken';"
    "DROP INDEX IF EXISTS sighting_amenity;"
    "CREATE INDEX sighting_amenity ON sighting(station, spot) WHERE spot LIKE 'amenity/%';"
    /* The figures have come to read more columns than the indexes of format 11 hold. With closed_at
     * in the first one, SQLite would search all of it for the open requests. */
    "DROP INDEX IF EXISTS request_filed;"
    "CREATE INDEX request_filed ON request(kiosk, filed_at, state, grid, kind, ticket,"
    " merged_into, due_at);"
    "DROP INDEX IF EXISTS request_settled;"
    "CREATE INDEX request_settled ON request(kiosk, closed_at, state, grid, kind, ticket,"
    " due_at, rating, merged_into, filed_at, is_referred) WHERE closed_at IS NOT NULL;"
    "DROP INDEX IF EXISTS booking_starts;"
    "CREATE INDEX booking_starts ON booking(programme, starts_at, state, seats, came, session);";
