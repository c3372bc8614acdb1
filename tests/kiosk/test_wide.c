/* Tests pages in a wide window, and the riders' home screen. That no group of controls is split
 * across columns is checked in tests/kiosk/walk. */
#include "support/check.h"

#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/world.h"

struct size {
    int w, h;
};

static const struct draw_cmd *shown(struct world *world, const char *id)
{
    return draw_find_id(app_frame(&world->app), id);
}

static bool turn_page(struct world *world)
{
    const struct draw_cmd *next = shown(world, "nav.next");
    return next != nullptr && next->node.enabled == NODE_ENABLED && world_tap(world, "#nav.next");
}

/* Starts a new visit and taps each of these ids, on whichever page it is. */
static void go(struct world *world, bool is_large, const char *const *ids)
{
    CHECK(world_end(world));
    CHECK(!is_large || world_tap(world, "#nav.large"));
    for (; *ids != nullptr; ids++) {
        bool is_tapped = world_tap(world, *ids);
        for (int page = 0; !is_tapped && page < 10; page++) {
            is_tapped =
                (turn_page(world) || world_tap(world, "#home.more")) && world_tap(world, *ids);
        }
        CHECK_STR(is_tapped ? *ids : "", *ids);
    }
}

/* Finds the nodes whose ids begin with `stem`, in the order in which they were drawn. */
constexpr int FOUND_MAX = 200;
static size_t find_all(struct world *world, const char *stem, struct box out[FOUND_MAX])
{
    const struct draw_list *list = app_frame(&world->app);
    size_t n = 0;
    for (const struct draw_cmd *cmd = list->cmds; cmd < list->cmds + list->n; cmd++) {
        if (cmd->kind == DRAW_NODE && str_starts(cmd->node.id, stem) && n < FOUND_MAX) {
            out[n++] = cmd->seen;
        }
    }
    return n;
}

/* Checks on each page that the nodes whose ids begin with `stem` are drawn from top to bottom.
 * Returns the smallest number of such nodes on a page. */
static size_t check_downwards(struct world *world, const char *stem)
{
    size_t fewest = FOUND_MAX;
    int page = 0;
    do {
        struct box boxes[FOUND_MAX];
        size_t n = find_all(world, stem, boxes);
        for (size_t i = 1; i < n; i++) {
            CHECK_STR(boxes[i].y >= boxes[i - 1].y ? stem : "", stem);
        }
        fewest = n < fewest ? n : fewest;
    } while (++page < 10 && turn_page(world));
    return fewest;
}

static void test_check_in_is_the_largest(struct world *world, bool is_large)
{
    go(world, is_large, (const char *[]){"#visitor.rider", nullptr});
    const struct draw_cmd *present = shown(world, "rider.present");
    CHECK(present != nullptr && shown(world, "rider.card") && shown(world, "menu.report"));
    const struct draw_list *list = app_frame(&world->app);
    for (const struct draw_cmd *cmd = nullptr;
         present && (cmd = draw_next_node(list, cmd)) != nullptr;) {
        /* The card of opening hours is exempt: it is only there to be read, and fills the remaining
         * room. */
        if (cmd != present && cmd->node.action.kind != 0 &&
            !str_equal(cmd->node.id, "home.hours")) {
            CHECK(2 * present->seen.w * present->seen.h > 3 * cmd->seen.w * cmd->seen.h);
            CHECK(cmd->node.trait != TRAIT_FILLED || str_equal(cmd->node.id, "visitor.rider"));
        }
    }
}

static void test_a_day_reads_downwards(struct world *world, bool is_large)
{
    go(world, is_large, (const char *[]){"#menu.book", "#day.1", nullptr});
    CHECK(check_downwards(world, "session.") >= 2);
}

static void test_grids_stay_together(struct world *world, bool is_large)
{
    go(world, is_large, (const char *[]){"#menu.rooms", "#item.meeting", "#day.1", nullptr});
    CHECK(shown(world, "session.meeting.2026-11-25.0900") != nullptr);
    (void)check_downwards(world, "session.");
    go(world, is_large,
       (const char *[]){"#menu.haircut", "#session.haircut-day.2026-12-10", "#session.book",
                        nullptr});
    CHECK(shown(world, "field.phone") != nullptr && shown(world, "contact.next") != nullptr);
    CHECK(world_tap(world, "#field.name"));
    CHECK(check_downwards(world, "key.") >= 2);
}

static void test_seats_get_no_page(struct world *world, bool is_large)
{
    go(world, is_large,
       (const char *[]){"#menu.book", "#day.1", "#session.half-past-four.2026-11-25", nullptr});
    CHECK(shown(world, "session.book") != nullptr);
    CHECK(shown(world, "field.party") != nullptr);
    const struct draw_list *list = app_frame(&world->app);
    bool has_places = false;
    for (const struct draw_cmd *cmd = nullptr; (cmd = draw_next_node(list, cmd)) != nullptr;) {
        has_places |= str_starts(cmd->node.name, "还有");
    }
    CHECK(has_places);
}

/* The page that asks who collects a child from a course must say whose name is wanted, even if it
 * has no title. */
static void test_who_collects_is_asked(struct world *world, bool is_large)
{
    go(world, is_large,
       (const char *[]){"#visitor.family", "#menu.after-school", "#course.3", nullptr});
    CHECK_STR(shown(world, "party.2")->node.name, "2");
    CHECK(world_tap(world, "#party.1"));
    world_type(world, "LELE", 100);
    world_wait(world, 1000);
    CHECK(world_tap(world, "#children.next"));
    CHECK_STR(shown(world, "field.name")->node.name, "谁来接孩子？");
}

int main(void)
{
    static const struct size sizes[] = {{1080, 1920}, {1920, 1080}, {1366, 768}};
    text_init();
    for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
        SCOPED_FREE struct world *world = xalloc(sizeof *world);
        world_open(world, "kiosk-config", &world_measure, sizes[i].w, sizes[i].h);
        for (int is_large = 0; is_large < 2; is_large++) {
            test_check_in_is_the_largest(world, is_large);
            test_seats_get_no_page(world, is_large);
            if (sizes[i].w > sizes[i].h) {
                test_a_day_reads_downwards(world, is_large);
                test_grids_stay_together(world, is_large);
                test_who_collects_is_asked(world, is_large);
            }
        }
        world_close(world);
    }
    return check_done();
}
