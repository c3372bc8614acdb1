/* 紧急求助 can be reached from every home screen, and its phone numbers are never out of sight. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "kiosk/accessibility/narrate.h"
#include "kiosk/app/alert.h"
#include "kiosk/app/speak.h"
#include "kiosk/app/visit.h"
#include "kiosk/layout/canvas.h"
#include "kiosk/walk/walk.h"

static void look_for_button(struct walk *walk, const struct draw_list *list)
{
    static const enum stops_by ways[] = {STOPS_BY_KEYBOARD, STOPS_BY_KEYPAD, STOPS_BY_SWITCH};
    static struct narration said;
    const struct app *app = &walk->world->app;
    const struct draw_cmd *button = draw_find_id(list, "nav.sos");
    if (button == NULL || button->node.enabled != NODE_ENABLED) {
        walk_tell(walk, "no way to call for help", "nav.sos", list->window);
        return;
    }
    for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
        struct stops stops;
        stops_make(list, &app->style, ways[i], &stops);
        if (stops_index(&stops, button) < 0) {
            walk_tell(walk, "keys do not come to", "nav.sos", button->box);
        }
    }
    struct listener listener = speak_listener(app);
    memset(&said, 0, sizeof said);
    narrate_brief(&listener, list, &said);
    if (strstr(said.text, button->node.name) == NULL) {
        walk_tell(walk, "the voice does not name", "nav.sos", button->box);
    }
}

static void look_for_text(struct walk *walk, const struct draw_list *list, const char *text)
{
    const struct draw_cmd *cmd = NULL;
    while ((cmd = draw_next_node(list, cmd)) != NULL) {
        if (strstr(cmd->node.name, text) != NULL && cmd->seen.h == cmd->box.h) {
            return;
        }
    }
    walk_tell(walk, "not in sight during an alarm", text, list->window);
}

void walk_look_for_help(struct walk *walk, const struct draw_list *list)
{
    const struct app *app = &walk->world->app;
    enum screen_id screen = app_location(app)->screen;
    bool is_covered = app->visit.idle.state == IDLE_WARNING || app->visit.scan.news != SCAN_NOTHING;
    if ((screen == SCREEN_HOME || screen == SCREEN_ATTRACT) && !is_covered) {
        look_for_button(walk, list);
    }
    bool is_waiting = alert_is_waited_for(app);
    if (screen == SCREEN_SOS ? is_waiting || !is_covered : screen == SCREEN_ATTRACT && is_waiting) {
        const struct station *station =
            catalogue_find_station(app->setup.catalogue, app->setup.station);
        const char *texts[] = {"119", "120", "110", desk_phone(app).number,
                               text_in(station->address, app->visit.lang)};
        for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
            look_for_text(walk, list, texts[i]);
        }
    }
}

static void see(struct walk *walk, const char *way)
{
    (void)snprintf(walk->way, sizeof walk->way, "alarm: %s", way);
    walk_see(walk);
}

/* The bar of an open alarm leaves every home screen less room. */
static void see_homes(struct walk *walk)
{
    struct app *app = &walk->world->app;
    for (int visitor = 0; visitor < VISITOR_COUNT; visitor++) {
        walk_start(walk);
        if (visit_has_menu(app, (enum visitor)visitor)) {
            app->visit.visitor = (enum visitor)visitor;
            app_restyle(app);
            app_load(app);
            see(walk, "home");
        }
    }
}

void walk_alarm(struct walk *walk)
{
    static const char *const news[] = {"trying", "failed", "sent", "link", "arrive"};
    struct world *world = walk->world;
    struct link_news link = world->app.link;
    world_hire(world, "officer", "Liu", MEMBER_OFFICER);
    walk_start(walk);
    walk_find(walk, "#nav.sos");
    walk_find(walk, "#sos.call");
    see(walk, "raised");
    walk_find(walk, "#sos.off");
    see(walk, "asked to cancel");
    walk_find(walk, "#sos.keep");
    world_event(
        world,
        (struct event){.kind = EVENT_LINK,
                       .link = {.state = LINK_ONLINE, .is_enrolled = true, .has_content = true}});
    for (size_t i = 0; i < sizeof news / sizeof news[0]; i++) {
        if (!world_escalate(world, news[i])) {
            walk_tell(walk, "the hub refuses", news[i], (struct box){0});
        }
        see(walk, news[i]);
    }
    world_end_speech(world);
    world_wait(world, (IDLE_AFTER_CALL_S + 1) * 1000LL);
    see(walk, "untouched");
    see_homes(walk);
    walk_start(walk);
    world_wait(world, (IDLE_AFTER_LONG_S + 1) * 1000LL);
    see(walk, "nobody is there");
    (void)world_escalate(world, "close");
    world_event(world, (struct event){.kind = EVENT_LINK, .link = link});
}
