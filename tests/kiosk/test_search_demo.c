/* Search in the shipped kiosk-config: what a tile promises is found, and leads where the tile does;
 * so are the words that people say instead of a thing's name. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/groups.h"
#include "core/i18n/msg/search.h"
#include "kiosk/screens/browse/found.h"
#include "kiosk/screens/browse/results.h"
#include "kiosk/screens/dump.h"
#include "kiosk/screens/world.h"
#include "support/check.h"

/* What is further down nobody sees above the keys. */
enum { FIRST_FEW = 4 };

struct finds {
    const struct catalogue *catalogue;
    struct search *search;
    const char *station;
    struct arena arena;
    const struct search_hit *hits;
    size_t n;
};

static void ask(struct finds *finds, enum lang lang, const char *typed)
{
    finds->hits = search_ask(
        finds->search, &(struct search_question){finds->catalogue, finds->station, lang, typed, 0},
        &finds->arena, &finds->n);
}

static bool is_in(const struct menu_item *tile, const char *category)
{
    return tile->ref[0] == '\0' || str_equal(tile->ref, category);
}

static bool is_on_page(const struct page *page, const struct search_hit *hit)
{
    bool is = str_equal(hit->id, page->id) ||
              (page->lists == PAGE_LIST_AMENITIES && hit->kind == CONTENT_AMENITY);
    for (size_t i = 0; i < page->sections_len; i++) {
        is = is || str_equal(hit->id, page->sections[i].ref) ||
             str_equal(hit->id, page->sections[i].request);
    }
    return is;
}

static bool is_behind(const struct catalogue *catalogue, const struct menu_item *tile,
                      const struct search_hit *hit)
{
    switch (tile->target) {
    case MENU_SERVICES: {
        const struct groupable *thing = groups_find(catalogue, hit->kind, hit->id);
        return thing != NULL && (tile->ref[0] == '\0' ? groups_is_among_services(catalogue, thing)
                                                      : groups_is_in(thing, tile->ref));
    }
    case MENU_ACTIVITIES:
        return hit->kind == CONTENT_SERIES &&
               is_in(tile, catalogue_find_bookable(catalogue, hit->id)->category);
    case MENU_REQUESTS:
        return hit->kind == CONTENT_REQUEST &&
               is_in(tile, catalogue_find_request(catalogue, hit->id)->category);
    case MENU_ROOMS:
        return hit->kind == CONTENT_ROOM;
    case MENU_PLAN:
        return hit->kind == CONTENT_PLAN;
    case MENU_LEND:
        return hit->kind == CONTENT_LENDABLE;
    case MENU_ERRANDS:
        return hit->function == FUNCTION_ERRANDS ||
               (hit->kind == CONTENT_PAGE && catalogue_find_page(catalogue, hit->id)->is_errand);
    case MENU_PAGE:
        return is_on_page(catalogue_find_page(catalogue, tile->ref), hit);
    default:
        return str_equal(hit->id, tile->ref);
    }
}

/* Each of the things that the line counts up. Returns how many. */
static size_t check_line(struct finds *finds, const struct menu_item *tile, enum lang lang)
{
    struct arena arena = {0};
    const char *comma = lang == LANG_ZH ? "、" : ", ";
    size_t nouns = 0;
    for (const char *at = text_in(tile->line, lang); at != NULL; nouns++) {
        const char *end = strstr(at, comma);
        const char *noun = arena_strndup(&arena, at, end ? (size_t)(end - at) : strlen(at));
        bool is_found = false;
        ask(finds, lang, noun);
        for (size_t i = 0; i < finds->n; i++) {
            is_found = is_found || is_behind(finds->catalogue, tile, &finds->hits[i]);
        }
        if (!is_found) {
            CHECK_STR(noun, arena_printf(&arena, "a word that finds what is behind %s", tile->id));
        }
        at = end ? end + strlen(comma) : NULL;
    }
    arena_fini(&arena);
    return nouns;
}

