/* Tests the idle screen: its picture, what takes priority over the picture, and what it must not
 * reveal. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/player.h"
#include "support/check.h"

#define CONTENT "kiosk-config"

static void idle_at(struct world *world, struct date date, int hour)
{
    world->now = instant_of_day(day_of_date(date), hour * HOUR_S);
    world_event(world, (struct event){.kind = EVENT_TIME});
    app_wipe(&world->app, SCREEN_ATTRACT, &world->effects);
    world_event(world, (struct event){.kind = EVENT_TIME});
}

static bool shows(struct world *world, const char *words)
{
    SCOPED_BUF text = {};
    dump_page(nullptr, app_frame(&world->app), &text);
    return strstr(text.data, words) != nullptr;
}

static const char *find_scene(struct world *world)
{
    const struct draw_list *list = app_frame(&world->app);
    for (const struct draw_cmd *cmd = list->cmds; cmd < list->cmds + list->n; cmd++) {
        if (cmd->kind == DRAW_PICTURE && str_starts(cmd->picture.drawing, "scenes/") &&
            strcmp(cmd->picture.drawing, "scenes/logo") != 0) {
            return cmd->picture.drawing + strlen("scenes/");
        }
    }
    return "";
}

static struct box find_box(struct world *world, const char *id)
{
    const struct draw_cmd *cmd = draw_find_id(app_frame(&world->app), id);
    CHECK_STR(cmd != nullptr ? id : "", id);
    return cmd != nullptr ? cmd->box : (struct box){};
}

static void test_the_calendar(struct world *world, const char *usual, const char *welcome)
{
    idle_at(world, (struct date){2026, 12, 1}, 10);
    CHECK_STR(find_scene(world), usual);
    CHECK(shows(world, welcome));
    idle_at(world, (struct date){2027, 1, 29}, 23);
    CHECK_STR(find_scene(world), usual);
    world_wait(world, HOUR_S * 1000);
    CHECK_STR(find_scene(world), "spring-festival");
    CHECK(shows(world, "给您拜个早年") && shows(world, "腊月廿三"));
    idle_at(world, (struct date){2027, 2, 13}, 10);
    CHECK_STR(find_scene(world), "spring-festival");
    idle_at(world, (struct date){2027, 10, 8}, 10);
    CHECK_STR(find_scene(world), "double-ninth");
    CHECK(
        calendar_is_working_day(&world->app.setup.catalogue->calendar, day_of_instant(world->now)));
}

static void test_a_shut_door_invites_nobody_in(struct world *world)
{
    idle_at(world, (struct date){2026, 11, 25}, 3);
    CHECK(shows(world, "欢迎您") && !shows(world, "进来"));
}

static void test_the_next_event(struct world *world)
{
    idle_at(world, (struct date){2026, 11, 25}, 8);
    const struct draw_cmd *card = draw_find_id(app_frame(&world->app), "attract.event");
    char name[128] = "?";
    CHECK(card != nullptr && str_starts(card->node.value, "今天") &&
          str_copy(name, sizeof name, card->node.name));
    CHECK(world_tap(world, "#attract.event"));
    CHECK_INT(app_location(&world->app)->screen, SCREEN_SESSION);
    CHECK(shows(world, name));
}

static void test_an_unused_kiosk_shows_it(struct world *world)
{
    idle_at(world, (struct date){2027, 2, 2}, 10);
    CHECK(world_tap(world, "#attract.start"));
    world_wait(world, 600 * 1000);
    /* With the option --when-unused home, the home screen stays. */
    CHECK_STR(app_screen_name(&world->app), "home");
    world->app.setup.stays_home = false;
    CHECK(world_tap(world, "#nav.end"));
    world_wait(world, 59 * 1000);
    CHECK_STR(app_screen_name(&world->app), "home");
    world_wait(world, 2 * 1000);
    CHECK_STR(find_scene(world), "spring-festival");
    /* The idle screen wakes only to update its clock, at the next full minute. */
    CHECK_INT(app_deadline_ms(&world->app),
              world->mono_ms + (MINUTE_S - world->now % MINUTE_S) * 1000);
    world_event(world, (struct event){.kind = EVENT_TOUCH_DOWN, .x = 540, .y = 700});
    world->mono_ms += 80;
    world_event(world, (struct event){.kind = EVENT_TOUCH_UP, .x = 540, .y = 700});
    CHECK_STR(app_screen_name(&world->app), "home");
    world->app.setup.stays_home = true;
}

static void test_a_plain_notice(void)
{
    static struct world world;
    world_open(&world, CONTENT, &world_measure, 1080, 1920);
    world_publish_changed(&world, CONTENT, "notice", "library",
                          "{\"id\":\"library\",\"station\":\"demo\",\"title\":\"新书到了\","
                          "\"from\":\"2027-03-02\",\"until\":\"2027-03-03\"}");
    idle_at(&world, (struct date){2027, 3, 2}, 10);
    CHECK(shows(&world, "新书到了") && find_scene(&world)[0] != '\0');
    world_close(&world);
}

