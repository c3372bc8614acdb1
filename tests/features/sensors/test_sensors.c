/* Tests sensors on a hub with one kiosk. world_stop also checks that rebuilding the tables from the
 * op log gives the same rows. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/households.h"
#include "core/pages/ledger.h"
#include "core/store/records/query.h"
#include "core/store/records/reference.h"
#include "core/store/revision.h"
#include "features/care/concern.h"
#include "features/emergency/alarm.h"
#include "features/notifications/notification.h"
#include "features/sensors/stage.h"
#include "features/sensors/stray.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

static void test_alarms(void)
{
    struct stage stage;
    start(&stage);
    pass(&stage, HOUR);
    CHECK(push(&stage, "\"smoke\":0", 0));
    CHECK_INT(count_alarms(&stage), 0);
    CHECK(push(&stage, "\"smoke\":1", 60) && push(&stage, "\"smoke\":1", 60));
    CHECK(push(&stage, "\"smoke\":\"1\"", 0));
    CHECK_INT(count_alarms(&stage), 1);
    const char *words = select_text(&stage, "SELECT what_en || where_en || where_zh FROM alarm");
    CHECK(strstr(words, "Elm") != nullptr && !strstr(words, "Secret") && !strstr(words, "9Z9"));
    const char *id = select_text(&stage, "SELECT id FROM alarm");
    const char *page = arena_printf(&stage.arena, "alarm/one/%s", id);
    CHECK(shows(&stage, &stage.manager, page, "Secret"));
    CHECK(shows(&stage, &stage.greeter, page, "9Z9"));
    CHECK(!shows(&stage, &stage.greeter, page, "Secret"));
    struct clerk steward;
    hire(&stage.world, "steward", MEMBER_OFFICER, "demo", &steward);
    CHECK(str_copy(steward.member.grids, sizeof steward.member.grids, "elsewhere"));
    CHECK_INT(act(&stage, &stage.manager, OP_CARE_STEWARD, ",\"to\":\"steward\""), REASON_NONE);
    CHECK(shows(&stage, &steward, page, "9Z9"));
    pass(&stage, 600);
    CHECK_INT(act(&stage, &stage.greeter, OP_ALARM_CLOSE,
                  arena_printf(&stage.arena, ",\"op\":\"%s\",\"result\":\"settled\"", id)),
              REASON_NONE);
    CHECK(!shows(&stage, &stage.greeter, page, "9Z9"));
    pass(&stage, 600);
    CHECK(push(&stage, "\"smoke\":1", 900)); /* This report was sent before the alarm was closed. */
    CHECK_INT(count_alarms(&stage), 1);
    CHECK(push(&stage, "\"smoke\":1", 0));
    CHECK_INT(count_alarms(&stage), 2);
    pass(&stage, 2 * (instant)HOUR);
    /* An old alarm that staff forgot to close does not hide this new report. */
    CHECK(push(&stage, "\"smoke\":1", 0));
    CHECK_INT(count_alarms(&stage), 3);
    stop(&stage);
}

static void test_a_report_rings_again_when_the_helper_may_have_left(void)
{
    struct stage stage;
    start(&stage);
    pass(&stage, HOUR);
    CHECK(push(&stage, "\"smoke\":1", 0));
    CHECK_INT(count_alarms(&stage), 1);
    const char *alarm =
        arena_printf(&stage.arena, ",\"op\":\"%s\"", select_text(&stage, "SELECT id FROM alarm"));
    CHECK_INT(act(&stage, &stage.greeter, OP_ALARM_TAKE, alarm), REASON_NONE);
    CHECK_INT(act(&stage, &stage.greeter, OP_ALARM_ARRIVE, alarm), REASON_NONE);
    for (int alarms = 1; alarms <= 2; alarms++) {
        pass(&stage, 6 * (instant)MINUTE_S);
        CHECK(push(&stage, "\"smoke\":1", 0));
        CHECK_INT(count_alarms(&stage), alarms);
    }
    stop(&stage);
}

