#include "core/store/database/store_postgres.h"

#include "lib/postgres/postgres.h"

int store_postgres_read_format(struct db *db)
{
    return (int)db_int(db, 0, "SELECT format FROM database_state", "");
}

void store_postgres_write_format(struct db *db, int format)
{
    db_run(db, "UPDATE database_state SET format = ?1", "i", (int64_t)format);
}

void store_postgres_create_like(struct db *db, struct db *model)
{
    struct query *query = db_query(model,
                                   "SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL"
                                   " ORDER BY type <> 'table', sql LIKE '%REFERENCES%', name",
                                   "");
    while (query_next(query)) {
        db_script(db, query_text(query, 0));
    }
}

void store_postgres_grant_reports(struct db *db)
{
    struct query *query =
        db_query(db,
                 "SELECT format('GRANT USAGE ON SCHEMA %1$I TO %2$I; GRANT SELECT ON %3$s TO %2$I',"
                 " ?1, rolname, string_agg(quote_ident(viewname), ', ')) FROM pg_roles, pg_views"
                 " WHERE rolname = current_database() || '_report' AND schemaname = ?1"
                 " AND viewname LIKE 'report%' GROUP BY rolname",
                 "s", POSTGRES_SCHEMA);
    while (query_next(query)) {
        db_script(db, query_text(query, 0));
    }
}

/* SQL for the server's timeline id, which begins the names of its WAL files. Every promotion of a
 * standby begins a new timeline. */
#define TIMELINE "left(pg_walfile_name(pg_current_wal_lsn()), 8)"

bool store_postgres_note_server(struct db *db)
{
    bool has_changed =
        db_int(db, 0,
               "SELECT 1 WHERE coalesce((SELECT value FROM meta WHERE key = '" META_TIMELINE
               "'), '00000001') <> " TIMELINE,
               "") != 0;
    db_script(db, "DELETE FROM meta WHERE key = '" META_TIMELINE "';"
                  "INSERT INTO meta(key, value) SELECT '" META_TIMELINE "', " TIMELINE);
    return has_changed;
}
