/* Tests that a kiosk's files reveal nothing about a household, although staff can work with that
 * data there. At the hub, care findings such as visit results are erased together with their
 * resident. */
#include <dirent.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "base/file.h"
#include "base/str.h"
#include "core/migrations/migrations.h"
#include "core/store/database/spare.h"
#include "core/store/ops/replica.h"
#include "core/store/records/query.h"
#include "core/store/repair/examine.h"
#include "core/store/repair/repair.h"
#include "core/store/vault.h"
#include "features/care/care.h"
#include "features/sensors/stage.h"
#include "lib/sqlite/db.h"
#include "service/registry/features.h"
#include "service/staff_api/desk.h"
#include "support/check.h"

constexpr int FILE_MAX = 1 << 26;

static struct store *get_kiosk(struct stage *stage)
{
    return stage->world.kiosks[0].store;
}

static bool file_has(struct stage *stage, const char *name, const char *text)
{
    char *bytes = nullptr;
    size_t len = 0;
    CHECK_INT(file_read(&stage->arena,
                        arena_printf(&stage->arena, "%s/%s", stage->world.folder, name), FILE_MAX,
                        &bytes, &len),
              OK);
    return memmem(bytes, len, text, strlen(text)) != nullptr;
}

/* Returns whether the text occurs in the kiosk's database file, its write-ahead log, its spare
 * database or its backup copies. */
static bool kiosk_has(struct stage *stage, const char *text)
{
    bool has = false;
    DIR *dir = opendir(stage->world.folder);
    for (const struct dirent *file = readdir(dir); file != nullptr; file = readdir(dir)) {
        /* Skip the -shm file, because closing it would release this process's locks on it. */
        has = has || (str_starts(file->d_name, "k0.db") && !strstr(file->d_name, "-shm") &&
                      file_has(stage, file->d_name, text));
    }
    closedir(dir);
    return has;
}

static void check_kiosk_tells_nothing(struct stage *stage)
{
    CHECK(!kiosk_has(stage, "hospital"));
    CHECK(!kiosk_has(stage, "\"carried\""));
    CHECK(!kiosk_has(stage, "\"is_carried\""));
    CHECK(!kiosk_has(stage, "\"household\""));
    CHECK(!kiosk_has(stage, arena_printf(&stage->arena, "\"person\":\"%s", stage->person)));
    CHECK_INT(world_int(get_kiosk(stage), "SELECT (SELECT count(*) FROM main.resident)"
                                          " + (SELECT count(*) FROM main.care_file)"
                                          " + (SELECT count(*) FROM main.care_entry)"
                                          " + (SELECT count(*) FROM main.care_silence)"),
              0);
}

static struct op_id enter_offline(struct stage *stage, const char *result)
{
    return act_offline(stage, &stage->manager, OP_CARE_ENTER,
                       arena_printf(&stage->arena,
                                    ",\"way\":\"visit\",\"result\":\"%s\",\"day\":%d", result,
                                    day_of_instant(stage->world.clock.wall)));
}

/* Makes an op with encrypted personal data, such as a visit record with a note or a care
 * assessment. That data is due for erasure later than the resident's own. */
static void act_with_envelope(struct stage *stage, enum op_kind kind, const char *more)
{
    static struct intent intent;
    struct intent_answer answer;
    struct op_maker maker = maker_of(&stage->world.kiosks[0]);
    intent = (struct intent){.kind = kind,
                             .is_signed = true,
                             .is_whole = true,
                             .signer = stage->manager.keys,
                             .person = {.json = "{\"words\":\"W\"}", .erase_days = 365}};
    str_copy(intent.whole.by, sizeof intent.whole.by, stage->manager.member.id);
    snprintf(intent.whole.body, sizeof intent.whole.body, "{\"by\":\"%s\",\"person\":\"%s\"%s}",
             stage->manager.member.id, stage->person, more);
    intent_submit(&maker, &intent, &answer);
    CHECK_INT(answer.verdict.code, VERDICT_PROVISIONAL);
}

/* Starts the fixture with a resident who must be carried in an evacuation, gave no sign of life and
 * was then seen, and is now in hospital. */
