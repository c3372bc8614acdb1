#include "core/migrations/migrations.h"

/* What the figures of past months need to know. Only the hub fills these tables, and the statements
 * here fill them from the ops that it has stored so far. */
const char format_12_figures[] =
    /* The due time that a request was given when it was filed. Nothing ever moves it. */
    "CREATE TABLE request_promise("
    "  op INTEGER PRIMARY KEY," /* as in table request */
    "  kiosk TEXT NOT NULL,"
    "  due_at INTEGER NOT NULL"
    ") STRICT;"
    "INSERT INTO request_promise(op, kiosk, due_at)"
    " SELECT r.op, r.kiosk, coalesce(o.data ->> 'due_at', 0) FROM request r JOIN op o ON o.n = r.op"
    " WHERE EXISTS(SELECT 1 FROM meta WHERE key = 'role' AND value = 'hub');"
    "CREATE INDEX request_promise_due ON request_promise(kiosk, due_at);"
    "CREATE INDEX ticket_event_done ON ticket_event(at) WHERE kind = 'done';"

    /* One row for each load that added, changed or removed an object by which figures select their
       rows (features/stats/indicators/subjects.h). */
    "CREATE TABLE content_version("
    "  kind TEXT NOT NULL,"
    "  id TEXT NOT NULL,"
    "  op INTEGER NOT NULL," /* the load */
    "  at INTEGER NOT NULL,"
    "  facts TEXT," /* a JSON object; NULL: the load removed the object */
    "  PRIMARY KEY(kind, id, op)"
    ") STRICT, WITHOUT ROWID;"
    "WITH loads AS MATERIALIZED"
    "  (SELECT n, judged_at FROM op WHERE kind = 'publish' AND code = 'accepted'),"
    " seen AS MATERIALIZED (SELECT n, kind, id, json_object("
    "   'station', body ->> 'station', 'category', body ->> 'category', 'grid', body ->> 'grid',"
    "   'zh', body ->> '$.name.zh', 'en', body ->> '$.name.en',"
    "   'confidential', body ->> 'confidential', 'of', body -> 'of', 'series', body -> 'series')"
    "  AS facts FROM (SELECT n, e.value ->> 0 AS kind, e.value ->> 1 AS id, e.value -> 2 AS body"
    "   FROM loads JOIN op USING(n), json_each(op.body, '$.objects') e)"
    "  WHERE kind IN('request', 'jot', 'series', 'room', 'occasion', 'lendable', 'supply', 'wall',"
    "   'figure'))"
    " INSERT INTO content_version(kind, id, op, at, facts)"
    " SELECT kind, id, n, judged_at, facts FROM (SELECT kind, id, n, judged_at, facts,"
    "  lag(facts) OVER (PARTITION BY kind, id ORDER BY n) AS earlier"
    "  FROM (SELECT DISTINCT kind, id FROM seen) JOIN loads LEFT JOIN seen USING(kind, id, n))"
    " WHERE facts IS NOT earlier ON CONFLICT DO NOTHING;";
