/* A database of an older format, upgraded by a process that is killed at each step; without room;
 * while a hub runs. The databases are those that the releases left behind. */
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/file.h"
#include "base/lock.h"
#include "core/store/database/schema.h"
#include "lib/sqlite/db.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "support/sampling.h"
#include "support/world.h"

/* ---- calls that change files, SQLite's too: a process is killed right before the n-th ---- */

enum { WRITES_A_STEP = 100 };

static long steps_left; /* 0: nobody is killed */
static ino_t synced;    /* the file that was synced last and not written since */

static void step(bool is_write)
{
    static int run;
    run = is_write ? run + 1 : 0;
    if (steps_left > 0 && run % WRITES_A_STEP <= 1 && --steps_left == 0) {
        kill(getpid(), SIGKILL);
    }
}

static ino_t file_of(int fd)
{
    struct stat info;
    return fstat(fd, &info) == 0 ? info.st_ino : 0;
}

ssize_t pwrite64(int fd, const void *bytes, size_t len, off64_t at)
{
    step(true);
    synced = file_of(fd) == synced ? 0 : synced;
    return syscall(SYS_pwrite64, fd, bytes, len, at);
}

int fsync(int fd)
{
    step(false);
    synced = file_of(fd);
    return (int)syscall(SYS_fsync, fd);
}

int fdatasync(int fd)
{
    step(false);
    return (int)syscall(SYS_fdatasync, fd);
}

int unlink(const char *path)
{
    step(false);
    return (int)syscall(SYS_unlinkat, AT_FDCWD, path, 0);
}

int rename(const char *from, const char *to)
{
    struct stat info;
    step(false);
    /* A power cut could leave the new name on an empty file. */
    CHECK(stat(from, &info) == 0 && info.st_ino == synced);
    return (int)syscall(SYS_renameat2, AT_FDCWD, from, AT_FDCWD, to, 0);
}

/* ---- the place ---- */

static const char first_release[] = "6ec1134";
static const char second_release[] = "9652cf89";
static const char third_release[] = "78d5200c";
static const char fourth_release[] = "110ee341";
static const char fifth_release[] = "8f451ba1";
static const char sixth_release[] = "980583e1";
static const char seventh_release[] = "bcb53ca8";
static const char eighth_release[] = "e2723c1e";
static const char ninth_release[] = "eb97a5e2";

struct place {
    char folder[FOLDER_SIZE];
    char path[300], copy[320];
    int format; /* of the file as it was put there */
    enum store_role role;
    struct test_clock clock;
    struct env env;
};

static int64_t number_in(const char *path, const char *sql)
{
    struct db_options options = {.path = path, .is_read_only = true, .synchronous = 2};
    struct db *db = NULL;
    char why[256] = "";
    if (db_open(&options, &db, why, sizeof why) != OK) {
        fprintf(stderr, "%s\n", why);
        return -1;
    }
    int64_t number = db_int(db, -1, sql, "");
    db_close(db);
    return number;
}

static void place_make(struct place *place, const char *release, enum store_role role)
{
    struct arena arena = {0};
    char *bytes = NULL;
    size_t len = 0;
    *place = (struct place){.role = role, .clock = {.wall = TEST_NOW, .random = 3}};
    place->env = fixture_env(&place->clock);
    folder_make(place->folder);
    snprintf(place->path, sizeof place->path, "%s/x.db", place->folder);
    const char *kept = arena_printf(&arena, "%s/%s/%s", KEPT, release,
                                    role == STORE_HUB ? "hub.db" : "kiosk/kiosk.db");
    CHECK_INT(file_read(&arena, kept, 1 << 24, &bytes, &len), OK);
    CHECK_INT(file_replace(place->path, bytes, len, 0600), OK);
    arena_fini(&arena);
    place->format = (int)number_in(place->path, "PRAGMA user_version");
    snprintf(place->copy, sizeof place->copy, "%s.v%d", place->path, place->format);
}

/* False: the release has today's format, so opening its database neither copies nor upgrades it. */
static bool is_older(const struct place *place)
{
    return place->format < schema_version_latest();
}

static enum status place_open(const struct place *place, struct store **out, char why[512])
{
    struct store_options options = {
        .mechanisms = mechanisms, .path = place->path, .role = place->role, .env = &place->env};
    return store_open(&options, out, why, 512);
}

