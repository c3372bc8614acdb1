/* The schema as numbered migrations, never edited after release, and the report views. The SQL's
 * comments are the data dictionary. */
#ifndef STORE_SCHEMA_H
#define STORE_SCHEMA_H

#include "base/status.h"
#include "db/db.h"

/* PRAGMA application_id of every Yizhan database: "YIZH". */
enum { SCHEMA_APPLICATION_ID = 0x59495a48 };

int schema_version_latest(void);
int schema_version_of(struct db *db);
/* ERR_VERSION: newer than this program, or somebody else's database. */
enum status schema_check(struct db *db, char *why, size_t why_size) MUST_CHECK;
/* Brings an empty or older database to the latest version, within the caller's transaction; errors
 * stick in db. */
void schema_migrate(struct db *db);

/* views_sqlite.c: drops and creates the report views, whose dates are SQLite's own. */
void views_create(struct db *db);

/* migrations.c: what makes each format of the one before it, as scripts that are run in order until
 * a NULL. One that was released is never changed. */
enum { MIGRATION_PARTS_MAX = 16 };
extern const char *const migrations[][MIGRATION_PARTS_MAX];
extern const int migrations_len;

/* Whose a row of content is: a station's id, '' for all; NULL for stations and pictures, and of
 * recordings whose the first is that names one. An index
 * has it, so it never changes. */
#define CONTENT_STATION_SQL                                                                         \
    "CASE WHEN instr(body, '\"station\":\"') THEN substr(body, instr(body, '\"station\":\"') + 11," \
    " instr(substr(body, instr(body, '\"station\":\"') + 11), '\"') - 1) END"

#endif
