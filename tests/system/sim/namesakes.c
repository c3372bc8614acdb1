#include "namesakes.h"

#include "base/str.h"
#include "lib/db/db.h"

#include "actors.h"
#include "checker.h"

void namesakes_act(struct world *world)
{
    struct rng rng = rng_fork(&world->rng, 43000000 + (uint64_t)world->now_ms);
    struct db *db = store_db(world->hub.ctl);
    struct buf body = {0};
    /* No planted bug needs a merge to be found. */
    if (world->options.plant != PLANT_NONE || !rng_chance(&rng, 100)) {
        return;
    }
    int64_t seen = 0;
    struct query *query = db_query(
        db,
        "SELECT a.id, a.version, b.id, b.version, a.state FROM resident a"
        " JOIN resident b ON b.id <> a.id WHERE a.state IN('here', 'in_hospital') ORDER BY 1, 3",
        "");
    while (query_next(query)) {
        if (rng_range(&rng, 0, seen++) == 0) {
            buf_clear(&body);
            buf_printf(&body,
                       "{\"by\":\"%s\",\"station\":\"demo\",\"estate\":\"mill\",\"building\":1,"
                       "\"person\":\"%s\",\"version\":%d,\"merge\":\"%s\",\"merge_version\":%d,"
                       "\"state\":\"%s\"}",
                       world->staff[0].member.id, query_text(query, 0), (int)query_int(query, 1),
                       query_text(query, 2), (int)query_int(query, 3), query_text(query, 4));
        }
    }
    db_clear(db);
    if (body.len > 0) {
        actors_seal_at_hub(world, OP_RESIDENT, &body, "{\"name\":\"Wang\"}");
    }
    buf_fini(&body);
}

void namesakes_check(struct world *world)
{
    struct db *db = store_db(world->hub.ctl);
    expect_no_rows(world, db,
                   "SELECT person, what FROM (SELECT id AS person, 'an entry' AS what FROM resident"
                   " UNION ALL SELECT person, 'a file' FROM care_file"
                   " UNION ALL SELECT person, 'a visit' FROM care_entry"
                   " UNION ALL SELECT person, 'an event' FROM care_event) AS named"
                   " WHERE person IN (SELECT body ->> 'merge' FROM op"
                   "  WHERE kind = 'resident' AND code = 'accepted')",
                   "a merged duplicate still has something");
    expect_no_rows(
        world, db,
        "SELECT id, kept FROM resident_merged WHERE kept NOT IN (SELECT id FROM resident)",
        "a duplicate leads to nobody");
}
