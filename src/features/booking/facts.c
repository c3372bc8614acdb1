/* What the rules need to know of a session, a contact and a booking, read by SQL. */
#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "core/staff/member.h"
#include "core/store/records/query.h"
#include "features/booking/absence_hold.h"
#include "features/booking/contact_limits.h"
#include "features/booking/places.h"

bool booking_read(struct application *a, const char *ticket, struct booking_row *out)
{
    struct query *query =
        db_query(a->store->db,
                 "SELECT session, state, seats, starts_at, ends_at, is_offered, answer_by, turn_s,"
                 " is_sharer, EXISTS (SELECT 1 FROM booking_slot s WHERE s.op = b.op)"
                 " FROM booking b WHERE ticket = ?1",
                 "s", ticket);
    if (!query_next(query)) {
        return false;
    }
    struct booking_row row = {0};
    str_copy(row.session, sizeof row.session, query_text(query, 0));
    str_copy(row.state_word, sizeof row.state_word, query_text(query, 1));
    row.seats = (int32_t)query_int(query, 2);
    row.facts.is_known = true;
    row.facts.is_proven = true; /* move_settle_proof has looked at the proof */
    row.facts.has_clock = a->has_clock;
    row.facts.state = (enum booking_state)booking_state_parse(row.state_word);
    row.facts.starts_at = query_int(query, 3);
    row.facts.ends_at = query_int(query, 4);
    row.facts.is_offered = query_int(query, 5) != 0;
    row.facts.answer_by = query_int(query, 6);
    row.turn_s = (int32_t)query_int(query, 7);
    row.is_sharer = query_int(query, 8) != 0;
    row.has_slots = query_int(query, 9) != 0;
    query_end(query);
    *out = row;
    return true;
}

bool facts_is_by_staff(struct application *a)
{
    if (a->context != NULL && a->context->by_staff) {
        return true;
    }
    if (a->body.helper[0] == '\0') {
        return false;
    }
    const struct staff *helper =
        catalogue_find_staff(store_catalogue_locked(a->store), a->body.helper);
    struct member member;
    return helper != NULL ? !helper->is_retired
                          : member_find(a->store, a->body.helper, &member) && member.is_active;
}

bool facts_is_by_phone(const struct application *a)
{
    return is_hub(a->store) && str_equal(row_text(a->body.json, "via"), "phone");
}

void facts_list_meals(struct store *store, struct buf *out)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    buf_puts(out, " ");
    for (size_t i = 0; i < catalogue->series_len; i++) {
        if (catalogue->series[i].bookable.has_meals) {
            buf_printf(out, "%s ", catalogue->series[i].id);
        }
    }
}

static void list_ordinary(const struct series *all, size_t n, struct buf *out)
{
    for (const struct series *one = all; one < all + n; one++) {
        if (!one->is_confidential) {
            buf_printf(out, " %s ", one->id);
        }
    }
}

/* The op's own slip is not counted, nor are other meals of the event that it orders from. */
void facts_gather_contact(struct application *a, const unsigned char *contact, const char *session,
                          struct booking_facts *facts)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    struct buf meals = {0}, ordinary = {0};
    struct session_ref ref;
    if (contact == NULL || !session_id_parse(session, &ref)) {
        return;
    }
    facts->has_contact = true;
    if (!contact_limits_apply(a->store, session)) {
        return;
    }
    facts_list_meals(a->store, &meals);
    list_ordinary(catalogue->series, catalogue->series_len, &ordinary);
    list_ordinary(catalogue->rooms, catalogue->rooms_len, &ordinary);
    struct query *query =
        db_query(a->store->db,
                 "SELECT count(DISTINCT CASE WHEN b.is_sharer = 0 AND t.lead <> ?5"
                 " AND t.lead IS DISTINCT FROM (SELECT lead FROM ticket WHERE number = ?4 LIMIT 1)"
                 " THEN CASE WHEN instr(?7, ' ' || b.programme || ' ') = 0 THEN t.lead"
                 "  WHEN b.programme <> ?8 THEN b.programme END END),"
                 " count(CASE WHEN b.session = ?2 AND (b.is_sharer = 0 OR ?6 <> 0) THEN 1 END)"
                 " FROM envelope e"
                 " JOIN booking b ON b.op = e.op JOIN ticket t ON t.op = b.op"
                 " WHERE e.contact = ?1 AND b.ends_at > ?3"
                 " AND " BOOKING_IS_OPEN " AND b.ticket <> ?4"
                 " AND instr(?9, ' ' || b.programme || ' ') > 0",
                 "bsississs", contact, (size_t)HASH_SIZE, session, a->judged_at, a->body.ticket,
                 a->body.lead, (int64_t)facts->is_sharer, meals.data, ref.bookable, ordinary.data);
    if (query_next(query)) {
        facts->contact_open = (int32_t)query_int(query, 0);
        facts->contact_in_session = (int32_t)query_int(query, 1);
        query_end(query);
    }
    buf_fini(&meals);
    buf_fini(&ordinary);
}