static void start_with_findings(struct stage *stage)
{
    start(stage);
    act_with_envelope(stage, OP_CARE_ASSESS, ",\"carried\":true");
    pass(stage, DAY_S + HOUR);
    act_with_envelope(stage, OP_CARE_ENTER,
                      arena_printf(&stage->arena,
                                   ",\"way\":\"visit\",\"result\":\"seen\",\"day\":%d",
                                   day_of_instant(stage->world.clock.wall)));
    pass(stage, HOUR);
    enter_offline(stage, "hospital");
    pass(stage, HOUR);
    CHECK_INT(world_int(stage->hub, "SELECT count(*) FROM resident WHERE state = 'in_hospital'"),
              1);
    CHECK_INT(world_int(stage->hub, "SELECT count(*) FROM care_silence"), 1);
}

/* Returns whether the care page contains `text` when the offline kiosk builds it for this staff
 * member. */
static bool is_shown(struct stage *stage, const struct clerk *to, const char *page,
                     const char *text)
{
    char kiosk[META_VALUE_MAX];
    struct buf question = {}, answer = {};
    struct desk desk = {
        .store = get_kiosk(stage), .env = &stage->world.kiosks[0].env, .member_keys = &to->keys};
    CHECK(store_meta_get(desk.store, "kiosk", kiosk, sizeof kiosk));
    buf_printf(&question,
               "{\"ask\":\"desk\",\"what\":\"ledger\",\"by\":\"%s\",\"at\":%lld,\"lang\":\"en\","
               "\"station\":\"demo\",\"path\":\"care/%s/%s\"}",
               to->member.id, (long long)stage->world.clock.wall, page, stage->person);
    desk_sign(&to->keys, kiosk, &question);
    vault_close(desk.store);
    desk_answer_own(&desk, question.data, stage->world.clock.wall, &answer);
    bool has = answer.len > 0 && strstr(answer.data, text) != nullptr;
    buf_fini(&question);
    buf_fini(&answer);
    return has;
}

static int64_t count_entries(struct store *store)
{
    return world_int(store, "SELECT count(*) FROM care_entry");
}

static void test_staff_work_and_the_files_tell_nothing(void)
{
    struct stage stage;
    char reason[DAMAGE_REASON_SIZE];
    start_with_findings(&stage);
    world_restart_kiosk(&stage.world, 0);
    struct spare *spare = spare_open(get_kiosk(&stage));
    CHECK_INT(care_escape_of(get_kiosk(&stage), stage.person), CARE_NO_FILE);
    enter_offline(&stage, "hospital");
    CHECK(file_has(&stage, "k0.db" SPARE_ENDING, "care_enter"));
    CHECK(file_has(&stage, "hub.db-wal", "hospital") || file_has(&stage, "hub.db", "hospital"));
    check_kiosk_tells_nothing(&stage);

    world_restart_kiosk(&stage.world, 0);
    spare_close(spare);
    CHECK(is_shown(&stage, &stage.manager, "file", "undo.3"));
    CHECK_INT(care_escape_of(get_kiosk(&stage), stage.person), CARE_CARRY);
    CHECK(!is_shown(&stage, &stage.greeter, "file", "undo.1"));
    instant next_at = 0;
    vault_close_idle(get_kiosk(&stage), &next_at);
    CHECK_INT(count_entries(get_kiosk(&stage)), 3);
    stage.world.clock.wall = next_at;
    vault_close_idle(get_kiosk(&stage), &next_at);
    CHECK_INT(count_entries(get_kiosk(&stage)), 0);

    /* The kiosk restarts its sequence of ops while it still has encrypted ones to send, and the hub
     * must accept those too. */
    CHECK_INT(outbox_new_life(get_kiosk(&stage), 77), OK);
    enter_offline(&stage, "seen");
    world_settle(&stage.world);
    CHECK_INT(count_entries(stage.hub), 4);
    CHECK_INT(count_entries(get_kiosk(&stage)), 4);
    CHECK_INT(world_int(stage.hub, "SELECT count(*) FROM op WHERE code = 'parked'"), 0);
    CHECK_INT(examine_store(stage.hub, reason), OK);
    stop(&stage);
}

/* The kiosk's read-only database connection must see the encrypted care data too, because the
 * hand-over screen counts care files on it. */
