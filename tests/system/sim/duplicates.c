#include "duplicates.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "lib/sqlite/db.h"

#include "actors.h"
#include "checker.h"

/* Simulates staff who correct and merge requests. A kiosk may be offline, so the corrections of one
 * request arrive in any order. */
static void correct_answer(struct world *world, struct rng *rng)
{
    char ticket[TICKET_SIZE];
    SCOPED_BUF members = {};
    struct kiosk_node *kiosk = &world->kiosks[rng_range(rng, 0, world->kiosks_len - 1)];
    if (kiosk->is_up && actors_pick_at_hub(world,
                                           "SELECT ticket FROM request r WHERE " REQUEST_IS_AWAITED
                                           " ORDER BY op LIMIT 1 OFFSET ?1",
                                           rng_range(rng, 0, 1), ticket, sizeof ticket)) {
        buf_printf(&members, "\"by\":\"%s\",\"amends\":1,\"fields\":{\"floor\":%d}",
                   world->staff[0].member.id, (int)rng_range(rng, 1, 30));
        actors_say_as(
            world, kiosk, rng,
            &(struct saying){OP_CONTACT, members.data, &world->staff[0], .ticket = ticket});
    }
}

/* Merges two requests, or changes a request's kind. The hub refuses the attempts that the requests'
 * kinds do not allow. */
void duplicates_act(struct world *world)
{
    struct rng rng = rng_fork(&world->rng, 19000000 + (uint64_t)world->now_ms);
    struct db *db = store_db(world->hub.ctl);
    char ticket[TICKET_SIZE] = "";
    SCOPED_BUF body = {};
    bool is_merge = rng_chance(&rng, 700);
    if (!rng_chance(&rng, 200)) {
        if (rng_chance(&rng, 150)) {
            correct_answer(world, &rng);
        }
        return;
    }
    struct query *pair = db_query(
        db,
        "SELECT r.ticket, s.ticket, s.kind, s.urgency FROM request r JOIN request s ON s.op <> r.op"
        " AND CAST(s.kind = r.kind AS INTEGER) = ?1"
        " AND (?1 = 0 OR (s.closed_at IS NULL AND s.merged_into = ''))"
        " WHERE " REQUEST_IS_OPEN
        " AND (?1 = 0 OR r.kind IN('repair', 'hazard')) ORDER BY r.op DESC, s.op LIMIT 1 OFFSET ?2",
        "ii", (int64_t)is_merge, rng_range(&rng, 0, 1));
    if (query_next(pair) && str_copy(ticket, sizeof ticket, query_text(pair, 0))) {
        buf_printf(
            &body,
            "{\"ticket\":\"%s\",\"by\":\"%s\",\"into\":\"%s\",\"request\":\"%s\",\"urgency\":\"%s\"}",
            ticket, world->staff[0].member.id, query_text(pair, 1), query_text(pair, 2),
            query_text(pair, 3));
    }
    query_end(pair);
    db_clear(db);
    if (body.len > 0) {
        actors_say_at_hub(world, is_merge ? OP_MERGE : OP_RECLASSIFY, body.data);
    }
}

void duplicates_check(struct world *world)
{
    expect_no_rows(
        world, store_db(world->hub.ctl),
        "SELECT d.ticket, d.state || ' ' || r.state FROM request d"
        " JOIN request r ON r.ticket = d.merged_into WHERE r.merged_into <> ''"
        " OR (d.state <> 'withdrawn' AND (d.kind <> r.kind OR d.due_at <> r.due_at"
        " OR replace(d.state, 'confirmed', 'done') <> replace(r.state, 'confirmed', 'done')"
        " OR (d.closed_at IS NULL AND d.owner <> r.owner)))",
        "a merged request does not follow its lead");
    expect_no_rows(
        world, store_db(world->hub.ctl),
        "SELECT r.ticket, r.corrected_body FROM request r JOIN op o ON o.n = (SELECT c.n FROM op c"
        " WHERE c.ticket = r.ticket AND c.kind = 'contact' AND c.code = 'accepted'"
        " ORDER BY c.judged_at DESC, c.n DESC LIMIT 1)"
        " WHERE coalesce((nullif(r.corrected_body, '') ->> 'fields') ->> 'floor', '')"
        " <> ((o.body ->> 'fields') ->> 'floor')",
        "a request lacks its latest correction");
}
