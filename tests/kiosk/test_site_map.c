/* Tests the site map on every screen size, in both languages and both type sizes: each building's
 * number is on that building, and "you are here" is on the station. */
#include "support/check.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/text.h"
#include "kiosk/screens/player.h"
#include "lib/render/render.h"

constexpr int VIEWS = 7;
constexpr int BUILDINGS = 12;

struct viewer {
    struct world *world;
    enum lang lang;
    int views;
};

static struct box find_map(const struct draw_list *list)
{
    for (size_t i = 0; i < list->n; i++) {
        if (list->cmds[i].kind == DRAW_PICTURE && list->cmds[i].picture.drawing[0] == '\0') {
            return list->cmds[i].box;
        }
    }
    return (struct box){};
}

/* Returns whether this text is drawn at the point. The point must be in the middle half of the line
 * of text. */
static bool has_text_at(const struct draw_list *list, const char *text, int x, int y)
{
    for (size_t i = 0; i < list->n; i++) {
        const struct draw_cmd *cmd = &list->cmds[i];
        if (cmd->kind == DRAW_TEXT && str_equal(cmd->text.utf8, text) &&
            box_contains(box_inset(cmd->box, 0, cmd->box.h / 4), x, y)) {
            return true;
        }
    }
    return false;
}

static void check_view(void *ctx, const struct draw_list *list, const char *name)
{
    struct viewer *viewer = ctx;
    const struct app *app = &viewer->world->app;
    const struct ground_plan *plan = catalogue_find_plan(app->setup.catalogue, app->setup.station);
    struct box map = find_map(list);
    int found = 0;
    for (size_t i = 0; i < plan->points_len; i++) {
        const struct plan_point *point = &plan->points[i];
        char text[32];
        if (point->kind == POINT_BUILDING) {
            (void)snprintf(text, sizeof text, "%d", (int)point->number);
        } else if (point->kind == POINT_HERE) {
            str_copy(text, sizeof text, text_get(viewer->lang, MSG_PLAN_HERE));
        } else {
            continue;
        }
        if (has_text_at(list, text, map.x + map.w * point->at.x / 1000,
                        map.y + map.h * point->at.y / 1000)) {
            found++;
        } else {
            printf("%s: \"%s\" is not on its place in %dx%d\n", name, text, list->window.w,
                   list->window.h);
        }
    }
    CHECK_INT(found, BUILDINGS + 1);
    viewer->views++;
}

int main(void)
{
    struct render_options options = {.faces_path = "fonts/faces", .icons_path = ICONS_PATH};
    struct render *render = nullptr;

    text_init();
    CHECK_INT(render_create(&options, &render), OK);
    for (unsigned i = 0; render != nullptr && i < 12; i++) {
        struct viewer viewer = {xalloc(sizeof *viewer.world), i & 2 ? LANG_EN : LANG_ZH, 0};
        struct player player = {.world = viewer.world,
                                .path = "tests/kiosk/site_map.script",
                                .look = {.glass = (enum glass)(i / 4),
                                         .lang = viewer.lang,
                                         .type_scale = i & 1 ? SCALE_LARGE : SCALE_NORMAL},
                                .shot = check_view,
                                .shot_ctx = &viewer,
                                .measure = render_measure(render)};
        player_run(&player, "kiosk-config");
        CHECK_INT(viewer.views, VIEWS);
        buf_fini(&player.out);
        free(viewer.world);
    }
    if (render != nullptr) {
        render_destroy(render);
    }
    return check_done();
}
