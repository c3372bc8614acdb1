/* Checks that kiosk and phone give the same information about the example station's facilities,
 * errands and search results. It is Tuesday, 24 November 2026. */
#include "base/str.h"
#include "hub/public/ticket/phone.h"
#include "kiosk/screens/browse/found.h"
#include "kiosk/screens/browse/results.h"
#include "kiosk/visitor.h"
#include "service/public/switch.h"

#define CONTENT "kiosk-config"

struct both {
    struct world world;
    struct phone phone;
};

static void get(struct both *both, const char *path)
{
    both->phone.client++;
    both->phone.now = both->world.now;
    phone_get(&both->phone, arena_printf(&both->phone.arena, "/S/demo/services%s", path));
    CHECK_INT(both->phone.status, 200);
}

/* Opens the object's page on both the kiosk and the phone. */
static void open_both(struct both *both, enum screen_id screen, enum content_kind kind,
                      const char *id)
{
    begin(&both->world, screen, id);
    get(both, arena_printf(&both->phone.arena, "/%s/%s", content_kind_word(kind), id));
}

static bool both_show(struct both *both, const char *words)
{
    return shows(&both->world, words) && phone_shows(&both->phone, words);
}

static bool neither_shows(struct both *both, const char *words)
{
    return !shows(&both->world, words) && !phone_shows(&both->phone, words);
}

static void set_time(struct world *world, instant now)
{
    world->now = now;
    world_event(world, (struct event){.kind = EVENT_TIME});
}

static void test_a_facility_says_where_and_how_it_is(struct both *both)
{
    get(both, "?q=厕所");
    CHECK(phone_shows(&both->phone, "services/amenity/toilet"));
    CHECK(phone_shows(&both->phone, "大厅右手边"));
    open_both(both, SCREEN_AMENITY, CONTENT_AMENITY, "toilet");
    CHECK(both_show(both, "大厅右手边") && both_show(both, "可以用"));
    CHECK(neither_shows(both, "要办这件事"));
    touch(&both->world, "say.broken");
    open_both(both, SCREEN_AMENITY, CONTENT_AMENITY, "toilet");
    CHECK(phone_shows(&both->phone, "有人报坏了") && neither_shows(both, "可以用"));
    set_time(&both->world, instant_of_day(day_of_instant(WORLD_NOW) + 1, 3 * HOUR_S));
    open_both(both, SCREEN_AMENITY, CONTENT_AMENITY, "water");
    CHECK(both_show(both, "关着，6:00 开"));
    set_time(&both->world, WORLD_NOW + DAY_S);
}

/* Checks that kiosk and phone give the same first results for this search. The phone has no page
 * for some of the kiosk's functions, and lists fewer results. */
static void check_results(struct both *both, const char *words)
{
    constexpr size_t COMPARED = 5;
    const struct finder *finder = &both->world.app.visit.finder;
    begin(&both->world, SCREEN_SEARCH, "");
    finder_set(&both->world.app, words);
    get(both, arena_printf(&both->phone.arena, "?q=%s", words));
    CHECK(phone_shows(&both->phone, "id=\"nothing\"") == (finder->state == FINDER_NOTHING));
    SCOPED_ARENA arena = {};
    const struct canvas canvas = {.app = &both->world.app, .arena = &arena, .lang = LANG_ZH};
    struct row *rows = nullptr;
    size_t n = found_rows(&canvas, &rows);
    const char *at = strstr(both->phone.body, "</form>");
    for (size_t i = 0; at != nullptr && i < n && i < COMPARED; i++) {
        if (finder->hits[i].function == FUNCTION_NONE) {
            at = strstr(at, arena_printf(&arena, ">%s</a>", rows[i].title));
            at = at != nullptr && rows[i].line != nullptr ? strstr(at, rows[i].line) : at;
            CHECK_STR(at != nullptr ? rows[i].title : words, rows[i].title);
        }
    }
}

static void test_a_search_has_the_same_results(struct both *both)
{
    static const char *const searches[] = {"理发", "修",   "老人", "孩子", "医保", "充电", "厕所",
                                           "上门", "血压", "雨伞", "漏水", "游泳", "qqvv"};
    for (size_t i = 0; i < sizeof searches / sizeof searches[0]; i++) {
        check_results(both, searches[i]);
    }
}

static void test_a_page_about_another_place_has_no_hours_of_ours(struct both *both)
{
    get(both, "/page/where-to-eat");
    CHECK(phone_shows(&both->phone, "11:00–13:00"));
    CHECK(!phone_shows(&both->phone, "id=\"hours\"") && !phone_shows(&both->phone, "<table"));
}

static void change_errand(struct both *both, const char *members)
{
    world_publish_changed(&both->world, CONTENT, "page", "new-lift", members);
    open_both(both, SCREEN_PAGE, CONTENT_PAGE, "new-lift");
}

