#include "features/booking/absence_scan.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "core/store/records/retired.h"
#include "features/booking/places.h"

constexpr int SCAN_KEPT_S = DAY_S;

static bool is_at_its_station(struct application *a, const char *session)
{
    SCOPED_ARENA arena = {};
    struct session_ref ref;
    char station[KIOSK_ID_SIZE];
    const struct series *series = session_id_parse(session, &ref)
                                      ? retired_find_bookable(a->store, ref.bookable, &arena)
                                      : nullptr;
    return series != nullptr && station_of_op(a, station) &&
           catalogue_is_for(series->station, station);
}

/* Returns whether the party had a place at the time of the scan, or would have had one if the
 * session had not been called off. */
static bool had_place(struct application *a, const struct booking_row *row)
{
    return row->facts.state == BOOKING_BOOKED || last_word_was_before_absence(a, row) ||
           db_int(a->store->db, 0,
                  "SELECT 1 FROM booking b WHERE b.ticket = ?1 AND " BOOKING_WAS_CALLED_OFF, "s",
                  a->body.ticket) != 0;
}

void absence_keep_arrival(struct store *store, const char *ticket, instant at)
{
    due_set(store, SCAN_TIMER, ticket, at + SCAN_KEPT_S);
}

void absence_keep_scan(struct application *a)
{
    if (a->kind != OP_CHECK_IN || a->verdict.reason != REASON_NOT_ALLOWED_NOW) {
        return;
    }
    /* The op's context is copied, because facts_aim_at_date may change its ticket: a slip with
     * several dates has one ticket for each. */
    struct application scan = *a;
    struct booking_row row;
    facts_aim_at_date(&scan);
    if (!booking_read(&scan, scan.body.ticket, &row) ||
        scan.judged_at < booking_check_in_opens(row.facts.starts_at) ||
        scan.judged_at >= row.facts.ends_at || !had_place(&scan, &row) ||
        !is_at_its_station(&scan, row.session)) {
        return;
    }
    absence_keep_arrival(a->store, scan.body.ticket, scan.judged_at);
    if (row.facts.state == BOOKING_MISSED) {
        /* The booking is already marked as missed, so the session's timer "miss" is made due at
         * once. It then counts the remembered scan before SCAN_TIMER drops it. */
        due_set(a->store, "miss", row.session, scan.judged_at);
    }
}

static bool find_scan(struct store *store, const char *session, struct due_row *out)
{
    struct query *query =
        db_query(store->db,
                 "SELECT d.key, d.at FROM due d JOIN booking b ON b.ticket = d.key"
                 " WHERE d.kind = '" SCAN_TIMER "' AND b.session = ?1"
                 " AND " BOOKING_IS_COUNTED " AND b.state <> 'checked_in' ORDER BY d.key LIMIT 1",
                 "s", session);
    if (!query_next(query)) {
        return false;
    }
    str_copy(out->key, sizeof out->key, query_text(query, 0));
    out->at = query_int(query, 1);
    query_end(query);
    return true;
}

void absence_count_scans(struct store *store, const char *session, instant now)
{
    struct due_row scan = {};
    while (db_status(store->db) == OK && find_scan(store, session, &scan)) {
        char body[sizeof scan.key + 64];
        (void)snprintf(body, sizeof body, "{\"ticket\":\"%s\",\"scanned_at\":%" PRId64 "}",
                       scan.key, scan.at - SCAN_KEPT_S);
        due_submit(store, OP_CHECK_IN, scan.key, scan.at, body, now);
        absence_forget_scan(store, &scan, now);
    }
}

void absence_forget_scan(struct store *store, const struct due_row *due,
                         [[maybe_unused]] instant now)
{
    db_run(store->db, "DELETE FROM due WHERE kind = '" SCAN_TIMER "' AND key = ?1", "s", due->key);
}

void absence_forget_later_scans(struct store *store, const char *kind, instant now)
{
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND at > ?2", "si", kind, now + SCAN_KEPT_S);
}

void absence_judge_check_in(struct application *a)
{
    instant scanned_at = row_int(a->body.json, "scanned_at");
    if (scanned_at != 0 && str_equal(a->op->kiosk, "hub")) {
        a->judged_at = a->verdict.judged_at = scanned_at;
    }
    check_in_judge(a);
}
