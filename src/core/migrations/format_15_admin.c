#include "core/migrations/migrations.h"

const char format_15_admin[] =
    /* Hub: an index of the ops that a manager's log lists (core/staff/audit.h). A rebuild leaves
     * it alone, because it records the station at which somebody worked at the time. */
    "CREATE TABLE audit("
    "  op INTEGER PRIMARY KEY,"
    "  at INTEGER NOT NULL,"
    "  station TEXT NOT NULL," /* '': it concerns all stations */
    "  member TEXT NOT NULL"   /* who acted; '': the hub's operator */
    ") STRICT;"
    "INSERT INTO audit(op, at, station, member)"
    " SELECT o.n, o.judged_at, coalesce("
    "  (SELECT nullif(station, '') FROM member WHERE id = coalesce(o.body ->> 'by', o.helper)),"
    "  nullif(o.body ->> 'station', 'all'),"
    "  (SELECT k.station FROM ticket t JOIN kiosk k ON k.id = t.kiosk WHERE t.number = o.ticket),"
    "  (SELECT station FROM resident WHERE id = o.body ->> 'person'),"
    "  (SELECT station FROM offer WHERE id = o.body ->> 'op'), ''),"
    "  coalesce(o.body ->> 'by', o.helper, '')"
    " FROM op o WHERE o.code = 'accepted'"
    " AND o.kind IN('open', 'read', 'reprint', 'care_look', 'offer_look', 'loan_look')"
    " AND NOT EXISTS (SELECT 1 FROM meta WHERE key = 'role' AND value = 'kiosk');"
    "CREATE INDEX audit_station ON audit(station, at);"
    /* The manager who made an enrolment code; '': the operator, or it is not known. */
    "ALTER TABLE enrolment ADD COLUMN made_by TEXT NOT NULL DEFAULT '';"
    /* Hub: when each account got its badge and was last used; 0: that is not known. */
    "CREATE TABLE account_use("
    "  member TEXT NOT NULL PRIMARY KEY,"
    "  badge_at INTEGER NOT NULL,"
    "  used_at INTEGER NOT NULL"
    ") STRICT;"
    "INSERT INTO account_use(member, badge_at, used_at)"
    " SELECT member, 0, max(at) FROM audit WHERE member IN (SELECT id FROM member) GROUP BY member;";
