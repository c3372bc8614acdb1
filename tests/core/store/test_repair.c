/* A used kiosk database is damaged in many ways and then opened as the kiosk's start does it. Each
 * booking that the kiosk has confirmed must arrive at the hub or be reported to staff.
 *
 * usage: test_repair [--all]    --all damages every page instead of a sample. */
#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/fleet/trouble.h"
#include "core/store/records/query.h"
#include "core/store/repair/examine.h"
#include "core/store/repair/repair.h"
#include "lib/sqlite/db.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "support/world.h"

constexpr int PAGE = 4096;
constexpr int SECTOR = 512;
constexpr int SENT = 200;
constexpr int UNSENT = 55;
constexpr int FILE_MAX = 1 << 26;
constexpr int SAMPLE_STEP = 53;

struct scene {
    struct world world;
    char saved[FOLDER_SIZE]; /* the files from which each case starts */
    struct spare *spare;
    char tickets[SENT + UNSENT][TICKET_SIZE];
    int arrived, reported, repairs;
};

struct path {
    char text[PATH_MAX];
};

static struct path path_in(const char *folder, const char *name)
{
    struct path path;
    (void)snprintf(path.text, sizeof path.text, "%s/%s", folder, name);
    return path;
}

static off_t size_of(const struct scene *scene, const char *name)
{
    struct stat info;
    return stat(path_in(scene->world.folder, name).text, &info) == 0 ? info.st_size : -1;
}

static void copy_file(const char *from, const char *to)
{
    SCOPED_ARENA arena = {};
    char *bytes = nullptr;
    size_t len = 0;
    CHECK_INT(file_read(&arena, from, FILE_MAX, &bytes, &len), OK);
    CHECK_INT(file_replace(to, bytes, len, 0600), OK);
}

/* Makes `to` hold the files of `from` and no others. */
static void copy_folder(const char *from, const char *to)
{
    fixture_remove(to);
    CHECK_INT(mkdir(to, 0700), 0);
    DIR *dir = opendir(from);
    for (struct dirent *file = nullptr; dir != nullptr && (file = readdir(dir)) != nullptr;) {
        if (file->d_name[0] != '.' && strstr(file->d_name, "-shm") == nullptr) {
            copy_file(path_in(from, file->d_name).text, path_in(to, file->d_name).text);
        }
    }
    if (dir != nullptr) {
        closedir(dir);
    }
}

/* Returns the offset of the bytes in the file, or -1. */
static off_t find_bytes(const struct scene *scene, const char *name, const void *wanted, size_t n)
{
    SCOPED_ARENA arena = {};
    char *bytes = nullptr;
    size_t len = 0;
    off_t found = -1;
    CHECK_INT(file_read(&arena, path_in(scene->world.folder, name).text, FILE_MAX, &bytes, &len),
              OK);
    for (size_t at = 0; found < 0 && at + n <= len; at++) {
        found = bytes[at] == *(const char *)wanted && memcmp(bytes + at, wanted, n) == 0 ? (off_t)at
                                                                                         : -1;
    }
    return found;
}

static off_t find_text(const struct scene *scene, const char *name, const char *text)
{
    off_t at = find_bytes(scene, name, text, strlen(text));
    CHECK(at >= 0);
    return at;
}

static void overwrite(const struct scene *scene, const char *name, off_t at, size_t len, int byte)
{
    unsigned char bytes[SECTOR];
    memset(bytes, byte, sizeof bytes);
    int fd = open(path_in(scene->world.folder, name).text, O_WRONLY | O_CLOEXEC);
    CHECK_INT(pwrite(fd, bytes, len, at), len);
    close(fd);
}

static void start_kiosk(struct scene *scene)
{
    char why[512] = "";
    struct test_kiosk *kiosk = &scene->world.kiosks[0];
    struct path path = path_in(scene->world.folder, "k0.db");
    struct store_options options = {
        .mechanisms = mechanisms, .path = path.text, .role = STORE_KIOSK, .env = &kiosk->env};
    if (repair_open_store(&options, kiosk->keys.sign_public, &kiosk->store, &scene->spare, why,
                          sizeof why) != OK) {
        (void)fprintf(stderr, "the kiosk does not start: %s\n", why);
        abort();
    }
    CHECK_INT(sync_client_open(kiosk->store, &kiosk->keys, &kiosk->env, nullptr, &kiosk->client),
              OK);
}

