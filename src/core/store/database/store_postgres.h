/* What only a store on PostgreSQL needs. Errors stick in the db. */
#ifndef CORE_STORE_DATABASE_STORE_POSTGRES_H
#define CORE_STORE_DATABASE_STORE_POSTGRES_H

#include "lib/db/db.h"

enum {
    /* PostgreSQL starts from the tables of this format. Later migrations run on both engines. */
    POSTGRES_FIRST_FORMAT = 20,
    POSTGRES_FORMAT_MOVED = -1, /* yizhanctl migrate has taken the data elsewhere */
};

/* The timeline of the primary server. Earlier releases noted it only for an asynchronous one. */
#define META_TIMELINE "lone_timeline"

int store_postgres_read_format(struct db *db);
void store_postgres_write_format(struct db *db, int format);
/* Creates the tables and indexes that the SQLite database `model` has. */
void store_postgres_create_like(struct db *db, struct db *model);

/* Lets the role DATABASE_report read the report views, if the role exists. */
void store_postgres_grant_reports(struct db *db);
/* Records which server is the primary. Returns true if another one has taken over since the last
 * call. The last commits may then be lost: nothing tells whether the standby was synchronous.
 * A note can be lost too, so without one any promotion counts. The transaction that creates the
 * tables therefore makes the first note. */
bool store_postgres_note_server(struct db *db);

#endif
