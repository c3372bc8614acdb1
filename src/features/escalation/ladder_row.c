#include "features/escalation/ladder_row.h"

#include "core/store/internal.h"
#include "features/escalation/ladder.h"
#include "lib/db/columns.h"

#define LADDER_COLUMNS(FIRST, NEXT)                                                                \
    FIRST(LADDER_COLUMN_STATE, "state")                                                            \
    NEXT(LADDER_COLUMN_ROUND, "round")                                                             \
    NEXT(LADDER_COLUMN_BEGAN_AT, "began_at")                                                       \
    NEXT(LADDER_COLUMN_HAS_LAPSED, "has_lapsed")                                                   \
    NEXT(LADDER_COLUMN_HAS_NEIGHBOURS, "has_neighbours")                                           \
    NEXT(LADDER_COLUMN_NEXT_AT, "next_at")                                                         \
    NEXT(LADDER_COLUMN_WRITTEN_AT, "written_at")                                                   \
    NEXT(LADDER_COLUMN_TAKEN_AT, "taken_at")                                                       \
    NEXT(LADDER_COLUMN_STEP, "step")
enum { COLUMNS_NUMBERED(LADDER_COLUMNS) };

bool ladder_read(struct store *store, const char *topic, const char *ref, struct ladder *out)
{
    struct query *query =
        db_query(store->db,
                 "SELECT " COLUMNS_SQL(LADDER_COLUMNS) " FROM ladder WHERE topic = ?1 AND ref = ?2",
                 "ss", topic, ref);
    *out = (struct ladder){.state = INCIDENT_CLOSED};
    if (!query_next(query)) {
        return false;
    }
    *out = (struct ladder){
        .state = (enum incident_state)query_int(query, LADDER_COLUMN_STATE),
        .at = {.round = query_int(query, LADDER_COLUMN_ROUND),
               .began_at = query_int(query, LADDER_COLUMN_BEGAN_AT),
               .has_lapsed = query_int(query, LADDER_COLUMN_HAS_LAPSED) != 0,
               .has_neighbours = query_int(query, LADDER_COLUMN_HAS_NEIGHBOURS) != 0},
        .next_at = query_int(query, LADDER_COLUMN_NEXT_AT),
        .written_at = query_int(query, LADDER_COLUMN_WRITTEN_AT),
        .taken_at = query_int(query, LADDER_COLUMN_TAKEN_AT),
        .step = (enum step)query_int(query, LADDER_COLUMN_STEP)};
    query_end(query);
    return true;
}

void ladder_write(struct store *store, const struct incident *incident, const struct ladder *ladder,
                  instant now)
{
    db_run(store->db, "DELETE FROM ladder WHERE topic = ?1 AND ref = ?2", "ss", incident->topic,
           incident->ref);
    db_run(store->db,
           "INSERT INTO ladder(topic, ref, state, round, began_at, has_lapsed, has_neighbours,"
           " next_at, written_at, taken_at, step)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11)",
           "ssiiiiiiiii", incident->topic, incident->ref, (int64_t)ladder->state, ladder->at.round,
           ladder->at.began_at, (int64_t)ladder->at.has_lapsed, (int64_t)ladder->at.has_neighbours,
           ladder->next_at, now, ladder->taken_at, (int64_t)ladder->step);
}

void ladder_forget(struct store *store, instant before)
{
    db_run(store->db, "DELETE FROM ladder WHERE written_at < ?1", "i", before);
}
