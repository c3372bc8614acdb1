/* The home and idle screens answer the first questions without a touch: the hours, whether somebody
 * is there, the phone, and what a rest stop has. */
#include <string.h>

#include "base/scope.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/browse/results.h"
#include "kiosk/screens/player.h"
#include "support/check.h"

#define CONTENT "kiosk-config"

static bool shows(struct world *world, const char *words)
{
    SCOPED_BUF text = {};
    dump_page(nullptr, app_frame(&world->app), &text);
    return strstr(text.data, words) != nullptr;
}

static void begin_at(struct world *world, enum screen_id screen, enum weekday weekday, int hour)
{
    world->now = instant_of_day(day_of_instant(WORLD_NOW) + (int)weekday - TUESDAY, hour * HOUR_S);
    world_event(world, (struct event){.kind = EVENT_TIME});
    app_wipe(&world->app, screen, &world->effects);
    world_event(world, (struct event){.kind = EVENT_TIME});
}

static void set_panel(struct world *world, const struct panel *panel)
{
    world_event(world,
                (struct event){.kind = EVENT_RESIZED, .x = panel->width_px, .y = panel->height_px});
    if (panel->diagonal_tenths > 0) {
        world_set_screens(world, panel->diagonal_tenths);
    }
}

static void test_every_panel(struct world *world, const char *phone)
{
    static const char *const taps[] = {"#attract.start", "#nav.large", "#nav.large", "#nav.lang",
                                       "#nav.large"};
    for (int glass = 0; glass < GLASS_COUNT; glass++) {
        set_panel(world, &glass_kinds[glass].panel);
        begin_at(world, SCREEN_ATTRACT, SUNDAY, 12);
        for (size_t i = 0; i <= sizeof taps / sizeof taps[0]; i++) {
            CHECK(i == 0 || world_tap(world, taps[i - 1]));
            CHECK(shows(world, world->app.visit.lang == LANG_ZH ? "6:00–24:00" : "6:00–midnight"));
            CHECK(shows(world, phone));
            CHECK(shows(world,
                        world->app.visit.lang == LANG_ZH ? "现在没人值班" : "Nobody is on duty"));
        }
    }
}

static bool prints(struct world *world, const char *label, const char *text)
{
    SCOPED_ARENA arena = {};
    struct slip_data slip = {};
    bool is_printed = false;
    CHECK(app_screen(&world->app)->prints(&world->app, &arena, &slip));
    for (const struct slip_field *field = slip.asked; field->text != nullptr; field++) {
        is_printed = is_printed || (strstr(field->label, label) != nullptr &&
                                    strstr(field->text, text) != nullptr);
    }
    return is_printed;
}

static void test_the_week(struct world *world)
{
    begin_at(world, SCREEN_ATTRACT, TUESDAY, 15);
    CHECK(shows(world, "现在有人值班，到 17:30") && shows(world, "电话 000-0101"));
    CHECK(world_tap(world, "#attract.hours"));
    CHECK(shows(world, "梧桐路 18 号") && shows(world, "11月30日"));
    /* These staffed hours on Saturday morning come only from the duty rota. */
    CHECK(shows(world, "8:30–12:00 有人"));
    CHECK(prints(world, "11月28日", "8:30–12:00 有人") && prints(world, "11月29日", "没人值班"));
    CHECK(prints(world, "电话", "000-0101") && prints(world, "地址", "梧桐路 18 号"));
    CHECK(world_tap(world, "#opening.print"));
    CHECK_INT(world->slips, 1);
}

static const char *find_first(struct world *world, const char *words)
{
    finder_set(&world->app, words);
    return world->app.visit.finder.n > 0 ? world->app.visit.finder.hits[0].id : "";
}

static void test_the_search(struct world *world)
{
    CHECK_STR(find_first(world, "开门"), "hours");
    CHECK_STR(find_first(world, "电话"), "hours");
    CHECK_STR(find_first(world, "dianhua"), "hours");
}