static void test_a_reading_connection_opens_too(void)
{
    struct stage stage;
    char why[256];
    struct store *reader = nullptr;
    start_with_findings(&stage);
    enter_offline(&stage, "seen");
    struct store_options options = {.path = store_path(get_kiosk(&stage)),
                                    .role = STORE_KIOSK,
                                    .access = STORE_READ_ONLY,
                                    .env = &stage.world.kiosks[0].env,
                                    .mechanisms = mechanisms};
    CHECK_INT(store_open(&options, &reader, why, sizeof why), OK);
    CHECK_INT(count_entries(reader), 0);
    vault_open(reader, &stage.manager.keys);
    CHECK(!vault_has_gaps(reader));
    CHECK_INT(count_entries(reader), 3);
    store_close(reader);
    stop(&stage);
}

static void test_badges(void)
{
    struct stage stage;
    struct clerk novice;
    start_with_findings(&stage);
    world_restart_kiosk(&stage.world, 0);
    hire_alone(&stage.world, "novice", MEMBER_HEAD, "demo", &novice);
    /* The connection fails just after the kiosk has heard of the new member. */
    for (int i = 0;
         i < 10 && world_int(get_kiosk(&stage), "SELECT max(is_old) FROM vault_key") == 0; i++) {
        link_exchange(&stage.world.kiosks[0], &stage.world.hub, false);
    }
    CHECK(is_shown(&stage, &novice, "alerts", "may be missing"));
    world_settle(&stage.world);
    CHECK(is_shown(&stage, &novice, "file", "undo.2"));
    CHECK(!is_shown(&stage, &novice, "alerts", "may be missing"));

    hire_end(&stage.world, "novice");
    world_settle(&stage.world);
    vault_close(get_kiosk(&stage));
    vault_open(get_kiosk(&stage), &novice.keys);
    CHECK_INT(count_entries(get_kiosk(&stage)), 0);
    stop(&stage);
}

static int64_t count_wrapped(struct stage *stage, const struct clerk *clerk)
{
    return db_int(store_db(get_kiosk(stage)), -1,
                  "SELECT count(*) FROM vault_reader WHERE box_key = ?1", "b",
                  clerk->keys.box_public, sizeof clerk->keys.box_public);
}

static bool names_reader(const struct buf *answer, const struct clerk *clerk)
{
    char name[2 * KEY_SIZE + 1];
    hex_encode(clerk->keys.box_public, KEY_SIZE, name);
    return strstr(answer->data, name) != nullptr;
}

/* When the hub encrypts (wraps) the key of a kiosk's care data for a new staff member, it must not
 * do so for a building rep (warden) too. */
static void test_the_key_is_not_wrapped_for_a_warden(void)
{
    struct stage stage;
    struct clerk warden, novice;
    struct op_id key;
    struct buf question = {}, answer = {};
    start_with_findings(&stage);
    world_restart_kiosk(&stage.world, 0);
    hire_alone(&stage.world, "zhou", MEMBER_WARDEN, "demo", &warden);
    hire(&stage.world, "novice", MEMBER_GREETER, "demo", &novice);
    CHECK(count_wrapped(&stage, &novice) > 0);
    CHECK_INT(count_wrapped(&stage, &warden), 0);

    /* The kiosk discards a key for a member that it does not know, which would hide the fault. The
     * hub's response is therefore checked directly too. */
    db_script(store_db(get_kiosk(&stage)), "UPDATE vault_key SET is_old = 1");
    CHECK(vault_ask_anew(get_kiosk(&stage), &key, &question));
    json_auto_t *asked = json_loads(question.data, 0, nullptr);
    CHECK(vault_answer_anew(stage.hub, &stage.world.hub.keys, "demo", asked, &answer));
    CHECK(names_reader(&answer, &novice));
    CHECK(!names_reader(&answer, &warden));
    buf_fini(&question);
    buf_fini(&answer);
    stop(&stage);
}