static void stop_kiosk(struct scene *scene)
{
    link_kiosk_stop(&scene->world.kiosks[0]);
    spare_close(scene->spare);
    scene->spare = nullptr;
}

static enum verdict_code book(struct scene *scene, int phone, char *ticket)
{
    return link_book(&scene->world.kiosks[0], large, 1, "demo-1", phone, ticket).code;
}

/* The kiosk begins without checksums and without a spare copy of its database, like one of an
 * earlier release. */
static void scene_make(struct scene *scene)
{
    struct world *world = &scene->world;
    char token[96];
    *world = (struct world){.clock = {.wall = TEST_NOW, .random = 7}, .kiosks_len = 1};
    folder_make(world->folder);
    folder_make(scene->saved);
    link_hub_start(&world->hub, world->folder, &world->clock);
    fixture_publish(world->hub.store, 1, 2000);
    link_token(&world->hub, token);
    link_kiosk_start(&world->kiosks[0], world->folder, "k0.db", &world->clock, token);
    world_settle(world);
    for (int i = 0; i < SENT + UNSENT; i++) {
        if (i == SENT) {
            world_settle(world);
        }
        CHECK_INT(book(scene, i + 1, scene->tickets[i]), VERDICT_ACCEPTED);
    }
    stop_kiosk(scene);
    link_hub_stop(&world->hub);
    copy_file(path_in(world->folder, "k0.db").text, path_in(world->folder, "earlier.db").text);
    start_kiosk(scene);
    CHECK(db_has_checksums(store_db(world->kiosks[0].store)));
    CHECK_INT(size_of(scene, "k0.db.damaged-1"), -1);
    stop_kiosk(scene);
    copy_folder(world->folder, scene->saved);
}

static void reset(struct scene *scene)
{
    copy_folder(scene->saved, scene->world.folder);
}

static void reset_to_earlier_release(struct scene *scene)
{
    reset(scene);
    copy_file(path_in(scene->saved, "earlier.db").text, path_in(scene->world.folder, "k0.db").text);
    CHECK_INT(unlink(path_in(scene->world.folder, "k0.db.spare").text), 0);
}

/* Lets the running kiosk sync, checks that its data agrees with the hub's, and stops it. Returns
 * how many of its bookings were lost; each of them must be reported to staff. */
static int sync_and_check(struct scene *scene, bool was_repaired)
{
    struct world *world = &scene->world;
    SCOPED_BUF troubles = {};
    char ticket[TICKET_SIZE], shown[NUMBER_SHOWN_SIZE];
    int reported = 0;
    link_hub_start(&world->hub, world->folder, &world->clock);
    world_settle(world);
    troubles_put(world->hub.store, "demo", world->clock.wall, nullptr, &troubles);
    CHECK_INT(strstr(troubles.data, "\"repaired\"") != nullptr, was_repaired);
    for (int i = 0; i < SENT + UNSENT; i++) {
        number_show(scene->tickets[i], shown);
        bool has_arrived = str_equal(world_state(world->hub.store, scene->tickets[i]), "booked");
        CHECK(has_arrived != (strstr(troubles.data, shown) != nullptr));
        reported += !has_arrived;
    }
    CHECK_INT(world_int(world->hub.store, "SELECT count(*) FROM op WHERE code = 'parked'"), 0);
    CHECK_INT(world_int(world->hub.store, "SELECT count(*) FROM booking WHERE op NOT IN"
                                          " (SELECT op FROM envelope WHERE contact IS NOT NULL)"),
              0);
    CHECK_INT(world_int(world->kiosks[0].store, "SELECT sum(length(body)) FROM content"),
              world_int(world->hub.store, "SELECT sum(length(body)) FROM content"));
    CHECK_INT(world_int(world->kiosks[0].store, "SELECT sum(drawn) FROM pool WHERE owner <> 'hub'"),
              world_int(world->hub.store, "SELECT sum(drawn) FROM pool WHERE owner <> 'hub'"));
    CHECK_INT(find_bytes(scene, "k0.db.spare", "\"box\"", 5), -1);
    CHECK_INT(book(scene, 0, ticket), VERDICT_ACCEPTED);
    stop_kiosk(scene);
    link_hub_stop(&world->hub);
    scene->arrived += SENT + UNSENT - reported;
    scene->reported += reported;
    scene->repairs += was_repaired;
    return reported;
}

