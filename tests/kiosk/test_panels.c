/* Tests the search on small screens, lists and speech on a wide one, and pinyin input in a name
 * field. */
#include "support/check.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/common.h"
#include "kiosk/accessibility/narrate.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/player.h"

static const struct draw_cmd *shown(struct world *world, const char *id)
{
    return draw_find_id(app_frame(&world->app), id);
}

static void tap_all(struct world *world, const char *const *ids)
{
    for (; *ids != nullptr; ids++) {
        CHECK_STR(world_tap(world, *ids) ? *ids : "", *ids);
    }
}

static void type(struct world *world, const char *text)
{
    world_type(world, text, 100);
    world_wait(world, 1000);
}

static void start_on(struct world *world, enum glass glass)
{
    /* The screen diagonal, in tenths of an inch, for a panel that gives none. It would otherwise
     * keep the previous panel's. */
    constexpr int32_t USUAL_TENTHS = 215;
    const struct panel *panel = &glass_kinds[glass].panel;
    CHECK(world_end(world));
    world_set_screens(world, panel->diagonal_tenths > 0 ? panel->diagonal_tenths : USUAL_TENTHS);
    world->app.setup.width_px = panel->width_px;
    world->app.setup.height_px = panel->height_px;
    app_restyle(&world->app);
}

/* Counts the list items on the page, and checks that none is above the first one, whose box is put
 * into *first. */
static int count_rows(struct world *world, struct box *first)
{
    const struct draw_list *list = app_frame(&world->app);
    int n = 0;
    for (const struct draw_cmd *cmd = list->cmds; cmd < list->cmds + list->n; cmd++) {
        if (cmd->kind == DRAW_NODE && cmd->node.role == ROLE_ITEM) {
            *first = n++ == 0 ? cmd->seen : *first;
            CHECK(cmd->seen.y >= first->y);
        }
    }
    return n;
}

/* Checks that the voice says these words in this order. */
static void check_said(struct world *world, const char *const *words)
{
    struct narration said = {};
    narrate_page(&(struct listener){.style = &world->app.style, .lang = LANG_ZH},
                 app_frame(&world->app), &said);
    for (const char *at = said.text; at != nullptr && *words != nullptr; words++) {
        at = strstr(at, *words);
        CHECK_STR(at != nullptr ? *words : said.text, *words);
    }
}

static void test_results_are_above_the_keys(struct world *world, enum glass glass)
{
    struct box first = {};
    start_on(world, glass);
    CHECK(world_tap(world, "#home.search"));
    type(world, "lf");
    int found = (int)world->app.visit.finder.n;
    CHECK(count_rows(world, &first) >= (glass == GLASS_WSVGA ? 2 : 3));
    CHECK(first.w >= 470 && first.y + first.h <= shown(world, "candidate.0")->seen.y);
    CHECK(world_tap(world, "#search.list"));
    CHECK(shown(world, "key.q") == nullptr);
    CHECK_INT(count_rows(world, &first), found);
    tap_all(world, (const char *[]){"#search.keys", "#key.clear", nullptr});
    type(world, "zhongfeng");
    check_said(world, (const char *[]){"120", nullptr});
    CHECK(shown(world, "crisis.call") != nullptr);
}

static void test_lists_begin_at_their_top(struct world *world)
{
    static const char *const tiles[] = {"#menu.book", "#menu.services", "#menu.report",
                                        "#menu.rooms"};
    for (size_t i = 0; i < sizeof tiles / sizeof tiles[0]; i++) {
        struct box first = {};
        start_on(world, GLASS_WIDE);
        CHECK(world_tap(world, tiles[i]));
        /* Events are cards with covers, of which a wide page holds one row. */
        int least = str_equal(tiles[i], "#menu.book") ? 4 : 5;
        CHECK_STR(count_rows(world, &first) >= least ? tiles[i] : "", tiles[i]);
        CHECK(world_tap(world, "#nav.large"));
        CHECK_STR(count_rows(world, &first) >= 2 ? tiles[i] : "", tiles[i]);
    }
}

static int find_fact_y(struct world *world, enum msg label)
{
    const struct draw_list *list = app_frame(&world->app);
    for (const struct draw_cmd *cmd = nullptr; (cmd = draw_next_node(list, cmd)) != nullptr;) {
        if (str_equal(cmd->node.name, text_get(LANG_ZH, label))) {
            return cmd->seen.y;
        }
    }
    return -1;
}

