/* Tests that a timetable change for certain dates affects only those dates, and that the past stays
 * as it happened. Today is Tuesday 24 November 2026. The meeting room is open from 9:00 to 21:00,
 * and the riders' tea is on Wednesdays from 14:30 to 15:00. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/rhythm_words.h"
#include "core/content/catalogue/timetable.h"
#include "core/content/diff/copy.h"
#include "core/content/export/export.h"
#include "core/domain/number.h"
#include "core/store/internal.h"
#include "core/store/records/heard.h"
#include "core/store/revision.h"
#include "features/booking/session_off.h"
#include "features/studio/editor.h"
#include "features/studio/objects.h"
#include "service/staff_api/agenda.h"
#include "service/staff_api/session_offers.h"
#include "support/check.h"

struct scene {
    struct world world;
    struct clerk head;
    struct editor editor;
    struct arena arena;
    struct store *hub;
    int phones;
};

static void begin(struct scene *scene)
{
    *scene = (struct scene){};
    station_start(&scene->world);
    hire(&scene->world, "li", MEMBER_HEAD, "", &scene->head);
    editor_open(&scene->editor, &scene->world, &scene->head, AT_HUB);
    scene->hub = scene->world.hub.store;
}

/* Ends the test. world_stop also checks that rebuilding the tables from the op log gives the same
 * rows. */
static void end(struct scene *scene)
{
    editor_close(&scene->editor);
    world_stop(&scene->world);
    arena_fini(&scene->arena);
}

static instant moment(const char *minute)
{
    instant at = 0;
    CHECK(minute_read(minute, &at));
    return at;
}

static void go_to(struct scene *scene, const char *minute)
{
    scene->world.clock.mono_ms += (moment(minute) - scene->world.clock.wall) * 1000;
    scene->world.clock.wall = moment(minute);
    station_settle(&scene->world);
}

/* Parses JSON that is written with ' for ". */
static json_t *parse(struct scene *scene, const char *text)
{
    char *json = arena_strdup(&scene->arena, text);
    for (char *quote = strchr(json, '\''); quote != nullptr; quote = strchr(quote, '\'')) {
        *quote = '"';
    }
    return json_loads(json, JSON_DECODE_ANY, nullptr);
}

/* Publishes [[KIND, ID, KEY, VALUE], …] from the day `first` to the day `last`, where NULL means
 * from now or for good. Returns the publication's id. */
static const char *publish(struct scene *scene, const char *changes, const char *first,
                           const char *last)
{
    json_t *list = parse(scene, changes), *copy = station_content(&scene->world, AT_HUB, "demo");
    json_auto_t *edits = json_array();
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *one = json_array_get(list, i);
        struct thing thing = {json_string_value(json_array_get(one, 0)),
                              json_string_value(json_array_get(one, 1)), "",
                              json_string_value(json_array_get(one, 2))};
        json_t *was = copy_get(copy, &thing);
        json_array_append_new(edits, json_pack("{ss ss ss so* sO*}", "kind", thing.kind, "id",
                                               thing.id, "key", thing.key, "was", was, "now",
                                               json_array_get(one, 3)));
    }
    SCOPED_FREE char *text = json_dumps(edits, JSON_COMPACT);
    instant starts_at =
        first != nullptr ? moment(arena_printf(&scene->arena, "%s 00:00", first)) : 0;
    instant ends_at =
        last != nullptr ? moment(arena_printf(&scene->arena, "%s 00:00", last)) + DAY_S : 0;
    const char *members = arena_printf(
        &scene->arena, "\"station\":\"demo\",\"edits\":%s,\"starts_at\":%lld,\"ends_at\":%lld",
        text, (long long)starts_at, (long long)ends_at);
    CHECK_INT(editor_send(&scene->editor, OP_EDIT, members).reason, REASON_NONE);
    struct query *query =
        db_query(scene->hub->db, "SELECT id FROM op WHERE kind = 'edit' ORDER BY n DESC", "");
    char *id = arena_alloc(&scene->arena, 2 * OP_ID_SIZE + 1);
    size_t len = 0;
    CHECK(query_next(query));
    hex_encode(query_blob(query, 0, &len), OP_ID_SIZE, id);
    query_end(query);
    station_settle(&scene->world);
    json_decref(copy);
    json_decref(list);
    return id;
}

static void take_back(struct scene *scene, const char *id)
{
    const char *members = arena_printf(&scene->arena, "\"station\":\"demo\",\"op\":\"%s\"", id);
    CHECK_INT(editor_send(&scene->editor, OP_EDIT_BACK, members).reason, REASON_NONE);
    station_settle(&scene->world);
}