static int recover(struct scene *scene)
{
    start_kiosk(scene);
    return sync_and_check(scene, true);
}

static void test_each_page(struct scene *scene, int step)
{
    static const int fills[] = {0x5a, 0xff, 0x01};
    reset(scene);
    int pages = (int)(size_of(scene, "k0.db") / PAGE);
    CHECK(pages >= 200);
    for (int page = 0; page < pages; page += step) {
        reset(scene);
        off_t sector = page % (PAGE / SECTOR);
        overwrite(scene, "k0.db", (off_t)page * PAGE + sector * SECTOR, SECTOR, fills[page % 3]);
        CHECK_INT(recover(scene), 0);
        CHECK(size_of(scene, "k0.db.damaged-1") > 0);
    }
    printf("%d pages, %d repairs: %d bookings arrived, %d were reported\n", pages, scene->repairs,
           scene->arrived, scene->reported);
}

static void test_missing_or_empty(struct scene *scene)
{
    reset(scene);
    CHECK_INT(unlink(path_in(scene->world.folder, "k0.db").text), 0);
    CHECK_INT(recover(scene), 0);
    reset(scene);
    CHECK_INT(truncate(path_in(scene->world.folder, "k0.db").text, 0), 0);
    CHECK_INT(recover(scene), 0);
}

static void test_damaged_spare_alone(struct scene *scene)
{
    reset(scene);
    overwrite(scene, "k0.db.spare", 0, SECTOR, 0);
    start_kiosk(scene);
    CHECK(find_text(scene, "k0.db.spare", "demo-1") >= 0);
    CHECK_INT(sync_and_check(scene, false), 0);
}

static void test_both_copies_damaged(struct scene *scene)
{
    reset(scene);
    overwrite(scene, "k0.db", 0, SECTOR, 0);
    overwrite(scene, "k0.db.spare", find_text(scene, "k0.db.spare", scene->tickets[SENT + 9]),
              SECTOR, 0);
    CHECK_INT(recover(scene), 1);
}

/* Tests the repair of a database from an earlier release. SQLite's integrity check passes here,
 * because only a digit in an op's body has changed. */
static void test_earlier_release(struct scene *scene)
{
    char body[64];
    reset_to_earlier_release(scene);
    (void)snprintf(body, sizeof body, "%s\",\"session\":\"large.202",
                   scene->tickets[SENT + UNSENT - 1]);
    overwrite(scene, "k0.db", find_text(scene, "k0.db", body) + (off_t)strlen(body), 1, '7');
    CHECK_INT(recover(scene), 1);
}

/* The kiosk goes on taking bookings without the hub, and is repaired again before it has synced. */
static void test_offline(struct scene *scene)
{
    unsigned char contact[HASH_SIZE];
    char ticket[TICKET_SIZE];
    memset(contact, SENT + 1, sizeof contact);
    reset(scene);
    CHECK(find_bytes(scene, "k0.db", contact, sizeof contact) >= 0);
    for (int i = 0; i < 3; i++) {
        overwrite(scene, "k0.db", find_text(scene, "k0.db", "\"starts_at\":"), 8, 'x');
        start_kiosk(scene);
        struct store *store = scene->world.kiosks[0].store;
        CHECK(store_catalogue(store)->revision > 0);
        CHECK_STR(world_state(store, scene->tickets[SENT]), "booked");
        CHECK_INT(book(scene, 0, ticket), VERDICT_PROVISIONAL);
        CHECK_INT(query_outbox_len(store), UNSENT + i + 1);
        stop_kiosk(scene);
    }
    CHECK_INT(find_bytes(scene, "k0.db.damaged-1", contact, sizeof contact), -1);
    CHECK_INT(find_bytes(scene, "k0.db.damaged-2", contact, sizeof contact), -1);
    scene->world.clock.wall += 31 * DAY_S;
    start_kiosk(scene);
    stop_kiosk(scene);
    scene->world.clock.wall -= 31 * DAY_S;
    CHECK(size_of(scene, "k0.db.damaged-1") < 0 && size_of(scene, "k0.db.damaged-2") < 0);
}

/* A kiosk whose database was repaired must not confirm new bookings before it has sent all its
 * earlier ones. The hub's first sync response lends it places before the hub knows of all those
 * bookings. */
