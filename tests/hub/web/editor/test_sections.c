/* Tests the editor's forms for teams, public boards, care, maps, figures and the other content
 * sections, on the example content. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/copy.h"
#include "core/content/load/key_forms.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/text.h"
#include "features/publishing/uploads.h"
#include "features/sensors/content.h"
#include "features/studio/objects.h"
#include "hub/web/editor/bench.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

constexpr int EXAMPLE_ACTIVITIES = 28;
constexpr int YEAR_DAYS = 366;

#define HASH "0123456789abcdef0123456789abcdef"

static struct browser head, officer;

static void open_page(struct browser *browser, const char *path)
{
    go(browser, arena_printf(&arena, "/content/%s?station=demo", path));
}

static const char *select_text(const char *sql)
{
    struct query *query = db_query(store_db(home.world.hub.store), sql, "");
    const char *text = query_next(query) ? arena_strdup(&arena, query_text(query, 0)) : "";
    query_end(query);
    return text;
}

static void upload(void)
{
    struct store *hub = home.world.hub.store;
    CHECK_INT(store_begin(hub), OK);
    uploads_put(hub, &(struct uploaded_picture){HASH, 800, 600}, "x", 1, home.world.clock.wall);
    CHECK_INT(store_commit(hub), OK);
}

static void test_a_few_words_make_each_list_entry(void)
{
    static const char *const kinds[][2] = {
        {"team", "f.name=腰鼓队|f.page=rider-info|f.meet.series.0=haircut-day"},
        {"occasion", "f.name=邻里节|f.sayings=很热闹\n人不多"},
        {"broadcast", "f.series=haircut-day|f.live=https://example.org/live"},
        {"wall", "f.page=rider-info|f.request=road|f.steps.0.name=上墙|f.steps.1.name=办好"},
        {"help", "f.name=搬东西|f.request=road|f.needs.0.request=road"},
        {"hardship", "f.name=失独"},
        {"sensor",
         "f.name=水浸|f.events.0.name=漏水|f.events.0.field=wet|f.events.0.means=request"},
        {"amenity", "f.name=打气筒|f.line=门口"},
        {"gift", "f.name=姜茶|f.weekdays.mon=1"},
        {"road", "f.name=新路|f.landmarks.0.name=路口"},
        {"map", "f.name=北片|f.estates.0=xuefu|f.picture=" HASH "|f.picture_zh=北片"},
        {"photo", "f.name=新长椅|f.picture=" HASH},
        {"figure", "f.name=理发人次|f.counts=booked|f.of.0=haircut-day|f.red.below=3"},
        {"overview", "f.name=月度|f.tables.0.name=办事|f.tables.0.figures.0=filed"},
        {"report", "f.name=月报|f.columns.0.each_grid=1|f.rows.0.figure=filed"},
    };
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        open_page(&head, arena_printf(&arena, "%s/new", kinds[i][0]));
        send_form(&head, arena_printf(&arena, "do=save|%s", kinds[i][1]));
        CHECK_STR(is_at(&head, "saved=1") ? "" : kinds[i][0], "");
        go(&head, "/studio/demo/review");
        publish(&head);
    }
    check_key("report", "月报", "columns", "[{\"each_grid\": true}]");
    check_key("photo", "新长椅", "width", "800");
    check_key("figure", "理发人次", "of", "[\"haircut-day\"]");
}

static void retire(const char *kind, const char *id)
{
    const char *path = arena_printf(&arena, "%s/retire/%s", kind, id);
    if (strstr(head.address, path) == nullptr) {
        open_page(&head, path);
    }
    CHECK_STR(says(&head, "class=\"retire\"") ? "" : id, "");
    submit(&head, "class=\"retire\"", "");
    arrive(&head);
    publish(&head);
}

/* A station may have only one object of each of these kinds, so the example's object is removed
 * first. */
