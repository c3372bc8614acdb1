/* Whoever aims at something hits it though the network goes or comes back meanwhile: what can be
 * touched stays where it is, on every page, window and size of type. */
#include "support/check.h"

#include <stdlib.h>

#include "base/str.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/world.h"

static const char content_dir[] = "tests/kiosk/screens/content";

enum { TARGETS_MAX = 120, WAY_MAX = 5 };

static const struct {
    const char *name;
    const char *way[WAY_MAX];
} pages[] = {
    {"home", {NULL}},
    {"activities", {"#menu.book", "#day.1"}},
    {"session", {"#menu.book", "#day.1", "#session.photo-class.2026-11-25"}},
    {"contact", {"#menu.book", "#day.1", "#session.photo-class.2026-11-25", "#session.book"}},
    {"review",
     {"#menu.book", "#day.1", "#session.photo-class.2026-11-25", "#session.book", "#contact.none"}},
    {"services", {"#menu.services"}},
    {"request", {"#menu.report", "#item.fire-risk"}},
    {"form", {"#menu.report", "#item.fire-risk", "#item.go"}},
    {"rooms", {"#menu.rooms"}},
    {"tickets", {"#menu.tickets"}},
    {"search", {"#home.search"}},
};

struct target {
    char id[CONTENT_ID_SIZE];
    struct box box;
};

struct targets {
    struct target all[TARGETS_MAX];
    size_t n;
};

static void look(struct world *world, struct targets *out)
{
    const struct draw_list *list = app_frame(&world->app);
    out->n = 0;
    for (const struct draw_cmd *cmd = draw_next_node(list, NULL); cmd && out->n < TARGETS_MAX;
         cmd = draw_next_node(list, cmd)) {
        if (cmd->node.action.kind != 0) {
            struct target *target = &out->all[out->n++];
            (void)str_copy(target->id, sizeof target->id, cmd->node.id);
            target->box = cmd->seen;
        }
    }
}

static void set_link(struct world *world, enum link_state state, int64_t pending)
{
    struct link_news link = {
        .state = state, .is_enrolled = true, .has_content = true, .pending = pending};
    world_event(world, (struct event){.kind = EVENT_LINK, .link = link});
}

static void check_same(struct world *world, const struct targets *before, const char *page)
{
    struct targets after;
    look(world, &after);
    for (size_t i = 0; i < before->n; i++) {
        const struct target *was = &before->all[i];
        int x = was->box.x + was->box.w / 2, y = was->box.y + was->box.h / 2;
        const struct draw_cmd *now = draw_find_id(app_frame(&world->app), was->id);
        struct box box = now ? now->seen : (struct box){0};
        /* Another word may make it larger where it stands. */
        if (box.y != was->box.y || !box_contains(box, x, y)) {
            check_fail("%s, %dx%d: #%s moves from %d,%d to %d,%d", page, world->app.setup.width_px,
                       world->app.setup.height_px, was->id, was->box.x, was->box.y, box.x, box.y);
        }
    }
    CHECK_INT(after.n, before->n);
}

static void test_page(struct world *world, size_t page, enum type_scale scale)
{
    const char *name = pages[page].name;
    set_link(world, LINK_ONLINE, 0);
    CHECK(world_end(world));
    if (scale == SCALE_LARGE) {
        CHECK(world_tap(world, "#nav.large"));
    }
    for (size_t i = 0; i < WAY_MAX && pages[page].way[i]; i++) {
        while (!world_tap(world, pages[page].way[i])) {
            if (!world_tap(world, "#nav.next") && !world_tap(world, "#home.more")) {
                CHECK_STR(pages[page].way[i], "something on the screen");
                return;
            }
        }
    }
    struct targets before;
    look(world, &before);
    CHECK(before.n > 3);
    set_link(world, LINK_OFFLINE, 0);
    check_same(world, &before, name);
    world_wait(world, 50000);
    set_link(world, LINK_OFFLINE, 12);
    check_same(world, &before, name);
    set_link(world, LINK_ONLINE, 0);
    check_same(world, &before, name);
}

int main(void)
{
    static const int sizes[][2] = {{1080, 1920}, {1920, 1080}};
    struct world *world = xalloc(sizeof *world);
    text_init();
    for (size_t size = 0; size < sizeof sizes / sizeof sizes[0]; size++) {
        world_open(world, content_dir, &world_measure, sizes[size][0], sizes[size][1]);
        for (size_t page = 0; page < sizeof pages / sizeof pages[0]; page++) {
            test_page(world, page, SCALE_NORMAL);
            test_page(world, page, SCALE_LARGE);
        }
        world_close(world);
    }
    free(world);
    return check_done();
}
