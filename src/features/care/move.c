/* Reads the transfers of residents' care between stations. */
#include "features/care/move.h"

#include "base/str.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

const char *const care_move_whys[CARE_MOVE_WHYS] = {"elsewhere", "unreached", "other"};

#define MOVE_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(MOVE_COLUMN_OP, "op")                                                                    \
    NEXT(MOVE_COLUMN_PERSON, "person")                                                             \
    NEXT(MOVE_COLUMN_ORIGIN, "origin")                                                             \
    NEXT(MOVE_COLUMN_STATION, "station")                                                           \
    NEXT(MOVE_COLUMN_ESTATE, "estate")                                                             \
    NEXT(MOVE_COLUMN_CONSENT, "consent")                                                           \
    NEXT(MOVE_COLUMN_MEMBER, "member")                                                             \
    NEXT(MOVE_COLUMN_WHY, "why")                                                                   \
    NEXT(MOVE_COLUMN_STATE, "state")                                                               \
    NEXT(MOVE_COLUMN_ASKED_AT, "asked_at")                                                         \
    NEXT(MOVE_COLUMN_ANSWERED_AT, "answered_at")
enum { COLUMNS_NUMBERED(MOVE_COLUMNS) };

#define MOVES "SELECT " COLUMNS_SQL(MOVE_COLUMNS) " FROM care_move"

static enum care_move_state parse_state(const char *word)
{
    if (str_equal(word, "waiting")) {
        return MOVE_WAITING;
    }
    if (str_equal(word, "declined")) {
        return MOVE_DECLINED;
    }
    return str_equal(word, "accepted") ? MOVE_ACCEPTED : MOVE_ENDED;
}

static bool read_next(struct query *query, const struct catalogue *catalogue, struct care_move *out)
{
    *out = (struct care_move){.state = MOVE_ENDED};
    if (!query_next(query)) {
        return false;
    }
    const char *state = query_text(query, MOVE_COLUMN_STATE);
    const struct estate *estate =
        catalogue_find_estate(catalogue, query_text(query, MOVE_COLUMN_ESTATE));
    out->op = query_int(query, MOVE_COLUMN_OP);
    str_copy(out->person, sizeof out->person, query_text(query, MOVE_COLUMN_PERSON));
    str_copy(out->origin, sizeof out->origin, query_text(query, MOVE_COLUMN_ORIGIN));
    str_copy(out->station, sizeof out->station, query_text(query, MOVE_COLUMN_STATION));
    str_copy(out->estate, sizeof out->estate, query_text(query, MOVE_COLUMN_ESTATE));
    str_copy(out->grid, sizeof out->grid, estate != nullptr ? estate->grid : "");
    str_copy(out->consent, sizeof out->consent, query_text(query, MOVE_COLUMN_CONSENT));
    str_copy(out->member, sizeof out->member, query_text(query, MOVE_COLUMN_MEMBER));
    str_copy(out->why, sizeof out->why, query_text(query, MOVE_COLUMN_WHY));
    out->state = parse_state(state);
    out->asked_at = query_int(query, MOVE_COLUMN_ASKED_AT);
    out->answered_at = query_int(query, MOVE_COLUMN_ANSWERED_AT);
    return true;
}

static bool read_first(struct query *query, const struct catalogue *catalogue,
                       struct care_move *out)
{
    if (!read_next(query, catalogue, out)) {
        return false;
    }
    query_end(query);
    return true;
}

bool care_move_find(struct store *store, const char *person, struct care_move *out)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    return read_first(db_query(store->db,
                               MOVES " WHERE person = ?1 AND state <> 'ended'"
                                     " ORDER BY op DESC LIMIT 1",
                               "s", person),
                      catalogue, out);
}

bool care_move_find_arrival(struct store *store, const char *person, struct care_move *out)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    return read_first(
        db_query(store->db, MOVES " WHERE new_person = ?1 ORDER BY op DESC LIMIT 1", "s", person),
        catalogue, out);
}

size_t care_move_list_open(struct store *store, struct arena *arena, struct care_move **out)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    size_t n = 0;
    size_t most = (size_t)db_int(
        store->db, 0, "SELECT count(*) FROM care_move WHERE state IN('waiting', 'declined')", "");
    *out = arena_array(arena, most + 1, sizeof **out);
    if (most == 0) {
        return 0;
    }
    struct query *query =
        db_query(store->db, MOVES " WHERE state IN('waiting', 'declined') ORDER BY op", "");
    while (n < most && read_next(query, catalogue, &(*out)[n])) {
        n++;
    }
    query_end(query);
    return n;
}

bool care_move_is_open(const struct care_move *move)
{
    return move->state == MOVE_WAITING || move->state == MOVE_DECLINED;
}

bool care_move_is_late(const struct care_move *move, instant now)
{
    /* A transfer that is dated in the future counts as late too, because the clock was ahead and
     * nobody knows how long it has waited. */
    instant waited_s = now - move->asked_at;
    return care_move_is_open(move) &&
           (waited_s >= CARE_MOVE_LATE_DAYS * (instant)DAY_S || waited_s < -DAY_S);
}

bool care_move_can_reach(const struct catalogue *catalogue, const char *origin,
                         const struct estate *estate)
{
    return estate != nullptr && !str_equal(estate->station, origin) &&
           catalogue_find_care(catalogue, estate->station) != nullptr;
}

const char *care_move_name_station(const struct catalogue *catalogue, const char *station,
                                   enum lang lang)
{
    const struct station *found = catalogue_find_station(catalogue, station);
    return found != nullptr ? text_in(found->name, lang) : station;
}

const struct text *care_find_finding(const struct care_plan *plan, const char *id)
{
    for (size_t i = 0; plan != nullptr && i < plan->abilities_len; i++) {
        if (str_equal(plan->abilities[i].id, id)) {
            return &plan->abilities[i].name;
        }
    }
    for (size_t i = 0; plan != nullptr && i < plan->needs_len; i++) {
        if (str_equal(plan->needs[i].id, id)) {
            return &plan->needs[i].name;
        }
    }
    return nullptr;
}

const struct text *care_move_name_finding(const struct catalogue *catalogue,
                                          const struct care_plan *plan, const char *id)
{
    const struct text *name = care_find_finding(plan, id);
    for (size_t i = 0; name == nullptr && i < catalogue_len(catalogue, CONTENT_CARE); i++) {
        name = care_find_finding(&catalogue_care_plans(catalogue)[i], id);
    }
    return name;
}
