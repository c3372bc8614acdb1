/* What backup, restore and migrate do on PostgreSQL. A function that returns an int gives 0, or the
 * exit status after it has printed a sentence. */
#ifndef CTL_BACKUPS_POSTGRES_H
#define CTL_BACKUPS_POSTGRES_H

#include "base/options.h"
#include "lib/db/db.h"
#include "lib/postgres/lease.h"

/* Keeps every hub away from the database. The caller destroys *out in any case. */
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
