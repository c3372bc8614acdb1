#include "core/staff/twin.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/domain/request_sql.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"

bool twin_is_confidential_for(struct store *store, enum member_role role, const char *kind,
                              const struct right_matter *request)
{
    return !request->is_own && !member_may(role, RIGHT_OPEN_CONFIDENTIAL, request) &&
           retired_is_discreet(store, true, kind);
}

/* Returns the i-th kind of request (request form), counting the current kinds and then the
 * confidential ones that were removed, or NULL after the last. */
static const struct request_kind *kind_at(const struct catalogue *catalogue, size_t i)
{
    size_t n = catalogue->requests_len;
    if (i < n) {
        return &catalogue->requests[i];
    }
    return i - n < catalogue->retired_confidential_len ? &catalogue->retired_confidential[i - n]
                                                       : nullptr;
}

static bool shares_title(const struct request_kind *kind, const struct request_kind *other)
{
    return str_equal(kind->shown.zh, other->shown.zh) &&
           (kind->station[0] == '\0' || catalogue_is_for(other->station, kind->station));
}

static bool is_same_term(const struct term *a, const struct term *b)
{
    return a->unit == b->unit && a->n == b->n && a->hour == b->hour &&
           a->cutoff_hour == b->cutoff_hour && str_equal(a->before, b->before) &&
           str_equal(a->follows, b->follows);
}

static bool has_mixed_terms(const struct catalogue *catalogue, const struct request_kind *kind)
{
    const struct request_kind *other;
    for (size_t i = 0; kind->urgencies_len > 0 && (other = kind_at(catalogue, i)) != nullptr; i++) {
        for (size_t u = 0; u < other->urgencies_len && shares_title(kind, other); u++) {
            if (!is_same_term(&other->urgencies[u].term, &kind->urgencies[0].term) ||
                other->urgencies[u].is_arrival != kind->urgencies[0].is_arrival) {
                return true;
            }
        }
    }
    return false;
}

bool twin_covers_due(struct store *store, const struct member *member, const char *kind)
{
    const struct right_matter waiting = {.is_of_station = true, .is_confidential = true};
    if (member_may(member->role, RIGHT_TAKE, &waiting)) {
        return false;
    }
    SCOPED_ARENA arena = {};
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct request_kind *of = retired_find_request(store, kind, &arena);
    return of != nullptr && request_is_discreet(catalogue, of) && has_mixed_terms(catalogue, of);
}

instant twin_cover_due(struct store *store, const struct member *member, int64_t op, instant due_at)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    struct query *query =
        db_query(store->db,
                 "SELECT r.kind, k.station, " REQUEST_BEGAN_AT " FROM request r"
                 " JOIN kiosk k ON k.id = r.kiosk WHERE r.op = ?1 AND r.owner <> ?2",
                 "is", op, member->id);
    if (!query_next(query)) {
        return due_at;
    }
    SCOPED_ARENA arena = {};
    const struct request_kind *other,
        *kind = retired_find_request(store, query_text(query, 0), &arena);
    const struct station *station = catalogue_find_station(catalogue, query_text(query, 1));
    instant began_at = query_int(query, 2);
    query_end(query);
    bool is_known = due_at != 0 && kind != nullptr && station != nullptr;
    for (size_t i = 0; is_known && (other = kind_at(catalogue, i)) != nullptr; i++) {
        for (size_t u = 0; u < other->urgencies_len && shares_title(kind, other); u++) {
            instant at = catalogue_due(catalogue, station, &other->urgencies[u].term, began_at);
            due_at = at > due_at ? at : due_at;
        }
    }
    return due_at;
}
