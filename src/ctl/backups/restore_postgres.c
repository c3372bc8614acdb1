/* yizhanctl restore for an empty PostgreSQL database. It replaces nothing, so it sets nothing
 * aside. */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "ctl/backups/postgres.h"
#include "ctl/backups/postgres_tools.h"
#include "ctl/backups/restoring.h"

/* Checks that the database holds no hub's data, and drops its empty schema, because pg_restore
 * creates the schema itself. */
static int make_room(const struct hub_place *place, const struct lease *lease)
{
    struct db *db = nullptr;
    int wrong = ctl_postgres_open_empty(place->program, place->db, lease, &db);
    db_close(db);
    return wrong != 0 ? wrong : ctl_postgres_drop(place->program, place->db);
}

static int load_and_check(struct restoring *r)
{
    int wrong = ctl_postgres_load(r->place.program, r->place.db, r->is_sealed ? r->fresh : r->copy);
    unlink(r->fresh);
    if (wrong != 0) {
        return wrong;
    }
    snprintf(r->fresh, sizeof r->fresh, "%s", r->place.db);
    wrong = restoring_check_fresh(r);
    if (wrong == 0 && r->has_others) {
        wrong = sealed_set_aside(&r->place, r->aside, false);
    }
    if (wrong != 0) {
        ctl_postgres_drop(r->place.program, r->place.db);
        return wrong;
    }
    ctl_say("%s is restored from %s\n", r->place.db, r->copy);
    return restoring_finish(r);
}

int restoring_run_on_postgres(struct restoring *r)
{
    struct lease *lease = nullptr;
    if (!restoring_has_dump(r)) {
        return ctl_fail(r->place.program,
                        "%s is not a backup of a hub on PostgreSQL; restore a SQLite backup to a "
                        "file, and then run yizhanctl migrate",
                        r->copy);
    }
    /* No later changes are replayed onto the backup, because there is no journal on this
     * machine. */
    r->is_old = true;
    char plain[PATH_MAX];
    place_name_file(plain, r->fresh, "");
    unlink(plain); /* left over from a restore that was killed */
    int wrong = r->is_sealed ? unseal_backup(&r->unsealing, r->copy, plain) : EXIT_SUCCESS;
    wrong = wrong != 0 ? wrong : ctl_postgres_lease(r->place.program, r->place.db, &lease);
    wrong = wrong != 0 ? wrong : make_room(&r->place, lease);
    wrong = wrong != 0 ? wrong : sealed_stage(&r->place, &r->sealed);
    wrong = wrong != 0 ? wrong : load_and_check(r);
    unlink(plain);
    lease_destroy(lease);
    return wrong;
}
