#include "core/migrations/migrations.h"

const char format_15_indexes[] =
    /* The metrics count these envelopes, which are few among those of all years. */
    "CREATE INDEX envelope_kept ON envelope(op) WHERE box IS NOT NULL;"

    /* Hub: how often the counted records of a station's month have changed
       (core/store/records/counted_changes.h). */
    "CREATE TABLE counted_change("
    "  station TEXT NOT NULL,"
    "  month INTEGER NOT NULL," /* 12 * year + month; 0 stands for every month */
    "  changes INTEGER NOT NULL,"
    "  PRIMARY KEY(station, month)"
    ") STRICT, WITHOUT ROWID;"

    /* Hub: each completion of a request that was reopened afterwards. With it, a station finds
       the ratings of these completions without reading the completions of all stations. */
    "CREATE TABLE reopened_completion("
    "  kiosk TEXT NOT NULL," /* as in table request */
    "  at INTEGER NOT NULL," /* this and the rest: as in table ticket_event */
    "  ticket TEXT NOT NULL,"
    "  turn INTEGER NOT NULL,"
    "  PRIMARY KEY(kiosk, at, ticket, turn)"
    ") STRICT, WITHOUT ROWID;"
    "INSERT INTO reopened_completion(kiosk, at, ticket, turn)"
    " SELECT r.kiosk, d.at, d.ticket, d.turn FROM ticket_event x"
    " CROSS JOIN ticket_event d ON d.ticket = x.ticket AND d.turn < x.turn AND d.kind = 'done'"
    " CROSS JOIN request r ON r.ticket = x.ticket WHERE x.kind = 'reopen'"
    " AND EXISTS(SELECT 1 FROM meta WHERE key = 'role' AND value = 'hub') ON CONFLICT DO NOTHING;"
    "DROP INDEX ticket_event_done;";
