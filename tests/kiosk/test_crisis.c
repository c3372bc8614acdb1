/* Tests the search and the forms with words of a personal crisis, at a station whose content lists
 * no such words. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/search.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/browse/results.h"
#include "kiosk/screens/player.h"
#include "kiosk/screens/world.h"
#include "lib/sqlite/db.h"
#include "service/search/crisis_form.h"
#include "support/check.h"

static int64_t count(struct world *world, const char *sql)
{
    return db_int(store_db(world->store), -1, sql, "");
}

static void search(struct world *world, const char *letters)
{
    CHECK(world_tap(world, "#home.search"));
    world_type(world, letters, 100);
    world_wait(world, 1000);
}

static void test_every_crisis_has_a_number_for_the_night(void)
{
    for (enum crisis crisis = CRISIS_NONE + 1; crisis < CRISIS_COUNT; crisis++) {
        const struct crisis_help *help = crisis_find_help(crisis);
        bool has_one = false;
        for (size_t i = 0; i < help->lines_len; i++) {
            const char *number = help->lines[i].number;
            has_one = has_one || str_equal(number, "110") || str_equal(number, "120");
        }
        CHECK(has_one);
    }
}

static void test_nothing_is_stored_or_sent(struct world *world)
{
    static const char counts[] =
        "SELECT count(*) FROM use_open WHERE what NOT IN('report', 'seconds')";
    int64_t ops = count(world, "SELECT count(*) FROM op");
    world->records_use = true;
    search(world, "buxianghuole");
    CHECK_INT(world->app.visit.finder.crisis, CRISIS_SELF_HARM);
    CHECK_INT(world->app.visit.finder.state, FINDER_NOTHING);
    CHECK(world_tap(world, "#crisis.clear"));
    CHECK_STR(world->app.visit.finder.asked, "");

    /* After a deletion the query is no longer recognised as words of a crisis, but what remains is
     * just as revealing, so it must not be recorded either. */
    search(world, "buxianghuo");
    CHECK(world_tap(world, "#key.delete"));
    world_type(world, "qq", 100);
    world_wait(world, 1000);
    CHECK_INT(world->app.visit.finder.crisis, CRISIS_NONE);
    CHECK_INT(world->app.visit.finder.state, FINDER_NOTHING);
    CHECK(world_end(world));
    CHECK_INT(count(world, "SELECT count(*) FROM op"), ops);

    search(world, "buxianghuole");
    CHECK(world_tap(world, "#nav.home"));
    search(world, "qqvv");
    CHECK(world_end(world));
    CHECK_INT(count(world, "SELECT count(*) FROM op"), ops);
    CHECK_INT(count(world, counts), 0);

    /* Only a visit without a crisis is counted in the usage statistics, together with its search
     * and its encrypted words. */
    search(world, "qqvv");
    CHECK(world_end(world));
    CHECK_INT(count(world, counts), 3);
    world->records_use = false;
}

static void test_a_wrong_candidate_keeps_the_help(struct world *world)
{
    search(world, "zhongfeng");
    CHECK(world_tap(world, "中锋"));
    world_wait(world, 1000);
    CHECK_STR(world->app.visit.finder.asked, "中锋");
    CHECK_INT(world->app.visit.finder.crisis, CRISIS_ILLNESS);
    CHECK(world_tap(world, "#key.delete"));
    CHECK_INT(world->app.visit.finder.crisis, CRISIS_NONE);
    CHECK(world_end(world));
}

static void test_the_button_raises_one_alarm(struct world *world)
{
    for (int i = 0; i < 2; i++) {
        search(world, "zhongfeng");
        CHECK_INT(count(world, "SELECT count(*) FROM alarm"), i);
        CHECK(world_tap(world, "#crisis.call"));
        CHECK_INT(app_location(&world->app)->screen, SCREEN_SOS);
        world_wait(world, 2000);
        CHECK(world_tap(world, "#nav.home"));
    }
    CHECK_INT(count(world, "SELECT count(*) FROM alarm"), 1);
    CHECK_INT(count(world, "SELECT count(*) FROM op WHERE kind = 'sos' AND body = '{}'"), 1);
}

static bool says(struct world *world, const char *words)
{
    const struct draw_list *frame = app_frame(&world->app);
    for (size_t i = 0; i < frame->n; i++) {
        const char *name = frame->cmds[i].kind == DRAW_NODE ? frame->cmds[i].node.name : nullptr;
        if (name != nullptr && strstr(name, words) != nullptr) {
            return true;
        }
    }
    return false;
}

