#include "core/migrations/migrations.h"

const char format_13_escalation[] =
    /* features/escalation/reach.h. Both tables are replicated to their station. */
    "CREATE TABLE reach("
    "  key TEXT PRIMARY KEY," /* TOPIC/REF */
    "  state TEXT NOT NULL,"
    "  names_zh TEXT NOT NULL, names_en TEXT NOT NULL,"
    "  at INTEGER NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX reach_at ON reach(at);"
    "CREATE TABLE reach_ways("
    "  station TEXT PRIMARY KEY,"
    "  is_always INTEGER NOT NULL, can_call INTEGER NOT NULL, can_text INTEGER NOT NULL,"
    "  members TEXT NOT NULL"
    ") STRICT, WITHOUT ROWID;"

    /* The remaining tables are the hub's notes of what it has told staff. No rebuild derives them.
       features/escalation/ladder.h: */
    "CREATE TABLE ladder("
    "  topic TEXT NOT NULL, ref TEXT NOT NULL,"
    "  state INTEGER NOT NULL," /* enum incident_state, as staff were last told */
    "  began_at INTEGER NOT NULL,"
    "  round INTEGER NOT NULL,"
    "  next_at INTEGER NOT NULL,"        /* of the next round; 0: there is none */
    "  has_lapsed INTEGER NOT NULL,"     /* a taking by link was not confirmed */
    "  has_neighbours INTEGER NOT NULL," /* they have been told */
    "  written_at INTEGER NOT NULL,"
    "  PRIMARY KEY(topic, ref)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX ladder_next ON ladder(next_at);"
    "CREATE INDEX ladder_written ON ladder(written_at);"

    /* features/escalation/care_alert.h: the residents whose alert has been seen. */
    "CREATE TABLE care_alert("
    "  person TEXT PRIMARY KEY,"
    "  station TEXT NOT NULL,"
    "  at INTEGER NOT NULL,"
    "  is_attended INTEGER NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX care_alert_station ON care_alert(station);"

    /* features/escalation/news.h: what waits for the next bundle. */
    "CREATE TABLE staff_news("
    "  station TEXT NOT NULL,"
    "  kind INTEGER NOT NULL," /* enum news_kind */
    "  ref TEXT NOT NULL,"     /* a ticket's number, or KIOSK/TROUBLE */
    "  at INTEGER NOT NULL,"
    "  PRIMARY KEY(station, kind, ref)"
    ") STRICT, WITHOUT ROWID;"

    /* features/escalation/watch.h: the troubles of kiosks that staff have been told of. */
    "CREATE TABLE kiosk_trouble("
    "  ref TEXT PRIMARY KEY," /* KIOSK/TROUBLE */
    "  told_at INTEGER NOT NULL,"
    "  is_present INTEGER NOT NULL,"
    "  heard_at INTEGER NOT NULL" /* the kiosk's last contact */
    ") STRICT, WITHOUT ROWID;";
