#include "core/migrations/migrations.h"

const char format_9[] =
    "CREATE INDEX ticket_lead ON ticket(lead) WHERE lead <> number;"
    /* Seconds from the session's start to the party's own time (core/domain/turn.h); -1: it has
       none. */
    "ALTER TABLE booking ADD COLUMN turn_s INTEGER NOT NULL DEFAULT -1;"
    /* Booked with the phone number of somebody else who comes, too. */
    "ALTER TABLE booking ADD COLUMN is_sharer INTEGER NOT NULL DEFAULT 0;"
    /* Of a room that is booked as a whole: how many come, and the id of what for. */
    "ALTER TABLE booking ADD COLUMN guests INTEGER NOT NULL DEFAULT 0;"
    "ALTER TABLE booking ADD COLUMN purpose TEXT NOT NULL DEFAULT '';"

    /* The slots of a room that a booking has beside its own session. */
    "CREATE TABLE booking_slot(op INTEGER NOT NULL, session TEXT NOT NULL,"
    "  PRIMARY KEY(op, session)) STRICT, WITHOUT ROWID;"
    "CREATE INDEX booking_slot_session ON booking_slot(session);"

    /* Hub: features/booking/collect.h, by the op in whose envelope the name stands. */
    "CREATE TABLE named(op INTEGER PRIMARY KEY, lead TEXT NOT NULL,"
    "  is_child INTEGER NOT NULL) STRICT;"
    "CREATE INDEX named_lead ON named(lead);"

    /* features/booking/queue.h, by the op that took it. Replicated to its station. */
    "CREATE TABLE queue_number("
    "  id BLOB PRIMARY KEY,"
    "  station TEXT NOT NULL,"
    "  kiosk TEXT NOT NULL,"
    "  queue TEXT NOT NULL," /* content id */
    "  number INTEGER NOT NULL,"
    "  at INTEGER NOT NULL,"
    "  place INTEGER NOT NULL," /* orders those of one second */
    "  called_at INTEGER NOT NULL DEFAULT 0"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX queue_number_at ON queue_number(queue, at);"
    "CREATE INDEX queue_number_called ON queue_number(called_at);";