/* A line without 、 is a sentence: when, how fast, that it is free. */
static void test_tiles(struct finds *finds, const char *station)
{
    size_t nouns = 0;
    for (size_t i = 0; i < finds->catalogue->menus_len; i++) {
        const struct menu *menu = &finds->catalogue->menus[i];
        for (size_t k = 0; k < menu->items_len && str_equal(menu->station, station); k++) {
            if (strstr(menu->items[k].line.zh, "、") != NULL) {
                nouns += check_line(finds, &menu->items[k], LANG_ZH);
                nouns += check_line(finds, &menu->items[k], LANG_EN);
            }
        }
    }
    CHECK(nouns >= 10);
}

static const struct {
    const char *station;
    enum lang lang;
    const char *typed, *id;
} rows[] = {
    {"demo", LANG_ZH, "体检", "bp-sugar"},
    {"demo", LANG_ZH, "tijian", "fair-25"},
    {"demo", LANG_ZH, "看病", "doctor-day"},
    {"demo", LANG_ZH, "陪诊", "escort"},
    {"demo", LANG_ZH, "zuoweijing", "escort"},
    {"demo", LANG_EN, "mum cannot shower alone", "bath-home"},
    {"demo", LANG_ZH, "吃饭", "where-to-eat"},
    {"demo", LANG_ZH, "热饭", "microwave"},
    {"demo", LANG_ZH, "修东西", "home-repair"},
    {"demo", LANG_ZH, "厕所", "toilet"},
    {"demo", LANG_ZH, "洗手间", "toilet"},
    {"demo", LANG_ZH, "充电", "phone-charge"},
    {"demo", LANG_ZH, "喝水", "water"},
    {"demo", LANG_ZH, "买菜", "errand-shop"},
    {"demo", LANG_ZH, "剪头发", "haircut"},
    {"demo", LANG_ZH, "找工作", "jobs-board"},
    {"demo", LANG_ZH, "低保", "low-income"},
    {"demo", LANG_ZH, "工伤", "work-injury"},
    {"demo", LANG_ZH, "社保", "self-employed-cover"},
    {"demo", LANG_ZH, "地图", "demo-plan"},
    {"demo", LANG_ZH, "心愿", "wishes"},
    {"demo", LANG_ZH, "许愿", "small-wish"},
    {"demo", LANG_ZH, "招工", "jobs"},
    {"demo", LANG_ZH, "打工", "jobs"},
    {"demo", LANG_ZH, "救命", "urgent-help"},
    {"demo", LANG_ZH, "摔倒", "urgent-help"},
    {"demo", LANG_ZH, "暴雨", "shelters"},
    {"demo", LANG_ZH, "家里安不安全", "elder-fit"},
    {"demo", LANG_ZH, "jialianbuanquan", "elder-fit"},
    {"demo", LANG_ZH, "志愿者", "volunteer-join"},
    {"demo", LANG_ZH, "志愿时长", "volunteer-ask"},
    {"demo", LANG_ZH, "豫剧", "opera-group"},
    {"demo", LANG_ZH, "二胡", "band-group"},
    {"demo", LANG_ZH, "防诈骗", "fraud-group"},
    {"demo", LANG_ZH, "春节", "feast-show"},
    {"demo", LANG_ZH, "音响", "offers"},
    {"demo", LANG_ZH, "赞助", "resource-offer"},
    {"demo", LANG_ZH, "探望", "look-after"},
    {"demo", LANG_ZH, "上门看病", "doctor-home"},
    {"demo", LANG_ZH, "家政", "home-service"},
    {"demo", LANG_ZH, "回放", "live-friday"},
    {"demo", LANG_ZH, "民意", "topics"},
    {"demo", LANG_ZH, "厨房水管一直在滴", "home-repair"},
    {"demo", LANG_ZH, "yourenzailoudaogeidianpingchongdian", "fire-risk"},
    {"demo", LANG_ZH, "老板三个月没给钱", "legal"},
    {"demo", LANG_ZH, "chesuo", "toilet"},
    {"demo", LANG_ZH, "fanliangle", "microwave"},
    {"demo", LANG_EN, "my mother lives alone", "solo-care"},
    {"riverside", LANG_ZH, "kouke", "rs-water"},
    {"demo", LANG_EN, "doctor", "doctor-day"},
    {"demo", LANG_EN, "restroom", "toilet"},
    {"demo", LANG_EN, "plumber", "home-repair"},
    {"riverside", LANG_ZH, "喝水", "rs-water"},
    {"riverside", LANG_ZH, "充电", "rs-charge"},
    {"riverside", LANG_ZH, "厕所", "rs-facilities"},
};

