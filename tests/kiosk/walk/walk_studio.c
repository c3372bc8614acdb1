/* The studio: each kind of its pages, with a draft that grows, is published and taken back. */
#include "kiosk/walk/walk.h"

#include <string.h>

#include "base/str.h"

/* An id is found and touched, "+TEXT" typed, "." is Enter; behind "!" the page is looked at. */
static const char *const steps[] = {"!#staff.studio",
                                    "#for.rider",
                                    "!#tile.plan",
                                    "#tile.plan",
                                    "#for.resident",
                                    "#tile.report",
                                    "#later",
                                    "!#rename",
                                    "!+反映大家的各种建议",
                                    "!#write.other",
                                    "#write.other",
                                    "#key.clear",
                                    "+报修",
                                    "!.",
                                    "!#more",
                                    "!#key.icon",
                                    "#icon.wrench",
                                    "!#key.colour",
                                    "#word.yellow",
                                    "!#key.target",
                                    "#nav.back",
                                    "!#key.opens",
                                    "!+2500",
                                    "#nav.back",
                                    "!#carry",
                                    "#nav.back",
                                    "#nav.back",
                                    "#tile.report",
                                    "#tile.rooms",
                                    "!#hide",
                                    "#monday",
                                    "!#tile.rooms",
                                    "#tile.rooms",
                                    "#more",
                                    "#delete",
                                    "!#add",
                                    "!#compose",
                                    "+为老服务",
                                    ".",
                                    "!#service.haircut",
                                    "#nav.back",
                                    "#nav.back",
                                    "!#group.request",
                                    "#nav.back",
                                    "!#preview",
                                    "#nav.back",
                                    "!#daily",
                                    "!#list.notice",
                                    "!#new",
                                    "+周五停水半天",
                                    "!.",
                                    "!#week",
                                    "!#key.body",
                                    "#nav.back",
                                    "#review",
                                    "!#where",
                                    "#nav.back",
                                    "#nav.back",
                                    "#daily",
                                    "!#list.change",
                                    "!#new",
                                    "!#item.fair-25",
                                    "#nav.back",
                                    "#nav.back",
                                    "#nav.back",
                                    "!#list.amenity",
                                    "#nav.back",
                                    "#list.series",
                                    "!#item.fair-25",
                                    "#day.2026-11-28",
                                    "#nav.back",
                                    "#nav.back",
                                    "!#activity",
                                    "#category.learn",
                                    "!#weekly",
                                    "#weekday.2",
                                    "#next",
                                    "+1500",
                                    ".",
                                    "+周五停水答疑",
                                    "!.",
                                    "!#key.capacity",
                                    "#nav.back",
                                    "!#delete",
                                    "#nav.back",
                                    "!#station",
                                    "!#key.phone",
                                    "#nav.back",
                                    "#key.night_phone",
                                    "+0000103",
                                    "!.",
                                    "!#review",
                                    "#undo",
                                    "!#last",
                                    "#week",
                                    "!#publish",
                                    "!#back",
                                    "!#back",
                                    "#nav.back",
                                    "!#records",
                                    "#nav.back",
                                    "!#seasons",
                                    "!#ready.1",
                                    "!#for.elder",
                                    "#make",
                                    "!#review",
                                    "!#nav.home"};

static void take(struct walk *walk, const char *step)
{
    struct world *world = walk->world;
    if (step[0] == '+') {
        world_type(world, step + 1, 120);
        world_wait(world, 200);
    } else if (step[0] == '.') {
        world_event(world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
        world_wait(world, 200); /* it may be the first key of a scan */
    } else {
        walk_find(walk, step);
    }
    /* What is published brings the content's own glass along. */
    if (world->app.setup.catalogue != &world->catalogue) {
        world_set_screens(world, (int32_t)walk->how.tenths);
    }
}

void walk_studio(struct walk *walk)
{
    walk->written[0] = "反映";
    walk->written[1] = "周五停水";
    walk->written[2] = "报修";
    walk->written[3] = "为老服务";
    walk_tap(walk, "#nav.home");
    /* Only a kiosk that has a hub asks where to publish. */
    struct link_news link = walk->world->app.link;
    walk->world->app.link.state = LINK_ONLINE;
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        take(walk, steps[i] + (steps[i][0] == '!'));
        if (steps[i][0] == '!') {
            walk_look_through(walk);
        }
    }
    walk->world->app.link = link;
    walk->written[0] = walk->written[1] = walk->written[2] = walk->written[3] = NULL;
}