static const char *book(struct scene *scene, const char *session)
{
    char *ticket = arena_alloc(&scene->arena, TICKET_SIZE);
    (void)link_book(&scene->world.kiosks[0], session, 1, "hub", ++scene->phones, ticket);
    station_settle(&scene->world);
    return ticket;
}

static const char *say_plan(struct scene *scene, const struct session_plan *plan)
{
    char start[MINUTE_TEXT_SIZE], end[MINUTE_TEXT_SIZE];
    minute_write(plan->starts_at, start);
    minute_write(plan->ends_at, end);
    return plan->is_withdrawn ? "off"
                              : arena_printf(&scene->arena, "%s-%s %d %s", start + 5, end + 11,
                                             plan->series->bookable.capacity, plan->where.zh);
}

/* Describes a session, and checks that the hub and a kiosk describe it alike. */
static const char *say(struct scene *scene, const char *session)
{
    struct store *stores[] = {scene->hub, scene->world.kiosks[1].store};
    const char *said[2];
    for (size_t i = 0; i < 2; i++) {
        struct session_plan plan;
        said[i] = catalogue_find_session(store_catalogue(stores[i]), session, &plan)
                      ? say_plan(scene, &plan)
                      : "none";
    }
    CHECK_STR(said[1], said[0]);
    return said[0];
}

/* Counts the room's slots that a kiosk, and staff who book by phone, see on that day. */
static size_t count_slots(struct scene *scene, const char *day)
{
    instant now = scene->world.clock.wall,
            from = moment(arena_printf(&scene->arena, "%s 00:00", day));
    struct store *kiosk = scene->world.kiosks[1].store;
    struct agenda_source source = {
        .catalogue = store_catalogue(kiosk), .station = "demo", .store = kiosk, .now = now};
    struct agenda_range range = {
        .of = AGENDA_ROOMS, .from = day_of_instant(from), .days = 1, .series = "meeting"};
    size_t shown = agenda_load(&source, &range, &scene->arena).n, offered = 0;
    struct session_offer *all = nullptr;
    size_t n =
        session_offers_list(scene->hub, catalogue_find_room(store_catalogue(scene->hub), "meeting"),
                            now, &scene->arena, &all);
    for (size_t i = 0; i < n; i++) {
        offered += day_of_instant(all[i].starts_at) == range.from;
    }
    CHECK(from <= now || offered == shown);
    return shown;
}

/* Returns a text that describes every November session of three programmes that has ended before
 * `until`. */
static const char *list_past(struct scene *scene, instant until)
{
    const struct catalogue *catalogue = store_catalogue(scene->hub);
    static const char *const programmes[] = {"rider-tea", "meeting", "elder-univ-7"};
    const char *all = "";
    for (size_t i = 0; i < sizeof programmes / sizeof programmes[0]; i++) {
        struct session_walk walk =
            timetable_walk(catalogue, timetable_find_programme(catalogue, programmes[i]),
                           day_of_instant(moment("2026-11-18 00:00")), day_of_instant(until));
        while (timetable_next(&walk)) {
            if (walk.plan.ends_at <= until) {
                all = arena_printf(&scene->arena, "%s%s\n", all, say_plan(scene, &walk.plan));
            }
        }
    }
    return all;
}

#define EARLY_CLOSING "[['room','meeting','ends','17:00']]"
#define TEA_AS_EVER "14:30-15:00 15 小哥休息区"

static void test_a_dated_change_concerns_only_its_dates(void)
{
    struct scene scene;
    begin(&scene);
    const char *within = book(&scene, "meeting.2026-11-26.1900");
    const char *later = book(&scene, "meeting.2026-11-30.1900");
    (void)publish(&scene, EARLY_CLOSING, "2026-11-26", "2026-11-27");
    CHECK_STR(world_state(scene.hub, within), "cancelled");
    char refused[TICKET_SIZE];
    CHECK_INT(
        link_book(&scene.world.kiosks[0], "meeting.2026-11-27.1900", 1, "hub", 9, refused).reason,
        REASON_UNKNOWN_SESSION);
    static const char *const times[] = {"2026-11-25 08:00", "2026-11-26 08:00", "2026-11-28 08:00"};
    for (size_t i = 0; i < sizeof times / sizeof times[0]; i++) {
        go_to(&scene, times[i]);
        CHECK_INT(count_slots(&scene, "2026-11-25"), 12);
        CHECK_INT(count_slots(&scene, "2026-11-26"), 8);
        CHECK_INT(count_slots(&scene, "2026-11-27"), 8);
        CHECK_INT(count_slots(&scene, "2026-11-28"), 12);
        CHECK_STR(world_state(scene.hub, later), "booked");
    }
    CHECK_INT(heard_find_news(scene.world.hub.store, later) != 0, 0);
    end(&scene);
}