static const char ops[] = "SELECT count(*) * 1000 + sum(acked) FROM op";
static const char tickets[] =
    "SELECT (SELECT count(*) FROM booking) * 1000 + (SELECT count(*) FROM request)";
static const char boxes[] = "SELECT sum(length(box)) FROM envelope";

static void check_upgraded(const struct place *place, const int64_t before[3])
{
    char part[340];
    struct store *store = NULL;
    char why[512] = "";
    CHECK_INT(place_open(place, &store, why), OK);
    CHECK_STR(why, "");
    store_close(store);
    CHECK_INT(number_in(place->path, "PRAGMA user_version"), schema_version_latest());
    if (is_older(place)) {
        CHECK_INT(number_in(place->copy, "PRAGMA user_version"), place->format);
    } else {
        CHECK(access(place->copy, F_OK) != 0);
    }
    const char *both[] = {place->path, place->copy};
    for (size_t i = 0; i < (is_older(place) ? 2U : 1U); i++) {
        CHECK_INT(number_in(both[i], ops), before[0]);
        CHECK_INT(number_in(both[i], tickets), before[1]);
        CHECK_INT(number_in(both[i], boxes), before[2]);
    }
    CHECK_INT(
        number_in(place->path, "SELECT count(*) FROM ticket"),
        number_in(place->path,
                  "SELECT count(*) FROM op WHERE kind IN('book','file','lend','warden_report')"));
    snprintf(part, sizeof part, "%s.part", place->copy);
    CHECK(access(part, F_OK) != 0);
}

/* Kills the process at every stride-th step. Returns how many steps that covered. */
static int test_killed(const char *release, enum store_role role, int stride)
{
    bool is_done = false;
    int kills = 0;
    for (long n = 1; !is_done; n += stride) {
        struct place place;
        int status = 0;
        place_make(&place, release, role);
        int64_t before[3] = {number_in(place.path, ops), number_in(place.path, tickets),
                             number_in(place.path, boxes)};
        CHECK(before[0] > 0 && before[1] > 0 && before[2] > 0);
        if (is_older(&place)) {
            /* As a program before this one left it when it was cut off. */
            CHECK_INT(file_replace(place.copy, "half", 4, 0600), OK);
        }
        pid_t child = fork();
        if (child == 0) {
            struct store *store = NULL;
            char why[512];
            steps_left = n;
            enum status opened = place_open(&place, &store, why);
            store_close(store);
            _exit(opened == OK && check_failures == 0 ? 0 : 1);
        }
        CHECK_INT(waitpid(child, &status, 0), child);
        is_done = WIFEXITED(status);
        kills += !is_done;
        CHECK_INT(is_done ? WEXITSTATUS(status) : 0, 0);
        check_upgraded(&place, before);
        fixture_remove(place.folder);
    }
    return kills * stride;
}

/* An envelope whose day comes must not live on in a copy. */
static void test_copy_has_its_time(void)
{
    struct place place;
    struct store *store = NULL;
    char why[512];
    instant next = 0;
    place_make(&place, first_release, STORE_KIOSK);
    CHECK_INT(place_open(&place, &store, why), OK);
    CHECK_INT(store_run_due(store, TEST_NOW + 30 * DAY_S - 1, &next), OK);
    CHECK_INT(next, TEST_NOW + 30 * DAY_S);
    CHECK_INT(access(place.copy, F_OK), 0);
    CHECK_INT(store_run_due(store, next, &next), OK);
    CHECK(access(place.copy, F_OK) != 0);
    CHECK_INT(next, 0);
    store_close(store);
    fixture_remove(place.folder);
}

/* So that a copy needs more room than an upgrade. */
static void add_ballast(const char *path)
{
    struct db *db = NULL;
    char why[256];
    CHECK_INT(db_open(&(struct db_options){.path = path}, &db, why, sizeof why), OK);
    db_script(db, "INSERT INTO meta(key, value) VALUES('ballast', hex(zeroblob(1000000)))");
    CHECK_INT(db_status(db), OK);
    db_close(db);
}