static void test_no_promise_before_all_is_sent(struct scene *scene)
{
    struct world *world = &scene->world;
    char ticket[TICKET_SIZE];
    reset(scene);
    overwrite(scene, "k0.db", 0, SECTOR, 0xff);
    start_kiosk(scene);
    link_hub_start(&world->hub, world->folder, &world->clock);
    for (int i = 0; i < 9 && query_outbox_len(world->kiosks[0].store) == UNSENT; i++) {
        link_exchange(&world->kiosks[0], &world->hub, false);
    }
    CHECK(world_int(world->kiosks[0].store, "SELECT sum(granted) FROM pool WHERE owner <> 'hub'") >
          0);
    CHECK_INT(book(scene, 0, ticket), VERDICT_PROVISIONAL);
    stop_kiosk(scene);
    link_hub_stop(&world->hub);
}

/* Tests a damaged write-ahead log after a power cut, which is simulated by copying the folder of a
 * running kiosk. */
static void test_damaged_log(struct scene *scene, off_t at)
{
    char ticket[TICKET_SIZE], cut[FOLDER_SIZE];
    reset(scene);
    start_kiosk(scene);
    CHECK_INT(book(scene, 0, ticket), VERDICT_ACCEPTED);
    folder_make(cut);
    copy_folder(scene->world.folder, cut);
    stop_kiosk(scene);
    copy_folder(cut, scene->world.folder);
    fixture_remove(cut);
    if (at >= 0) {
        overwrite(scene, "k0.db-wal", at, SECTOR, 0x5a);
    }
    start_kiosk(scene);
    CHECK_INT(size_of(scene, "k0.db.damaged-1") > 0, at >= 0);
    CHECK_STR(world_state(scene->world.kiosks[0].store, ticket), "booked");
    CHECK_INT(query_outbox_len(scene->world.kiosks[0].store), UNSENT + 1);
    stop_kiosk(scene);
}

static void test_met_while_running(struct scene *scene, const char *file)
{
    char ticket[TICKET_SIZE];
    reset(scene);
    start_kiosk(scene);
    CHECK_INT(book(scene, 0, ticket), VERDICT_ACCEPTED);
    struct store *store = scene->world.kiosks[0].store;
    overwrite(scene, file, find_text(scene, file, "\"starts_at\":") + 2, 1, 'x');
    db_script(store_db(store), "PRAGMA shrink_memory");
    CHECK_INT(world_int(store, "SELECT count(*) FROM op WHERE body LIKE '%sxarts%'"), -1);
    CHECK(damage_is_noted(store_path(store)));
    stop_kiosk(scene);
    start_kiosk(scene);
    CHECK_INT(query_outbox_len(scene->world.kiosks[0].store), UNSENT + 1);
    CHECK(size_of(scene, "k0.db.damaged-1") > 0 && size_of(scene, "k0.db.damage") < 0);
    stop_kiosk(scene);
}

/* Tests recovery from the files that a power cut leaves in each step that repair.h lists. */
static void test_power_cut(struct scene *scene)
{
    static const char *const names[][2] = {{"k0.db", "k0.db.building"},
                                           {"k0.db", "k0.db.repaired"},
                                           {"k0.db.damaged-1", "k0.db.repaired"}};
    const char *folder = scene->world.folder;
    for (size_t step = 0; step < sizeof names / sizeof names[0]; step++) {
        reset(scene);
        overwrite(scene, "k0.db", PAGE, SECTOR, 0);
        start_kiosk(scene);
        stop_kiosk(scene);
        CHECK_INT(rename(path_in(folder, "k0.db").text, path_in(folder, names[step][1]).text), 0);
        CHECK_INT(
            rename(path_in(folder, "k0.db.damaged-1").text, path_in(folder, names[step][0]).text),
            0);
        copy_file(path_in(scene->saved, "k0.db.spare").text, path_in(folder, "k0.db.spare").text);
        if (step == 0) {
            CHECK_INT(truncate(path_in(folder, "k0.db.building").text, 3 * PAGE + 17), 0);
        }
        start_kiosk(scene);
        CHECK_INT(query_outbox_len(scene->world.kiosks[0].store), UNSENT);
        CHECK(size_of(scene, "k0.db.damaged-1") > 0 && size_of(scene, names[step][1]) < 0);
        stop_kiosk(scene);
    }
}

