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
/* WAS_AT is SQL that converts the column x.was, a Beijing time such as "2027-01-12 09:30", to Unix
 * seconds. PART reads one number from that text. YEAR counts years from March, so that a leap day
 * falls at the end of a year. */
#define PART(from, len) "CAST(substr(x.was, " #from ", " #len ") AS INTEGER)"
#define YEAR "(" PART(1, 4) " - CASE WHEN " PART(6, 2) " < 3 THEN 1 ELSE 0 END)"
#define WAS_AT                                                                                     \
    "((" YEAR " * 365 + " YEAR " / 4 - " YEAR " / 100 + " YEAR                                     \
    " / 400 + (153 * ((" PART(6, 2) " + 9) % 12) + 2) / 5 + " PART(                                \
        9, 2) " - 719469) * 86400 + " PART(12, 2) " * 3600 + " PART(15, 2) " * 60 - 28800)"
/* BOOKED and ASKED are SQL that builds the facts of a booking and of a request as one text, in the
 * space-separated format of terms_write() in core/domain/terms.c. */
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

/* The SQL string below exceeds the 4095 characters that standard C guarantees for a literal. GCC
 * and Clang accept it, so the warning is turned off. */
#pragma GCC diagnostic ignored "-Woverlength-strings"

/* clang-format off */
/* Migrates the database to format 56. It adds the tables in which the hub records, for each ticket,
 * the facts that the resident was last told and the current facts (core/store/records/heard.h). */
const char format_56_news[] =
    "CREATE TABLE holder_terms("
    "  ticket TEXT PRIMARY KEY,"
    "  printed TEXT NOT NULL," /* the facts printed on the resident's paper slip */
    "  known TEXT NOT NULL,"
    "  truth TEXT NOT NULL,"
    /* the value of `known` before the last text message, restored if that is not delivered */
    "  before_text TEXT NOT NULL DEFAULT '',"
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
    /* Adds a row for each booking that ended at most a week ago or is still to come. The resident
     * is assumed to know the current facts, except for changes that the table staff_item lists as
     * still to be announced. An unannounced change of the end time is represented by making the
     * known length 60 seconds longer than the true one. */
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
    /* Adds a row for each request. Unread replies stay unread, but staff are not asked to phone the
     * resident about them. If a text message about a cancelled visit is still queued, the old visit
     * is stored as the one that the resident knows. The cancellation then still counts as news, and
     * the message is sent. */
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