static void test_everyday_words(struct finds *finds, const char *station)
{
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        bool is_found = !str_equal(rows[i].station, station);
        ask(finds, rows[i].lang, rows[i].typed);
        for (size_t k = 0; k < finds->n && k < FIRST_FEW; k++) {
            is_found = is_found || str_equal(finds->hits[k].id, rows[i].id);
        }
        if (!is_found) {
            CHECK_STR(rows[i].typed, rows[i].id);
        }
    }
}

static void test_station(struct world *world, const char *station)
{
    struct finds finds = {
        .catalogue = world->app.setup.catalogue, .search = world->search, .station = station};
    test_tiles(&finds, station);
    test_everyday_words(&finds, station);
    arena_fini(&finds.arena);
}

static void test_plan_opens(struct world *world)
{
    CHECK(world_tap(world, "#home.search"));
    world_type(world, "ditu", 200);
    CHECK(world_tap(world, "#found.plan.demo-plan"));
    CHECK_STR(app_screen_name(&world->app), "plan");
}

static void test_volunteering_is_no_help_at_home(struct world *world)
{
    app_home(&world->app);
    CHECK(world_tap(world, "#menu.services"));
    CHECK(world_tap(world, "#kind.daily"));
    CHECK(draw_find_id(app_frame(&world->app), "item.bath-home") != NULL);
    CHECK(draw_find_id(app_frame(&world->app), "item.volunteer-join") == NULL);
    CHECK(world_tap(world, "#kind.spaces"));
    CHECK(world_tap(world, "#item.volunteer-join"));
}

/* A list that is too long to be shown whole says how many more there are. */
static void test_long_list(struct world *world)
{
    const struct finder *finder = &world->app.visit.finder;
    finder_set(&world->app, "y");
    CHECK_INT(finder->n, FINDER_HITS_MAX);
    CHECK(finder->more > 0);
    finder_set(&world->app, "lf");
    CHECK_INT(finder->more, 0);
}

static void test_notice_opens(struct world *world)
{
    CHECK(world_end(world));
    CHECK(world_tap(world, "#home.search"));
    world_type(world, "yiyanghuatan", 200);
    CHECK(world_tap(world, "#found.notice.gas-warning"));
    CHECK_STR(app_screen_name(&world->app), "notices");
    CHECK(world_tap(world, "#share.gas-warning"));
    CHECK(world_end(world));
    /* In June it is no longer shown, and so it is not found. */
    world->now += 200 * DAY_S;
    world_wait(world, 1000);
    app_go(&world->app, SCREEN_SEARCH, "");
    world_type(world, "yiyanghuatan", 200);
    CHECK(!world_tap(world, "#found.notice.gas-warning"));
    CHECK(world_tap(world, "#found.page.urgent-help"));
}

/* The holiday care ends on 30 July. */
static void test_ended_activity(struct world *world)
{
    CHECK(world_end(world));
    world_publish_changed(world, "kiosk-config", "menu", "demo-resident",
                          "{\"items\":[{\"id\":\"care\",\"icon\":\"child\",\"name\":\"托管\","
                          "\"target\":\"series\",\"ref\":\"holiday-care\"}]}");
    for (int has_ended = 0; has_ended < 2; has_ended++) {
        app_go(&world->app, SCREEN_SEARCH, "");
        world_type(world, "tuoguanban", 200);
        CHECK_INT(world_tap(world, "#found.series.holiday-care"), !has_ended);
        CHECK(world_tap(world, "#nav.home"));
        CHECK_INT(world_tap(world, "#menu.care"), !has_ended);
        world->now += 60 * DAY_S;
        world_wait(world, 1000);
    }
}