/* Damages rows of the hub's database in ways that SQLite's integrity check does not see. */
static void test_hub_rows(struct scene *scene)
{
    static const struct {
        const char *text;
        size_t len;
        int byte;
        enum status status;
    } cases[] = {{"\"starts_at\":", 0, 0, OK},
                 {"\"party_max\"", 4, 0, ERR_PARSE},
                 {"\"party_max\"", 10, 0xff, ERR_PARSE},
                 {"0123456789abcdef", 1, 'x', ERR_PARSE}};
    char reason[DAMAGE_REASON_SIZE];
    struct world *world = &scene->world;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        reset(scene);
        overwrite(scene, "hub.db", find_text(scene, "hub.db", cases[i].text) + 1, cases[i].len,
                  cases[i].byte);
        struct store *store = fixture_open(world->folder, "hub.db", STORE_HUB, &world->hub.env);
        CHECK_INT(examine_and_note(store, reason), cases[i].status);
        CHECK_INT(fault_find(store_path(store), nullptr) == FAULT_DAMAGED, cases[i].status != OK);
        store_close(store);
    }
}

/* Tests a downgrade of the kiosk, after a version with a later database format has made a booking
 * and an op that this version does not know. */
static void test_rollback(struct scene *scene, bool has_spare)
{
    struct world *world = &scene->world;
    struct path db = path_in(world->folder, "k0.db");
    char ticket[TICKET_SIZE], other[TICKET_SIZE];
    reset(scene);
    start_kiosk(scene);
    CHECK_INT(book(scene, 7001, ticket), VERDICT_ACCEPTED);
    CHECK_INT(book(scene, 7002, other), VERDICT_ACCEPTED);
    db_run(store_db(world->kiosks[0].store), "UPDATE op SET kind = 'novel' WHERE ticket = ?1", "s",
           other);
    spare_note_erasure(world->kiosks[0].store);
    spare_follow(world->kiosks[0].store);
    db_script(store_db(world->kiosks[0].store),
              "ALTER TABLE draft ADD COLUMN novel TEXT; PRAGMA user_version = 9999;"
              "INSERT INTO draft VALUES('head', 'demo', 'head', 1, '[]', '{}', 1, 'x')");
    stop_kiosk(scene);
    CHECK_INT(rename(db.text, path_in(world->folder, "k0.db.undone").text), 0);
    copy_file(path_in(scene->saved, "k0.db").text, db.text);
    if (has_spare) {
        overwrite(scene, "k0.db.undone", 0, SECTOR, 0);
    } else {
        CHECK_INT(unlink(path_in(world->folder, "k0.db.spare").text), 0);
    }
    start_kiosk(scene);
    CHECK_INT(size_of(scene, "k0.db.undone"), -1);
    CHECK_INT(world_int(world->kiosks[0].store, "SELECT count(*) FROM draft"), has_spare ? 0 : 1);
    link_hub_start(&world->hub, world->folder, &world->clock);
    world_settle(world);
    CHECK_INT(world_int(world->hub.store, "SELECT count(*) FROM booking"), SENT + UNSENT + 1);
    CHECK_INT(world_int(world->hub.store, "SELECT count(*) FROM op WHERE kind = 'novel'"), 1);
    CHECK_INT(
        world_int(world->hub.store, "SELECT count(*) FROM staff_item WHERE kind = 'repaired'"), 0);
    stop_kiosk(scene);
    link_hub_stop(&world->hub);
}

int main(int argc, char **argv)
{
    fixture_insist_on_sqlite(true);
    static struct scene scene;
    scene_make(&scene);
    test_each_page(&scene, argc > 1 && str_equal(argv[1], "--all") ? 1 : SAMPLE_STEP);
    test_missing_or_empty(&scene);
    test_damaged_spare_alone(&scene);
    test_both_copies_damaged(&scene);
    test_earlier_release(&scene);
    test_offline(&scene);
    test_no_promise_before_all_is_sent(&scene);
    test_damaged_log(&scene, -1);
    test_damaged_log(&scene, 0);
    test_damaged_log(&scene, PAGE + SECTOR);
    test_met_while_running(&scene, "k0.db");
    test_met_while_running(&scene, "k0.db-wal");
    test_power_cut(&scene);
    test_rollback(&scene, true);
    test_rollback(&scene, false);
    test_hub_rows(&scene);
    fixture_remove(scene.world.folder);
    fixture_remove(scene.saved);
    return check_done();
}
