#include "core/store/schema.h"

#include <stdio.h>

int schema_version_latest(void)
{
    return migrations_len;
}

int schema_version_of(struct db *db)
{
    return (int)db_int(db, 0, "PRAGMA user_version", "");
}

static bool is_ours(struct db *db)
{
    return db_int(db, 0, "PRAGMA application_id", "") == SCHEMA_APPLICATION_ID;
}

static void migrate_one(struct db *db, int from)
{
    char version[64];
    snprintf(version, sizeof version, "PRAGMA user_version=%d", from + 1);
    if (from == 0) {
        char ours[64];
        snprintf(ours, sizeof ours, "PRAGMA application_id=%d", SCHEMA_APPLICATION_ID);
        db_script(db, ours);
    }
    for (int part = 0; part < MIGRATION_PARTS_MAX && migrations[from][part] != NULL; part++) {
        db_script(db, migrations[from][part]);
    }
    db_script(db, version);
}

void schema_migrate(struct db *db)
{
    int version = schema_version_of(db);
    if (version >= schema_version_latest()) {
        return;
    }
    for (; version < schema_version_latest(); version++) {
        migrate_one(db, version);
    }
    db_script(db, report_views);
    db_script(db, report_access_view);
    /* A terminal passed over the rows of tables it did not know, and the hub sends no row twice: it
     * takes everything anew. */
    db_script(db, "DELETE FROM meta WHERE key IN('cursor_run','cursor_seq')");
}

enum status schema_check(struct db *db, char *why, size_t why_size)
{
    int version = schema_version_of(db);
    bool is_empty = db_int(db, 0, "SELECT count(*) FROM sqlite_schema", "") == 0;
    if (db_status(db) == OK && !is_empty && !is_ours(db)) {
        snprintf(why, why_size, "the file is another program's database");
        return ERR_VERSION;
    }
    if (version > schema_version_latest()) {
        snprintf(why, why_size,
                 "the database has version %d; this program knows up to %d: use a newer program",
                 version, schema_version_latest());
        return ERR_VERSION;
    }
    if (db_status(db) != OK) {
        snprintf(why, why_size, "the database cannot be read: %s", status_text(db_status(db)));
    }
    return db_status(db);
}
