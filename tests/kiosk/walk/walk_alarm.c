/* Takes the kiosk through each state of an alarm. */
#include <stdio.h>

#include "base/str.h"
#include "kiosk/app/visit.h"
#include "kiosk/walk/walk.h"

static void see(struct walk *walk, const char *way)
{
    (void)snprintf(walk->way, sizeof walk->way, "alarm: %s", way);
    walk_see(walk);
}

/* Checks every home screen while the bar of an open alarm takes some of its room. */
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

/* Checks that the emergency numbers stay visible where a page has no room for their bar, and where
 * a helper's bar replaces it. */
static void see_other_pages(struct walk *walk)
{
    struct app *app = &walk->world->app;
    for (int i = 0; i < 4; i++) {
        walk_start(walk);
        app->link.state = i & 1 ? LINK_OFFLINE : LINK_ONLINE;
        str_copy(app->visit.helper, sizeof app->visit.helper, i & 2 ? "officer" : "");
        str_copy(app->visit.helper_name, sizeof app->visit.helper_name, i & 2 ? "Liu" : "");
        app_go(app, SCREEN_TICKETS, "");
        app->is_stale = true;
        see(walk, i & 2 ? "assisted" : "another page");
    }
    app->link.state = LINK_ONLINE;
}

/* A kiosk that is out of service shows an alarm too. */
static void see_out_of_service(struct walk *walk)
{
    struct pause pause = {.is_on = true};
    world_event(walk->world, (struct event){.kind = EVENT_PAUSE, .pause = &pause});
    walk_start(walk);
    see(walk, "out of service");
    pause.is_on = false;
    world_event(walk->world, (struct event){.kind = EVENT_PAUSE, .pause = &pause});
}

/* Checks the inactivity warning about an unfinished form, which is drawn over the alarm's page. The
 * warning is longest during a fire, when it also tells people to leave the building. */
static void see_question_about_form(struct walk *walk)
{
    struct app *app = &walk->world->app;
    app->visit.idle = (struct idle){IDLE_WARNING, app->setup.at_ms, LEAVES_FORM, false};
    app->is_stale = true;
    see(walk, "asked about a form");
    app->model.evacuation = app->model.alert.own;
    app->is_stale = true;
    see(walk, "asked about a form in a fire");
    app->model.evacuation = nullptr;
    walk_find(walk, "#idle.continue");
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
    world_type(world, "WIFI:T:WPA;S:x;P:y;;", 3);
    world_event(world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
    see(walk, "an unknown code was scanned");
    walk_find(walk, "#sos.off");
    see(walk, "asked to cancel");
    walk_find(walk, "#sos.keep");
    see_question_about_form(walk);
    world_event(
        world,
        (struct event){.kind = EVENT_LINK,
                       .link = {.state = LINK_ONLINE, .is_enrolled = true, .has_content = true}});
    for (size_t i = 0; i < sizeof news / sizeof news[0]; i++) {
        if (!world_escalate(world, news[i])) {
            walk_tell(walk, "the hub refuses", news[i], (struct box){});
        }
        see(walk, news[i]);
    }
    world_end_speech(world);
    world_wait(world, (IDLE_AFTER_CALL_S + 1) * 1000LL);
    see(walk, "untouched");
    see_homes(walk);
    see_other_pages(walk);
    see_out_of_service(walk);
    walk_start(walk);
    world_wait(world, (IDLE_AFTER_LONG_S + 1) * 1000LL);
    see(walk, "nobody is there");
    (void)world_escalate(world, "close");
    world_event(world, (struct event){.kind = EVENT_LINK, .link = link});
}
