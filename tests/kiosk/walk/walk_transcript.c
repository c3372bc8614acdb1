/* Explores the screens of any station, and prints a transcript that tests/system/stations checks.
 * Each line is a keyword and its values, separated by tabs. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "kiosk/walk/walk.h"

constexpr int TILES_MAX = 16;
constexpr int PAGES_MAX = 4;

/* Taps the tile `id`, and prints the name of the screen that opens, the controls that can be tapped
 * there, and the size of its text in bytes. */
static void follow_tile(struct walk *walk, const char *id)
{
    const struct draw_cmd *cmd = nullptr;
    size_t bytes = 0;
    walk_start(walk);
    walk_find(walk, id);
    printf("TILE\t%s\t%s", id + 1, app_screen_name(&walk->world->app));
    while ((cmd = draw_next_node(app_frame(&walk->world->app), cmd)) != nullptr) {
        if (cmd->node.action.kind != 0 && cmd->node.enabled == NODE_ENABLED) {
            walk_write_value(cmd->node.id);
        } else {
            bytes += strlen(cmd->node.name);
        }
    }
    printf("\t%zu\n", bytes);
    walk_see(walk);
}

void walk_follow_tiles(struct walk *walk)
{
    SCOPED_ARENA arena = {};
    const char *ids[TILES_MAX * PAGES_MAX];
    size_t n = 0;
    walk_start(walk);
    for (int page = 0; page < PAGES_MAX && (page == 0 || walk_tap(walk, "#nav.next")); page++) {
        const struct draw_cmd *cmd = nullptr;
        while ((cmd = draw_next_node(app_frame(&walk->world->app), cmd)) != nullptr) {
            if (str_starts(cmd->node.id, "menu.") && n < sizeof ids / sizeof ids[0]) {
                ids[n++] = arena_printf(&arena, "#%s", cmd->node.id);
            }
        }
    }
    for (size_t i = 0; i < n; i++) {
        follow_tile(walk, ids[i]);
    }
}

void walk_file_own_forms(struct walk *walk)
{
    struct app *app = &walk->world->app;
    walk->is_direct = true;
    for (size_t i = 0; i < app->setup.catalogue->requests_len; i++) {
        const struct request_kind *kind = &app->setup.catalogue->requests[i];
        if (kind->visitors != 0 && request_is_offered(kind, app->setup.station)) {
            walk_start(walk);
            app_go(app, SCREEN_REQUEST, kind->id);
            walk_look_through(walk);
            walk_tap(walk, "#item.go");
            walk_go_through(walk, false);
            printf("DUE\t%s\t%" PRId64 "\n", kind->id, app->visit.submission.answer.verdict.due_at);
        }
    }
}