static void test_no_room(void)
{
    struct rlimit before;
    signal(SIGXFSZ, SIG_IGN);
    CHECK_INT(getrlimit(RLIMIT_FSIZE, &before), 0);
    struct rlimit tight = {.rlim_cur = 1600 * 1024, .rlim_max = before.rlim_max};
    for (int role = STORE_HUB; role <= STORE_KIOSK; role++) {
        struct place place;
        struct store *store = NULL;
        char why[512] = "";
        place_make(&place, first_release, (enum store_role)role);
        add_ballast(place.path);
        CHECK_INT(setrlimit(RLIMIT_FSIZE, &tight), 0);
        enum status status = place_open(&place, &store, why);
        CHECK_INT(setrlimit(RLIMIT_FSIZE, &before), 0);
        /* Somebody can help a hub; a terminal goes on without a copy. */
        CHECK_INT(status == OK, role == STORE_KIOSK);
        CHECK(status == OK || strstr(why, "is as it was") != NULL);
        store_close(store);
        CHECK(access(place.copy, F_OK) != 0);
        CHECK_INT(number_in(place.path, "PRAGMA user_version"),
                  role == STORE_KIOSK ? schema_version_latest() : place.format);
        fixture_remove(place.folder);
    }
}

static void test_hub_runs(void)
{
    struct place place;
    struct store *store = NULL;
    char path[320];
    char why[512] = "";
    int lock = -1;
    place_make(&place, first_release, STORE_HUB);
    snprintf(path, sizeof path, "%s.lock", place.path);
    CHECK_INT(lock_take(path, &lock), OK);
    CHECK_INT(place_open(&place, &store, why), ERR_BUSY);
    CHECK(strstr(why, "a hub of an older release runs on it") != NULL);
    CHECK_INT(number_in(place.path, "PRAGMA user_version"), place.format);
    lock_release(lock);
    CHECK_INT(place_open(&place, &store, why), OK);
    store_close(store);
    fixture_remove(place.folder);
}

/* Calls of the other terminal came before this one knew their table. */
static void test_missed_rows(void)
{
    struct world world;
    char path[300];
    world_start(&world, 2);
    struct test_kiosk *caller = &world.kiosks[1];
    struct verdict verdict =
        world_do(caller->store, &caller->env, OP_CALL, "", ",\"screen\":\"home\"", PROOF_NONE);
    CHECK_INT(verdict.code, VERDICT_PROVISIONAL);
    world_settle(&world);
    CHECK_INT(world_int(world.kiosks[0].store, "SELECT count(*) FROM call"), 1);
    link_kiosk_stop(&world.kiosks[0]);
    snprintf(path, sizeof path, "%s/k0.db", world.folder);
    fixture_set_back(path);
    link_kiosk_start(&world.kiosks[0], world.folder, "k0.db", &world.clock, NULL);
    CHECK_INT(world_int(world.kiosks[0].store, "SELECT count(*) FROM call"), 0);
    world_settle(&world);
    CHECK_INT(world_int(world.kiosks[0].store, "SELECT count(*) FROM call"), 1);
    world_stop(&world);
}

int main(int argc, char **argv)
{
    int stride = argc > 1 && strcmp(argv[1], "--every-step") == 0 ? 1 : sampling_choose(19, 7);
    CHECK(test_killed(first_release, STORE_HUB, stride) > 20);
    CHECK(test_killed(first_release, STORE_KIOSK, stride) > 20);
    CHECK(test_killed(second_release, STORE_HUB, stride) > 0);
    CHECK(test_killed(second_release, STORE_KIOSK, stride) > 0);
    CHECK(test_killed(third_release, STORE_HUB, stride) > 0);
    CHECK(test_killed(third_release, STORE_KIOSK, stride) > 0);
    CHECK(test_killed(fourth_release, STORE_HUB, stride) > 0);
    CHECK(test_killed(fourth_release, STORE_KIOSK, stride) > 0);
    CHECK(test_killed(fifth_release, STORE_HUB, stride) > 0);
    CHECK(test_killed(fifth_release, STORE_KIOSK, stride) > 0);
    CHECK(test_killed(sixth_release, STORE_HUB, stride) > 0);
    CHECK(test_killed(sixth_release, STORE_KIOSK, stride) > 0);
    CHECK(test_killed(seventh_release, STORE_HUB, stride) > 0);
    CHECK(test_killed(seventh_release, STORE_KIOSK, stride) > 0);
    CHECK(test_killed(eighth_release, STORE_HUB, stride) > 0);
    CHECK(test_killed(eighth_release, STORE_KIOSK, stride) > 0);
    CHECK(test_killed(ninth_release, STORE_HUB, stride) > 0);
    CHECK(test_killed(ninth_release, STORE_KIOSK, stride) > 0);
    test_copy_has_its_time();
    test_no_room();
    test_hub_runs();
    test_missed_rows();
    return check_done();
}
