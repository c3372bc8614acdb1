/* Checks that the Emergency screen (紧急求助) can be reached from every home screen, and that its
 * phone numbers are never out of sight. */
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
    if (button == nullptr || button->node.enabled != NODE_ENABLED) {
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
    if (strstr(said.text, button->node.name) == nullptr) {
        walk_tell(walk, "the voice does not name", "nav.sos", button->box);
    }
}

static void look_for_text(struct walk *walk, const struct draw_list *list, const char *text)
{
    const struct draw_cmd *cmd = nullptr;
    while ((cmd = draw_next_node(list, cmd)) != nullptr) {
        if (strstr(cmd->node.name, text) != nullptr && cmd->seen.h == cmd->box.h) {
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
    bool is_paused = screen == SCREEN_ENROLL && app->pause.is_on;
    bool is_asked = app->visit.idle.state == IDLE_WARNING && app->visit.idle.leaves == LEAVES_NOT &&
                    app_is_in_use(app);
    if (is_asked ||
        ((screen == SCREEN_HOME || screen == SCREEN_ATTRACT || is_paused) && !is_covered)) {
        look_for_button(walk, list);
    }
    bool is_waiting = alert_is_waited_for(app);
    bool is_visitor = !is_covered && !clerk_is_in(&app->visit.staff.clerk);
    bool has_address =
        screen == SCREEN_SOS ? is_waiting || !is_covered : screen == SCREEN_ATTRACT && is_waiting;
    if (has_address || (is_waiting && is_visitor)) {
        const struct station *station =
            catalogue_find_station(app->setup.catalogue, app->setup.station);
        const char *texts[] = {"119", "120", "110",
                               desk_phone(app).is_unanswered ? "110" : desk_phone(app).number,
                               text_in(station->address, app->visit.lang)};
        for (size_t i = 0; i < sizeof texts / sizeof texts[0] - !has_address; i++) {
            look_for_text(walk, list, texts[i]);
        }
    }
}