static void test_facts_begin_at_their_top(struct world *world)
{
    start_on(world, GLASS_WIDE);
    tap_all(world, (const char *[]){"#visitor.family", "#menu.after-school", nullptr});
    int when_y = find_fact_y(world, MSG_FIELD_WHEN);
    CHECK(when_y > 0 && find_fact_y(world, MSG_FIELD_COST) > when_y);
}

static void test_a_ticket_is_read_by_columns(struct world *world)
{
    char qr[QR_TEXT_MAX + 1];
    start_on(world, GLASS_WIDE);
    tap_all(world,
            (const char *[]){"#menu.haircut", "#session.haircut-day.2026-12-10", "#session.book",
                             "#field.name", "#key.王", "#name.done", nullptr});
    type(world, "13800376021");
    tap_all(world, (const char *[]){"#contact.agree", "#submit", nullptr});
    CHECK(str_copy(qr, sizeof qr, world->app.visit.submission.answer.qr));
    CHECK(world_end(world));
    world_type(world, qr, 1);
    world_type(world, "\n", 1);
    world_wait(world, 1000);
    check_said(world, (const char *[]){"改时间", "经过", "\n您预约了", "\n还没到的一步：请您到场",
                                       nullptr});
}

/* Tests that a page with two columns is read column by column, even if their rows end at the same
 * heights and the right column is drawn first. */
static void test_level_columns_are_not_mixed(void)
{
    static const struct {
        const char *name;
        struct box box;
    } nodes[] = {{"a", {0, 0, 200, 10}},   {"f", {0, 90, 200, 10}}, {"d", {110, 20, 90, 10}},
                 {"e", {110, 40, 90, 10}}, {"b", {0, 20, 90, 10}},  {"c", {0, 40, 90, 10}}};
    SCOPED_ARENA arena = {};
    struct draw_list list;
    SCOPED_BUF order = {};
    draw_list_begin(&list, &arena, 200, 100);
    for (size_t i = 0; i < sizeof nodes / sizeof nodes[0]; i++) {
        draw_node(&list, nodes[i].box, &(struct draw_node){.name = nodes[i].name});
    }
    for (const struct draw_cmd *cmd = nullptr; (cmd = draw_next_node(&list, cmd)) != nullptr;) {
        buf_puts(&order, cmd->node.name);
    }
    CHECK_STR(order.data, "abcdef");
}

static void test_the_visitor_chooses_the_name(struct world *world)
{
    const struct draft *draft = &world->app.visit.draft;
    start_on(world, GLASS_UPRIGHT);
    tap_all(world, (const char *[]){"#visitor.family", "#menu.after-school", "#course.3",
                                    "#party.1", nullptr});
    type(world, "wangli");
    CHECK_STR(shown(world, "candidate.0")->node.name, "王丽");
    CHECK_INT(shown(world, "children.next")->node.enabled, NODE_DISABLED);
    CHECK(world_tap(world, "王"));
    CHECK_STR(shown(world, "candidate.0")->node.name, "丽");
    tap_all(world, (const char *[]){"莉", "#children.next", "#field.name", nullptr});
    CHECK_STR(draft->children[0], "王莉");
    type(world, "liuyang");
    CHECK_STR(shown(world, "candidate.0")->node.name, "刘洋");
    CHECK_INT(shown(world, "name.done")->node.enabled, NODE_DISABLED);
    CHECK(world_tap(world, "#nav.back"));
    CHECK_STR(draft->contact.name, "Liuyang");
}

int main(void)
{
    static struct world world;
    text_init();
    test_level_columns_are_not_mixed();
    world_open(&world, "kiosk-config", &world_measure, 1920, 1080);
    for (enum glass glass = GLASS_SXGA; glass < GLASS_COUNT; glass++) {
        test_results_are_above_the_keys(&world, glass);
    }
    test_lists_begin_at_their_top(&world);
    test_facts_begin_at_their_top(&world);
    test_a_ticket_is_read_by_columns(&world);
    test_the_visitor_chooses_the_name(&world);
    world_close(&world);
    return check_done();
}
