#include "features/care/register.h"

#include "base/str.h"
#include "core/store/internal.h"
#include "features/care/whereabouts.h"
#include "lib/db/columns.h"

/* SQL: true if the care entry `e` says where the resident is, as care_find_told_state decides in
 * C. */
#define TELLS(e)                                                                                   \
    "(" e ".says IN('home', 'away', 'hospital') OR " e ".says = '' AND " e                         \
    ".result IN('seen', 'home', 'hospital', 'moved'))"
/* SQL: true if the care entry `e` decides the resident's state. An entry "moved" does not if the
 * resident has been seen since, because a move that arrives late must not end the care. */
#define COUNTS                                                                                     \
    TELLS("e")                                                                                     \
    " AND (e.result <> 'moved' OR NOT EXISTS (SELECT 1 FROM care_entry s"                          \
    " WHERE s.person = e.person AND s.result = 'seen' AND s.says = 'nothing' AND s.undone = ''"    \
    " AND (s.day > e.day OR s.day = e.day AND s.at > e.at)))"

struct statement {
    enum person_state state;
    /* when the care entry was made, and the moment that it describes: for an entry about an earlier
     * day, the end of that day */
    instant made_at, true_at;
    /* True if the care entry itself states where the resident is: its column `says` (enum
     * care_says) is not empty. */
    bool is_explicit;
};

static enum person_state read_state(const char *result, const char *says)
{
    int state = care_find_told_state(care_result_parse(result), care_says_parse(says));
    return state >= 0 ? (enum person_state)state : PERSON_HERE;
}

static struct statement find_latest(struct store *store, const char *person)
{
    struct statement latest = {.state = PERSON_HERE};
    struct query *query = db_query(store->db,
                                   "SELECT result, says, day, at FROM care_entry e"
                                   " WHERE person = ?1 AND undone = '' AND " COUNTS
                                   " ORDER BY day DESC, at DESC, turn DESC LIMIT 1",
                                   "s", person);
    while (query_next(query)) {
        instant day_end = instant_of_day((day_number)query_int(query, 2) + 1, 0) - 1;
        instant at = query_int(query, 3);
        latest = (struct statement){read_state(query_text(query, 0), query_text(query, 1)), at,
                                    at < day_end ? at : day_end, query_text(query, 1)[0] != '\0'};
    }
    return latest;
}

static bool is_set_by_entry(struct store *store, const struct person *person)
{
    bool is = false;
    struct query *query = db_query(store->db,
                                   "SELECT result, says FROM care_entry e WHERE person = ?1"
                                   " AND at = ?2 AND undone = '' AND " TELLS("e"),
                                   "si", person->id, person->state_at);
    while (query_next(query)) {
        is = is || read_state(query_text(query, 0), query_text(query, 1)) == person->state;
    }
    return is;
}

/* Sets the resident's state in the register from the latest care entry, if that entry describes a
 * moment later than `after`. This is needed because the register ignores an entry that was made
 * before its last change, even one about a later moment. Entries from older software, which have no
 * `says`, are left out, because their ops must replay as they were applied. */
static void follow_latest(struct application *a, const char *id, instant after)
{
    struct person person;
    struct statement latest = find_latest(a->store, id);
    if (latest.is_explicit && latest.true_at > after && people_find(a->store, id, &person) &&
        !person_has_ended(&person) && person.state != latest.state &&
        (latest.true_at > person.state_at || is_set_by_entry(a->store, &person))) {
        people_restore_state(a, &person, latest.state, latest.made_at);
    }
}

void care_register_tell(struct application *a, const struct person *person, instant at)
{
    if (!is_hub(a->store) || person->state == PERSON_DIED) {
        return;
    }
    enum person_state state = find_latest(a->store, person->id).state;
    if (state == person->state) {
        return;
    }
    if (row_int(a->body.json, "late") == 1 &&
        row_int(a->body.json, "day") < day_of_instant(person->state_at)) {
        /* This care entry is late, and staff may have entered a newer state in the register since
         * its day, so the resident's state is recomputed from the whole history. */
        care_register_restore(a, person);
    } else if (person->state_at <= at) {
        people_restore_state(a, person, state, at);
    } else {
        follow_latest(a, person->id, 0);
    }
}

void care_register_follow(struct application *a)
{
    if (a->kind == OP_RESIDENT_STATE && is_hub(a->store)) {
        follow_latest(a, row_text(a->body.json, "person"), a->judged_at);
    }
}

bool care_register_hears(struct store *store, const char *entry)
{
    return db_int(store->db, 0, "SELECT 1 FROM care_entry e WHERE id = ?1 AND " TELLS("e"), "s",
                  entry) != 0;
}