static void test_plans_overlap_and_are_taken_back(void)
{
    struct scene scene;
    begin(&scene);
    const char *ticket = book(&scene, "rider-tea.2026-12-02");
    const char *hall = publish(
        &scene,
        "[['series','rider-tea','capacity',30],['series','rider-tea','where',{'zh':'大厅'}]]",
        "2026-12-01", "2026-12-10");
    (void)publish(&scene, "[['series','rider-tea','capacity',20]]", "2026-12-08", "2026-12-20");
    CHECK_STR(say(&scene, "rider-tea.2026-11-25"), "11-25 " TEA_AS_EVER);
    CHECK_STR(say(&scene, "rider-tea.2026-12-02"), "12-02 14:30-15:00 30 大厅");
    CHECK_STR(say(&scene, "rider-tea.2026-12-09"), "12-09 14:30-15:00 20 大厅");
    CHECK_STR(say(&scene, "rider-tea.2026-12-16"), "12-16 14:30-15:00 20 小哥休息区");
    CHECK_STR(say(&scene, "rider-tea.2026-12-23"), "12-23 " TEA_AS_EVER);
    static const char capacity[] = "SELECT capacity FROM session WHERE id = 'rider-tea.2026-12-02'";
    CHECK_INT(world_int(scene.hub, capacity), 30);
    take_back(&scene, hall);
    CHECK_INT(world_int(scene.hub, capacity), 15);
    CHECK_STR(say(&scene, "rider-tea.2026-12-09"), "12-09 14:30-15:00 20 小哥休息区");

    const char *gone = publish(&scene, "[['series','rider-tea','repeat.weekdays',['thu']]]",
                               "2026-12-01", nullptr);
    CHECK_STR(world_state(scene.hub, ticket), "cancelled");
    CHECK_STR(world_state(scene.hub, book(&scene, "rider-tea.2026-12-03")), "booked");
    take_back(&scene, gone);
    CHECK_STR(world_state(scene.hub, ticket), "booked");
    CHECK_STR(say(&scene, "rider-tea.2026-12-03"), "none");
    end(&scene);
}

#define MOVE(session, date)                                                                        \
    "[['change','rain','',{'id':'rain','station':'demo','session':'" session "','date':'" date     \
    "','starts':'10:00','ends':'11:00','why':'下雨'}]]"

static void test_the_past_survives_every_edit(void)
{
    static const char *const edits[] = {
        "[['change','rain','']]",
        "[['notice','shut','']]",
        "[['series','rider-tea','repeat.weekdays',['tue','thu']]]",
        "[['series','rider-tea','starts','08:00'],['series','rider-tea','ends','09:30']]",
        "[['series','rider-tea','capacity',4],['series','rider-tea','where',{'zh':'大厅'}]]",
        "[['series','rider-tea','room','meeting'],['series','rider-tea','ends','12:00']]",
        "[['room','meeting','slot_minutes',30],['room','meeting','starts','07:00']]",
        "[['room','meeting','repeat.except',['2026-11-25']]]",
        "[['room','meeting','repeat.skip_holidays',true]]",
        "[['calendar','2026','holidays',[{'name':{'zh':'节'},'from':'2026-11-20','until':'2026-11-26'}]]]",
        "[['series','rider-tea','']]"};
    struct scene scene;
    begin(&scene);
    (void)publish(&scene, "[['room','meeting','repeat.skip_holidays',true]]", nullptr,
                  "2026-11-26");
    (void)publish(&scene, MOVE("rider-tea.2026-11-25", "2026-11-26"), nullptr, nullptr);
    (void)publish(&scene,
                  "[['notice','shut','',{'id':'shut','station':'demo','kind':'closed','title':"
                  "{'zh':'修灯'},'from':'2026-11-24','until':'2026-11-25',"
                  "'sessions':['meeting.2026-11-25.1000']}]]",
                  nullptr, nullptr);
    const char *ticket = book(&scene, "rider-tea.2026-11-25");
    go_to(&scene, "2026-11-27 12:00");
    instant until = scene.world.clock.wall;
    const char *past = list_past(&scene, until);
    CHECK(strstr(past, "11-26 10:00-11:00 15 小哥休息区") != nullptr &&
          strstr(past, "off") != nullptr);
    for (size_t i = 0; i < sizeof edits / sizeof edits[0]; i++) {
        scene.world.clock.wall += MINUTE_S;
        (void)publish(&scene, edits[i], nullptr, nullptr);
        CHECK_STR(list_past(&scene, until), past);
    }
    struct coming_session *listed = nullptr;
    struct session_range range = {moment("2026-11-24 00:00"), day_of_instant(until) + 30,
                                  "rider-tea"};
    CHECK_INT(session_off_between(scene.hub, "demo", range, &scene.arena, &listed), 1);
    CHECK_INT(listed[0].seats, 1);
    CHECK_STR(world_state(scene.hub, ticket), "booked");
    end(&scene);
}