static enum status load_without_sensors(struct stage *stage)
{
    struct content_row *rows = nullptr;
    size_t n = store_content(stage->hub, "", &stage->arena, &rows), kept = 0;
    for (size_t i = 0; i < n; i++) {
        if (!str_equal(rows[i].kind, "sensor")) {
            rows[kept++] = rows[i];
        }
    }
    CHECK(kept < n);
    int64_t revision = 0;
    return revision_publish(stage->hub, rows, kept, nullptr, &revision);
}

static void test_an_open_fire_alarm_keeps_its_type(void)
{
    struct stage stage;
    start(&stage);
    pass(&stage, HOUR);
    CHECK(push(&stage, "\"smoke\":1", 0));
    CHECK_INT(load_without_sensors(&stage), ERR_CONFLICT);
    const char *events = select_text(&stage, "SELECT body -> 'events' FROM content WHERE id = 't'");
    CHECK_INT(
        act(&stage, &stage.manager, OP_EDIT,
            arena_printf(&stage.arena,
                         ",\"station\":\"demo\",\"edits\":[{\"kind\":\"sensor\",\"id\":\"t\","
                         "\"key\":\"events\",\"was\":%s,\"now\":[{\"id\":\"d\",\"name\":\"Door\","
                         "\"field\":\"door\",\"means\":\"life\"}]}]",
                         events)),
        REASON_FIRE_ALARM_OPEN);
    CHECK_INT(act(&stage, &stage.greeter, OP_ALARM_CLOSE,
                  arena_printf(&stage.arena, ",\"op\":\"%s\",\"result\":\"settled\"",
                               select_text(&stage, "SELECT id FROM alarm"))),
              REASON_NONE);
    CHECK_INT(load_without_sensors(&stage), OK);
    stop(&stage);
}

static void test_tasks(void)
{
    static const char requests[] = "SELECT count(*) FROM request WHERE grid = 'g1'";
    struct stage stage;
    start(&stage);
    CHECK(push(&stage, "\"volt\":20", 0));
    CHECK_INT(world_int(stage.hub, requests), 0);
    CHECK(push(&stage, "\"volt\":19.5", 0) && push(&stage, "\"volt\":3", 0));
    CHECK_INT(world_int(stage.hub, requests), 1);
    CHECK(push(&stage, "\"off\":true", 0));
    pass(&stage, 49 * (instant)HOUR);
    CHECK_INT(world_int(stage.hub, requests), 2);
    pass(&stage, 2 * (instant)HOUR);
    CHECK_INT(world_int(stage.hub, requests), 3);
    pass(&stage, DAY_S);
    CHECK_INT(world_int(stage.hub, requests), 3);
    stop(&stage);
}

/* Returns the care alert, and checks that the kiosk and the hub agree on it. */
static enum care_alert find_alert(struct stage *stage)
{
    struct store *stores[] = {stage->hub, maker_of(&stage->world.kiosks[0]).store};
    struct care_standing standings[2];
    for (size_t i = 0; i < 2; i++) {
        struct care_file file;
        CHECK(care_file_find(stores[i], stage->person, &file));
        care_stand(stores[i], &file, stage->world.clock.wall, &standings[i]);
    }
    CHECK_INT(standings[1].alert, standings[0].alert);
    return standings[0].alert;
}

/* A record that the resident is in hospital ends the sensor's alert, and undoing the record must
 * bring it back. The undo op is taken from the button on the resident's page. */
static void test_an_undone_entry_leaves_the_alert(void)
{
    struct stage stage;
    start(&stage);
    pass(&stage, DAY_S + HOUR);
    CHECK_INT(
        act(&stage, &stage.manager, OP_CARE_ENTER,
            arena_printf(&stage.arena, ",\"way\":\"visit\",\"result\":\"hospital\",\"day\":%d",
                         day_of_instant(stage.world.clock.wall))),
        REASON_NONE);
    CHECK_INT(find_alert(&stage), CARE_CALM);
    struct ledger_place *place = arena_alloc(&stage.arena, sizeof *place);
    struct ledger_asker asker = {stage.hub, &stage.world.hub.keys, &stage.manager.member,
                                 stage.world.clock.wall, LANG_EN};
    CHECK(str_copy(place->path, sizeof place->path,
                   arena_printf(&stage.arena, "care/enter/%s", stage.person)));
    struct ledger_page page = ledger_make(&asker, place, &stage.arena);
    for (size_t i = 0; i < page.outline.n; i++) {
        const struct ledger_deed *deed = page.outline.parts[i].deed;
        struct verdict verdict;
        struct apply_context context = {.arrived_at = stage.world.clock.wall, .by_staff = true};
        if (deed != nullptr && deed->kind == OP_CARE_UNDO) {
            CHECK_INT(store_submit(stage.hub, deed->kind, deed->body, nullptr, &context, nullptr,
                                   &verdict),
                      OK);
        }
    }
    world_settle(&stage.world);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    stop(&stage);
}

