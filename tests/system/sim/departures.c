#include "departures.h"

#include <stdio.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/member.h"
#include "lib/sqlite/db.h"

#include "actors.h"
#include "checker.h"

/* Copies the first column of the first row; false if there is none. */
static bool read_text(struct query *query, char *out, size_t size)
{
    bool is_found = query_next(query) && str_copy(out, size, query_text(query, 0));
    query_end(query);
    return is_found;
}

/* Hires a temporary officer. The officer works only at the hub, so a copy of a colleague's keys is
 * enough. */
static void hire(struct world *world)
{
    struct member member = world->staff[0].member;
    const struct env *env = &world->hub.env.env;
    struct apply_context context = {.arrived_at = env->wall(env->ctx), .by_staff = true};
    struct verdict verdict;
    SCOPED_BUF body = {};
    snprintf(member.id, sizeof member.id, "temp-%lld", (long long)world->now_ms);
    snprintf(member.badge, sizeof member.badge, "%0*lld", MEMBER_BADGE_SIZE - 1,
             (long long)(world->now_ms % 100000000));
    member_put_body(&member, &body);
    if (store_submit(world->hub.ctl, OP_MEMBER, body.data, nullptr, &context, nullptr, &verdict) ==
        OK) {
        world->hub.has_changed = true;
    }
}

static void move_request(struct world *world, const char *id, enum op_kind kind, const char *ticket)
{
    const struct env *env = &world->hub.env.env;
    SCOPED_BUF body = {};
    actors_staff_say(&body, ticket, id, "", env->wall(env->ctx));
    actors_say_at_hub(world, kind, body.data);
}

void departures_act(struct world *world)
{
    struct rng rng = rng_fork(&world->rng, 8000000 + (uint64_t)world->now_ms);
    struct db *db = store_db(world->hub.ctl);
    char id[CONTENT_ID_SIZE], ticket[TICKET_SIZE], body[CONTENT_ID_SIZE + 16];
    if (!read_text(
            db_query(db, "SELECT id FROM member WHERE id LIKE 'temp-%' AND is_active = 1", ""), id,
            sizeof id)) {
        hire(world);
    } else if (rng_chance(&rng, 150)) {
        snprintf(body, sizeof body, "{\"member\":\"%s\"}", id);
        actors_say_at_hub(world, OP_MEMBER_END, body);
    } else if (rng_chance(&rng, 200) &&
               read_text(db_query(db,
                                  "SELECT r.ticket FROM request r JOIN member m ON m.id = r.owner"
                                  " WHERE r.state = 'done' AND m.is_active = 0 ORDER BY r.op DESC",
                                  ""),
                         ticket, sizeof ticket)) {
        move_request(world, id, OP_REDO, ticket);
    } else if (rng_chance(&rng, 700) &&
               read_text(db_query(db,
                                  "SELECT ticket FROM request WHERE owner = ?1"
                                  " AND closed_at IS NULL ORDER BY op",
                                  "s", id),
                         ticket, sizeof ticket)) {
        move_request(world, id, OP_DONE, ticket);
    } else if (read_text(
                   db_query(db, "SELECT ticket FROM request WHERE state = 'filed' ORDER BY op", ""),
                   ticket, sizeof ticket)) {
        move_request(world, id, OP_TAKE, ticket);
    }
}

void departures_check(struct world *world)
{
    expect_no_rows(world, store_db(world->hub.ctl),
                   "SELECT r.ticket, r.owner FROM request r JOIN member m ON m.id = r.owner"
                   " WHERE r.closed_at IS NULL AND m.is_active = 0",
                   "an open request belongs to somebody who has left");
}
