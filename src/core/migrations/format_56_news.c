#include "core/migrations/migrations.h"

#define IS_HUB "EXISTS (SELECT 1 FROM meta WHERE key = 'role' AND value = 'hub')"
#define FOR_GOOD "1099511627776"
#define ITEM(kind)                                                                                 \
    "(SELECT i.detail FROM staff_item i WHERE i.kind = '" kind "' AND i.ref = b.ticket"            \
    " ORDER BY i.n LIMIT 1)"
#define LAST(column, kinds)                                                                        \
    "(SELECT e." column " FROM ticket_event e WHERE e.ticket = b.ticket AND e.kind IN(" kinds ")"  \
    " ORDER BY e.turn DESC LIMIT 1)"
#define LAST_TURN(kinds) "coalesce(" LAST("turn", kinds) ", 0)"
#define NUMBER(value) "CAST(" value " AS TEXT) || ' ' || "
/* The instant of the Beijing time x.was, such as "2027-01-12 09:30". Its years begin in March. */
#define PART(from, len) "CAST(substr(x.was, " #from ", " #len ") AS INTEGER)"
#define YEAR "(" PART(1, 4) " - CASE WHEN " PART(6, 2) " < 3 THEN 1 ELSE 0 END)"
#define WAS_AT                                                                                     \
    "((" YEAR " * 365 + " YEAR " / 4 - " YEAR " / 100 + " YEAR                                     \
    " / 400 + (153 * ((" PART(6, 2) " + 9) % 12) + 2) / 5 + " PART(                                \
        9, 2) " - 719469) * 86400 + " PART(12, 2) " * 3600 + " PART(15, 2) " * 60 - 28800)"
/* Terms as core/domain/terms.h stores them. */
#define BOOKED(state, off, start, longer, place)                                                   \
    NUMBER(state)                                                                                  \
    NUMBER(off)                                                                                    \
    NUMBER(start)                                                                                  \
    NUMBER(start " + y.length_s + " longer)                                                        \
    NUMBER(start " + y.turn_s") NUMBER("y.has_turn") "'0 0 0 0 0 ' || " place
#define ASKED(visit, until, replies)                                                               \
    NUMBER("x.state")                                                                              \
    "'0 0 0 0 0 ' || " NUMBER("x.due_at") NUMBER(visit)                                            \
        NUMBER(until) "'0 ' || " NUMBER(replies) "''"

/* One statement is longer than the least that C compilers must accept. */
#pragma GCC diagnostic ignored "-Woverlength-strings"