static void test_a_few_words_make_each_single_one(void)
{
    static const char *const kinds[][2] = {
        {"matching", "f.page=rider-info"},
        {"roster", "f.name=五个一|f.posts.0.name=楼长|f.backgrounds.0.name=居民"},
        {"care",
         "f.kinds.0.name=上门|f.needs.0.name=送餐|f.abilities.0.name=自理|f.agreement=协议"},
        {"emergency", "f.alarms.0.name=火情|f.neighbours.0=riverside"},
        {"escalation", "f.quiet.from=21:00|f.quiet.until=7:00|f.texts.overdue=1"},
        {"limits", ""},
        {"names", "f.surnames=王\n李|f.addresses=先生\n女士"},
        {"readings", "f.words.0.word=理发|f.words.0.pinyin=li3 fa4"},
    };
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        open_page(&head, arena_printf(&arena, "%s/new", kinds[i][0]));
        CHECK_INT(head.status, FORBIDDEN);
        retire(kinds[i][0],
               select_text(arena_printf(&arena,
                                        "SELECT id FROM content WHERE kind = '%s'"
                                        " AND body NOT LIKE '%%\"station\":\"riverside\"%%'",
                                        kinds[i][0])));
        open_page(&head, arena_printf(&arena, "%s/new", kinds[i][0]));
        send_form(&head, arena_printf(&arena, "do=save|%s", kinds[i][1]));
        CHECK_STR(is_at(&head, "saved=1") ? "" : kinds[i][0], "");
        go(&head, "/studio/demo/review");
        publish(&head);
    }
    check_key("emergency", "应急安排", "neighbours", "[\"riverside\"]");
    retire("text", "search");
    open_page(&head, "text/new");
    send_form(&head, "do=save|f.id=emergency|f.text=理发");
    CHECK(says(&head, text_get(LANG_ZH, MSG_OBJECTS_ONLY_ONE)));
    send_form(&head, "do=publish|f.id=search");
    publish(&head);
    CHECK_STR(catalogue_text(store_catalogue(home.world.hub.store), "search").zh, "理发");
}

static void test_two_editors_make_only_one(void)
{
    struct browser second;
    char badge[BADGE_CODE_SIZE];
    const char *id = nullptr;
    json_decref(published("escalation", "通知安排", &id));
    retire("escalation", id);
    begin(&second, "demo", "wu", MEMBER_HEAD, badge);
    open_page(&second, "escalation/new");
    send_form(&second, "do=publish|f.head_minutes=3");
    open_page(&head, "escalation/new");
    send_form(&head, "do=publish|f.head_minutes=4");
    publish(&head);
    go(&second, "/studio/demo/review");
    CHECK(says(&second, text_get(LANG_ZH, MSG_OBJECTS_ONLY_ONE)));
    close_browser(&second);
}

static void test_lines_keep_their_english(void)
{
    const char *link = link_to("occasion", "edit", "邻里节");
    go(&head, link);
    send_form(&head, "do=publish|f.sayings.en=Lively");
    CHECK(says(&head, text_fmt(&arena, LANG_ZH, MSG_EDITOR_ENGLISH_LINES_DIFFER, "1", "2")));
    send_form(&head, "do=publish|f.sayings.en=Lively\n-");
    publish(&head);
    go(&head, link);
    send_form(&head, "do=publish|f.sayings=下雨了\n很热闹");
    publish(&head);
    check_key("occasion", "邻里节", "sayings",
              "[\"下雨了\", {\"en\": \"Lively\", \"zh\": \"很热闹\"}]");
}

static bool is_fire(const char *sensor)
{
    const char *id = nullptr;
    json_auto_t *type = published("sensor", sensor, &id);
    return sensor_event_is_fire(type, json_array_get(json_object_get(type, "events"), 0));
}

static void test_a_box_makes_an_event_a_fire(void)
{
    go(&head, link_to("sensor", "edit", "水浸"));
    CHECK(!is_fire("水浸"));
    send_form(&head, "do=publish|f.events.0.means=alarm|f.events.0.fire=1");
    publish(&head);
    CHECK(is_fire("水浸"));
    go(&head, link_to("sensor", "edit", "水浸"));
    CHECK_STR(field(&head, "f.events.0.fire"), "1");
    send_form(&head, "do=publish|f.events.0.fire=");
    publish(&head);
    CHECK(!is_fire("水浸"));
}

static void test_a_plan_gets_a_picture_and_a_point(void)
{
    const char *id = select_text("SELECT id FROM content WHERE kind = 'plan'"
                                 " AND body LIKE '%\"station\":\"demo\"%'");
    open_page(&head, arena_printf(&arena, "plan/edit/%s", id));
    send_form(&head, "do=publish|f.picture=" HASH "|f.points.0.x=12.5");
    publish(&head);
    const struct ground_plan *plan =
        catalogue_find_plan(store_catalogue(home.world.hub.store), "demo");
    CHECK_STR(plan->picture, HASH);
    CHECK(plan->width == 800 && plan->points[0].at.x == 125);
}

static void test_choices_follow_their_form(void)
{
    go(&head, link_to("team", "edit", "腰鼓队"));
    CHECK(strstr(head.html, " → ") == nullptr);
    send_form(&head, "do=show:settles|f.request=road");
    CHECK(says(&head, " → ") && strstr(head.html, "id=\"problems\"") == nullptr);
    send_form(&head, "do=publish");
    publish(&head);
}

