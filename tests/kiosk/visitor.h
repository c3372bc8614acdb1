/* What a visitor does and sees at the kiosk of screens/world.h. */
#ifndef KIOSK_VISITOR_H
#define KIOSK_VISITOR_H

#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/dump.h"
#include "kiosk/screens/screens.h"
#include "kiosk/screens/world.h"
#include "lib/printer/slip.h"
#include "support/check.h"

enum { SCANNER_GAP_MS = 1 };
enum { TYPING_GAP_MS = 100, PAGES_MAX = 8 };

static inline bool has(struct world *world, const char *id)
{
    return draw_find_id(app_frame(&world->app), id) != nullptr;
}

/* Taps each of these space-separated control ids in order, first paging forward until the control
 * is shown. */
static inline void touch(struct world *world, const char *ids)
{
    for (const char *at = ids; *at != '\0'; at += strspn(at, " ")) {
        char id[CONTENT_ID_SIZE + 1];
        int len = (int)strcspn(at, " ");
        (void)snprintf(id, sizeof id, "#%.*s", len, at);
        for (int page = 0; page < PAGES_MAX && !has(world, id + 1); page++) {
            (void)world_tap(world, "#nav.next");
        }
        CHECK_STR(world_tap(world, id) ? id : app_screen_name(&world->app), id);
        at += len;
    }
}

static inline void type(struct world *world, const char *text)
{
    world_type(world, text, TYPING_GAP_MS);
    world_wait(world, 1000);
}

static inline bool lists(const struct draw_list *list, const char *words)
{
    SCOPED_BUF text = {};
    dump_page(nullptr, list, &text);
    return strstr(text.data, words) != nullptr;
}

static inline bool shows(struct world *world, const char *words)
{
    return lists(app_frame(&world->app), words);
}

/* Returns the font size in pixels of the largest line of text that contains these words, or 0. */
static inline int find_size(struct world *world, const char *words)
{
    const struct draw_list *list = app_frame(&world->app);
    int px = 0;
    for (const struct draw_cmd *cmd = list->cmds; cmd < list->cmds + list->n; cmd++) {
        if (cmd->kind == DRAW_TEXT && strstr(cmd->text.utf8, words) && cmd->text.font.px > px) {
            px = cmd->text.font.px;
        }
    }
    return px;
}

static inline bool prints(struct world *world, const char *words)
{
    SCOPED_ARENA arena = {};
    struct slip_data slip = {};
    struct draw_list paper = {};
    CHECK(submission_slip(&world->app, &arena, &slip));
    slip_layout(&slip, SLIP_PAPER_80, &world_measure, &arena, &paper);
    return lists(&paper, words);
}

static inline void begin(struct world *world, enum screen_id screen, const char *ref)
{
    app_wipe(&world->app, SCREEN_HOME, &world->effects);
    app_go(&world->app, screen, ref);
}

static inline void scan(struct world *world, const char *code)
{
    app_wipe(&world->app, SCREEN_HOME, &world->effects);
    world_wait(world, 1000);
    world_type(world, code, SCANNER_GAP_MS);
    world_event(world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
    world_wait(world, 1000);
}

#endif