static void test_two_classes_with_one_name(struct world *world)
{
    CHECK(world_end(world));
    world_publish_changed(world, "kiosk-config", "series", "police-hour", "{\"name\":\"戏曲角\"}");
    for (int i = 0; i < 2; i++) {
        app_go(&world->app, SCREEN_SEARCH, "");
        finder_set(&world->app, "戏曲角");
        CHECK(
            world_tap(world, i == 0 ? "#found.series.police-hour" : "#found.series.opera-corner"));
    }
}

/* The sentence comes before the way to ask, and that before anything related. */
static void test_not_here(struct world *world)
{
    struct buf page = {0};
    app_go(&world->app, SCREEN_SEARCH, "");
    finder_set(&world->app, "复印身份证");
    dump_page(NULL, app_frame(&world->app), &page);
    const char *none = strstr(page.data, text_get(LANG_ZH, MSG_SEARCH_NONE));
    const char *send = strstr(page.data, "search.send"), *related = strstr(page.data, "found.");
    CHECK(none != NULL && send > none && (related == NULL || related > send));
    CHECK(world->app.visit.finder.n > 0 && world->app.visit.finder.missed.is_missed);
    buf_fini(&page);
}

static void test_own_controls(struct world *world)
{
    finder_set(&world->app, "声音大一点");
    CHECK(world_tap(world, "#found.function.louder"));
    CHECK_INT(world->app.visit.volume, VOLUME_NORMAL + 1);
    /* A control that is switched on is still found, and switches off. */
    finder_set(&world->app, "对比度");
    CHECK(world_tap(world, "#found.function.theme"));
    CHECK_INT(world->app.visit.theme, THEME_CONTRAST);
    CHECK(world_tap(world, "#found.function.theme"));
    CHECK_INT(world->app.visit.theme, THEME_LIGHT);
}

/* No station says which languages its staff speak, so a reader of English is offered to write. */
static void test_english(struct world *world)
{
    struct app *app = &world->app;
    const struct finder *finder = &app->visit.finder;
    const char *message = catalogue_find_message(app->setup.catalogue, app->setup.station)->id;
    static const char *const asked[] = {"english", "does anyone speak english"};
    app->visit.lang = LANG_EN;
    for (size_t i = 0; i < sizeof asked / sizeof asked[0]; i++) {
        finder_set(app, asked[i]);
        CHECK_INT(finder->state, FINDER_FOUND);
        CHECK_STR(finder->hits[0].id, message);
    }
    app->visit.lang = LANG_ZH;
    finder_set(app, "english");
    CHECK_INT(finder->hits[0].function, FUNCTION_LANG);
}

static void test_nothing_is_listed_twice(struct world *world, enum lang lang)
{
    struct app *app = &world->app;
    const struct finder *finder = &app->visit.finder;
    app->visit.lang = lang;
    for (size_t i = 0; i < app->setup.catalogue->services_len; i++) {
        const struct service *service = &app->setup.catalogue->services[i];
        if (!catalogue_is_for(service->station, "demo")) {
            continue;
        }
        finder_set(app, text_in(service->name, lang));
        CHECK_INT(finder->state, FINDER_FOUND);
        for (size_t k = 0; k < finder->n; k++) {
            const char *name = found_name(app, &finder->hits[k]);
            for (size_t other = 0; other < k && name[0] != '\0'; other++) {
                CHECK(!str_equal(name, found_name(app, &finder->hits[other])));
            }
        }
    }
}

int main(void)
{
    static struct world world;
    text_init();
    world_open(&world, "kiosk-config", &world_measure, 1080, 1920);
    test_station(&world, "demo");
    test_plan_opens(&world);
    test_station(&world, "riverside");
    test_long_list(&world);
    test_volunteering_is_no_help_at_home(&world);
    test_notice_opens(&world);
    test_not_here(&world);
    test_own_controls(&world);
    test_english(&world);
    test_nothing_is_listed_twice(&world, LANG_ZH);
    test_nothing_is_listed_twice(&world, LANG_EN);
    test_two_classes_with_one_name(&world);
    test_ended_activity(&world);
    world_close(&world);
    return check_done();
}