bool facts_gather_pool(struct application *a, const char *id, const struct session_plan *session,
                       const char *pool, struct booking_facts *facts)
{
    struct query *query =
        db_query(a->store->db,
                 "SELECT s.waiting_seats, s.waiting_parties, p.granted - p.returned - p.drawn"
                 " FROM session s LEFT JOIN pool p ON p.session = s.id AND p.owner = ?2"
                 " WHERE s.id = ?1",
                 "ss", id, pool);
    facts->pool_left = str_equal(pool, "hub") ? session->series->bookable.capacity : 0;
    bool is_used = query_next(query);
    if (is_used) {
        facts->waiting_seats = (int32_t)query_int(query, 0);
        facts->waiting_parties = (int32_t)query_int(query, 1);
        if (!query_is_null(query, 2)) {
            facts->pool_left = (int32_t)query_int(query, 2);
        }
        query_end(query);
    }
    if (session->series->is_room && is_hub(a->store) && facts->pool_left > 0) {
        int32_t left = slots_count_left(a, session);
        facts->pool_left = left < facts->pool_left ? left : facts->pool_left;
    }
    /* A booking that was made offline may arrive after the start. */
    if (is_used && is_hub(a->store) && a->context != NULL && !facts->is_there &&
        session->starts_at <= a->context->arrived_at) {
        facts->pool_left -= absence_count_held(a->store, id, a->context->arrived_at);
    }
    return is_used;
}

bool facts_is_sharer(struct application *a)
{
    struct booking_row row;
    return a->kind == OP_BOOK ? row_int(a->body.json, "sharer") != 0
                              : booking_read(a, a->body.ticket, &row) && row.is_sharer;
}

bool booking_gather(struct application *a, const char *id, const unsigned char *contact,
                    struct booking_facts *facts)
{
    struct session_plan session;
    *facts = (struct booking_facts){.has_clock = true, .owns_pool = true, .is_drawn_on_hub = true};
    if (!session_lookup(a->store, id, &session)) {
        return false;
    }
    booking_facts_of_session(&session.series->bookable, session.starts_at, session.ends_at, facts);
    facts->is_withdrawn = session.is_withdrawn;
    facts->is_sharer = contact != NULL && facts_is_sharer(a);
    (void)facts_gather_pool(a, id, &session, "hub", facts);
    facts_gather_contact(a, contact, id, facts);
    return true;
}

void facts_aim_at_date(struct application *a)
{
    struct slip_date dates[BOOKING_DATES_MAX];
    struct booking_row row;
    bool is_lead = is_hub(a->store) &&
                   db_int(a->store->db, 0, "SELECT 1 FROM ticket WHERE number = ?1 AND lead = ?1",
                          "s", a->body.ticket) != 0;
    size_t n = is_lead ? query_dates(a->store, a->body.ticket, dates) : 0;
    if (n == 0) {
        return;
    }
    const struct slip_date *meant = query_date_meant(dates, n, a->judged_at);
    bool is_of_slip = row_int(a->body.json, "slip") != 0 ||
                      !booking_read(a, a->body.ticket, &row) || row.facts.ends_at <= a->judged_at;
    if (is_of_slip && meant->ends_at > a->judged_at) {
        str_copy(a->body.ticket, sizeof a->body.ticket, meant->ticket);
    }
}
