/* Chooses and runs pg_dump and pg_restore. Reading a dump needs tools at least as new as those that
 * made it, so the tools of the server's own major version are tried first. A function that returns
 * an int gives 0, or else prints an error message and gives the exit status. */
#ifndef CTL_BACKUPS_POSTGRES_TOOLS_H
#define CTL_BACKUPS_POSTGRES_TOOLS_H

#include "base/options.h"

struct health;

/* Runs pg_dump. The dump is renamed to `target` only after pg_restore has read all of it. */
int ctl_postgres_dump(const struct program *program, const char *db, const char *target);
/* Restores the dump in one transaction. */
int ctl_postgres_load(const struct program *program, const char *db, const char *dump);
/* Adds a health finding about pg_dump and pg_restore, if the database is on PostgreSQL. */
void ctl_postgres_check_tools(struct health *health);

#endif
