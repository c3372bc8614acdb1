/* Benchmarks the staff web page of a whole street's hub (street.h) while hundreds of browser pages
 * are open: how long pages and searches take (office.py), how long kiosks wait meanwhile (pacer.h),
 * and the hub's memory. */
#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "base/arena.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/env_real.h"
#include "core/store/ops/fleet.h"
#include "hub/process.h"
#include "hub/web/sessions/session.h"
#include "lib/sqlite/db.h"
#include "service/engine/data.h"

#include "pacer.h"
#include "server.h"
#include "street.h"

/* SYNCS_PER_OP has no factor in common with the number of stations, so that the stations take turns
 * to send ops. */
constexpr int SYNCS_PER_OP = 49;
constexpr int MEMORY_MB_MOST = 500;
constexpr int LOGINS_MOST = 700;
/* The number of extra logins at the demo station. Their pages are opened last, to measure one op
 * refreshing them all. */
constexpr int CROWD = 200;

static const char *const phase_names[] = {"no open pages", "open pages and clicks",
                                          "open pages and searches"};

/* The staff members whose clicks are timed. office.py knows them by their ids. */
static const struct member probes[] = {
    {.id = "head", .station = "demo", .role = MEMBER_HEAD},
    {.id = "officer", .station = "demo", .role = MEMBER_OFFICER},
    {.id = "greeter", .station = "demo", .role = MEMBER_GREETER},
    {.id = "street", .station = "", .role = MEMBER_HEAD},
};
enum { PROBES = sizeof probes / sizeof probes[0] };

struct office {
    char folder[BENCH_PATH_SIZE];
    struct world world;
    struct arena arena;
    int64_t logins;
    json_t *figures;
};

static int64_t read_size(const char *name, int64_t usual, int64_t least, int64_t most)
{
    const char *text = getenv(name);
    if (text != nullptr && !str_to_int(text, least, most, &usual)) {
        bench_fail("%s: expected a number from %lld to %lld", name, (long long)least,
                   (long long)most);
    }
    return usual;
}

static const char *path_of(struct office *office, const char *name)
{
    return arena_printf(&office->arena, "%s/%s", office->folder, name);
}

/* Makes the database unless it exists. The file `made` marks it as complete, in case making it was
 * interrupted. */
static void make_database(struct office *office)
{
    struct street_size size = {read_size("YIZHAN_BENCH_OPS", 1000000, 1000, 10000000),
                               read_size("YIZHAN_BENCH_ROWS", 60000, 100, 72000)};
    const char *content = path_of(office, "content");
    if (file_exists(path_of(office, "made"))) {
        return;
    }
    if (file_exists(content) || file_exists(office->world.db)) {
        bench_fail("%s holds something other than a finished database; name an empty folder",
                   office->folder);
    }
    double since = seconds_now();
    if (!pacer_run_script(
            (const char *[]){BENCH_OFFICE, "content", BENCH_CONTENT, content, nullptr})) {
        bench_fail("the content cannot be written");
    }
    street_make(office->folder, content, size);
    file_write(path_of(office, "made"), "", 0);
    bench_say("office: the database was made in %.0f s", seconds_now() - since);
}

/* Publishes ten times as much content. The history before it was generated with the usual
 * content. */
static void multiply_content(struct office *office)
{
    const char *ctl = BENCH_PROGRAMS "/yizhanctl";
    if (!pacer_run_script((const char *[]){BENCH_OFFICE, "multiply", path_of(office, "content"),
                                           path_of(office, "tenfold"), ctl, office->world.db,
                                           nullptr})) {
        bench_fail("the tenfold content cannot be published");
    }
}

/* Stores the logins directly in the database, as a restarted hub would find them, and writes their
 * cookies to the file `logins`. A real sign-in takes a quarter of a second on purpose. */