static void test_a_session_moved_far_keeps_its_guests(void)
{
    struct scene scene;
    struct coming_session *listed = nullptr;
    begin(&scene);
    (void)book(&scene, "rider-tea.2026-11-25");
    (void)publish(&scene, MOVE("rider-tea.2026-11-25", "2026-11-28"), nullptr, nullptr);
    instant from = moment("2026-11-28 00:00");
    struct session_range range = {from, day_of_instant(from) + 1, "rider-tea"};
    CHECK_INT(session_off_between(scene.hub, "demo", range, &scene.arena, &listed), 1);
    CHECK_INT(listed[0].seats, 1);
    end(&scene);
}

static void test_an_edit_in_the_middle_of_a_day(void)
{
    struct scene scene;
    begin(&scene);
    go_to(&scene, "2026-11-25 10:20");
    (void)publish(&scene, "[['room','meeting','slot_minutes',30]]", nullptr, nullptr);
    CHECK(str_starts(say(&scene, "meeting.2026-11-25.1000"), "11-25 10:00-11:00"));
    CHECK_STR(say(&scene, "meeting.2026-11-25.1030"), "none");
    CHECK(str_starts(say(&scene, "meeting.2026-11-25.1100"), "11-25 11:00-11:30"));
    CHECK_INT(count_slots(&scene, "2026-11-25"), 22);

    /* The new start time has already passed today, so today's session keeps the old one. */
    (void)publish(&scene,
                  "[['series','rider-tea','starts','09:00'],['series','rider-tea','ends','09:30']]",
                  nullptr, nullptr);
    CHECK_STR(say(&scene, "rider-tea.2026-11-25"), "11-25 " TEA_AS_EVER);
    CHECK(str_starts(say(&scene, "rider-tea.2026-12-02"), "12-02 09:00-09:30"));
    go_to(&scene, "2026-11-25 14:40");
    (void)publish(&scene, MOVE("rider-tea.2026-11-25", "2026-11-27"), nullptr, nullptr);
    CHECK(str_starts(say(&scene, "rider-tea.2026-11-25"), "11-27 10:00-11:00"));
    end(&scene);
}

/* Exports the hub's content, replaces the first `old` in each file with `now`, and validates the
 * files as yizhanctl load does. */
static enum status load_export(struct scene *scene, const char *old, const char *now)
{
    struct export_result exported;
    struct content_report report;
    const struct content_row *rows = nullptr;
    size_t n = 0;
    struct content_source source = {.features = store_mechanisms(scene->hub),
                                    .today = day_of_instant(scene->world.clock.wall)};
    CHECK_INT(revision_read(scene->hub, &scene->arena, &source.in_force, &source.in_force_len), OK);
    CHECK_INT(export_prepare_files(source.features, nullptr, 0, source.in_force,
                                   source.in_force_len, source.today, &scene->arena, &exported),
              OK);
    for (size_t i = 0; old != nullptr && i < exported.changes_len; i++) {
        struct content_file *file = &exported.changes[i];
        const char *at = strstr(file->text, old);
        if (at != nullptr) {
            file->text = arena_printf(&scene->arena, "%.*s%s%s", (int)(at - file->text), file->text,
                                      now, at + strlen(old));
            file->len = strlen(file->text);
        }
    }
    source.files = exported.changes;
    source.files_len = exported.changes_len;
    return content_read_source(&source, &scene->arena, &report, &rows, &n);
}

static void test_single_sessions_of_two_timetables(void)
{
    struct scene scene;
    begin(&scene);
    (void)publish(&scene, MOVE("rider-tea.2026-12-23", "2026-12-24"), nullptr, nullptr);
    (void)publish(&scene,
                  "[['series','rider-tea','repeat.weekdays',['fri']],"
                  "['series','rider-tea','room','meeting']]",
                  "2026-12-01", "2026-12-14");
    (void)publish(&scene,
                  "[['change','snow','',{'id':'snow','station':'demo','why':'下雪',"
                  "'session':'rider-tea.2026-12-04','starts':'16:00','ends':'17:00'}]]",
                  nullptr, nullptr);
    for (int round = 0; round < 2; round++) {
        CHECK(str_starts(say(&scene, "rider-tea.2026-12-04"), "12-04 16:00-17:00"));
        CHECK_STR(say(&scene, "meeting.2026-12-04.1600"), "off");
        CHECK_STR(say(&scene, "meeting.2026-12-11.1400"), "off");
        CHECK(str_starts(say(&scene, "meeting.2026-11-25.1400"), "11-25"));
        CHECK(str_starts(say(&scene, "rider-tea.2026-12-23"), "12-24 10:00-11:00"));
        CHECK_INT(load_export(&scene, nullptr, nullptr), OK);
        CHECK_INT(load_export(&scene, "rider-tea.2026-12-23", "rider-tea.2026-12-22"), ERR_PARSE);
        go_to(&scene, "2026-12-02 09:00");
    }
    end(&scene);
}