/* If the door opens while the resident is in hospital, a relative may have done that, so the hub
 * only asks the responsible worker to check. */
static void test_a_sign_during_a_stay_in_hospital(void)
{
    struct stage stage;
    start(&stage);
    CHECK_INT(act(&stage, &stage.manager, OP_RESIDENT_STATE, ",\"state\":\"in_hospital\""),
              REASON_NONE);
    pass(&stage, DAY_S);
    CHECK(!shows(&stage, &stage.manager, "care/alerts", "follow.1"));
    for (int day = 0; day < 2; day++) {
        CHECK(push(&stage, "\"door\":1", 0));
        CHECK(shows(&stage, &stage.manager, "care/alerts", "a sensor at home"));
        CHECK_INT(care_list_concerns(stage.hub, "demo", stage.world.clock.wall, &stage.arena).n, 0);
        pass(&stage, DAY_S);
    }
    CHECK_INT(care_list_concerns(stage.hub, "demo", stage.world.clock.wall, &stage.arena).n, 1);
    CHECK_INT(world_int(stage.hub, "SELECT count(*) FROM op WHERE kind = 'sensor_event'"), 1);
    CHECK_STR(select_text(&stage, "SELECT state FROM resident"), "in_hospital");
    CHECK_INT(act(&stage, &stage.manager, OP_CARE_ENTER,
                  arena_printf(&stage.arena, ",\"way\":\"call\",\"result\":\"home\",\"day\":%d",
                               day_of_instant(stage.world.clock.wall))),
              REASON_NONE);
    CHECK_INT(find_alert(&stage), CARE_CALM);
    pass(&stage, 26 * (instant)HOUR);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    stop(&stage);
}

/* The resident's only care is the sensor, which sends staff to the flat if the hospital stay is not
 * confirmed. */
static void test_a_stay_in_hospital_names_its_limit(void)
{
    struct stage stage;
    start(&stage);
    CHECK_INT(act(&stage, &stage.manager, OP_RESIDENT_STATE, ",\"state\":\"in_hospital\""),
              REASON_NONE);
    pass(&stage, 7 * (instant)DAY_S + 4 * (instant)HOUR);
    CHECK_INT(find_alert(&stage), CARE_CALM);
    CHECK(shows(&stage, &stage.manager,
                arena_printf(&stage.arena, "care/enter/%s/visit", stage.person),
                "staff will be called"));
    pass(&stage, DAY_S);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    stop(&stage);
}

static void test_signs_of_life(void)
{
    struct stage stage;
    start(&stage);
    pass(&stage, 20 * (instant)HOUR);
    CHECK(push(&stage, "\"door\":1", 0));
    pass(&stage, 23 * (instant)HOUR);
    /* A battery report says only that the device works, and is no sign of life. */
    CHECK(push(&stage, "\"volt\":90", 0));
    CHECK_INT(find_alert(&stage), CARE_CALM);
    pass(&stage, HOUR);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    CHECK(push(&stage, "\"door\":1", 0));
    CHECK_INT(find_alert(&stage), CARE_CALM);
    pass(&stage, DAY_S);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    CHECK_INT(act(&stage, &stage.greeter, OP_CARE_ENTER,
                  arena_printf(&stage.arena, ",\"way\":\"visit\",\"result\":\"seen\",\"day\":%d",
                               day_of_instant(stage.world.clock.wall))),
              REASON_NONE);
    pass(&stage, 2 * (instant)HOUR);
    CHECK_INT(find_alert(&stage), CARE_CALM);
    pass(&stage, DAY_S);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    stop(&stage);
}

/* A sensor raises an alert after 24 hours without a sign of life. Staff record a visit or call
 * after 20 of them, and only some results count as such a sign. */
