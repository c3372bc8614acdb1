#include "callers.h"

#include "lib/sqlite/db.h"

#include "actors.h"
#include "base/scope.h"
#include "checker.h"

void callers_act(struct world *world)
{
    static const enum op_kind kinds[] = {OP_CONFIRM, OP_CONFIRM, OP_RATE, OP_FOLLOW_UP,
                                         OP_WITHDRAW};
    struct rng rng = rng_fork(&world->rng, 47000000 + (uint64_t)world->now_ms);
    enum op_kind kind = kinds[rng_range(&rng, 0, 4)];
    char ticket[TICKET_SIZE];
    SCOPED_BUF body = {};
    const char *sql =
        kind == OP_WITHDRAW
            ? "SELECT ticket FROM request WHERE state = 'taken' ORDER BY op LIMIT 1 OFFSET ?1"
            : "SELECT ticket FROM request WHERE state IN('done', 'confirmed') OR passed = 'finished'"
              " ORDER BY op DESC LIMIT 1 OFFSET ?1";
    if (!rng_chance(&rng, 120) ||
        !actors_pick_at_hub(world, sql, rng_range(&rng, 0, 2), ticket, sizeof ticket)) {
        return;
    }
    buf_printf(&body, "{\"ticket\":\"%s\",", ticket);
    if (kind == OP_FOLLOW_UP) {
        buf_puts(&body, "\"by\":\"officer-1\",\"note\":\"satisfied\"");
    } else {
        buf_printf(&body, "\"helper\":\"%s\",\"via\":\"call\"", world->staff[0].member.id);
    }
    if (kind == OP_CONFIRM || kind == OP_RATE) {
        buf_printf(&body, ",\"rating\":%d", (int)rng_range(&rng, 1, 5));
    }
    buf_putc(&body, '}');
    actors_say_at_hub(world, kind, body.data);
}

void callers_check(struct world *world)
{
    expect_no_rows(
        world, store_db(world->hub.ctl),
        "SELECT r.ticket, o.kind FROM request r JOIN ticket_event e ON e.ticket = r.ticket"
        " JOIN op o ON o.ticket = r.ticket AND o.turn = e.turn"
        " WHERE r.rating > 0 AND r.is_rating_noted = 1 AND e.kind IN('confirm', 'rate')"
        " AND o.body ->> 'rating' IS NOT NULL AND o.helper = '' AND NOT EXISTS (SELECT 1"
        " FROM ticket_event x WHERE x.ticket = r.ticket AND x.kind = 'reopen' AND x.turn > e.turn)",
        "staff have replaced a resident's own rating");
}
