/* The schema as numbered migrations, never edited after release, and the report views. */
#ifndef CORE_STORE_DATABASE_SCHEMA_H
#define CORE_STORE_DATABASE_SCHEMA_H

#include "base/status.h"
#include "core/migrations/migrations.h"
#include "lib/sqlite/db.h"

/* PRAGMA application_id of every Yizhan database: "YIZH". */
enum { SCHEMA_APPLICATION_ID = 0x59495a48 };

int schema_version_latest(void);
int schema_version_of(struct db *db);
/* ERR_VERSION: newer than this program, or somebody else's database. */
enum status schema_check(struct db *db, char *why, size_t why_size) MUST_CHECK;
/* Brings an empty or older database to the latest version, within the caller's transaction; errors
 * stick in db. */
void schema_migrate(struct db *db);
/* Returns a SQLite database in memory with the empty tables of that version. */
struct db *schema_open_model(int version);

#endif