static void test_a_session_moves_into_another_timetable(void)
{
    struct scene scene;
    begin(&scene);
    const char *ticket = book(&scene, "rider-tea.2026-11-25");
    (void)publish(&scene,
                  "[['series','rider-tea','repeat.weekdays',['fri']],"
                  "['series','rider-tea','where',{'zh':'大厅'}]]",
                  "2026-11-26", nullptr);
    (void)publish(&scene, MOVE("rider-tea.2026-11-25", "2026-11-28"), nullptr, nullptr);
    CHECK_STR(say(&scene, "rider-tea.2026-11-25"), "11-28 10:00-11:00 15 大厅");
    CHECK_STR(world_state(scene.hub, ticket), "booked");

    /* Retiring the event also removes the move of this session, but the session has begun and so
     * keeps its moved time. */
    go_to(&scene, "2026-11-28 10:30");
    (void)publish(&scene, "[['series','rider-tea','']]", nullptr, nullptr);
    CHECK_STR(say(&scene, "rider-tea.2026-11-25"), "11-28 10:00-11:00 15 大厅");
    end(&scene);
}

static void test_plans_begin_and_end_during_a_break(void)
{
    struct scene scene;
    begin(&scene);
    (void)publish(&scene, "[['series','rider-tea','capacity',30]]", nullptr, "2026-12-01");
    (void)publish(&scene, "[['series','rider-tea','starts','14:00']]", "2026-12-01", nullptr);
    (void)publish(&scene, "[['series','rider-tea','']]", "2026-11-30", "2026-12-06");
    (void)publish(&scene, "[['series','rider-tea','']]", "2026-12-05", "2026-12-13");
    static const char *const times[] = {"2026-11-25 08:00", "2026-12-08 08:00", "2026-12-15 08:00"};
    for (size_t i = 0; i < sizeof times / sizeof times[0]; i++) {
        go_to(&scene, times[i]);
        CHECK_STR(say(&scene, "rider-tea.2026-12-02"), "none");
        CHECK_STR(say(&scene, "rider-tea.2026-12-09"), "none");
        CHECK_STR(say(&scene, "rider-tea.2026-12-16"), "12-16 14:00-15:00 15 小哥休息区");
    }
    end(&scene);
}

static void test_a_retirement_reopens_no_running_session(void)
{
    struct scene scene;
    begin(&scene);
    const char *ticket = book(&scene, "rider-tea.2026-11-25");
    (void)publish(&scene,
                  "[['notice','shut','',{'id':'shut','station':'demo','kind':'closed','title':"
                  "{'zh':'修灯'},'from':'2026-11-24','until':'2026-11-25',"
                  "'sessions':['rider-tea.2026-11-25']}]]",
                  nullptr, nullptr);
    go_to(&scene, "2026-11-25 14:40");
    (void)publish(&scene, "[['series','rider-tea','']]", nullptr, nullptr);
    CHECK_STR(say(&scene, "rider-tea.2026-11-25"), "off");
    CHECK_STR(world_state(scene.hub, ticket), "cancelled");
    end(&scene);
}

static void test_files_leave_the_past_alone(void)
{
    struct scene scene;
    begin(&scene);
    go_to(&scene, "2026-11-26 09:00");
    struct content_row *rows = nullptr;
    size_t n = store_content(scene.hub, "", &scene.arena, &rows);
    int64_t revision = 0;
    for (size_t i = 0; i < n; i++) {
        if (str_equal(rows[i].kind, "series") && str_equal(rows[i].id, "rider-tea")) {
            json_auto_t *object = json_loads(rows[i].json, 0, nullptr);
            json_object_set_new(object, "id", json_string("new-tea"));
            rows[i].id = "new-tea";
            rows[i].json = content_object_to_row("series", object, &scene.arena);
        }
    }
    CHECK_INT(revision_publish(scene.hub, rows, n, nullptr, &revision), OK);
    station_settle(&scene.world);
    CHECK(catalogue_find_series(store_catalogue(scene.hub), "rider-tea") == nullptr);
    CHECK_STR(say(&scene, "rider-tea.2026-11-25"), "11-25 " TEA_AS_EVER);
    CHECK_STR(say(&scene, "rider-tea.2026-12-02"), "none");
    CHECK_STR(say(&scene, "new-tea.2026-11-25"), "none");
    CHECK_STR(say(&scene, "new-tea.2026-12-02"), "12-02 " TEA_AS_EVER);
    end(&scene);
}