static void test_only_reaching_the_resident_is_a_sign(void)
{
    static const struct {
        const char *way, *result;
        bool is_sign;
    } entries[] = {{"visit", "seen", true},   {"visit", "no_answer", false},
                   {"call", "phoned", true},  {"call", "unanswered", false},
                   {"visit", "later", false}, {"visit", "away", true}};
    struct stage stage;
    start(&stage);
    for (size_t i = 0; i < sizeof entries / sizeof entries[0]; i++) {
        CHECK(push(&stage, "\"door\":1", 0));
        pass(&stage, 20 * (instant)HOUR);
        CHECK_INT(act(&stage, &stage.manager, OP_CARE_ENTER,
                      arena_printf(&stage.arena, ",\"way\":\"%s\",\"result\":\"%s\",\"day\":%d",
                                   entries[i].way, entries[i].result,
                                   day_of_instant(stage.world.clock.wall))),
                  REASON_NONE);
        pass(&stage, 5 * (instant)HOUR);
        if (find_alert(&stage) != (entries[i].is_sign ? CARE_CALM : CARE_NO_SIGN)) {
            check_fail("the alert is wrong after the entry %s", entries[i].result);
        }
    }
    stop(&stage);
}

static void test_pages_and_sources(void)
{
    struct stage stage;
    struct sensor_source source;
    start(&stage);
    const char *id = select_text(&stage, "SELECT id FROM sensor_device");
    CHECK(shows(&stage, &stage.manager, "sensors", id));
    CHECK(!shows(&stage, &stage.manager, "sensors", text_get(LANG_EN, MSG_SENSOR_HOME_TASK)));
    CHECK(!shows(&stage, &stage.greeter, "sensors", id));
    CHECK(shows(&stage, &stage.manager, "sensors/new/t/aep/where", "place.e.e"));
    CHECK(shows(&stage, &stage.manager, "sensors/new/t/aep/in/e/2", "sensor_attach"));
    CHECK(shows(&stage, &stage.manager,
                arena_printf(&stage.arena, "sensors/new/t/aep/person/%s", stage.person),
                "sensor_attach"));
    CHECK_INT(act(&stage, &stage.manager, OP_SENSOR_DETACH,
                  arena_printf(&stage.arena, ",\"op\":\"%s\"", id)),
              REASON_NONE);
    CHECK(!push(&stage, "\"smoke\":1", 0));
    CHECK(sensor_source_find_presented(stage.hub, stage.secret, &source));
    CHECK_INT(sensor_source_revoke(stage.hub, "aep"), OK);
    CHECK(!sensor_source_find_presented(stage.hub, stage.secret, &source));
    stop(&stage);
}

static void set_state(struct stage *stage, const char *state)
{
    CHECK_INT(act(stage, &stage->manager, OP_RESIDENT_STATE,
                  arena_printf(&stage->arena, ",\"state\":\"%s\"", state)),
              REASON_NONE);
}

static void test_the_watch_begins_anew(void)
{
    struct stage stage;
    start(&stage);
    pass(&stage, DAY_S);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    set_state(&stage, "in_hospital");
    pass(&stage, 3 * (instant)DAY_S);
    set_state(&stage, "here");
    CHECK_INT(find_alert(&stage), CARE_CALM);
    pass(&stage, DAY_S);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    CHECK_INT(act(&stage, &stage.manager, OP_CARE_CLOSE, ""), REASON_CARE_ALERT_OPEN);
    CHECK(push(&stage, "\"door\":1", 0));
    CHECK_INT(act(&stage, &stage.manager, OP_CARE_CLOSE, ""), REASON_NONE);
    pass(&stage, 7 * (instant)DAY_S);
    CHECK_INT(act(&stage, &stage.manager, OP_CARE_OPEN, ""), REASON_NONE);
    pass(&stage, 2 * (instant)HOUR);
    CHECK_INT(find_alert(&stage), CARE_CALM);
    stop(&stage);
}

