/* Staff of a world: hired, signed in, answered. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/staff/member.h"
#include "features/publishing/publication.h"
#include "features/publishing/unpublished.h"
#include "kiosk/app/visit.h"
#include "kiosk/screens/world.h"
#include "lib/sqlite/db.h"
#include "service/staff_api/desk.h"

const char world_badge[] = "YZB-0000-0000-0000-0001";
const char world_pin[] = "190283";

void world_sign_in(struct world *world, const struct sign_in *try)
{
    struct signed_in found = {.id = try->id};
    struct sign_in_unwritten unwritten = {0};
    (void)sign_in_begin(world->store, &unwritten, try);
    found.result =
        sign_in_end(world->store, &unwritten, try, &contact_cost_least, &found.member, &found.keys);
    world_event(world, (struct event){.kind = EVENT_SIGNED_IN, .signed_in = &found});
}

void world_answer_desk(struct world *world, int64_t id, const char *question)
{
    bool is_hub_there = world->app.link.state != LINK_OFFLINE;
    struct desk desk = {.store = world->store,
                        .env = &world->env,
                        .keys = is_hub_there ? &world->hub_keys : NULL,
                        .own_keys = &world->kiosk_keys};
    struct buf answer = {0};
    if (strstr(question, "\"ask\":\"day\"")) {
        return; /* the sheet of the opening would come between what scripts are about */
    }
    desk_answer_own(&desk, question, world->now, &answer);
    world_event(world, (struct event){.kind = EVENT_ANSWERED,
                                      .ask_id = id,
                                      .text = answer.data != NULL ? answer.data : ""});
    buf_fini(&answer);
}

void world_hire(struct world *world, const char *id, const char *name, enum member_role role)
{
    const struct catalogue *catalogue = world->app.setup.catalogue;
    world_hire_for(world, id, name, role,
                   catalogue && world->catalogue.grids_len > 0 ? catalogue->grids[0].id : "");
}

void world_hire_for(struct world *world, const char *id, const char *name, enum member_role role,
                    const char *grids)
{
    struct member others[8];
    char badge[BADGE_CODE_SIZE];
    /* The first has world_badge, the next one that which ends in 2. */
    (void)snprintf(badge, sizeof badge, "%.*s%c", (int)strlen(world_badge) - 1, world_badge,
                   '1' + (int)member_list(world->store, "", others, 8));
    struct member member = {.role = role, .is_active = true};
    struct buf body = {0};
    struct verdict verdict;
    struct apply_context context = {.arrived_at = world->now, .by_staff = true};
    str_copy(member.id, sizeof member.id, id);
    str_copy(member.name, sizeof member.name, name);
    str_copy(member.grids, sizeof member.grids, grids);
    enum status status = member_lock(&world->env, badge, world_pin, &contact_cost_least, &member);
    member_put_body(&member, &body);
    if (status == OK) {
        status = store_submit(world->store, OP_MEMBER, body.data, NULL, &context, NULL, &verdict);
    }
    if (status != OK || verdict.code != VERDICT_ACCEPTED) {
        abort();
    }
    buf_fini(&body);
}

void world_keep_draft(struct world *world, int64_t id, const char *draft)
{
    bool is_kept = !world->is_disk_full && unpublished_keep(world->store, draft) == OK;
    world_event(world,
                (struct event){.kind = EVENT_ANSWERED, .ask_id = id, .text = is_kept ? "{}" : ""});
}

void world_follow_content(struct world *world)
{
    if (world->reader == NULL) {
        return; /* a world without a database */
    }
    /* Tests that load content themselves say when the terminal takes it. */
    int64_t edition =
        store_edition(world->reader) +
        db_int(store_db(world->reader), 0, "SELECT max(revision) FROM publication", "");
    if (edition != world->edition && visit_takes_content(&world->app, world->mono_ms)) {
        const struct catalogue *catalogue = store_catalogue(world->reader);
        world->edition = edition;
        if (publication_answer(world->store, catalogue->revision) != OK) {
            abort();
        }
        world_event(world, (struct event){.kind = EVENT_CONTENT, .catalogue = catalogue});
    }
}

void world_set_alone(struct world *world, bool is_alone)
{
    world->app.setup.is_alone = is_alone;
    world->app.setup.hub_keys = is_alone ? &world->hub_keys : NULL;
}