static void test_a_session_stays_called_off(void)
{
    struct scene scene;
    struct session_plan plan;
    begin(&scene);
    CHECK_INT(editor_send(&scene.editor, OP_SESSION_OFF,
                          "\"session\":\"rider-tea.2026-11-25\",\"note\":\"下雨\"")
                  .reason,
              REASON_NONE);
    station_wait(&scene.world, 100);
    catalogue_forget(scene.hub);
    CHECK(catalogue_find_session(store_catalogue(scene.hub), "rider-tea.2026-11-25", &plan) &&
          plan.is_withdrawn);
    end(&scene);
}

static void test_an_offline_kiosk_knows_the_plan(void)
{
    struct scene scene;
    char ticket[TICKET_SIZE];
    begin(&scene);
    (void)publish(&scene, EARLY_CLOSING, "2026-11-26", "2026-11-27");
    station_wait(&scene.world, 2);
    struct test_kiosk *kiosk = &scene.world.kiosks[1];
    CHECK_INT(link_book(kiosk, "meeting.2026-11-26.1900", 1, "hub", 1, ticket).reason,
              REASON_UNKNOWN_SESSION);
    CHECK_INT(link_book(kiosk, "meeting.2026-11-28.1900", 1, "hub", 1, ticket).code,
              VERDICT_PROVISIONAL);
    station_settle(&scene.world);
    CHECK_STR(world_state(scene.hub, ticket), "booked");
    end(&scene);
}

/* Each edit adds a period to the event's timetable history. A kiosk must get the recent periods,
 * however many they are. */
static void test_a_kiosk_knows_the_past_after_many_edits(void)
{
    constexpr int EDITS = 66;
    static const char *const count = "SELECT length(body) - length(replace(body, 'capacity', "
                                     "'capacit')) FROM timeline WHERE name = 'series/rider-tea'";
    struct scene scene;
    begin(&scene);
    go_to(&scene, "2026-11-26 09:00");
    for (int i = 0; i < EDITS; i++) {
        (void)publish(&scene,
                      arena_printf(&scene.arena, "[['series','rider-tea','capacity',%d]]", 101 + i),
                      nullptr, nullptr);
        scene.world.clock.wall += MINUTE_S;
        scene.world.clock.mono_ms += (int64_t)MINUTE_S * 1000;
    }
    CHECK_STR(say(&scene, "rider-tea.2026-11-25"), "11-25 " TEA_AS_EVER);
    go_to(&scene, "2027-01-20 09:00");
    (void)publish(&scene, "[['series','rider-tea','capacity',100]]", nullptr, nullptr);
    CHECK_INT(db_int(scene.hub->db, 0, count, ""), EDITS + 2);
    CHECK_INT(db_int(scene.world.kiosks[1].store->db, 0, count, ""), 64);
    end(&scene);
}

/* A kiosk of release 110ee341 ignores the rows with past and planned timetables, so it offers
 * today's hours on every date. */
static void test_an_older_kiosk_books_across_a_dated_change(void)
{
    struct scene scene;
    char closed[TICKET_SIZE], open[TICKET_SIZE], moved[TICKET_SIZE];
    begin(&scene);
    /* By now the hub has lent the kiosks places to book while offline. */
    go_to(&scene, "2026-11-24 16:00");
    (void)publish(&scene, EARLY_CLOSING, "2026-11-26", "2026-11-27");
    (void)publish(&scene, "[['series','rider-tea','starts','14:00']]", "2026-11-25", "2026-11-25");
    (void)publish(&scene, "[['series','rider-tea','ends','14:45']]", "2026-12-01", nullptr);
    struct test_kiosk *kiosk = &scene.world.kiosks[0];
    db_run(kiosk->store->db, "DELETE FROM timeline", "");
    catalogue_forget(kiosk->store);
    CHECK_INT(link_book(kiosk, "meeting.2026-11-26.1900", 1, "hub", 1, closed).code,
              VERDICT_PROVISIONAL);
    (void)link_book(kiosk, "meeting.2026-11-28.1900", 1, "hub", 2, open);
    CHECK_INT(link_book(kiosk, "rider-tea.2026-11-25", 1, "demo-1", 3, moved).code,
              VERDICT_ACCEPTED);
    station_settle(&scene.world);
    CHECK_STR(world_state(kiosk->store, closed), "refused");
    CHECK_STR(world_state(kiosk->store, open), "booked");
    CHECK_STR(world_state(kiosk->store, moved), "booked");
    CHECK_INT(heard_find_news(scene.world.hub.store, moved) != 0, 1);
    /* The older kiosk's op names only the start, 14:30. That kiosk has shown today's end, 15:00. */
    char body[200];
    struct verdict verdict;
    struct apply_context context = {.arrived_at = scene.world.clock.wall};
    number_make(1, 74, moved);
    snprintf(body, sizeof body,
             "{\"ticket\":\"%s\",\"session\":\"%s\",\"seats\":1,\"pool\":\"hub\",\"starts_at\":%d}",
             moved, "rider-tea.2026-12-02", (int)moment("2026-12-02 14:30"));
    CHECK_INT(store_submit(kiosk->store, OP_BOOK, body, nullptr, &context, nullptr, &verdict), OK);
    station_settle(&scene.world);
    CHECK((heard_find_news(scene.hub, moved) & TERM_END) != 0);
    end(&scene);
}

