#include "core/migrations/migrations.h"

const char format_15_requests[] =
    /* Hub: what staff have noted about a request for each other (features/requests/notes.h). The
       words are in the envelope of the op. */
    "CREATE TABLE request_note("
    "  ticket TEXT NOT NULL,"
    "  op INTEGER NOT NULL,"
    "  turn INTEGER NOT NULL,"
    "  at INTEGER NOT NULL,"
    "  PRIMARY KEY(ticket, op)"
    ") STRICT, WITHOUT ROWID;"
    /* Hub: 1 once staff have recorded the call back that a bad rating asks for. */
    "ALTER TABLE request ADD COLUMN called_back INTEGER NOT NULL DEFAULT 0;"
    "CREATE INDEX request_to_call_back ON request(kiosk) WHERE rating <= 2 AND called_back = 0;"
    /* It has every column by which the staff's list filters and sorts. */
    "CREATE INDEX request_listed ON request(kiosk, state, closed_at, filed_at, owner, grid, kind,"
    " due_at, urgency);";
