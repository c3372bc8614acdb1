/* recovery: makes the code to which backups seal the hub's keys. */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/file.h"
#include "core/crypto/env_real.h"
#include "core/store/disk/location.h"
#include "ctl/backups/backup.h"
#include "ctl/common/ctl.h"
#include "ctl/common/sealed.h"
#include "ctl/machine/hub_service.h"
#include "lib/printer/escpos.h"

enum { DB, KEY, ANEW, PRINTER, LEN };

static const struct program_option options[LEN] = {
    [DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
    [KEY] = {"--key", "FILE", "the hub's key file (default: PATH.key)", OPTION_OPTIONAL},
    [ANEW] = {"--anew", NULL, "replace the code and the backup key, and back up at once",
              OPTION_OPTIONAL},
    [PRINTER] = {"--printer", "URI", "also print the code on this printer", OPTION_OPTIONAL},
};
static const struct program program = {
    .name = "yizhanctl recovery",
    .translate = ctl_translate,
    .purpose = "Creates a recovery code and shows it once; write it down. Later backups include "
               "the hub's keys,\n"
               "encrypted so that only this code opens them. PATH.recovery holds its public key "
               "and the backup keys.",
    .options = options,
    .options_len = LEN,
};

/* In the printer's own letters, 32 to a line. */
static int print_slip(const char *uri, const char *code, instant now)
{
    enum { HALF = RECOVERY_CODE_SIZE / 2, SLIP_MAX = 1024 };
    static const struct escpos_end end = {.feeds = true, .cuts = true};
    char made[CTL_TIME_SIZE];
    struct buf slip = {0};
    ctl_format_time(now, made);
    buf_reserve(&slip, SLIP_MAX);
    escpos_put_start(&slip);
    buf_printf(&slip,
               "YIZHAN RECOVERY CODE\n%.10s\n\n  %.*s\n  %s\n\nIt opens the hub's backups.\n"
               "Lock it up, away from them.\nThis paper fades: copy it in ink.\n\n"
               "yizhanctl restore FILE\n  --db PATH --recovery -\n",
               made, HALF, code, code + HALF);
    escpos_put_end(&slip, &end);
    int exit_status = ctl_print_page(&program, uri, &slip);
    buf_wipe(&slip);
    return exit_status;
}

/* Makes a code, and writes the lock that follows the one at `path` to the file `fresh`. */
static int write_next_lock(const struct hub_place *place, const struct env *env, const char *path,
                           const char *fresh, char code[RECOVERY_CODE_SIZE])
{
    char text[RECOVERY_LOCK_SIZE];
    struct recovery recovery;
    struct recovery_lock lock;
    if (recovery_read_lock(path, &lock) == ERR_IO) {
        return ctl_fail(place->program,
                        "%s cannot be read, and earlier backups need the keys in it: run this "
                        "command as root, or move the file away if it is damaged",
                        path);
    }
    recovery_make_code(env, code, &recovery);
    recovery_renew_lock(env, &recovery, &lock);
    recovery_format_lock(&lock, text);
    int exit_status = place_write_file(place, fresh, text);
    keys_wipe(&recovery, sizeof recovery);
    keys_wipe(&lock, sizeof lock);
    keys_wipe(text, sizeof text);
    return exit_status;
}

/* A code counts only once somebody has it: an earlier one stays until then. */
int ctl_make_recovery_code(const struct hub_place *place, const struct env *env, const char *path,
                           const char *uri)
{
    char code[RECOVERY_CODE_SIZE], fresh[PATH_MAX];
    place_name_file(fresh, path, ".new");
    int exit_status = write_next_lock(place, env, path, fresh, code);
    if (exit_status == EXIT_SUCCESS && uri != NULL) {
        exit_status = print_slip(uri, code, env->wall(env->ctx));
    }
    if (exit_status == EXIT_SUCCESS && (printf("%s\n", code) < 0 || fflush(stdout) != 0)) {
        exit_status = ctl_fail(
            place->program, "the code cannot be shown, so none was created: run this command where "
                            "you can read its output");
    }
    if (exit_status == EXIT_SUCCESS && file_move(fresh, path) != OK) {
        exit_status = ctl_fail(place->program,
                               "%s cannot be written, so this code is not valid: check the disk "
                               "and create another code",
                               path);
    }
    unlink(fresh);
    keys_wipe(code, sizeof code);
    return exit_status;
}

/* Until there is a backup under the new code, the kiosks' copy opens only with the earlier one. */
static int back_up_at_once(const char *db, const char *given_key, const char *path)
{
    char key[PATH_MAX];
    struct arena arena = {0};
    struct hub_service service;
    bool is_found = hub_service_find(db, given_key, &arena, &service) == OK;
    place_find_key(key, db, is_found && service.conf_path != NULL ? service.key : given_key);
    ctl_tell("%s: this code is not shown again: write it down, and lock it away separately from "
             "the backups. The earlier code opens no backup that is made from now on\n",
             program.name);
    if (location_is_postgres(db)) {
        ctl_tell("%s: copy %s to every other hub of this database, which would otherwise go on "
                 "using the earlier code\n",
                 program.name, path);
    }
    /* A backup that is under way has the earlier key, so the unit is restarted. */
    bool is_done = service.has_systemd
                       ? hub_service_control(&service, "restart", UNIT_BACKUP)
                       : backup_renew_kiosks_copy(&(struct hub_place){&program, db, key}) == 0;
    arena_fini(&arena);
    if (!is_done) {
        return ctl_fail(&program, "the new code is valid, but the backup has failed: keep the "
                                  "earlier code too, and run yizhanctl doctor");
    }
    if (!service.has_systemd) {
        ctl_tell("%s: now make a backup in your usual place: yizhanctl backup FILE\n",
                 program.name);
    }
    return EXIT_SUCCESS;
}

int ctl_recovery(int argc, char **argv)
{
    const char *values[LEN] = {NULL};
    const char *arguments[1];
    char path[PATH_MAX];
    struct env env;
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    int exit_status = ctl_check_path(&program, values[DB]);
    if (exit_status != EXIT_SUCCESS) {
        return exit_status;
    }
    if (!ctl_has_database(values[DB])) {
        return ctl_fail(&program, "there is no database at %s: start the hub once", values[DB]);
    }
    place_name_file(path, values[DB], ".recovery");
    if (access(path, F_OK) == 0 && values[ANEW] == NULL) {
        return ctl_fail(&program,
                        "this hub already has a recovery code, which cannot be shown again; if "
                        "it is lost, use --anew to create another for future backups");
    }
    if (env_real_init(&env) != OK) {
        return ctl_fail(&program, "the crypto library cannot be initialised");
    }
    exit_status = ctl_make_recovery_code(&(struct hub_place){.program = &program, .db = values[DB]},
                                         &env, path, values[PRINTER]);
    if (exit_status == EXIT_SUCCESS && values[ANEW] != NULL) {
        return back_up_at_once(values[DB], values[KEY], path);
    }
    if (exit_status == EXIT_SUCCESS) {
        ctl_tell("%s: this code is not shown again: write it down, lock it away separately from "
                 "the backups, and make a backup now\n",
                 program.name);
    }
    return exit_status;
}
