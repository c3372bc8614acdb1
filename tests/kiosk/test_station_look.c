/* A station's colour and logo, and the posters of its idle screen. */
#include "support/check.h"

#include <math.h>

#include "base/str.h"
#include "core/content/catalogue/look.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/world.h"

static struct world world;
static struct catalogue catalogue;
static struct photo photos[2];
static struct notice notices[7];
static const struct station_look looks[] = {{"theirs", "riverside", "", LOOK_BROWN},
                                            {"ours", "demo", "here", LOOK_BLUE}};

static struct notice make_poster(const char *id, const char *station, const char *photo, int from,
                                 int until)
{
    day_number today = day_of_instant(WORLD_NOW);
    return (struct notice){id,       station,      NOTICE_NEWS,   {id, id},
                           {"", ""}, today + from, today + until, .photo = photo};
}

/* Adds posters, of which only the first two are meant for this kiosk today. They reuse the floor
 * plan's picture. */
static void add_look(void)
{
    catalogue = *world.app.setup.catalogue;
    photos[0] = (struct photo){"here", "demo", {"图", "Picture"}, catalogue.plans[0].picture, 900,
                               1200,   true};
    photos[1] = (struct photo){"late", "demo", {"图", "Picture"}, "00", 900, 1200, true};
    notices[0] = make_poster("linked", "demo", "here", 0, 3);
    notices[0].series = catalogue.series[0].id;
    notices[1] = make_poster("plain", "demo", "here", -3, 0);
    notices[2] = make_poster("over", "demo", "here", -3, -1);
    notices[3] = make_poster("coming", "demo", "here", 1, 3);
    notices[4] = make_poster("elsewhere", "riverside", "here", 0, 3);
    notices[5] = make_poster("on its way", "demo", "late", 0, 3);
    notices[6] = make_poster("ice", "demo", "", 0, 3);
    catalogue.photos = photos;
    catalogue.photos_len = sizeof photos / sizeof photos[0];
    catalogue.notices = notices;
    catalogue.notices_len = sizeof notices / sizeof notices[0];
    catalogue.looks = looks;
    catalogue.looks_len = sizeof looks / sizeof looks[0];
    world_event(&world, (struct event){.kind = EVENT_CONTENT, .catalogue = &catalogue});
}

static const char *screen_name(void)
{
    return app_screen(&world.app)->name;
}

static bool says(const char *words)
{
    const struct draw_list *list = app_frame(&world.app);
    for (size_t i = 0; i < list->n; i++) {
        if (list->cmds[i].kind == DRAW_NODE && str_starts(list->cmds[i].node.name, words)) {
            return true;
        }
    }
    return false;
}

static struct box box_of(const char *id)
{
    const struct draw_cmd *cmd = draw_find_id(app_frame(&world.app), id);
    CHECK_STR(cmd != nullptr ? id : "", id);
    return cmd != nullptr ? cmd->seen : (struct box){};
}

static double measure_light(colour shade)
{
    static const double weights[] = {0.0722, 0.7152, 0.2126};
    double sum = 0.05;
    for (int i = 0; i < 3; i++) {
        double part = (shade >> 8 * i & 0xFF) / 255.0;
        sum += weights[i] * (part <= 0.04045 ? part / 12.92 : pow((part + 0.055) / 1.055, 2.4));
    }
    return sum;
}

static void test_colours(void)
{
    const struct style *style = &world.app.style;
    for (enum look_colour which = 0; which < LOOK_COLOUR_COUNT; which++) {
        struct look_shades shades = look_get_shades(which);
        CHECK(measure_light(style->bg) >= 7 * measure_light(shades.deep));
        CHECK(measure_light(shades.tint) >= 7 * measure_light(shades.deep));
        CHECK(measure_light(shades.mid) >= 3 * measure_light(shades.deep));
        CHECK(measure_light(shades.dark) < measure_light(shades.deep));
    }
    CHECK_INT(style->accent.head, look_get_shades(LOOK_BLUE).deep);
    CHECK(world_tap(&world, "#visitor.rider"));
    CHECK_INT(style->accent.head, 0xFFFFB31A);
}

static void test_posters_follow_a_visit(void)
{
    CHECK(world_end(&world));
    world_wait(&world, 10000);
    CHECK_STR(screen_name(), "home");
    CHECK(app_deadline_ms(&world.app) <= world.mono_ms + 5000);
    world_wait(&world, 6000);
    CHECK_STR(screen_name(), "attract");
    CHECK(world_tap(&world, "#attract.start"));
    world_wait(&world, 50000);
    CHECK_STR(screen_name(), "home");
    world_wait(&world, 11000);
    CHECK_STR(screen_name(), "attract");
}

static void test_posters_take_turns_without_a_timer(void)
{
    for (int i = 0; i < 6; i++) {
        const char *next = says("linked") ? "plain" : "linked";
        int64_t rest_ms = (MINUTE_S - world.now % MINUTE_S) * 1000;
        CHECK_INT(app_deadline_ms(&world.app), world.mono_ms + rest_ms);
        world_wait(&world, rest_ms);
        CHECK(says(next));
    }
}

static void test_layout(int width_px, int height_px, int percent_least)
{
    static const char *const buttons[] = {"attract.start", "attract.large", "attract.lang"};
    photos[0].width = width_px > height_px ? 1600 : 900;
    world_event(&world, (struct event){.kind = EVENT_RESIZED, .x = width_px, .y = height_px});
    struct box poster = box_of("attract.poster");
    CHECK(100 * poster.w * poster.h >= percent_least * width_px * height_px);
    CHECK(fabs((double)poster.w / poster.h - photos[0].width / 1200.0) < 0.01);
    for (size_t i = 0; i < sizeof buttons / sizeof buttons[0]; i++) {
        struct box button = box_of(buttons[i]);
        CHECK(button.x >= poster.x + poster.w || button.y >= poster.y + poster.h);
    }
}

static void test_warnings_and_the_way_to_the_activity(void)
{
    CHECK(!says("ice"));
    notices[6].is_warning = true;
    world_wait(&world, says("linked") ? 120000 : 60000);
    CHECK(says("ice"));
    CHECK(world_tap(&world, "#attract.poster"));
    CHECK_INT(app_location(&world.app)->screen, SCREEN_SERIES);
    CHECK_STR(app_location(&world.app)->ref, notices[0].series);
    CHECK(world_tap(&world, "#nav.back"));
    CHECK_STR(screen_name(), "home");
}

static void test_a_poster_ends_with_its_activity(void)
{
    notices[0].series = "gone";
    CHECK(world_end(&world));
    for (int i = 0; i < 2; i++) {
        world_wait(&world, 60000);
        CHECK(says("plain"));
    }
}

int main(void)
{
    world_open(&world, "tests/support/station", &world_measure, 1080, 1920);
    CHECK(world_end(&world));
    world_wait(&world, 120000);
    CHECK_STR(screen_name(), "home"); /* There is no poster yet. */
    add_look();
    test_colours();
    test_posters_follow_a_visit();
    test_posters_take_turns_without_a_timer();
    test_layout(1920, 1080, 55);
    test_layout(1024, 600, 50);
    test_layout(1080, 1920, 50);
    test_warnings_and_the_way_to_the_activity();
    test_a_poster_ends_with_its_activity();
    world_close(&world);
    return check_done();
}