static void test_nothing_of_the_staff(struct world *world)
{
    SCOPED_BUF before = {}, after = {};
    world_publish_changed(world, CONTENT, "station", "demo",
                          "{\"desk_printer\":{\"uri\":\"tcp://desk\"}}");
    idle_at(world, (struct date){2026, 11, 25}, 10);
    draw_dump(app_frame(&world->app), &before);
    world_event(world, (struct event){.kind = EVENT_DESK, .desk.waiting = 3});
    draw_dump(app_frame(&world->app), &after);
    CHECK_STR(after.data, before.data);
}

static void check_nothing_overlaps(struct world *world, const char *expected)
{
    const struct draw_list *list = app_frame(&world->app);
    const struct draw_cmd *end = list->cmds + list->n;
    for (const struct draw_cmd *one = list->cmds; one < end; one++) {
        bool is_words = one->kind == DRAW_TEXT;
        CHECK(!is_words || (one->seen.w >= one->box.w && one->seen.h >= one->box.h));
        for (const struct draw_cmd *other = list->cmds; other < end; other++) {
            bool must_be_apart =
                (is_words && other->kind == DRAW_PICTURE) ||
                (one < other && one->kind == DRAW_NODE && other->kind == DRAW_NODE);
            if (must_be_apart && !box_is_empty(box_intersect(one->box, other->seen))) {
                CHECK_STR(is_words ? one->text.utf8 : one->node.name, expected);
            }
        }
    }
}

/* Sets the language, type size and theme, each from one bit of `form`. */
static void set_form(struct world *world, unsigned form)
{
    struct visit *visit = &world->app.visit;
    visit->lang = form & 1 ? LANG_EN : LANG_ZH;
    visit->type_scale = form & 2 ? SCALE_LARGE : SCALE_NORMAL;
    visit->theme = form & 4 ? THEME_CONTRAST : THEME_LIGHT;
    app_restyle(&world->app);
    world->app.is_stale = true;
}

static void test_every_form(struct world *world, const char *station, bool has_warning)
{
    SCOPED_ARENA arena = {};
    if (has_warning) {
        world_publish_changed(
            world, CONTENT, "notice", "ice",
            arena_printf(
                &arena,
                "{\"id\":\"ice\",\"station\":\"%s\",\"title\":\"大风预警\",\"warning\":true,"
                "\"body\":\"出门请慢一点。\",\"from\":\"2027-02-02\",\"until\":\"2027-02-03\"}",
                station));
    }
    for (int glass = 0; glass < GLASS_COUNT; glass++) {
        const struct panel *panel = &glass_kinds[glass].panel;
        world_event(world, (struct event){
                               .kind = EVENT_RESIZED, .x = panel->width_px, .y = panel->height_px});
        world_set_screens(world,
                          panel->diagonal_tenths > 0 ? panel->diagonal_tenths : PANEL_USUAL_TENTHS);
        idle_at(world, (struct date){2027, 2, 2}, 10);
        CHECK(world_tap(world, "#attract.start"));
        struct box at_home = find_box(world, "nav.sos");
        idle_at(world, (struct date){2027, 2, 2}, 10);
        struct box sos = find_box(world, "nav.sos");
        CHECK(sos.x + sos.w == at_home.x + at_home.w && sos.y == at_home.y);
        CHECK(has_warning || find_scene(world)[0] != '\0');
        for (unsigned form = 0; form < 8; form++) {
            set_form(world, form);
            check_nothing_overlaps(world, arena_printf(&arena, "apart at %s, %s, form %u", station,
                                                       glass_kinds[glass].name, form));
            CHECK(!has_warning || shows(world, "大风预警"));
            CHECK(world->app.visit.theme == THEME_LIGHT || find_scene(world)[0] == '\0');
        }
    }
}

int main(void)
{
    static struct world world;
    text_init();
    world_open(&world, CONTENT, &world_measure, 1080, 1920);
    test_a_shut_door_invites_nobody_in(&world);
    test_the_next_event(&world);
    test_an_unused_kiosk_shows_it(&world);
    test_nothing_of_the_staff(&world);
    test_the_calendar(&world, "centre", "欢迎您，进来坐坐");
    test_every_form(&world, "demo", false);
    test_every_form(&world, "demo", true);
    world_close(&world);
    world_open_at(&world, "riverside", CONTENT, &world_measure, 1080, 1920);
    test_the_calendar(&world, "riders", "进来歇歇脚");
    test_every_form(&world, "riverside", false);
    test_every_form(&world, "riverside", true);
    world_close(&world);
    test_a_plain_notice();
    return check_done();
}
