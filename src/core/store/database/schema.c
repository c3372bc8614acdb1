#include "core/store/database/schema.h"

#include <assert.h>
#include <stdio.h>

#include "core/store/database/store_postgres.h"
#include "lib/postgres/postgres.h"
#include "lib/sqlite/db.h"

int schema_version_latest(void)
{
    return migrations_len;
}

int schema_version_of(struct db *db)
{
    return postgres_is_engine_of(db) ? store_postgres_read_format(db)
                                     : (int)db_int(db, 0, "PRAGMA user_version", "");
}

/* On PostgreSQL the hub has a schema of its own, and other programs' tables do not matter. */
static bool is_another_programs(struct db *db)
{
    return !postgres_is_engine_of(db) &&
           db_int(db, 0, "SELECT count(*) FROM sqlite_schema", "") > 0 &&
           db_int(db, 0, "PRAGMA application_id", "") != SCHEMA_APPLICATION_ID;
}

/* Makes one step towards the format `wanted`, and returns the format that it has reached. */
static int migrate_one(struct db *db, int from, int wanted)
{
    char version[64];
    bool is_flat = from == 0 && wanted == schema_version_latest();
    int reached = is_flat ? wanted : from + 1;
    const char *const *parts = is_flat ? migrations_flat : migrations[from];
    snprintf(version, sizeof version, "PRAGMA user_version=%d", reached);
    if (from == 0) {
        char ours[64];
        snprintf(ours, sizeof ours, "PRAGMA application_id=%d", SCHEMA_APPLICATION_ID);
        db_script(db, ours);
    }
    for (int part = 0; (is_flat || part < MIGRATION_PARTS_MAX) && parts[part] != NULL; part++) {
        db_script(db, parts[part]);
    }
    if (postgres_is_engine_of(db)) {
        store_postgres_write_format(db, reached);
    } else {
        db_script(db, version);
    }
    return reached;
}

struct db *schema_open_model(int version)
{
    char why[256];
    struct db *model = NULL;
    enum status status = db_open(&(struct db_options){.path = ":memory:"}, &model, why, sizeof why);
    for (int from = 0; status == OK && from < version;) {
        from = migrate_one(model, from, version);
    }
    assert(status == OK && db_status(model) == OK);
    return model;
}

void schema_migrate(struct db *db)
{
    int version = schema_version_of(db);
    if (version >= schema_version_latest()) {
        return;
    }
    if (version == 0 && postgres_is_engine_of(db)) {
        version = POSTGRES_FIRST_FORMAT;
        struct db *model = schema_open_model(version);
        store_postgres_create_like(db, model);
        store_postgres_write_format(db, version);
        db_close(model);
    }
    while (version < schema_version_latest()) {
        version = migrate_one(db, version, schema_version_latest());
    }
    for (size_t i = 0; report_views[i] != NULL; i++) {
        db_script(db, report_views[i]);
    }
    /* A terminal passed over the rows of tables it did not know, and the hub sends no row twice: it
     * takes everything anew. */
    db_script(db, "DELETE FROM meta WHERE key IN('cursor_run','cursor_seq')");
}

enum status schema_check(struct db *db, char *why, size_t why_size)
{
    int version = schema_version_of(db);
    if (version == POSTGRES_FORMAT_MOVED && postgres_is_engine_of(db)) {
        snprintf(
            why, why_size,
            "yizhanctl migrate has moved the hub out of this database; give its new place with --db");
        return ERR_VERSION;
    }
    if (is_another_programs(db)) {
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