static void sign_in_all(struct office *office, struct hub_data *data)
{
    static const enum member_role roles[] = {MEMBER_HEAD, MEMBER_GREETER, MEMBER_GREETER};
    SCOPED_FREE struct sessions *sessions = xalloc(sizeof *sessions);
    SCOPED_BUF cookies = {};
    sessions_init(sessions, &office->world.env, &data->keys);
    for (size_t i = 0; i < (size_t)office->logins + PROBES + CROWD; i++) {
        struct member member = probes[i % PROBES];
        struct login_secrets secrets = {.badge = ""};
        char cookie[COOKIE_SIZE];
        if (i >= PROBES + (size_t)office->logins) {
            member = probes[i % (PROBES - 1)];
            (void)snprintf(member.id, sizeof member.id, "crowd-%zu",
                           i - PROBES - (size_t)office->logins);
        } else if (i >= PROBES) {
            size_t rank = (i - PROBES) / STREET_STATIONS;
            member.role = rank < sizeof roles / sizeof roles[0] ? roles[rank] : MEMBER_OFFICER;
            street_name_station((i - PROBES) % STREET_STATIONS, member.station);
            (void)snprintf(member.id, sizeof member.id, "live-%zu", i - PROBES);
        }
        street_hire(data->store, &office->world.env, &member, &secrets.keys);
        memcpy(secrets.sign_public, member.sign_public, sizeof secrets.sign_public);
        session_make_cookie(sessions, true, cookie);
        session_begin(sessions, "", cookie, member.id, &secrets);
        buf_printf(&cookies, "%s %s\n", member.id, cookie);
    }
    size_t n = 0;
    SCOPED_FREE struct login_row *rows = sessions_export(sessions, &n);
    login_save_all(data->store, rows, n);
    file_write(path_of(office, "logins"), cookies.data, cookies.len);
    sessions_fini(sessions);
}

static void enrol_all(struct world *world, struct store *store)
{
    for (size_t i = 0; i < STREET_STATIONS; i++) {
        struct world_kiosk *kiosk = &world->kiosks[i];
        char station[KIOSK_ID_SIZE];
        street_name_station(i, station);
        kiosk_keys_make(&world->env, &kiosk->keys);
        if (fleet_enroll_key(store, station, kiosk->keys.sign_public,
                             world->env.wall(world->env.ctx), kiosk->id) != OK) {
            bench_fail("a kiosk cannot be enrolled");
        }
        kiosk->number = (uint32_t)db_int(store_db(store), 0,
                                         "SELECT number FROM kiosk WHERE id = ?1", "s", kiosk->id);
    }
}

static void prepare(struct office *office)
{
    char why[512] = "";
    struct hub_data data;
    if (hub_data_open(office->world.db, nullptr, &office->world.env, &data, why, sizeof why) !=
            OK ||
        store_begin(data.store) != OK) {
        bench_fail("%s cannot be opened: %s", office->world.db, why);
    }
    office->world.keys = data.keys;
    sign_in_all(office, &data);
    if (store_commit(data.store) != OK) {
        bench_fail("the logins cannot be stored");
    }
    enrol_all(&office->world, data.store);
    struct db *db = store_db(data.store);
    long long ops = db_int(db, 0, "SELECT max(n) FROM op", ""),
              looks = db_int(db, 0, "SELECT count(*) FROM op WHERE kind = 'read'", ""),
              tickets = db_int(db, 0, "SELECT count(*) FROM ticket", ""),
              residents = db_int(db, 0, "SELECT count(*) FROM resident", "");
    hub_data_close(&data);
    printf("\n## The staff web page\n\n%lld ops, of which %lld record looks; %lld tickets; "
           "%lld residents; %lld logins with open pages.\n",
           ops, looks, tickets, residents, (long long)office->logins);
    office->figures =
        json_pack("{s:I, s:I, s:I, s:I, s:I}", "ops", ops, "looks", looks, "tickets", tickets,
                  "residents", residents, "logins", (long long)office->logins);
}

static double read_peak_mb(pid_t pid)
{
    char path[64], line[256];
    double kb = 0;
    (void)snprintf(path, sizeof path, "/proc/%d/status", (int)pid);
    FILE *file = fopen(path, "r");
    while (file != nullptr && fgets(line, sizeof line, file) != nullptr) {
        kb = str_starts(line, "VmHWM:") ? strtod(line + strlen("VmHWM:"), nullptr) : kb;
    }
    if (file != nullptr) {
        (void)fclose(file);
    }
    return kb * 1024 / 1e6;
}

static void report_pages(struct office *office)
{
    json_t *rows = json_load_file(path_of(office, "pages.json"), 0, nullptr);
    printf("\n| page | of | requests | first ms | median ms | p95 ms | limit | within it |\n"
           "|---|---|--:|--:|--:|--:|--:|---|\n");
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const char *name = "", *who = "", *verdict = "", *limit = "";
        double first = 0, median = 0, p95 = 0;
        int n = 0;
        if (json_unpack(json_array_get(rows, i), "{s:s, s:s, s:i, s:F, s:F, s:F, s:s, s:s}", "name",
                        &name, "who", &who, "n", &n, "first_ms", &first, "median_ms", &median,
                        "p95_ms", &p95, "limit", &limit, "verdict", &verdict) != 0) {
            bench_fail("pages.json cannot be read");
        }
        printf("| %s | %s | %d | %.1f | %.1f | %.1f | %s | %s |\n", name, who, n, first, median,
               p95, limit, verdict);
    }
    json_object_set_new(office->figures, "pages", rows);
}