static void test_a_repair_keeps_an_unsent_visit(void)
{
    struct stage stage;
    char why[256];
    struct store *repaired = nullptr;
    start_with_findings(&stage);
    struct test_kiosk *kiosk = &stage.world.kiosks[0];
    const char *path = arena_strdup(&stage.arena, store_path(kiosk->store));
    struct spare *spare = spare_open(kiosk->store);
    enter_offline(&stage, "seen");
    link_kiosk_stop(kiosk);
    spare_close(spare);
    CHECK_INT(file_replace(path, "", 0, 0600), OK);
    struct store_options options = {
        .path = path, .role = STORE_KIOSK, .env = &kiosk->env, .mechanisms = mechanisms};
    CHECK_INT(
        repair_open_store(&options, kiosk->keys.sign_public, &repaired, &spare, why, sizeof why),
        OK);
    store_close(repaired);
    spare_close(spare);
    link_kiosk_start(kiosk, stage.world.folder, "k0.db", &stage.world.clock, nullptr);
    world_settle(&stage.world);
    CHECK_INT(count_entries(stage.hub), 3);
    CHECK_INT(count_entries(kiosk->store), 3);
    stop(&stage);
}

static void migrate_again(struct store *store)
{
    db_script(store_db(store),
              "DROP TABLE vault_row; DROP TABLE vault_key; DROP TABLE vault_reader");
    db_script(store_db(store), format_28_households);
    CHECK_INT(db_status(store_db(store)), OK);
}

/* Tests that an upgraded kiosk removes unencrypted care data from its files. The test writes that
 * data by copying the in-memory tables, which hold exactly what the previous release stored on
 * disk. */
static void test_an_upgraded_kiosk_purges(void)
{
    struct stage stage;
    char why[256];
    start_with_findings(&stage);
    struct db *db = store_db(get_kiosk(&stage));
    db_script(db, "UPDATE setting SET key = 'no_key' WHERE key = 'box_key'");
    enter_offline(&stage, "hospital");
    db_script(db, "UPDATE setting SET key = 'box_key' WHERE key = 'no_key';"
                  "INSERT INTO main.resident SELECT * FROM temp.resident;"
                  "INSERT INTO main.care_file SELECT * FROM temp.care_file;"
                  "INSERT INTO main.care_entry SELECT * FROM temp.care_entry;"
                  "INSERT INTO main.care_silence SELECT * FROM temp.care_silence");
    const char *copy = arena_printf(&stage.arena, "%s.v21", store_path(get_kiosk(&stage)));
    CHECK_INT(store_copy(get_kiosk(&stage), copy, why, sizeof why), OK);
    migrate_again(get_kiosk(&stage));
    CHECK(kiosk_has(&stage, "in_hospital") && kiosk_has(&stage, "\"result\":\"hospital\""));

    world_restart_kiosk(&stage.world, 0);
    CHECK(file_has(&stage, "k0.db.v21", "care_enter"));
    check_kiosk_tells_nothing(&stage);
    CHECK(is_shown(&stage, &stage.manager, "file", "undo.3"));
    CHECK_INT(care_escape_of(get_kiosk(&stage), stage.person), CARE_CARRY);
    world_settle(&stage.world);
    CHECK_INT(count_entries(stage.hub), 3);
    CHECK_INT(count_entries(get_kiosk(&stage)), 3);
    stop(&stage);
}

static void test_a_closed_alarm_loses_its_place(void)
{
    static const char placed[] = "SELECT count(*) FROM alarm WHERE where_zh LIKE '%1%'";
    struct stage stage;
    start(&stage);
    CHECK(push(&stage, "\"smoke\":1", 0));
    CHECK_INT(count_alarms(&stage), 1);
    CHECK_INT(world_int(get_kiosk(&stage), placed), 1);
    CHECK_INT(act(&stage, &stage.manager, OP_ALARM_CLOSE,
                  arena_printf(&stage.arena, ",\"op\":\"%s\",\"result\":\"settled\"",
                               select_text(&stage, "SELECT id FROM alarm"))),
              REASON_NONE);
    CHECK_INT(world_int(get_kiosk(&stage), placed), 0);
    CHECK_INT(world_int(stage.hub, placed), 1);
    stop(&stage);
}

