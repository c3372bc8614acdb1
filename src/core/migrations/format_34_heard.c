#include "core/migrations/migrations.h"

/* Hub: features/booking/heard.h. */
const char format_34_heard[] =
    /* The place of a session, in Chinese, as its bookings have last followed it. */
    "CREATE TABLE session_place(session TEXT PRIMARY KEY, place TEXT NOT NULL)"
    " STRICT, WITHOUT ROWID;"
    "INSERT INTO session_place(session, place)"
    " SELECT s.id, coalesce(c.body -> 'where' ->> 'zh', c.body ->> 'where', '') FROM session s"
    " JOIN content c ON c.kind IN('series', 'room') AND c.id = s.programme WHERE s.is_over = 0;"
    /* What the holder of a booking was last told. A call that nobody answers leaves it alone. */
    "CREATE TABLE heard("
    "  ticket TEXT PRIMARY KEY,"
    "  at INTEGER NOT NULL,"
    "  turn INTEGER NOT NULL," /* of the last event of the ticket that they know of */
    "  starts_at INTEGER NOT NULL,"
    "  is_off INTEGER NOT NULL,"
    "  place TEXT NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    "INSERT INTO heard(ticket, at, turn, starts_at, is_off, place)"
    " SELECT t.ticket, t.at, coalesce((SELECT max(e.turn) FROM ticket_event e"
    "  WHERE e.ticket = t.ticket AND e.at <= t.at), 0),"
    " CASE WHEN t.about = 0 THEN b.starts_at ELSE t.about END,"
    " CASE WHEN t.about = 0 THEN 1 ELSE 0 END, coalesce(p.place, '')"
    " FROM told t JOIN booking b ON b.ticket = t.ticket"
    " LEFT JOIN session_place p ON p.session = b.session WHERE t.result = 'told';";