static void test_an_errand_that_only_refers_is_not_printed(struct both *both)
{
    change_errand(both, "{\"card\":{\"where\":\"请问住建部门\",\"phone\":\"12345\"}}");
    CHECK(both_show(both, "请问住建部门") && both_show(both, "12345"));
    CHECK(neither_shows(both, "带什么") && neither_shows(both, "没写明"));
    CHECK(!has(&both->world, "policy.print"));
    /* Once staff have confirmed the errand's place, the visitor can print the address. */
    change_errand(both, "{\"card\":{\"where\":\"青禾路 18 号\",\"checked\":\"2026-11-20\"}}");
    CHECK(both_show(both, "这里没写要带什么") && has(&both->world, "policy.print"));
}

static void test_an_errand_leads_to_its_appointment(struct both *both)
{
    change_errand(both, "{\"appointment\":\"haircut-day\"}");
    CHECK(both_show(both, "去预约") && phone_shows(&both->phone, "activities/haircut-day\""));
    touch(&both->world, "page.book");
    CHECK(app_location(&both->world.app)->screen == SCREEN_SERIES);
    change_errand(both, "{\"appointment\":\"appointment\"}");
    CHECK(phone_shows(&both->phone, "services/request/appointment\""));
    touch(&both->world, "page.book item.go");
    CHECK_STR(both->world.app.visit.draft.ref, "appointment");
    /* If the errand's page also has questions, all four of its buttons can still be reached. */
    world_publish_changed(&both->world, CONTENT, "page", "old-age",
                          "{\"appointment\":\"appointment\"}");
    static const char *const buttons[] = {"page.share", "policy.print", "policy.start",
                                          "page.book"};
    for (size_t i = 0; i < sizeof buttons / sizeof buttons[0]; i++) {
        begin(&both->world, SCREEN_PAGE, "old-age");
        touch(&both->world, buttons[i]);
    }
}

static int count_on_slip(struct world *world, const char *words)
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF text = {};
    struct slip_data slip = {};
    struct draw_list paper = {};
    CHECK(submission_slip(&world->app, &arena, &slip));
    slip_layout(&slip, SLIP_PAPER_80, &world_measure, &arena, &paper);
    dump_page(nullptr, &paper, &text);
    int n = 0;
    for (const char *at = text.data; (at = strstr(at, words)) != nullptr; at++) {
        n++;
    }
    return n;
}

/* An errand that lists no papers gives the desk's number in a sentence, and one that does has it
 * only at the foot. At night the slip also has the duty phone. */
static void test_an_errands_slip_has_the_desks_number_once(struct both *both)
{
    static const char *const cards[] = {
        "{\"card\":{\"where\":\"青禾路\",\"checked\":\"2026-11-20\"}}",
        "{\"card\":{\"where\":\"青禾路\",\"bring\":\"身份证\",\"checked\":\"2026-11-20\"}}"};
    for (size_t i = 0; i < 2 * sizeof cards / sizeof cards[0]; i++) {
        bool is_night = i >= sizeof cards / sizeof cards[0];
        set_time(&both->world, WORLD_NOW + 2 * DAY_S + (is_night ? 8 * HOUR_S : 0));
        change_errand(both, cards[i % 2]);
        touch(&both->world, "policy.print");
        CHECK_INT(count_on_slip(&both->world, "000-0101"), 1);
        CHECK_INT(count_on_slip(&both->world, "000-0102"), is_night);
    }
}

static void test_a_workers_mobile_number_is_grouped(struct both *both)
{
    world_publish_changed(&both->world, CONTENT, "grid", "g1",
                          "{\"steward_phone\":\"13800376021\"}");
    open_both(both, SCREEN_PAGE, CONTENT_PAGE, "grids");
    CHECK(phone_shows(&both->phone, "138 0037 6021") &&
          phone_shows(&both->phone, "tel:13800376021"));
    touch(&both->world, "policy.print");
    CHECK(prints(&both->world, "138 0037 6021"));
    begin(&both->world, SCREEN_STEWARD, "fangji");
    touch(&both->world, "steward.print");
    CHECK(shows(&both->world, "138 0037 6021") && prints(&both->world, "138 0037 6021"));
}

static void test_the_house_and_the_name_are_one_link(struct both *both)
{
    get(both, "");
    const char *link = strstr(both->phone.body, "<a class=\"home");
    const char *icon = strstr(strstr(both->phone.body, "<header"), "<svg");
    CHECK(link != nullptr && link < icon && icon < strstr(link, "</a>"));
}

int main()
{
    static struct both both;
    text_init();
    world_open(&both.world, CONTENT, &world_measure, 1080, 1920);
    CHECK_INT(public_switch_set(both.world.store, true), OK);
    phone_open(&both.phone, both.world.reader, nullptr, nullptr);
    test_a_facility_says_where_and_how_it_is(&both);
    test_a_search_has_the_same_results(&both);
    test_a_page_about_another_place_has_no_hours_of_ours(&both);
    test_an_errand_that_only_refers_is_not_printed(&both);
    test_an_errand_leads_to_its_appointment(&both);
    test_the_house_and_the_name_are_one_link(&both);
    test_a_workers_mobile_number_is_grouped(&both);
    test_an_errands_slip_has_the_desks_number_once(&both);
    phone_close(&both.phone);
    world_close(&both.world);
    return check_done();
}
