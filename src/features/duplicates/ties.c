#include "features/duplicates/ties.h"

#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/duplicates/merged.h"
#include "features/matching/content.h"
#include "features/roster/content.h"
#include "features/wall/content.h"

static bool is_outsider(struct store *store, const char *owner)
{
    struct member member;
    return owner[0] != '\0' && !member_find(store, owner, &member) &&
           catalogue_find_staff(store_catalogue_locked(store), owner) == nullptr;
}

bool request_ties_read(struct store *store, const char *ticket, struct request_ties *out)
{
    enum {
        OP,
        KIND,
        URGENCY,
        OWNER,
        STATION,
        LEAD,
        DUE,
        AGREED,
        OPEN,
        MERGED,
        BOARD,
        SEEN,
        JOB,
        ORDER
    };
    struct query *row = db_query(
        store->db,
        "SELECT r.op, r.kind, r.urgency, r.owner, k.station, " MERGED_LEAD ", r.due_at,"
        " r.agreed_until, " REQUEST_IS_AWAITED ", " MERGED_IS_IN_GROUP ","
        " EXISTS (SELECT 1 FROM posting p WHERE p.source = r.ticket)"
        " OR EXISTS (SELECT 1 FROM posting_answer p WHERE p.ticket = r.ticket)"
        " OR EXISTS (SELECT 1 FROM concern c WHERE c.op = r.op),"
        " EXISTS (SELECT 1 FROM sighting s WHERE s.op = r.op),"
        " EXISTS (SELECT 1 FROM job j WHERE j.ticket = " MERGED_LEAD " AND j.is_current = 1),"
        " EXISTS (SELECT 1 FROM need_order n WHERE n.ticket = r.ticket)"
        " FROM request r LEFT JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1",
        "s", ticket);
    if (!query_next(row)) {
        return false;
    }
    *out = (struct request_ties){.op = query_int(row, OP),
                                 .due_at = query_int(row, DUE),
                                 .agreed_until = query_int(row, AGREED),
                                 .is_open = query_int(row, OPEN) != 0,
                                 .is_merged = query_int(row, MERGED) != 0,
                                 .is_on_board = query_int(row, BOARD) != 0,
                                 .is_sighting = query_int(row, SEEN) != 0,
                                 .has_job = query_int(row, JOB) != 0,
                                 .is_with_others = query_int(row, ORDER) != 0};
    str_copy(out->kind, sizeof out->kind, query_text(row, KIND));
    str_copy(out->urgency, sizeof out->urgency, query_text(row, URGENCY));
    str_copy(out->owner, sizeof out->owner, query_text(row, OWNER));
    str_copy(out->station, sizeof out->station, query_text(row, STATION));
    str_copy(out->lead, sizeof out->lead, query_text(row, LEAD));
    query_end(row);
    out->is_with_others = out->is_with_others || out->has_job || is_outsider(store, out->owner);
    return true;
}

bool request_kind_has_own_course(const struct catalogue *catalogue, const struct request_kind *kind,
                                 const char *station)
{
    const struct matching *matching = catalogue_find_matching(catalogue, station);
    const struct roster *roster = catalogue_find_roster(catalogue, station);
    bool has = kind->answer_hours > 0 ||
               (matching != nullptr && str_equal(matching->jobs.request, kind->id));
    for (size_t i = 0; matching != nullptr && i < matching->forms_len; i++) {
        has = has || str_equal(matching->forms[i].request, kind->id);
    }
    for (size_t i = 0; roster != nullptr && i < roster->requests_len; i++) {
        has = has || str_equal(roster->requests[i], kind->id);
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_WALL); i++) {
        const struct wall *wall = &catalogue_walls(catalogue)[i];
        has = has || str_equal(wall->request, kind->id) || str_equal(wall->answers, kind->id);
    }
    return has;
}