bool care_register_depends_on(struct store *store, const struct person *person, const char *entry)
{
    return db_int(
               store->db, 0,
               "SELECT 1 FROM care_entry e WHERE e.id = ?1"
               " AND " TELLS(
                   "e") " AND (e.at <= ?2 OR EXISTS"
                        " (SELECT 1 FROM care_entry o WHERE o.person = e.person AND o.turn > e.turn"
                        "  AND o.undone = '' AND " TELLS("o") "))",
               "si", entry, person->state_at) != 0;
}

#define TOLD_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(TOLD_COLUMN_TURN, "o.turn")                                                              \
    NEXT(TOLD_COLUMN_AT, "coalesce(CAST(e.ref AS INTEGER), o.judged_at)")                          \
    NEXT(TOLD_COLUMN_DAY, "0")                                                                     \
    NEXT(TOLD_COLUMN_STATE_OR_RESULT,                                                              \
         "CASE WHEN e.ref IS NULL THEN 'here' ELSE 'in_hospital' END")                             \
    NEXT(TOLD_COLUMN_IS_LATE, "0")                                                                 \
    NEXT(TOLD_COLUMN_SAYS, "''")
enum { COLUMNS_NUMBERED(TOLD_COLUMNS) };
#define SELECT_TOLD "SELECT " COLUMNS_SQL(TOLD_COLUMNS)

/* Recomputes the resident's state by replaying every report of it, from staff's changes to the
 * register and from the care entries that still count, under the rules of care_register_tell. The
 * time of the last report is restored too, because it counts as a sign of life. Only the op log has
 * staff's changes, so this reads every op since the resident was registered. */
void care_register_restore(struct application *a, const struct person *person)
{
    enum person_state state = PERSON_HERE, by_entries = PERSON_HERE;
    instant since = 0, entry_at = 0;
    int64_t entry_day = 0, said_day = 0;
    struct op_id first = {};
    (void)hex_decode(person->id, first.bytes, sizeof first.bytes);
    struct query *query = db_query(
        a->store->db,
        /* The resident's initial state is read from a care event, because a transfer from another
         * station may have brought a resident who was in hospital. */
        SELECT_TOLD " FROM op o"
                    " LEFT JOIN care_event e ON e.person = ?1 AND e.turn = o.turn"
                    " AND e.kind = 'resident_state' WHERE o.id = ?2"
                    " UNION ALL SELECT turn, judged_at, 0, body ->> 'state', 0, '' FROM op"
                    "  WHERE n > (SELECT n FROM op WHERE id = ?2)"
                    "  AND kind IN('resident_state', 'resident')"
                    "  AND code = 'accepted' AND turn < ?3 AND (body ->> 'person' = ?1"
                    /* An op also counts if it named a duplicate of this person and came after the
                     * merge (merged_redirect). */
                    "   OR kind = 'resident_state' AND body ->> 'state' <> 'moved' AND EXISTS"
                    "   (SELECT 1 FROM resident_merged m JOIN op g ON g.n = m.op WHERE m.kept = ?1"
                    "    AND m.id = op.body ->> 'person' AND g.turn < op.turn))"
                    " UNION ALL SELECT turn, at, day, result, (SELECT count(*) FROM op"
                    "  WHERE n = e.op AND CAST(body ->> 'late' AS TEXT) = '1'), says"
                    "  FROM care_entry e WHERE person = ?1 AND undone = ''"
                    "  AND " COUNTS " ORDER BY 1",
        "sbi", person->id, first.bytes, sizeof first.bytes, a->turn);
    while (query_next(query)) {
        instant at = query_int(query, TOLD_COLUMN_AT);
        int64_t day = query_int(query, TOLD_COLUMN_DAY);
        int told =
            day == 0 ? person_state_parse(query_text(query, TOLD_COLUMN_STATE_OR_RESULT)) : -1;
        if (day != 0 && (day > entry_day || (day == entry_day && at >= entry_at))) {
            by_entries = read_state(query_text(query, TOLD_COLUMN_STATE_OR_RESULT),
                                    query_text(query, TOLD_COLUMN_SAYS));
            entry_day = day;
            entry_at = at;
        }
        bool is_outdated = query_int(query, TOLD_COLUMN_IS_LATE) != 0 && day < said_day;
        if (day != 0 && state != PERSON_DIED && !is_outdated) {
            told = (int)by_entries;
        }
        if (told >= 0 && (since == 0 || (told != (int)state && at >= since))) {
            said_day = day == 0 && since != 0 ? day_of_instant(at) : said_day;
            state = (enum person_state)told;
            since = at;
        }
    }
    if (since != 0 && (state != person->state || since != person->state_at)) {
        people_restore_state(a, person, state, since);
    }
    follow_latest(a, person->id, 0);
}