/* A booking reaches the hub while its session is cancelled, and the session is then reinstated
 * shorter and in another place. The booking must remember the time and place that the visitor was
 * shown. */
static void test_a_late_booking_keeps_what_was_read(void)
{
    struct scene scene;
    char ticket[TICKET_SIZE];
    struct verdict verdict = {.code = VERDICT_ACCEPTED, .pool = "hub"};
    begin(&scene);
    (void)publish(&scene,
                  "[['series','rider-tea','ends','14:45'],['series','rider-tea','where','东厢']]",
                  nullptr, nullptr);
    const char *off = publish(&scene, "[['series','rider-tea','repeat.except',['2026-11-25']]]",
                              nullptr, nullptr);
    number_make(1, 74, ticket);
    verdict.judged_at = scene.world.clock.wall;
    const struct verdict promised = verdict;
    struct apply_context context = {.arrived_at = scene.world.clock.wall, .recorded = &promised};
    const char *body = arena_printf(
        &scene.arena,
        "{\"ticket\":\"%s\",\"session\":\"rider-tea.2026-11-25\",\"seats\":1,\"pool\":\"hub\","
        "\"starts_at\":%d,\"ends_at\":%d,\"where\":\"小哥休息区\"}",
        ticket, (int)moment("2026-11-25 14:30"), (int)moment("2026-11-25 15:00"));
    CHECK_INT(store_submit(scene.hub, OP_BOOK, body, nullptr, &context, nullptr, &verdict), OK);
    CHECK_STR(world_state(scene.hub, ticket), "cancelled");
    take_back(&scene, off);
    CHECK_STR(world_state(scene.hub, ticket), "booked");
    CHECK((heard_find_news(scene.hub, ticket) & TERM_END) != 0);
    CHECK((heard_find_news(scene.hub, ticket) & TERM_PLACE) != 0);
    CHECK_INT(
        db_int(scene.hub->db, 0, "SELECT count(*) FROM ticket_event WHERE kind = 'relocated'", ""),
        1);
    end(&scene);
}

static void test_an_edit_by_a_clock_that_was_ahead(void)
{
    struct scene scene;
    begin(&scene);
    go_to(&scene, "2026-12-10 09:00");
    (void)publish(&scene, EARLY_CLOSING, nullptr, nullptr);
    scene.world.clock.wall = moment("2026-11-25 09:00");
    station_settle(&scene.world);
    CHECK_STR(say(&scene, "meeting.2026-11-25.1900"), "none");
    CHECK(str_starts(say(&scene, "meeting.2026-11-24.1900"), "11-24"));
    end(&scene);
}

