#include "core/migrations/migrations.h"

const char format_10_roster[] =
    /* 队伍建设 (features/roster/card.h): a card for each person, and for each routine of a station
     * or grid.
     */
    "CREATE TABLE roster_card("
    "  id TEXT NOT NULL,"
    "  pending INTEGER NOT NULL," /* 0: as the hub has it; else the terminal's op that left it so */
    "  station TEXT NOT NULL,"
    "  notes TEXT NOT NULL,"       /* a JSON object */
    "  sealed INTEGER NOT NULL,"   /* hub: the op whose envelope has name and phone; 0: none */
    "  ended_at INTEGER NOT NULL," /* 0: it is in use */
    "  PRIMARY KEY(id, pending)"
    ") STRICT;"
    "CREATE INDEX roster_card_open ON roster_card(station) WHERE ended_at = 0;";