static void test_little_is_kept(void)
{
    static const char life[] = "SELECT life_at FROM sensor_seen";
    struct stage stage;
    start(&stage);
    CHECK(push(&stage, "\"door\":1", 0));
    CHECK_INT(world_int(stage.hub, life), stage.world.clock.wall);
    CHECK_INT(world_int(stage.hub, "SELECT count(*) FROM op WHERE kind = 'sensor_event'"), 0);
    CHECK_INT(act(&stage, &stage.manager, OP_CARE_CLOSE, ""), REASON_NONE);
    pass(&stage, HOUR);
    CHECK(push(&stage, "\"door\":1,\"smoke\":1", 0));
    CHECK_INT(world_int(stage.hub, life), 0);
    CHECK_INT(count_alarms(&stage), 1);

    /* The resident is erased 30 days after the move, and the device is still on the wall. */
    set_state(&stage, "moved");
    leap(&stage, 20 * (instant)DAY_S);
    leap(&stage, 20 * (instant)DAY_S);
    CHECK_INT(world_int(stage.hub, "SELECT count(*) FROM sensor_task WHERE event = '_resident'"),
              1);
    CHECK(push(&stage, "\"smoke\":1", 0));
    CHECK_INT(count_alarms(&stage), 2);
    const char *page =
        select_text(&stage, "SELECT 'alarm/one/' || id FROM alarm ORDER BY raised_at DESC");
    CHECK(shows(&stage, &stage.greeter, page, "Elm") &&
          !shows(&stage, &stage.greeter, page, "9Z9"));
    CHECK(!shows(&stage, &stage.manager, page, "Secret"));
    CHECK_INT(act(&stage, &stage.manager, OP_SENSOR_DETACH,
                  select_text(&stage, "SELECT ',\"op\":\"' || id || '\"' FROM sensor_device")),
              REASON_NONE);
    CHECK_INT(world_int(stage.hub, "SELECT count(*) FROM sensor_seen"), 0);
    stop(&stage);
}

static void test_a_lost_type_still_rings(void)
{
    struct stage stage;
    start(&stage);
    stage.code = "d2";
    CHECK_INT(act(&stage, &stage.manager, OP_SENSOR_ATTACH,
                  ",\"station\":\"demo\",\"source\":\"aep\",\"code\":\"d2\",\"type\":\"gone\""),
              REASON_NONE);
    CHECK(push(&stage, "\"smoke\":1", 0));
    CHECK_INT(count_alarms(&stage), 1);
    pass(&stage, HOUR);
    CHECK_INT(world_int(stage.hub, "SELECT count(*) FROM sensor_task WHERE event = '_type'"), 1);
    stop(&stage);
}

static const char silent_tasks[] = "SELECT count(*) FROM sensor_task WHERE event = '_silent'";

/* Tests that only the time during which the hub was off is subtracted from a sensor's silence. The
 * hub records once an hour that it is running, so it knows an outage's beginning only to the
 * hour. */
static void test_only_an_outage_is_subtracted(void)
{
    static const instant outages[] = {7 * (instant)HOUR / 2, 12 * (instant)HOUR,
                                      3 * (instant)DAY_S};
    struct stage stage;
    start(&stage);
    for (instant before = HOUR; before < DAY_S - HOUR; before += 7 * (instant)HOUR) {
        for (size_t i = 0; i < sizeof outages / sizeof outages[0]; i++) {
            CHECK(push(&stage, "\"door\":1", 0));
            pass(&stage, before);
            leap(&stage, outages[i]);
            pass(&stage, DAY_S - before - HOUR - 1);
            CHECK_INT(find_alert(&stage), CARE_CALM);
            pass(&stage, HOUR + 1);
            CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
        }
    }
    stop(&stage);
}

static void test_a_hub_that_was_off(void)
{
    struct stage stage;
    start(&stage);
    pass(&stage, 20 * (instant)HOUR);
    leap(&stage, 3 * (instant)DAY_S);
    pass(&stage, 28 * (instant)HOUR);
    CHECK_INT(world_int(stage.hub, silent_tasks), 0);
    pass(&stage, 2 * (instant)HOUR);
    CHECK_INT(world_int(stage.hub, silent_tasks), 1);

    /* A hub that is switched off every night still notices that a sensor has been silent. */
    CHECK(push(&stage, "\"door\":1", 0));
    for (int night = 0; night < 2; night++) {
        pass(&stage, 9 * (instant)HOUR);
        CHECK_INT(find_alert(&stage), CARE_CALM);
        leap(&stage, 15 * (instant)HOUR);
    }
    world_settle(&stage.world);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    stop(&stage);
}

