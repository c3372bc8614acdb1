/* Chooses and runs pg_dump and pg_restore. A dump needs tools at least as new as those that made
 * it, so those of the server's own major version come first. A function that returns an int gives
 * 0, or the exit status after it has printed a sentence. */
#ifndef CTL_BACKUPS_POSTGRES_TOOLS_H
#define CTL_BACKUPS_POSTGRES_TOOLS_H

#include "base/options.h"

struct health;

/* Runs pg_dump, and gives the file its name only after pg_restore has read all of it. */
int ctl_postgres_dump(const struct program *program, const char *db, const char *target);
/* Restores the dump in one transaction. */
int ctl_postgres_load(const struct program *program, const char *db, const char *dump);
/* Adds one finding about the tools, if the database is on PostgreSQL. */
void ctl_postgres_check_tools(struct health *health);

#endif
