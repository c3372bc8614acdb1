/* Each thing that is lent: taken, brought back, and none left. */
#include "kiosk/walk/walk.h"

#include <stdio.h>

#include "base/str.h"
#include "core/domain/code.h"
#include "features/lending/content.h"

static void scan(struct walk *walk, const char *group)
{
    struct code code = {.kind = CODE_THING};
    char shown[CODE_SHOWN_SIZE];
    (void)snprintf(code.body, sizeof code.body, "%s00001", group);
    for (char *at = code.body; *at != '\0'; at++) {
        *at = (char)(*at >= 'a' && *at <= 'z' ? *at - 'a' + 'A' : *at);
    }
    code_show(&code, shown);
    world_type(walk->world, shown, 3);
    world_event(walk->world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
    walk_look_through(walk);
}

static void begin(struct walk *walk)
{
    walk_start(walk);
    walk->world->app.visit.visitor = VISITOR_RIDER; /* their targets are larger */
    app_restyle(&walk->world->app);
}

/* By its code, with a phone number where one is asked for, and back again. */
static void take_scanned(struct walk *walk, const struct lendable *lendable)
{
    begin(walk);
    scan(walk, lendable->article.group);
    walk_tap(walk, "#submit");
    if (app_location(&walk->world->app)->screen == SCREEN_CONTACT) {
        world_type(walk->world, "13800376021", 100);
        world_wait(walk->world, 100);
        walk_look_through(walk);
        walk_tap(walk, "#contact.agree");
    }
    walk_look_through(walk);
    scan(walk, lendable->article.group);
    walk_tap(walk, "#thing.back");
    walk_look_through(walk);
}

/* As staff would have counted. */
static void count_none(struct walk *walk, const struct lendable *lendable)
{
    struct world *world = walk->world;
    struct apply_context context = {.arrived_at = world->now, .by_staff = true};
    struct verdict verdict;
    char body[160];
    (void)snprintf(body, sizeof body, "{\"group\":\"%s\",\"n\":0,\"station\":\"%s\",\"by\":\"li\"}",
                   lendable->article.group, lendable->article.station);
    if (store_submit(world->store, OP_COUNT, body, NULL, &context, NULL, &verdict) != OK ||
        verdict.code != VERDICT_ACCEPTED) {
        walk->problems++;
        printf("nobody can count %s\n", lendable->article.id);
    }
}

void walk_lend(struct walk *walk)
{
    struct app *app = &walk->world->app;
    for (size_t i = 0; i < catalogue_len(app->setup.catalogue, CONTENT_LENDABLE); i++) {
        const struct lendable *lendable = &catalogue_lendables(app->setup.catalogue)[i];
        if (!catalogue_is_for(lendable->article.station, app->setup.station)) {
            continue;
        }
        if (lendable->lent == LENT_SCANNED) {
            take_scanned(walk, lendable);
        }
        begin(walk);
        app_go(app, SCREEN_THING, lendable->article.id);
        walk_look_through(walk);
        if (lendable->lent == LENT_COUNTED) {
            walk_tap(walk, "#submit");
            walk_look_through(walk);
        }
        count_none(walk, lendable);
        begin(walk);
        app_go(app, SCREEN_THING, lendable->article.id);
        (void)snprintf(walk->way, sizeof walk->way, "no %s left", lendable->article.id);
        walk_look_through(walk);
    }
    scan(walk, "pump"); /* stays out, for staff's list */
    walk_tap(walk, "#submit");
    app_go(app, SCREEN_LENDING, "");
    walk_look_through(walk);
    walk_start(walk);
}
