/* Who borrows umbrellas and wheelchairs: things wander between two stations, come back without a
 * scan, are lost and found. */
#include <stdio.h>

#include "actors.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "lib/sqlite/db.h"

#include "hub_node.h"
#include "programme.h"
#include "trace.h"

enum { CHAIRS = 9 };

/* One op in four is made as by an earlier release. */
static const char *pick_release(struct rng *rng)
{
    struct rng copy = *rng;
    struct rng own = rng_fork(&copy, 1);
    return rng_chance(&own, 750) ? "\"settles\":1," : "";
}

/* Group and, of what has one, code. Either station lends both groups. */
static void pick_thing(struct rng *rng, bool is_scanned, char out[96])
{
    const char *release = pick_release(rng);
    if (is_scanned) {
        snprintf(out, 96, "%s\"group\":\"chair\",\"thing\":\"CHAIR%03d\"", release,
                 (int)rng_range(rng, 1, CHAIRS));
    } else {
        snprintf(out, 96, "%s\"group\":\"coat\"", release);
    }
}

static void at_terminal(struct world *world, struct kiosk_node *kiosk, struct rng *rng)
{
    char thing[96], members[160];
    bool is_scanned = rng_chance(rng, 500);
    int64_t dice = rng_range(rng, 0, 99);
    pick_thing(rng, is_scanned, thing);
    if (dice < 44) {
        snprintf(members, sizeof members, "\"item\":\"%s\",%s", is_scanned ? "chairs" : "coats",
                 thing);
        actors_say(world, kiosk, rng, OP_LEND, members, false, is_scanned);
    } else if (dice < 90) {
        /* The box beside the door is emptied. */
        int n = is_scanned || rng_chance(rng, 800) ? 1 : (int)rng_range(rng, 2, 4);
        snprintf(members, sizeof members, "%s,\"n\":%d", thing, n);
        actors_say(world, kiosk, rng, OP_RETURN, members, false, false);
    } else if (dice < 95) {
        snprintf(members, sizeof members, "%s,\"how\":\"%s\"", thing,
                 rng_chance(rng, 500) ? "broken" : "lost");
        actors_say(world, kiosk, rng, OP_RETURN, members, false, false);
    } else {
        pick_thing(rng, false, thing);
        snprintf(members, sizeof members, "%s,\"n\":%d,\"by\":\"clerk-1\"", thing,
                 (int)rng_range(rng, 0, 15));
        actors_say(world, kiosk, rng, OP_COUNT, members, true, false);
    }
}

/* Gloves, by the hub's word or the terminal's own; or a word about the seats. */
static void in_passing(struct world *world, struct kiosk_node *kiosk, struct rng *rng)
{
    static const char *const hows[] = {"full", "free", "mended"};
    char members[96];
    if (rng_chance(rng, 700)) {
        snprintf(members, sizeof members,
                 "\"item\":\"gloves\",\"group\":\"glove\",\"n\":1,\"is_given\":%d",
                 (int)rng_range(rng, 0, 1));
        actors_say(world, kiosk, rng, OP_HAND_OUT, members, false, true);
    } else {
        snprintf(members, sizeof members, "\"amenity\":\"seats\",\"how\":\"%s\"",
                 hows[rng_range(rng, 0, 2)]);
        actors_say(world, kiosk, rng, OP_CONDITION, members, false, false);
    }
}

static void forgive(struct world *world)
{
    struct db *db = store_db(world->hub.ctl);
    char ticket[TICKET_SIZE] = "", body[96];
    struct query *query = db_query(
        db, "SELECT ticket FROM loan WHERE is_forgiven = 0 AND thing <> '' ORDER BY op LIMIT 1",
        "");
    if (query_next(query)) {
        str_copy(ticket, sizeof ticket, query_text(query, 0));
        query_end(query);
    }
    db_clear(db);
    if (ticket[0] != '\0') {
        snprintf(body, sizeof body, "{\"ticket\":\"%s\",\"by\":\"officer-1\"}", ticket);
        actors_say_at_hub(world, OP_FORGIVE, body);
    }
}

