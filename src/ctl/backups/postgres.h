/* The PostgreSQL side of the commands backup, restore and migrate. A function that returns an int
 * gives 0, or else prints an error message and gives the exit status. */
#ifndef CTL_BACKUPS_POSTGRES_H
#define CTL_BACKUPS_POSTGRES_H

#include "base/options.h"
#include "lib/db/db.h"
#include "lib/postgres/lease.h"

/* Takes the database's lease, the lock that the leading hub holds, so that no hub can use the
 * database. The caller destroys *out in any case. */
int ctl_postgres_lease(const struct program *program, const char *db, struct lease **out);
/* Opens a database that holds no hub's data, and refuses any other. The caller closes *out in any
 * case. */
int ctl_postgres_open_empty(const struct program *program, const char *db,
                            const struct lease *lease, struct db **out);
/* Removes the hub's schema with everything in it. */
int ctl_postgres_drop(const struct program *program, const char *db);

bool ctl_postgres_is_dump(const char *path);

int ctl_migrate(int argc, char **argv);

#endif