/* Tests a sensor's silence after a restore. The backup is only an hour old, and the hub had been
 * off earlier while the sensor was silent. */
static void test_a_restored_hub(void)
{
    struct stage stage;
    start(&stage);
    leap(&stage, DAY_S);
    pass(&stage, 20 * (instant)HOUR);
    world_copy(&stage.world, "hub");
    CHECK(push(&stage, "\"door\":1", 0));
    pass(&stage, HOUR);
    link_hub_stop(&stage.world.hub);
    world_put_back(&stage.world, "hub");
    link_hub_start(&stage.world.hub, stage.world.folder, &stage.world.clock);
    stage.hub = stage.world.hub.store;
    CHECK_INT(notification_note_restore(stage.hub, stage.world.clock.wall), OK);
    leap(&stage, 0);
    pass(&stage, 2 * (instant)HOUR);
    CHECK_INT(find_alert(&stage), CARE_CALM);
    pass(&stage, 2 * (instant)HOUR);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    stop(&stage);
}

/* Records a visit at the offline kiosk 20 hours into the sensor's silence, and syncs it `hours`
 * later. */
static void sync_visit_late(struct stage *stage, const char *result, instant hours)
{
    pass(stage, 20 * (instant)HOUR);
    (void)act_offline(stage, &stage->manager, OP_CARE_ENTER,
                      arena_printf(&stage->arena, ",\"way\":\"visit\",\"result\":\"%s\",\"day\":%d",
                                   result, day_of_instant(stage->world.clock.wall)));
    pass_offline(stage, hours * HOUR);
    CHECK_INT(world_int(stage->hub, "SELECT count(*) FROM care_silence"), 1);
    world_settle(&stage->world);
}

static void test_a_late_visit(void)
{
    struct stage stage;
    start(&stage);
    sync_visit_late(&stage, "seen", 6);
    CHECK_INT(find_alert(&stage), CARE_CALM);
    /* The 24 hours of allowed silence count from the visit, and not from its sync. */
    pass(&stage, 18 * (instant)HOUR);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);

    CHECK(push(&stage, "\"door\":1", 0));
    sync_visit_late(&stage, "no_answer", 6);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);

    CHECK(push(&stage, "\"door\":1", 0));
    /* More than 24 hours have passed since that visit too, so the alert stays. */
    sync_visit_late(&stage, "seen", 25);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    stop(&stage);
}

static void note_visit(struct stage *stage, int days_ago)
{
    CHECK_INT(act(stage, &stage->manager, OP_CARE_ENTER,
                  arena_printf(&stage->arena, ",\"way\":\"visit\",\"result\":\"seen\",\"day\":%d",
                               day_of_instant(stage->world.clock.wall) - days_ago)),
              REASON_NONE);
    pass(stage, HOUR);
}

static void test_a_visit_counts_for_its_own_day(void)
{
    struct stage stage;
    start(&stage);
    pass(&stage, 20 * (instant)HOUR);
    note_visit(&stage, 3);
    pass(&stage, 4 * (instant)HOUR);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    note_visit(&stage, 2);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    note_visit(&stage, 1);
    CHECK_INT(find_alert(&stage), CARE_CALM);
    stop(&stage);
}

static void test_a_late_report(void)
{
    struct stage stage;
    start(&stage);
    /* This report is dated before the device was attached. */
    CHECK(push(&stage, "\"smoke\":1", HOUR));
    CHECK_INT(count_alarms(&stage), 1);
    pass(&stage, 30 * (instant)HOUR);
    CHECK(push(&stage, "\"door\":1", 25 * (instant)HOUR));
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    CHECK(push(&stage, "\"door\":1", 23 * (instant)HOUR));
    CHECK_INT(find_alert(&stage), CARE_CALM);
    stop(&stage);
}

