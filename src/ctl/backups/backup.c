/* backup. */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "core/fleet/safekeeping.h"
#include "core/store/disk/location.h"
#include "core/store/records/gauges.h"
#include "core/store/repair/examine.h"
#include "ctl/backups/postgres_tools.h"
#include "ctl/common/ctl.h"
#include "ctl/common/sealed.h"
#include "service/registry/features.h"

/* For status and /metrics. The copy is good without it. */
static void note_backup(const struct hub_place *place, const struct env *env, bool has_keys)
{
    char why[CTL_WHY_SIZE] = "";
    instant now = env->wall(env->ctx);
    struct store *store = NULL;
    struct store_options options = {.mechanisms = mechanisms,
                                    .path = place->db,
                                    .role = STORE_HUB,
                                    .access = STORE_READ_WRITE,
                                    .env = env,
                                    .leaves_log = true,
                                    .older = STORE_OLDER_STAYS};
    if (store_open(&options, &store, why, sizeof why) != OK ||
        backup_note_keys(store, now, has_keys) != OK || gauges_note_backup(store, now) != OK) {
        ctl_tell(
            "%s: warning: %s cannot be written, so yizhanctl status will not show this backup\n",
            place->program->name, place->db);
    }
    store_close(store);
}

/* A copy of a damaged database would in time displace the good backups. */
static int write_backup(const struct hub_place *place, struct ctl *ctl, const char *target,
                        bool is_forced)
{
    char why[DAMAGE_ADVICE_SIZE] = "", reason[DAMAGE_REASON_SIZE] = "";
    if (!is_forced && examine_and_note(ctl->store, reason) == ERR_PARSE) {
        damage_advise(place->db, reason, why, sizeof why);
        return ctl_fail(place->program, "no backup was made: %s", why);
    }
    if (location_is_postgres(place->db)) {
        if (ctl_postgres_dump(place->program, place->db, target) != EXIT_SUCCESS) {
            return EXIT_FAILED;
        }
    } else if (store_backup(ctl->store, target, why, sizeof why) != OK) {
        return ctl_fail(place->program, "%s", why);
    }
    ctl_say("%s is %s copy of %s\n", target, is_forced ? "an unchecked" : "a checked", place->db);
    int exit_status = sealed_write(place, ctl, target);
    char keys[PATH_MAX];
    place_name_file(keys, target, ".key.sealed");
    note_backup(place, &ctl->env, exit_status == EXIT_SUCCESS && access(keys, F_OK) == 0);
    return exit_status;
}

int ctl_backup(int argc, char **argv)
{
    enum { DB, KEY, FORCE, LEN };
    static const struct program_option options[LEN] = {
        [DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
        [KEY] = {"--key", "FILE", "the hub's key file (default: PATH.key)", OPTION_OPTIONAL},
        [FORCE] = {"--force", NULL, "copy the database even if some rows are damaged",
                   OPTION_OPTIONAL},
    };
    static const struct program program = {
        .name = "yizhanctl backup",
        .translate = ctl_translate,
        .purpose =
            "Writes a copy of the database to FILE and verifies it. If a recovery code exists "
            "(see\n"
            "yizhanctl recovery), also writes the hub's encrypted keys to FILE.key.sealed.",
        .options = options,
        .options_len = LEN,
        .arguments = "FILE",
        .arguments_min = 1,
        .arguments_max = 1};
    const char *values[LEN] = {NULL};
    const char *arguments[2];
    char beside[PATH_MAX];
    struct ctl ctl = {0};
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    place_name_file(beside, values[DB], ".key");
    struct hub_place place = {&program, values[DB], values[KEY] != NULL ? values[KEY] : beside};
    int exit_status = ctl_open(&ctl, &program, values[DB], CTL_AS_IT_IS, STORE_READ_ONLY);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = write_backup(&place, &ctl, arguments[0], values[FORCE] != NULL);
    }
    ctl_close(&ctl);
    return exit_status;
}