/* Returns whether the query has found its one text. */
static bool find_text(struct world *world, const char *sql, char *out, size_t size)
{
    struct db *db = store_db(world->hub.ctl);
    struct query *query = db_query(db, sql, "");
    bool is_found = query_next(query) && str_copy(out, size, query_text(query, 0));
    query_end(query);
    db_clear(db);
    return is_found;
}

#define LATEST_LOAN(which)                                                                         \
    "SELECT '\"ticket\":\"' || ticket || '\",\"group\":\"' || grp || '\",\"thing\":\"' || thing"   \
    " || '\"' FROM loan WHERE returned_at IS NULL" which " ORDER BY op DESC LIMIT 1"

/* A clerk lends, takes back or extends at the PC, or undoes the last of those. */
static void at_pc(struct world *world, struct rng *rng)
{
    char found[128], body[256], ticket[TICKET_SIZE] = "";
    int64_t dice = rng_range(rng, 0, 99);
    enum op_kind kind = dice < 25 ? OP_LEND : dice < 65 ? OP_RETURN : OP_LOAN_EXTEND;
    if (kind == OP_LEND) {
        char thing[96];
        pick_thing(rng, rng_chance(rng, 500), thing);
        number_make(NUMBER_OF_HUB, (uint32_t)rng_range(rng, 0, (1 << 30) - 1), ticket);
        snprintf(found, sizeof found, "\"ticket\":\"%s\",%s", ticket, thing);
    } else if (!find_text(world,
                          kind == OP_RETURN ? LATEST_LOAN("") : LATEST_LOAN(" AND thing <> ''"),
                          found, sizeof found)) {
        return;
    }
    snprintf(body, sizeof body, "{%s%s,\"station\":\"demo\",\"%s\":\"officer-1\"}",
             kind == OP_RETURN ? pick_release(rng) : "", found,
             kind == OP_LOAN_EXTEND ? "by" : "helper");
    actors_say_at_hub(world, kind, body);
    if (world->hub.is_up && rng_chance(rng, 400) &&
        find_text(world,
                  "SELECT lower(hex(id)) FROM op WHERE kiosk = 'hub'"
                  " AND kind IN('lend', 'return', 'loan_extend') ORDER BY n DESC LIMIT 1",
                  found, sizeof found)) {
        snprintf(body, sizeof body, "{\"op\":\"%s\",\"by\":\"officer-1\"}", found);
        actors_say_at_hub(world, OP_LOAN_UNDO, body);
    }
}

/* Staff carry a few to the other station, count, or let somebody off. */
static void at_hub(struct world *world, struct rng *rng)
{
    char body[160];
    const struct lent_pick *pick = &lent[rng_range(rng, 0, LENT_PICKS - 1)];
    int64_t dice = rng_range(rng, 0, 99);
    if (dice < 30) {
        forgive(world);
        return;
    }
    const char *release = pick_release(rng);
    snprintf(body, sizeof body,
             "{%s\"group\":\"%s\",\"n\":%d,\"station\":\"%s\",\"by\":\"officer-1\"%s}", release,
             pick->group, (int)rng_range(rng, 1, 6), pick->station,
             dice < 60                          ? ""
             : str_equal(pick->station, "demo") ? ",\"to\":\"west\""
                                                : ",\"to\":\"demo\"");
    actors_say_at_hub(world, dice < 60 ? OP_COUNT : OP_MOVE, body);
}

void actors_things(struct world *world)
{
    struct rng rng = rng_fork(&world->rng, 5000000 + (uint64_t)world->now_ms);
    struct kiosk_node *kiosk = &world->kiosks[rng_range(&rng, 0, world->kiosks_len - 1)];
    if (kiosk->is_up && rng_chance(&rng, 200)) {
        in_passing(world, kiosk, &rng);
    } else if (kiosk->is_up) {
        at_terminal(world, kiosk, &rng);
    }
    if (world->hub.is_up && rng_chance(&rng, 60)) {
        at_hub(world, &rng);
        hub_stands(world);
    }
    if (world->hub.is_up && rng_chance(&rng, 100)) {
        at_pc(world, &rng);
        hub_stands(world);
    }
    if (!world->is_calm) {
        queue_push(&world->queue,
                   (struct event){.at_ms = world->now_ms + rng_range(&rng, 500, 50000),
                                  .kind = EVENT_THINGS});
    }
}