static void check_findings_are_gone(struct store *store)
{
    CHECK_INT(world_int(store, "SELECT count(*) FROM care_entry WHERE result <> 'seen'"), 0);
    CHECK_INT(count_entries(store), 1);
    CHECK_INT(world_int(store, "SELECT (SELECT count(*) FROM care_file WHERE is_carried <> 0)"
                               " + (SELECT count(*) FROM resident WHERE state = 'in_hospital')"
                               " + (SELECT count(*) FROM care_silence)"
                               " + (SELECT count(*) FROM care_rhythm)"
                               " + (SELECT count(*) FROM care_event WHERE kind = 'care_assess')"
                               " + (SELECT count(*) FROM sensor_device WHERE person <> '')"
                               " + (SELECT count(*) FROM envelope WHERE box IS NOT NULL)"),
              0);
}

/* Tests that a resident's care findings are erased at hub and kiosk when the resident is erased
 * early. stop() also checks that rebuilding the tables from the op log gives the same rows. */
static void test_findings_go_with_an_early_erasure(void)
{
    struct stage stage;
    start_with_findings(&stage);
    db_script(store_db(stage.hub),
              "UPDATE envelope SET erase_at = 1 WHERE op IN (SELECT op FROM resident)");
    pass(&stage, HOUR);
    check_findings_are_gone(stage.hub);
    check_findings_are_gone(get_kiosk(&stage));
    CHECK_INT(world_int(stage.hub, "SELECT count(*) FROM feed WHERE body LIKE '%hospital%'"), 0);
    CHECK_INT(act(&stage, &stage.manager, OP_CARE_OPEN, ""), REASON_NOT_ALLOWED_NOW);
    CHECK_INT(act(&stage, &stage.manager, OP_RESIDENT_STATE, ",\"state\":\"in_hospital\""),
              REASON_UNKNOWN_RESIDENT);
    CHECK(push(&stage, "\"smoke\":1", 0));
    CHECK_INT(count_alarms(&stage), 1);
    stop(&stage);
}

/* An earlier release has erased the resident but left the care findings, which the upgraded hub
 * must erase. */
static void test_an_upgraded_hub_catches_up(void)
{
    struct stage stage;
    start_with_findings(&stage);
    CHECK_INT(act(&stage, &stage.manager, OP_RESIDENT_STATE, ",\"state\":\"died\""), REASON_NONE);
    struct db *db = store_db(stage.hub);
    db_script(db, "CREATE TEMP TABLE kept_entry AS SELECT * FROM care_entry;"
                  "CREATE TEMP TABLE kept_file AS SELECT * FROM care_file;"
                  "CREATE TEMP TABLE kept_device AS SELECT * FROM sensor_device");
    stage.world.clock.wall += PEOPLE_ERASE_DAYS * (instant)DAY_S - HOUR;
    world_hub_time(&stage.world);
    stage.world.clock.wall += 2 * (instant)HOUR;
    world_hub_time(&stage.world);
    check_findings_are_gone(stage.hub);
    db_script(db, "REPLACE INTO care_entry SELECT * FROM kept_entry;"
                  "REPLACE INTO care_file SELECT * FROM kept_file;"
                  "REPLACE INTO sensor_device SELECT * FROM kept_device");
    CHECK_INT(count_entries(stage.hub), 2);
    migrate_again(stage.hub);
    world_restart_hub(&stage.world);
    stage.hub = stage.world.hub.store;
    world_settle(&stage.world);
    check_findings_are_gone(stage.hub);
    CHECK_INT(count_entries(get_kiosk(&stage)), 1);
    stop(&stage);
}

static void test_a_kiosk_does_not_guess_why_she_has_gone(void)
{
    struct stage stage;
    start(&stage);
    struct person person = {.id = "gone", .state = PERSON_MOVED};
    CHECK_STR(people_say_state(get_kiosk(&stage), &person, LANG_EN), "No longer on the register");
    CHECK_STR(people_say_state(stage.hub, &person, LANG_EN),
              people_state_words(PERSON_MOVED, LANG_EN));
    stop(&stage);
}

int main(void)
{
    fixture_insist_on_sqlite(true);
    test_staff_work_and_the_files_tell_nothing();
    test_a_reading_connection_opens_too();
    test_badges();
    test_the_key_is_not_wrapped_for_a_warden();
    test_a_repair_keeps_an_unsent_visit();
    test_an_upgraded_kiosk_purges();
    test_a_closed_alarm_loses_its_place();
    test_findings_go_with_an_early_erasure();
    test_an_upgraded_hub_catches_up();
    test_a_kiosk_does_not_guess_why_she_has_gone();
    return check_done();
}