static void test_a_crisis_is_found_anywhere_in_a_long_text(void)
{
    SCOPED_ARENA arena = {};
    const char *before = "";
    for (int i = 0; i < 20; i++) {
        CHECK_INT(crisis_form_find(arena_printf(&arena, "%s我不想活了", before)), CRISIS_SELF_HARM);
        before = arena_printf(&arena, "%s请问周三几点开门，", before);
    }
    CHECK_INT(crisis_form_find(before), CRISIS_NONE);
}

static void test_an_urgent_form_does_not_wait_for_the_desk(const struct app *app)
{
    SCOPED_ARENA arena = {};
    const struct catalogue *catalogue = app->setup.catalogue;
    struct crisis_form form = {.station = catalogue_find_station(catalogue, app->setup.station),
                               .urgency = &(struct urgency){.is_danger = true}};
    CHECK_STR(crisis_form_say_reading(catalogue, form, app->setup.now, LANG_ZH, &arena),
              text_get(LANG_ZH, MSG_CRISIS_READ_URGENT));
    form.urgency = &(struct urgency){.term = {.unit = TERM_HOURS, .n = 6}};
    for (int hour = 11; hour < 24; hour += 12) {
        instant at = instant_of_day(day_of_instant(app->setup.now), hour * HOUR_S);
        CHECK_INT(strcmp(crisis_form_say_reading(catalogue, form, at, LANG_ZH, &arena),
                         text_get(LANG_ZH, MSG_CRISIS_READ_URGENT)) == 0,
                  hour == 23);
    }
}

static void test_a_message_gets_help(struct world *world, enum glass glass, enum type_scale scale,
                                     enum lang lang)
{
    const struct panel *panel = &glass_kinds[glass].panel;
    struct app *app = &world->app;
    world_set_screens(world, panel->diagonal_tenths);
    app->setup.width_px = panel->width_px;
    app->setup.height_px = panel->height_px;
    app->visit.type_scale = scale;
    app->visit.lang = lang;
    app_restyle(app);
    app_go(app, SCREEN_SEARCH, "");
    finder_set(app, "qqvv");
    CHECK(draw_find_id(app_frame(app), "nav.sos") != nullptr);
    app_go(app, SCREEN_FORM, "message");
    CHECK(!says(world, "12356"));
    (void)str_copy(app->visit.draft.answers[0].text, DRAFT_TEXT_SIZE, "我不想活了");
    world_wait(world, 1000);
    CHECK(says(world, "12356"));
    CHECK(draw_find_id(app_frame(app), "field.words") != nullptr);
    CHECK(world_end(world));
    CHECK_INT(app->visit.draft_crisis, CRISIS_NONE);
}

static void test_a_new_visitor_is_not_told_that_help_has_come(struct world *world)
{
    CHECK(world_escalate(world, "take") && world_end(world) && world_tap(world, "#nav.sos"));
    CHECK(says(world, "有人求助过"));
    CHECK(world_escalate(world, "arrive"));
    CHECK(!says(world, "已到场") && !says(world, "有人求助过"));
    CHECK(world_tap(world, "#sos.call"));
    world_wait(world, 2000);
    CHECK(world_escalate(world, "take") && world_escalate(world, "arrive"));
    CHECK(says(world, "已到场") && !says(world, "有人求助过"));
    CHECK(world_end(world));
}

int main(void)
{
    static struct world world;
    test_every_crisis_has_a_number_for_the_night();
    world_open(&world, "tests/support/station", &world_measure, 1080, 1920);
    test_nothing_is_stored_or_sent(&world);
    test_a_wrong_candidate_keeps_the_help(&world);
    test_the_button_raises_one_alarm(&world);
    world_hire(&world, "officer", "小周", MEMBER_HEAD);
    test_a_new_visitor_is_not_told_that_help_has_come(&world);
    test_a_crisis_is_found_anywhere_in_a_long_text();
    test_an_urgent_form_does_not_wait_for_the_desk(&world.app);
    for (enum glass glass = 0; glass < GLASS_COUNT; glass++) {
        for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
            test_a_message_gets_help(&world, glass, SCALE_NORMAL, lang);
            test_a_message_gets_help(&world, glass, SCALE_LARGE, lang);
        }
    }
    world_close(&world);
    return check_done();
}