static void test_a_clock_that_was_ahead(void)
{
    struct stage stage;
    start(&stage);
    leap(&stage, 5 * (instant)DAY_S);
    CHECK(push(&stage, "\"door\":1", 0));
    stage.world.clock.wall -= 5 * (instant)DAY_S - HOUR;
    leap(&stage, 0);
    CHECK_INT(world_int(stage.hub, "SELECT heard_at FROM sensor_seen"), stage.world.clock.wall);
    pass(&stage, DAY_S);
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    stop(&stage);
}

static void test_a_removed_type_dangles(void)
{
    struct stage stage;
    struct world bare;
    start(&stage);
    world_start(&bare, 0);
    const struct reference *reference =
        references_read(stage.hub, KIND(SENSOR), stage.world.clock.wall, &stage.arena);
    const char *text =
        reference == nullptr
            ? nullptr
            : reference_describe_dangling(reference, store_catalogue(stage.hub),
                                          store_catalogue(bare.hub.store), LANG_EN, &stage.arena);
    CHECK(text != nullptr && strstr(text, "Devices of this type: 1") != nullptr);
    world_stop(&bare);
    CHECK(!shows(&stage, &stage.manager, "sensors", "no sensor type"));
    fixture_publish_changed(stage.hub, 9, nullptr, nullptr, "");
    CHECK(shows(&stage, &stage.manager, "sensors", "no sensor type"));
    stop(&stage);
}

static void test_strays(void)
{
    static const char strays[] = "SELECT count(*) FROM sensor_stray";
    struct stage stage;
    start(&stage);
    stage.code = "burning";
    CHECK(!push(&stage, "\"smoke\":1", 60) && !push(&stage, "\"smoke\":1", 0));
    CHECK_INT(count_alarms(&stage), 1);
    const char *words = select_text(&stage, "SELECT station || what_en || where_en FROM alarm");
    CHECK(str_starts(words, "demoSmokePlace unknown") && strstr(words, "burning") == nullptr);
    const char *id = select_text(&stage, "SELECT id FROM alarm");
    const char *page = arena_printf(&stage.arena, "alarm/one/%s", id);
    pass(&stage, 60);
    for (int i = 0; i < SENSOR_STRAYS_MAX + 5; i++) {
        stage.code = arena_printf(&stage.arena, "box-%d", i);
        CHECK(!push(&stage, i < 15 ? "\"smoke\":1" : "\"smoke\":0", 0));
    }
    CHECK_INT(world_int(stage.hub, strays), SENSOR_STRAYS_MAX);
    CHECK_INT(count_alarms(&stage), SENSOR_STRAY_ALARMS_MAX);
    CHECK(shows(&stage, &stage.greeter, page, "burning") &&
          shows(&stage, &stage.greeter, page, "box-14"));
    CHECK(!shows(&stage, &stage.greeter, page, "box-20"));
    CHECK(shows(&stage, &stage.manager, "sensors/strays", "burning"));
    CHECK(!shows(&stage, &stage.greeter, "sensors/strays", "burning"));

    /* The number of open alarms from unattached sensors is limited. That must hide no fire once
     * staff have taken an alarm, or have left the alarms alone for an hour. */
    const char *move = arena_printf(&stage.arena, ",\"op\":\"%s\",\"result\":\"false\"", id);
    CHECK_INT(act(&stage, &stage.greeter, OP_ALARM_TAKE, move), REASON_NONE);
    stage.code = "fire-1";
    CHECK(!push(&stage, "\"smoke\":1", 0));
    CHECK_INT(count_alarms(&stage), SENSOR_STRAY_ALARMS_MAX + 1);
    CHECK_INT(act(&stage, &stage.greeter, OP_ALARM_CLOSE, move), REASON_NONE);
    CHECK(!shows(&stage, &stage.greeter, page, "burning"));
    pass(&stage, HOUR);
    stage.code = "fire-2";
    CHECK(!push(&stage, "\"smoke\":1", 0));
    CHECK_INT(count_alarms(&stage), SENSOR_STRAY_ALARMS_MAX + 2);
    leap(&stage, SENSOR_STRAY_KEPT_S);
    CHECK_INT(world_int(stage.hub, strays), 0);
    stop(&stage);
}

/* Returns whether the clerk may see the unattached device "loose", and checks that all pages about
 * it agree. */