static void test_a_closure(struct world *world)
{
    world_publish_changed(
        world, CONTENT, "notice", "works",
        "{\"id\":\"works\",\"station\":\"riverside\",\"title\":\"装修\",\"until\":\"2026-11-26\","
        "\"closure\":{\"first\":\"2026-11-26\",\"shut\":true}}");
    begin_at(world, SCREEN_HOME, WEDNESDAY, 10);
    CHECK(world_tap(world, "#home.hours"));
    CHECK(shows(world, "装修") && prints(world, "11月26日", "不开门"));
    begin_at(world, SCREEN_ATTRACT, THURSDAY, 10);
    CHECK(shows(world, "今天不开门") && !shows(world, "驿站正门") && !shows(world, "约剩"));
}

static void test_a_closure_in_two_months(struct world *world)
{
    world_publish_changed(world, CONTENT, "notice", "festival",
                          "{\"id\":\"festival\",\"station\":\"riverside\",\"title\":\"春节放假\","
                          "\"from\":\"2027-01-29\",\"until\":\"2027-02-12\","
                          "\"closure\":{\"first\":\"2027-02-05\",\"shut\":true}}");
    begin_at(world, SCREEN_HOME, FRIDAY, 10);
    CHECK(!shows(world, "春节放假"));
    CHECK(world_tap(world, "#home.hours"));
    CHECK(shows(world, "春节放假 · 2月5日"));
    SCOPED_ARENA arena = {};
    struct slip_data slip = {};
    CHECK(app_screen(&world->app)->prints(&world->app, &arena, &slip));
    CHECK(slip.remark != nullptr && strstr(slip.remark, "春节放假 · 2月5日") != nullptr);
}

static bool draws(struct world *world, const char *words)
{
    const struct draw_list *list = app_frame(&world->app);
    for (const struct draw_cmd *cmd = list->cmds; cmd < list->cmds + list->n; cmd++) {
        if (cmd->kind == DRAW_TEXT && strstr(cmd->text.utf8, words) != nullptr) {
            return true;
        }
    }
    return false;
}

static void test_a_rest_stop(struct world *world)
{
    begin_at(world, SCREEN_ATTRACT, TUESDAY, 15);
    CHECK(shows(world, "驿站正门") && shows(world, "约剩"));
    CHECK(!shows(world, "急救药箱")); /* The station's content does not mention a first-aid kit. */
    CHECK(draws(world, "别处找") && !draws(world, "这里没有"));
    CHECK(world_tap(world, "#amenity.none.toilet"));
    CHECK(shows(world, "这里没有") && shows(world, "桥头的公厕"));
    CHECK_STR(find_first(world, "无线网"), "rs-facilities");
    begin_at(world, SCREEN_ATTRACT, TUESDAY, 15);
    CHECK(world_tap(world, "#rider.present"));
    CHECK_INT(app_location(&world->app)->screen, SCREEN_PRESENT);
    CHECK_INT(world->app.visit.submission.answer.verdict.code, VERDICT_ACCEPTED);
    begin_at(world, SCREEN_HOME, TUESDAY, 15);
    world_publish_changed(world, CONTENT, "amenity", "rs-seats", "{\"icon\":\"wc\"}");
    CHECK(!world_tap(world, "#amenity.none.toilet"));
    CHECK(world_tap(world, "#amenity.none.wifi"));
    CHECK(!shows(world, "可以打 000-0201"));
    begin_at(world, SCREEN_HOME, TUESDAY, 15);
}

int main(void)
{
    static struct world world;
    text_init();
    world_open(&world, CONTENT, &world_measure, 1080, 1920);
    test_the_week(&world);
    test_the_search(&world);
    test_every_panel(&world, "000-0102");
    world_close(&world);
    world_open_at(&world, "riverside", CONTENT, &world_measure, 1080, 1920);
    test_the_search(&world);
    test_a_rest_stop(&world);
    test_a_closure(&world);
    test_every_panel(&world, "000-0202");
    test_a_closure_in_two_months(&world);
    world_close(&world);
    return check_done();
}
