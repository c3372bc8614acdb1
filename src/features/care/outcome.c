#include "features/care/outcome.h"

#include "core/store/internal.h"

/* Returns whether the resident is in hospital or away, with no alert or failed visit. An evacuated
 * resident does not count, because such a resident must still answer the phone. */
static bool is_absent(const struct care_standing *standing)
{
    return (standing->place == CARE_IN_HOSPITAL || standing->place == CARE_IS_AWAY) &&
           standing->alert == CARE_CALM && standing->failed_on == 0;
}

bool care_absence_explains(const struct care_standing *standing, int result)
{
    return is_absent(standing) && (result == CARE_NO_ANSWER || result == CARE_UNANSWERED ||
                                   result == CARE_UNREACHED || result == CARE_SHUT);
}

/* Ranks a way of care (visit, call, curtain check) by how likely it is that the signed-in staff
 * member's list had a row for it: 0 if the resident gets no such care, 2 if this member has to give
 * it, and otherwise 1. */
static int rank_way(const struct ledger_call *call, const struct care_case *one, enum care_way way)
{
    return care_due_by(&one->standing, way) == nullptr ? 0 : 1 + care_owes(call, one, way);
}

struct day_results {
    int last[CARE_WAY_COUNT]; /* the day's last result for each way of care, or -1 */
    int first_way;            /* the first way among those that rank_way ranks highest, or -1 */
};

static struct day_results read_results(const struct ledger_call *call, const struct care_case *one)
{
    struct day_results results = {.first_way = -1};
    int best = -1;
    for (enum care_way way = 0; way < CARE_WAY_COUNT; way++) {
        results.last[way] = -1;
    }
    struct query *query = db_query(call->store->db,
                                   "SELECT way, result FROM care_entry WHERE person = ?1"
                                   " AND day = ?2 AND undone = '' AND result NOT IN" CARE_INTENTIONS
                                   " ORDER BY at, turn",
                                   "si", one->file.person.id, (int64_t)day_of_instant(call->now));
    while (query_next(query)) {
        int way = care_way_parse(query_text(query, 0));
        int result = care_result_parse(query_text(query, 1));
        /* A care entry from a newer software version may have an unknown way or result, and is
         * skipped. */
        if (way < 0 || result < 0) {
            continue;
        }
        results.last[way] = result;
        int rank = rank_way(call, one, (enum care_way)way);
        if (rank > best) {
            best = rank;
            results.first_way = way;
        }
    }
    return results;
}

struct care_outcome care_find_outcome(struct ledger_call *call, const struct care_case *one,
                                      enum care_way way)
{
    const struct care_standing *standing = &one->standing;
    struct day_results results = read_results(call, one);
    if (results.last[way] < 0 || (is_absent(standing) && (int)way != results.first_way)) {
        return (struct care_outcome){};
    }
    enum care_result result = (enum care_result)results.last[way];
    /* The resident's latest care entry of today replaces this result, even if it is of another way
     * of care. That is not done for a curtain check or a postponed visit, unless the resident is
     * absent. */
    bool is_replaced = is_absent(standing) || (way != CARE_BY_CURTAIN && result != CARE_LATER);
    if (is_replaced && day_of_instant(standing->latest.at) == day_of_instant(call->now)) {
        way = standing->latest.way;
        result = standing->latest.result;
    }
    if (care_absence_explains(standing, (int)result)) {
        result = standing->place == CARE_IN_HOSPITAL ? CARE_HOSPITAL : CARE_AWAY;
    }
    return (struct care_outcome){.words = care_result_words(call, way, result),
                                 .is_well =
                                     care_result_is_contact((int)result) || result == CARE_OPEN,
                                 .is_absence = result == CARE_HOSPITAL || result == CARE_AWAY};
}