static bool sees_stray(struct stage *stage, const struct clerk *clerk)
{
    const char *id = select_text(stage, "SELECT id FROM sensor_stray");
    bool is_listed = shows(stage, clerk, "sensors/strays", "loose");
    CHECK(shows(stage, clerk, "sensors", "sensors/strays") == is_listed);
    CHECK(shows(stage, clerk, arena_printf(&stage->arena, "sensors/strays/%s", id), "loose") ==
          is_listed);
    CHECK(shows(stage, clerk, arena_printf(&stage->arena, "sensors/new/t/%s/here", id), "loose") ==
          is_listed);
    return is_listed;
}

static void test_strays_belong_to_one_station(void)
{
    struct stage stage;
    struct clerk eastern;
    struct sensor_source source = {.name = "aep", .format = SENSOR_AEP, .station = "east"};
    start(&stage);
    hire(&stage.world, "eastern", MEMBER_HEAD, "east", &eastern);
    stage.code = "loose";
    CHECK(!push(&stage, "\"smoke\":0", 0));
    CHECK(sees_stray(&stage, &stage.manager) && !sees_stray(&stage, &eastern));
    CHECK_INT(sensor_source_revoke(stage.hub, "aep"), OK);
    CHECK_INT(sensor_source_add(stage.hub, &source, stage.secret), OK);
    CHECK(!push(&stage, "\"smoke\":1", 0));
    CHECK(!sees_stray(&stage, &stage.manager) && sees_stray(&stage, &eastern));
    CHECK(str_equal(select_text(&stage, "SELECT station FROM alarm"), "east"));
    stop(&stage);
}

/* After 20 hours of the resident's silence, a neighbour gets a care file and a visit, and opens her
 * own door. None of that counts as the resident's sign of life. */
static void test_a_neighbour_gives_no_sign(void)
{
    struct stage stage;
    struct verdict verdict;
    start(&stage);
    const char *silent = arena_strdup(&stage.arena, stage.person);
    pass(&stage, 20 * (instant)HOUR);
    CHECK_INT(people_enter(stage.hub, nullptr, OP_RESIDENT,
                           json_pack("{sssssi}", "station", "demo", "estate", "e", "building", 1),
                           json_pack("{ssss}", "name", "Other", "room", "101"), nullptr, &verdict),
              OK);
    world_settle(&stage.world);
    CHECK(str_copy(
        stage.person, PERSON_ID_SIZE,
        select_text(&stage, "SELECT id FROM resident EXCEPT SELECT person FROM care_file")));
    CHECK_INT(act(&stage, &stage.manager, OP_CARE_OPEN, ""), REASON_NONE);
    CHECK_INT(act(&stage, &stage.manager, OP_SENSOR_ATTACH,
                  ",\"station\":\"demo\",\"source\":\"aep\",\"code\":\"d2\",\"type\":\"t\""),
              REASON_NONE);
    stage.code = "d2";
    CHECK(push(&stage, "\"door\":1", 0));
    note_visit(&stage, 0);
    pass(&stage, 4 * (instant)HOUR);
    CHECK_INT(find_alert(&stage), CARE_CALM);
    CHECK(str_copy(stage.person, PERSON_ID_SIZE, silent));
    CHECK_INT(find_alert(&stage), CARE_NO_SIGN);
    stop(&stage);
}

int main(void)
{
    test_alarms();
    test_a_report_rings_again_when_the_helper_may_have_left();
    test_an_open_fire_alarm_keeps_its_type();
    test_tasks();
    test_signs_of_life();
    test_a_sign_during_a_stay_in_hospital();
    test_only_reaching_the_resident_is_a_sign();
    test_an_undone_entry_leaves_the_alert();
    test_pages_and_sources();
    test_the_watch_begins_anew();
    test_little_is_kept();
    test_a_lost_type_still_rings();
    test_only_an_outage_is_subtracted();
    test_a_hub_that_was_off();
    test_a_stay_in_hospital_names_its_limit();
    test_a_restored_hub();
    test_a_late_visit();
    test_a_visit_counts_for_its_own_day();
    test_a_late_report();
    test_a_clock_that_was_ahead();
    test_a_removed_type_dangles();
    test_strays();
    test_strays_belong_to_one_station();
    test_a_neighbour_gives_no_sign();
    return check_done();
}