/* clang-format off */
/* Hub: core/store/records/heard.h. */
const char format_56_news[] =
    "CREATE TABLE holder_terms("
    "  ticket TEXT PRIMARY KEY,"
    "  printed TEXT NOT NULL," /* the terms printed on the resident's slip */
    "  known TEXT NOT NULL,"
    "  truth TEXT NOT NULL,"
    "  before_text TEXT NOT NULL DEFAULT ''," /* `known` before the last text message */
    "  shown_at INTEGER NOT NULL DEFAULT 0,"
    "  changed_at INTEGER NOT NULL DEFAULT 0,"
    "  since INTEGER NOT NULL DEFAULT 0,"
    "  texted_at INTEGER NOT NULL DEFAULT 0,"
    "  listed_until INTEGER NOT NULL DEFAULT 0,"
    /* 1 if a building's representative is to pass on the news */
    "  is_relayed INTEGER NOT NULL DEFAULT 0,"
    "  tries INTEGER NOT NULL DEFAULT 0,"
    "  result TEXT NOT NULL DEFAULT '',"
    "  tried_at INTEGER NOT NULL DEFAULT 0"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX holder_terms_listed ON holder_terms(listed_until) WHERE listed_until <> 0;"
    "CREATE TABLE former_terms("
    "  ticket TEXT NOT NULL, ended_at INTEGER NOT NULL, terms TEXT NOT NULL,"
    "  PRIMARY KEY(ticket, ended_at)"
    ") STRICT, WITHOUT ROWID;"
    /* Fill in the bookings that ended at most a week ago, as the old list of people to tell did. A
     * holder is assumed to know the current terms, except for changes on that list. An untold
     * change of the end is recorded by making the known length 60 seconds longer. */
    "INSERT INTO holder_terms(ticket, printed, known, truth, shown_at, changed_at, texted_at,"
    " result, tried_at) SELECT y.ticket,"
    BOOKED("CASE WHEN y.promoted > 0 THEN 2 ELSE y.state END", "0", "y.printed_at",
           "CASE WHEN y.resized > 0 THEN 60 ELSE 0 END", "coalesce(y.printed_place, y.place)") ","
    BOOKED("CASE WHEN y.promoted > y.heard AND y.promoted > y.acted THEN 2 ELSE y.state END",
           "CASE WHEN y.knows_off <> 0 AND y.heard > y.acted THEN 1"
           " WHEN y.is_off = 0 AND y.called_off > y.heard AND y.called_off > y.acted THEN 2 ELSE 0 END",
           "CASE WHEN y.has_come THEN y.starts_at ELSE coalesce(y.heard_start, y.printed_at) END",
           "CASE WHEN y.resized > y.heard THEN 60 ELSE 0 END",
           "CASE WHEN y.has_come OR y.printed_place IS NULL OR y.place = '' THEN y.place"
           " ELSE coalesce(y.heard_place, y.printed_place) END") ","
    BOOKED("y.state", "y.is_off", "y.starts_at", "0", "y.place") ","
    " y.heard_at, y.changed_at, CASE WHEN y.told_by = 'hub' AND y.result = 'told' THEN y.changed_at ELSE 0 END,"
    " CASE WHEN y.tried_at >= y.changed_at THEN y.result ELSE '' END, y.tried_at"
    " FROM (SELECT x.*, CASE WHEN x.was IS NULL THEN x.starts_at ELSE " WAS_AT " END AS printed_at"
    " FROM (SELECT b.ticket, b.starts_at, b.ends_at - b.starts_at AS length_s,"
    "  CASE WHEN b.turn_s > 0 AND b.state <> 'waiting' THEN b.turn_s ELSE 0 END AS turn_s,"
    "  CASE WHEN b.turn_s >= 0 THEN 1 ELSE 0 END AS has_turn,"
    "  CASE WHEN b.state = 'waiting' THEN 2 WHEN b.state <> 'cancelled' THEN 3"
    "   WHEN " LAST("kind", "'called_off', 'cancel', 'lapse'") " = 'called_off' THEN 3 ELSE 0 END AS state,"
    "  CASE WHEN " LAST("kind", "'called_off', 'held', 'check_in', 'rebook'") " = 'called_off'"
    "   AND b.state IN('cancelled', 'checked_in') THEN 1 ELSE 0 END AS is_off,"
    "  coalesce(p.place, '') AS place, " ITEM("changed") " AS was, " ITEM("relocated") " AS printed_place,"
    "  CASE WHEN " ITEM("promoted") " IS NULL THEN 0 ELSE " LAST_TURN("'promoted'") " END AS promoted,"
    "  CASE WHEN " ITEM("changed") " IS NULL THEN 0 ELSE " LAST_TURN("'resized'") " END AS resized,"
    "  " LAST_TURN("'called_off'") " AS called_off,"
    "  " LAST_TURN("'check_in', 'accept', 'rebook'") " AS acted,"
    "  " LAST_TURN("'check_in'") " > " LAST_TURN("'moved', 'relocated'") " AS has_come,"
    "  CASE WHEN coalesce(" ITEM("changed") ", " ITEM("promoted") ") IS NULL THEN 0 ELSE coalesce("
    LAST("at", "'moved', 'resized', 'called_off', 'held', 'promoted', 'relocated'") ", 0) END AS changed_at,"
    "  coalesce(h.turn, 0) AS heard, coalesce(h.at, 0) AS heard_at, h.starts_at AS heard_start,"
    "  coalesce(h.is_off, 0) AS knows_off, h.place AS heard_place,"
    "  t.by AS told_by, coalesce(t.result, '') AS result, coalesce(t.at, 0) AS tried_at"
    "  FROM booking b LEFT JOIN heard h ON h.ticket = b.ticket LEFT JOIN told t ON t.ticket = b.ticket"
    "  LEFT JOIN session_place p ON p.session = b.session WHERE " IS_HUB
    "  AND b.ends_at > (SELECT arrived_at FROM op ORDER BY n DESC LIMIT 1) - 7 * 86400) AS x) AS y"
    " WHERE y.ticket <> '' ON CONFLICT DO NOTHING;"
    "UPDATE holder_terms SET before_text = printed,"
    " since = CASE WHEN known = truth THEN 0 ELSE changed_at END,"
    " listed_until = CASE WHEN known <> truth THEN " FOR_GOOD
    " ELSE (SELECT max(b.ends_at) FROM booking b WHERE b.ticket = holder_terms.ticket) END"
    " WHERE changed_at <> 0;"
    /* Fill in the requests. Unread replies stay unread, but do not put the resident on the list to
     * call. Where a text about a cancelled visit is queued, the visit is recorded as known, so that
     * the text is still sent. */
    "INSERT INTO holder_terms(ticket, printed, known, truth) SELECT x.ticket, '',"
    ASKED("coalesce(CAST(x.lost ->> 'number' AS INTEGER), x.visit_at)",
          "coalesce(CAST(x.lost ->> 'until' AS INTEGER), x.visit_until)",
          "CASE WHEN x.state IN(5, 6) THEN x.seen ELSE x.replies END") ","
    ASKED("x.visit_at", "x.visit_until", "x.replies")
    " FROM (SELECT r.ticket, r.due_at,"
    "  CASE WHEN r.state = 'withdrawn' THEN 0 WHEN r.state = 'refused' THEN 8"
    "   WHEN r.state IN('done', 'confirmed') THEN 7 WHEN r.passed = 'finished' THEN 6 ELSE 5 END AS state,"
    "  CASE WHEN r.passed = 'finished' OR (r.state = 'filed' AND r.passed = '') THEN 0 ELSE r.agreed_at END AS visit_at,"
    "  CASE WHEN r.passed = 'finished' OR (r.state = 'filed' AND r.passed = '') THEN 0 ELSE r.agreed_until END AS visit_until,"
    "  (SELECT count(*) FROM ticket_event e WHERE e.ticket = r.ticket AND e.kind = 'reply') AS replies,"
    "  coalesce((SELECT CAST(s.body AS INTEGER) FROM stage s WHERE s.tbl = 'seen_reply' AND s.key = r.ticket), 0) AS seen,"
    "  (SELECT o.body FROM notification n JOIN ticket_event e ON e.ticket = n.ref AND e.kind = 'agree'"
    "   JOIN op o ON o.n = e.turn / 1024 WHERE n.topic = 'resident' AND n.ref = r.ticket AND n.state = 'queued'"
    "   AND n.template LIKE 'visit_off%' ORDER BY e.turn DESC LIMIT 1) AS lost"
    "  FROM request r WHERE " IS_HUB ") AS x WHERE x.ticket <> '' ON CONFLICT DO NOTHING;"
    "DELETE FROM stage WHERE tbl = 'seen_reply';"
    "DELETE FROM staff_item WHERE kind IN('changed', 'promoted', 'relocated');"
    "DROP TABLE heard;";
/* clang-format on */