static void test_hours_and_holidays_have_one_place(void)
{
    static const char *const moved[][2] = {
        {"thing/station/demo", "/content/station/edit/demo"},
        {"key/station/demo/_/hours", "/content/station/edit/demo"},
        {"list/calendar", "/content/calendar?"},
        {"thing/calendar/2026/1", "/content/calendar/edit/2026"},
        {"list/gift", "/content/gift?"},
        {"list/amenity", "/content/amenity?"}};
    for (size_t i = 0; i < sizeof moved / sizeof moved[0]; i++) {
        go(&officer, arena_printf(&arena, "/studio/demo/%s", moved[i][0]));
        CHECK_STR(officer.status == OK_PAGE && is_at(&officer, moved[i][1]) ? "" : moved[i][0], "");
    }
    go(&officer, "/studio/demo/daily");
    CHECK(says(&officer, "list/notice") && strstr(officer.html, "list/calendar") == nullptr);

    /* A community worker may still change the station's phone numbers, but nothing else of the
     * station. */
    open_page(&officer, "station/edit/demo");
    CHECK(says(&officer, "\"f.night_phone\"") && strstr(officer.html, "\"f.address\"") == nullptr);
    send_form(&officer, "do=publish|f.phone=000-0111|f.name=别的站");
    publish(&officer);
    check_key("station", "梧桐里 · 暖新驿家", "phone", "\"000-0111\"");
}

/* Removes the request form's link to an event (`before`), by which it promised a reply before that
 * event's next date. */
static void forget_meeting(const char *request)
{
    open_page(&head, arena_printf(&arena, "request/edit/%s", request));
    send_form(&head, "do=publish|f.urgencies.0.before=|f.urgencies.1.before=");
    publish(&head);
}

/* Retires the object, after first retiring the objects that its page names as depending on it. */
static void retire_with_users(const char *kind, const char *id, int depth)
{
    for (int n = 0; n < 10 && depth < 4; n++) {
        open_page(&head, arena_printf(&arena, "%s/retire/%s", kind, id));
        const char *at = strstr(head.html, "<p><a href=\"/counter/content/");
        if (at == nullptr) {
            break;
        }
        at = strstr(at, "/content/") + strlen("/content/");
        const char *user = strstr(at, "/edit/") + strlen("/edit/");
        const char *user_kind = arena_strndup(&arena, at, strcspn(at, "/"));
        user = arena_strndup(&arena, user, strcspn(user, "?\""));
        if (str_equal(user_kind, "request")) {
            forget_meeting(user);
        } else {
            CHECK_STR(key_list_has("service queue", user_kind) ? "" : user_kind, "");
            retire_with_users(user_kind, user, depth + 1);
        }
    }
    retire(kind, id);
}

static void test_every_activity_can_be_retired(void)
{
    static const char ours[] =
        "FROM content WHERE kind = 'series' AND body LIKE '%\"station\":\"demo\"%'";
    for (int n = 0; n < EXAMPLE_ACTIVITIES; n++) {
        retire_with_users(
            "series", select_text(arena_printf(&arena, "SELECT id %s ORDER BY id LIMIT 1", ours)),
            0);
    }
    CHECK_STR(select_text(arena_printf(&arena, "SELECT id %s", ours)), "");
    check_key("team", "腰鼓队", "meet", "none");
    /* This figure counted only one event, which is now retired. It must switch to numbers entered
     * by hand, or it would count all events. */
    check_key("figure", "理发人次", "counts", "\"entered\"");
}

static void test_a_reminder_leads_to_its_form(void)
{
    struct browser later;
    char badge[BADGE_CODE_SIZE];
    pass(&home, (int64_t)2 * YEAR_DAYS * DAY_S * 1000);
    begin(&later, "demo", "zhou", MEMBER_HEAD, badge);
    go(&later, "/ledger/expiry");
    CHECK(says(&later, "href=\"/counter/content/calendar?station=demo\""));
    close_browser(&later);
}

int main(void)
{
    char badge[BADGE_CODE_SIZE];
    start_with_example();
    begin(&head, "", "zhao", MEMBER_HEAD, badge);
    begin(&officer, "demo", "qian", MEMBER_OFFICER, badge);
    upload();

    test_a_few_words_make_each_list_entry();
    test_lines_keep_their_english();
    test_a_box_makes_an_event_a_fire();
    test_a_plan_gets_a_picture_and_a_point();
    test_choices_follow_their_form();
    test_hours_and_holidays_have_one_place();
    test_every_activity_can_be_retired();
    test_a_few_words_make_each_single_one();
    test_two_editors_make_only_one();
    test_a_reminder_leads_to_its_form();

    close_browser(&head);
    close_browser(&officer);
    stop(&home);
    arena_fini(&arena);
    return check_done();
}
