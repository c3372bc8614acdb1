/* Functions that only a store on PostgreSQL needs. They return no status, because errors are
 * remembered in the db handle. */
#ifndef CORE_STORE_DATABASE_STORE_POSTGRES_H
#define CORE_STORE_DATABASE_STORE_POSTGRES_H

#include "lib/db/db.h"

enum {
    /* A new PostgreSQL database starts with the tables of this schema version (format). Later
     * migrations run on both SQLite and PostgreSQL. */
    POSTGRES_FIRST_FORMAT = 20,
    /* stored in place of the schema version once `yizhanctl migrate` has moved the data to another
     * database */
    POSTGRES_FORMAT_MOVED = -1,
};

/* The key in the table meta for the PostgreSQL timeline of the primary server. Earlier releases
 * recorded it only for asynchronous replication. */
#define META_TIMELINE "lone_timeline"

int store_postgres_read_format(struct db *db);
void store_postgres_write_format(struct db *db, int format);
/* Creates the tables and indexes that the SQLite database `model` has. */
void store_postgres_create_like(struct db *db, struct db *model);

/* Lets the role DATABASE_report read the report views, if the role exists. */
void store_postgres_grant_reports(struct db *db);
/* Records which PostgreSQL server is the primary, and returns true if a standby has taken over
 * since the last call. The last commits may then be lost, because nothing tells whether the standby
 * was synchronous. The record may be among them, so if it is missing, any past takeover gives true.
 * To avoid a false alarm, the transaction that creates the tables writes the first record. */
bool store_postgres_note_server(struct db *db);

#endif
