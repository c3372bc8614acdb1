#include "core/migrations/migrations.h"

const char format_58_tellings[] =
    /* Each try of staff to tell a ticket's holder her news (core/store/records/heard.h). */
    "CREATE TABLE telling("
    "  ticket TEXT NOT NULL,"
    "  op INTEGER NOT NULL,"
    "  at INTEGER NOT NULL,"
    "  member TEXT NOT NULL,"
    "  result TEXT NOT NULL,"
    "  is_counted INTEGER NOT NULL," /* It is one of holder_terms.tries. */
    "  PRIMARY KEY(ticket, op)"
    ") STRICT, WITHOUT ROWID;"
    "INSERT INTO telling(ticket, op, at, member, result, is_counted)"
    " SELECT o.ticket, o.n, o.judged_at, o.body ->> 'by', o.body ->> 'note',"
    " CASE WHEN (o.body ->> 'note') = 'unreached' THEN 1 ELSE 0 END"
    " FROM op o JOIN holder_terms h ON h.ticket = o.ticket"
    " WHERE o.kind = 'tell' AND o.code = 'accepted' AND (o.body ->> 'by') <> 'hub';"
    /* The member to whom the call about a closed request was handed over. */
    "ALTER TABLE holder_terms ADD COLUMN caller TEXT NOT NULL DEFAULT '';";
