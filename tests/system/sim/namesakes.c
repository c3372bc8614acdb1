#include "namesakes.h"

#include "base/scope.h"
#include "base/str.h"
#include "lib/db/columns.h"
#include "lib/db/db.h"

#include "actors.h"
#include "checker.h"

#define PAIR_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(PAIR_COLUMN_PERSON, "a.id")                                                              \
    NEXT(PAIR_COLUMN_VERSION, "a.version")                                                         \
    NEXT(PAIR_COLUMN_MERGE, "b.id")                                                                \
    NEXT(PAIR_COLUMN_MERGE_VERSION, "b.version")                                                   \
    NEXT(PAIR_COLUMN_STATE, "a.state")
enum { COLUMNS_NUMBERED(PAIR_COLUMNS) };
#define PAIR_SELECT "SELECT " COLUMNS_SQL(PAIR_COLUMNS)

void namesakes_act(struct world *world)
{
    struct rng rng = rng_fork(&world->rng, 43000000 + (uint64_t)world->now_ms);
    struct db *db = store_db(world->hub.ctl);
    SCOPED_BUF body = {};
    /* Runs with a deliberately planted bug merge no residents, because none of those bugs needs a
     * merge to be found. */
    if (world->options.plant != PLANT_NONE || !rng_chance(&rng, 100)) {
        return;
    }
    int64_t seen = 0;
    struct query *query = db_query(
        db,
        PAIR_SELECT
        " FROM resident a"
        " JOIN resident b ON b.id <> a.id WHERE a.state IN('here', 'in_hospital') ORDER BY 1, 3",
        "");
    while (query_next(query)) {
        if (rng_range(&rng, 0, seen++) == 0) {
            buf_clear(&body);
            buf_printf(&body,
                       "{\"by\":\"%s\",\"station\":\"demo\",\"estate\":\"mill\",\"building\":1,"
                       "\"person\":\"%s\",\"version\":%d,\"merge\":\"%s\",\"merge_version\":%d,"
                       "\"state\":\"%s\"}",
                       world->staff[0].member.id, query_text(query, PAIR_COLUMN_PERSON),
                       (int)query_int(query, PAIR_COLUMN_VERSION),
                       query_text(query, PAIR_COLUMN_MERGE),
                       (int)query_int(query, PAIR_COLUMN_MERGE_VERSION),
                       query_text(query, PAIR_COLUMN_STATE));
        }
    }
    db_clear(db);
    if (body.len > 0) {
        actors_seal_at_hub(world, OP_RESIDENT, &body, "{\"name\":\"Wang\"}");
    }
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
