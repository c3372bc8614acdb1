#include "core/migrations/migrations.h"

const char format_11_map[] =
    /* Hub: where staff have tapped a building or gate onto a map (features/stats/map/pin.h). */
    "CREATE TABLE map_pin("
    "  map TEXT NOT NULL,"
    "  thing TEXT NOT NULL,"
    "  x INTEGER NOT NULL," /* permille of the picture */
    "  y INTEGER NOT NULL,"
    "  PRIMARY KEY(map, thing)"
    ") STRICT, WITHOUT ROWID;";