static bool has_op(size_t i)
{
    return i % SYNCS_PER_OP == 0;
}

/* Waits until the hub stops using the processor. After new content or a migration, it rebuilds its
 * indexes in the background. */
static void wait_until_idle(pid_t pid)
{
    constexpr int STEP_S = 2;
    constexpr int STEPS_MOST = 300;
    constexpr int BUSY_NS = 40000000;
    clockid_t clock;
    int64_t before_ns = -BUSY_NS;
    for (int i = 0; i < STEPS_MOST; i++) {
        struct timespec used;
        if (clock_getcpuclockid(pid, &clock) != 0 || clock_gettime(clock, &used) != 0) {
            break;
        }
        int64_t used_ns = used.tv_sec * INT64_C(1000000000) + used.tv_nsec;
        if (used_ns - before_ns < BUSY_NS) {
            return;
        }
        before_ns = used_ns;
        (void)nanosleep(&(struct timespec){.tv_sec = STEP_S}, nullptr);
    }
    bench_fail("the hub does not come to rest");
}

static void measure(struct office *office, const char *db)
{
    struct process hub = {};
    const char *words[] = {
        BENCH_HUB, "--db", db, "--listen", "127.0.0.1:0", "--content", path_of(office, "tenfold"),
        nullptr};
    double since = seconds_now();
    if (!hub_start(&hub, office->folder, words)) {
        bench_fail("the hub did not start");
    }
    double start_s = seconds_now() - since;
    wait_until_idle(hub.pid);
    struct pacer_plan plan = {&office->world, STREET_STATIONS, "acs",
                              phase_names,    has_op,          STREET_REQUEST};
    json_t *syncs =
        pacer_run(&plan, hub.port,
                  (const char *[]){BENCH_OFFICE, "work", office->folder,
                                   arena_printf(&office->arena, "%u", hub.port), nullptr});
    double peak_mb = read_peak_mb(hub.pid);
    if (process_end(&hub, SIGTERM) != 0 || syncs == nullptr || peak_mb == 0) {
        bench_fail("the benchmark failed; the hub's log is in %s", office->folder);
    }
    report_pages(office);
    printf("\nThe hub listened after %.2f s. Its memory was at most %.0f MB, which is %s %d MB.\n",
           start_s, peak_mb, peak_mb < MEMORY_MB_MOST ? "under" : "**not under**", MEMORY_MB_MOST);
    json_object_set_new(office->figures, "syncs", syncs);
    json_object_set_new(office->figures, "start_s", json_real(start_s));
    json_object_set_new(office->figures, "peak_mb", json_real(peak_mb));
}

/* Repeats the measurements on PostgreSQL. A copy of the database is migrated, so that one kept for
 * later runs stays on SQLite. */
static void measure_on_postgres(struct office *office)
{
    char folder[BENCH_PATH_SIZE], path[BENCH_PATH_SIZE + 16];
    struct server server = server_start();
    bench_folder_make(folder);
    world_copy(&office->world, folder, path);
    double migrate_s = server_take_hub(&server, "near", path);
    printf("\nThe migration to PostgreSQL took %.0f s.\n", migrate_s);
    json_object_set_new(office->figures, "migrate_s", json_real(migrate_s));
    measure(office, path);
    server_stop(&server);
    bench_folder_remove(folder);
}

json_t *bench_office_in(const char *kept, bool is_on_postgres)
{
    SCOPED_FREE struct office *office = xalloc(sizeof *office);
    office->logins = read_size("YIZHAN_BENCH_LOGINS", 500, 1, LOGINS_MOST);
    if (kept == nullptr) {
        bench_folder_make(office->folder);
    } else if (!str_copy(office->folder, sizeof office->folder, kept) ||
               (mkdir(kept, 0700) != 0 && errno != EEXIST)) {
        bench_fail("the folder %s cannot be made", kept);
    }
    (void)snprintf(office->world.db, sizeof office->world.db, "%s/hub.db", office->folder);
    if (env_real_init(&office->world.env) != OK) {
        bench_fail("the cryptography cannot be started");
    }
    make_database(office);
    multiply_content(office);
    prepare(office);
    if (is_on_postgres) {
        measure_on_postgres(office);
    } else {
        measure(office, office->world.db);
    }
    if (kept == nullptr) {
        bench_folder_remove(office->folder);
    }
    json_t *figures = office->figures;
    arena_fini(&office->arena);
    return figures;
}

json_t *bench_office(void)
{
    return bench_office_in(nullptr, false);
}

json_t *bench_office_postgres(void)
{
    return bench_office_in(nullptr, true);
}
