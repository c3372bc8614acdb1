#include "scans.h"

#include <stdio.h>

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/domain/session.h"
#include "features/booking/absence_scan.h"
#include "lib/sqlite/db.h"

#include "actors.h"
#include "checker.h"

constexpr int NEWEST = 200;

/* Picks the slip of a booking for a session that is near or under way. */
static const struct slip *pick_slip(struct world *world, struct rng *rng)
{
    const struct model *model = &world->model;
    instant now = WORLD_START_S + world->now_ms / 1000;
    const char *ticket = nullptr;
    int64_t seen = 0;
    for (size_t i = model->told_len; i > 0 && seen < NEWEST; i--) {
        const struct told *told = &model->told[i - 1];
        struct session_ref ref;
        bool is_near = told->kind == OP_BOOK && session_id_parse(told->session, &ref) &&
                       ref.day == day_of_instant(now);
        if (is_near && rng_range(rng, 0, seen++) == 0) {
            ticket = told->ticket;
        }
    }
    for (size_t i = 0; ticket != nullptr && i < model->slips_len; i++) {
        if (str_equal(model->slips[i].number, ticket)) {
            return &model->slips[i];
        }
    }
    return nullptr;
}

void scans_act(struct world *world, struct kiosk_node *kiosk, struct rng *rng)
{
    char members[TOKEN_TEXT_SIZE + 48], ticket[TICKET_SIZE];
    const struct slip *slip = pick_slip(world, rng);
    if (slip == nullptr) {
        return;
    }
    bool is_answer = rng_chance(rng, 250);
    str_copy(ticket, sizeof ticket, slip->number);
    (void)snprintf(members, sizeof members, "\"token\":\"%s\",\"%s\":%d", slip->token,
                   is_answer ? "came" : "slip", is_answer ? (int)rng_range(rng, 1, 3) : 1);
    actors_say_as(world, kiosk, rng,
                  &(struct saying){.kind = OP_CHECK_IN, .members = members, .ticket = ticket});
}

/* SQL that selects the check-in scans (c) of bookings (b) that have kept their time, and have had a
 * place from the start. */
#define SCANS                                                                                      \
    "SELECT b.ticket, b.state || ', scan ' || c.code || ' ' || c.reason FROM booking b"            \
    " JOIN op made ON made.n = b.op JOIN op c ON c.ticket = b.ticket AND c.kind = 'check_in'"      \
    " WHERE c.body ->> 'slip' = 1 AND made.code = 'accepted' AND NOT EXISTS (SELECT 1"             \
    "  FROM ticket_event e WHERE e.ticket = b.ticket AND e.kind NOT IN('check_in', 'miss'))"
#define IS_IN_TIME "(c.judged_at >= b.starts_at - 3600 AND c.judged_at < b.ends_at)"
/* Matches a scan that was refused as too early because the session started later at that time. A
 * restore may since have lost the content change that had made it later. */
#define WAS_LATER "(c.reason = 'not_open' AND c.data ->> 'until' > b.starts_at - 3600)"
/* Matches a scan at another station than the session's. The editors' activities and rooms, whose
 * ids have a dash, belong to the station "demo". */
#define IS_ELSEWHERE                                                                               \
    "(b.programme LIKE '%-%' AND c.kiosk IN (SELECT id FROM kiosk WHERE station <> 'demo'))"
/* Matches a scan that was refused because the session was cancelled, where a restore has since lost
 * that cancellation. While nobody has come to the session, the hub keeps the scan and counts the
 * visitor neither as present nor as absent. */
#define AWAITS_OTHERS                                                                              \
    "(c.reason = 'not_allowed_now' AND b.state = 'booked'"                                         \
    " AND EXISTS (SELECT 1 FROM due WHERE kind = '" SCAN_TIMER "' AND key = b.ticket)"             \
    " AND NOT EXISTS (SELECT 1 FROM booking o WHERE o.session = b.session"                         \
    "  AND o.state IN('checked_in', 'missed')))"

void scans_check(struct world *world, struct db *db)
{
    expect_no_rows(world, db,
                   SCANS " AND " IS_IN_TIME " AND NOT " IS_ELSEWHERE " AND b.state <> 'checked_in'"
                         " AND c.reason NOT IN('unknown_ticket', 'retired') AND NOT " WAS_LATER
                         " AND NOT " AWAITS_OTHERS
                         " AND NOT EXISTS (SELECT 1 FROM ticket_event m WHERE m.ticket = b.ticket"
                         "  AND m.kind = 'miss' AND m.at <= c.judged_at)"
                         " AND b.programme <> 'talk'", /* The talk has no check-in. */
                   "a scan in time has not checked in");
    expect_no_rows(world, db,
                   SCANS " AND NOT " IS_IN_TIME " AND c.code = 'accepted'"
                         " AND b.starts_at = made.body ->> 'starts_at'",
                   "a scan out of its time has checked in");
    expect_no_rows(world, db, SCANS " AND " IS_ELSEWHERE " AND c.code = 'accepted'",
                   "a scan at another station has checked in");
    expect_no_rows(world, db,
                   "SELECT ticket, came || ' of ' || seats FROM report_booking"
                   " WHERE (came > 0) <> (state = 'checked_in') OR came > seats",
                   "who came is miscounted");
}