static void test_the_studio_closes_a_room_and_asks_for_a_date(void)
{
    struct scene scene;
    struct editor kiosk;
    begin(&scene);
    const char *ticket = book(&scene, "meeting.2026-11-26.1000");
    editor_open(&kiosk, &scene.world, &scene.head, 0);
    editor_do(&kiosk, "@daily close item.meeting day.2026-11-26 day.2026-11-27 day.2026-11-28 "
                      "day.2026-11-28 @review");
    CHECK(editor_can(&kiosk, "publish") && !editor_can(&kiosk, "from.now"));
    editor_do(&kiosk, "publish");
    station_settle(&scene.world);
    editor_close(&kiosk);
    CHECK_INT(count_slots(&scene, "2026-11-26") + count_slots(&scene, "2026-11-27"), 0);
    CHECK_INT(count_slots(&scene, "2026-11-28"), 12);
    CHECK_STR(world_state(scene.hub, ticket), "cancelled");

    (void)book(&scene, "rider-tea.2026-11-25");
    (void)editor_page(&scene.editor);
    struct object_change change = {.kind = CONTENT_SERIES, .id = "rider-tea"};
    json_auto_t *seen = objects_get(scene.editor.studio, CONTENT_SERIES, "rider-tea");
    json_auto_t *object = json_deep_copy(seen);
    json_object_set_new(object, "repeat", parse(&scene, "{'every':'week','weekdays':['thu']}"));
    change.object = object;
    change.seen = seen;
    CHECK_INT(objects_put(scene.editor.studio, &change, LANG_ZH, &scene.arena).errors, 0);
    editor_do(&scene.editor, "@review");
    CHECK(editor_reads(&scene.editor, "从哪天开始") && editor_reads(&scene.editor, "会被取消"));
    editor_do(&scene.editor, "first day.2026-11-30");
    CHECK(editor_reads(&scene.editor, "11月30日") && !editor_reads(&scene.editor, "会被取消"));
    editor_do(&scene.editor, "publish");
    station_settle(&scene.world);
    CHECK_STR(say(&scene, "rider-tea.2026-11-25"), "11-25 " TEA_AS_EVER);
    CHECK_STR(say(&scene, "rider-tea.2026-11-26"), "none");
    CHECK_STR(say(&scene, "rider-tea.2026-12-03"), "12-03 " TEA_AS_EVER);
    end(&scene);
}

/* From next Wednesday the riders' tea begins earlier, and booking still closes at 16:00 the day
 * before. */
static void test_a_deadline_keeps_its_time_of_day(void)
{
    struct scene scene;
    struct session_plan plan;
    begin(&scene);
    publish(&scene, "[['series','rider-tea','closes_minutes',1350]]", nullptr, nullptr);
    publish(
        &scene,
        "[['series','rider-tea','starts','14:00'],['series','rider-tea','closes_minutes',1320]]",
        "2026-12-02", nullptr);
    CHECK(catalogue_find_session(store_catalogue(scene.hub), "rider-tea.2026-12-02", &plan));
    CHECK_INT(plan.starts_at, moment("2026-12-02 14:00"));
    CHECK_INT(session_closes_at(&plan.series->bookable, plan.starts_at),
              moment("2026-12-01 16:00"));
    end(&scene);
}

/* The riders' tea begins at 14:30, and one session is moved to 10:00 on the next day. Its booking
 * deadline must keep its time of day. */
static void test_a_moved_session_keeps_the_deadlines_hour(void)
{
    static const struct {
        const char *edit, *closes, *words;
    } cases[] = {
        {"[['series','rider-tea','closes_minutes',1290]]", "2026-12-02 17:00", "17:00"},
        {"[['series','rider-tea','closes_minutes',2730]]", "2026-12-01 17:00", "17:00"},
        {"[['series','rider-tea','closes_minutes',390]]", "2026-12-03 08:00", "8:00"},
        /* The usual closing time of 14:00 would be after the moved session's start. */
        {"[['series','rider-tea','closes_minutes',30]]", "2026-12-03 09:30", "9:30"},
    };
    struct scene scene;
    struct session_plan plan;
    SCOPED_ARENA arena = {};
    begin(&scene);
    publish(&scene, MOVE("rider-tea.2026-12-02", "2026-12-03"), nullptr, nullptr);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        publish(&scene, cases[i].edit, nullptr, nullptr);
        CHECK(catalogue_find_session(store_catalogue(scene.hub), "rider-tea.2026-12-02", &plan));
        const struct bookable *rules = &plan.series->bookable;
        CHECK_INT(session_closes_at(rules, plan.starts_at), moment(cases[i].closes));
        CHECK(strstr(rhythm_say_deadline(&arena, rules, second_of_instant(plan.starts_at)).zh,
                     cases[i].words) != nullptr);
    }
    end(&scene);
}

int main(void)
{
    test_a_dated_change_concerns_only_its_dates();
    test_plans_overlap_and_are_taken_back();
    test_the_past_survives_every_edit();
    test_a_session_moved_far_keeps_its_guests();
    test_an_edit_in_the_middle_of_a_day();
    test_single_sessions_of_two_timetables();
    test_a_session_moves_into_another_timetable();
    test_plans_begin_and_end_during_a_break();
    test_a_retirement_reopens_no_running_session();
    test_files_leave_the_past_alone();
    test_a_session_stays_called_off();
    test_an_offline_kiosk_knows_the_plan();
    test_a_kiosk_knows_the_past_after_many_edits();
    test_an_older_kiosk_books_across_a_dated_change();
    test_a_late_booking_keeps_what_was_read();
    test_an_edit_by_a_clock_that_was_ahead();
    test_the_studio_closes_a_room_and_asks_for_a_date();
    test_a_deadline_keeps_its_time_of_day();
    test_a_moved_session_keeps_the_deadlines_hour();
    return check_done();
}
