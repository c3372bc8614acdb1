#include "features/news/showings.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/staff/right.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"
#include "core/store/records/heard.h"
#include "features/booking/change.h"
#include "features/booking/guest.h"
#include "features/booking/pasted.h"
#include "features/news/truth.h"
#include "features/requests/caller.h"
#include "features/requests/notes.h"

/* The meta key for the time of the earliest change to a request that showings_catch_up has not
 * processed yet, or 0. That function finds out which residents want their building rep to tell them
 * of changes. */
#define META_UNSORTED "news_unsorted"

/* If a kiosk's operation reaches the hub more than this many seconds after it was made, the visitor
 * is assumed to have left without seeing the hub's verdict. */
constexpr int AT_ONCE_S = 5;

static bool is_late(const struct application *a)
{
    return a->context->arrived_at - a->judged_at > AT_ONCE_S ||
           (a->kind == OP_BOOK && a->context->recorded != nullptr &&
            !str_equal(a->body.pool, "hub"));
}

/* ---- keeping the stored facts of each ticket (state, times, location) up to date ---- */

/* Records some changes to a request as already known to the resident, so that nobody has to report
 * them: those in the bit set `quiet`, an outside party resuming work that it had reported as
 * finished, and the removal of an agreed visit whose time has already come. */
static void overlook(struct heard *heard, const struct ticket_terms *truth, unsigned quiet,
                     instant now)
{
    const struct ticket_terms *known = &heard->known;
    bool is_open = truth->state == TERMS_OPEN;
    quiet |= is_open && known->state == TERMS_FINISHED ? TERM_STATE | TERM_DUE : 0;
    quiet |= truth->visit_at == 0 && (is_open ? known->visit_until : known->visit_at) <= now
                 ? TERM_VISIT
                 : 0;
    terms_learn(&heard->known, truth, quiet);
}

static void follow(struct application *a, const char *ticket, bool is_request)
{
    struct heard heard;
    instant now = a->context->arrived_at;
    bool is_recorded = heard_read(a->store, ticket, &heard);
    struct ticket_terms truth = heard.truth;
    unsigned quiet = 0;
    if (!(is_request ? truth_read_request(a->store, ticket, &truth, &quiet)
                     : truth_read_booking(a->store, ticket, &truth))) {
        return;
    }
    /* Nothing is recorded of what the resident was told, because the ticket predates such records.
     * Assume that the resident knows the ticket's current state and times. */
    if (!is_recorded) {
        heard_begin(a->store, ticket, &truth, &truth, now);
        return;
    }
    if (is_request) {
        /* A new visit that has no password takes none away. */
        bool is_new_visit = a->kind == OP_AGREE && heard.known.visit_at == 0;
        quiet |= is_new_visit && truth.passwords == TRUTH_NO_PASSWORD ? TERM_PASSWORD : 0;
        overlook(&heard, &truth, quiet | (a->kind == OP_MERGE ? TERM_DUE : 0), now);
    }
    heard_follow(a->store, ticket, &heard, &truth, now);
    if (is_request && heard.changed_at == now && store_meta_int(a->store, META_UNSORTED, 0) == 0) {
        store_meta_int_set(a->store, META_UNSORTED, now);
    }
}

/* Returns whether the booking was changed in the same second as this operation. Visitors on the
 * waiting list who reduce their number of places can get a place at once, and see that on the
 * screen, so they need no notification. */
static bool has_just_rebooked(struct application *a, const char *ticket)
{
    return db_int(a->store->db, 0,
                  "SELECT 1 FROM ticket_event WHERE ticket = ?1 AND kind = 'rebook' AND at = ?2"
                  " LIMIT 1",
                  "si", ticket, a->judged_at) != 0;
}

/* A party's job decides whether a password is promised, for every visit of the request's group.
 * That can change without an event in the history of the ticket that has the visit. */
static void follow_visits(struct application *a, const char *ticket)
{
    SCOPED_ARENA arena = {};
    struct query *row = db_query(a->store->db,
                                 "SELECT v.ticket FROM request v WHERE v.agreed_at <> 0"
                                 " AND v.ticket IN (" REQUEST_GROUP_TICKETS ") ORDER BY v.op",
                                 "s", ticket);
    while (query_next(row)) {
        follow(a, arena_strdup(&arena, query_text(row, 0)), true);
    }
}

/* Updates the stored state, times and location of each ticket whose history got an event from this
 * operation. The next history position, `turn + 1`, is included because an operation on a public
 * wall posting closes the linked requests there (features/wall/course.c). */
static void follow_events(struct application *a)
{
    SCOPED_ARENA arena = {};
    struct query *row = db_query(a->store->db,
                                 "SELECT e.ticket, t.kind FROM ticket_event e CROSS JOIN ticket t"
                                 " ON t.number = e.ticket WHERE e.turn BETWEEN ?1 AND ?2"
                                 " AND t.kind IN('booking', 'request') ORDER BY e.turn, e.ticket",
                                 "ii", a->turn, a->turn + 1);
    while (query_next(row)) {
        const char *ticket = arena_strdup(&arena, query_text(row, 0));
        bool is_request = str_equal(query_text(row, 1), "request");
        follow(a, ticket, is_request);
        if (is_request && str_equal(ticket, a->body.ticket)) {
            follow_visits(a, ticket);
        }
        if (a->kind == OP_PROMOTE && has_just_rebooked(a, ticket)) {
            heard_record(a->store, ticket, TERMS_ALL, a->context->arrived_at);
        }
    }
}

/* ---- new and changed bookings ---- */

/* For a new booking, records both the state, time and location that the resident was shown and the
 * true ones, so that any difference is reported to the resident. They can differ because an offline
 * kiosk assigns no time slot and may show an old timetable. */
static void begin_booking(struct application *a)
{
    struct ticket_terms truth = {.state = TERMS_GONE};
    if (!truth_read_booking(a->store, a->body.ticket, &truth)) {
        return;
    }
    struct ticket_terms read = truth;
    read.off = TERMS_ON;
    change_amend_as_read(a, &read);
    if (is_late(a)) {
        const struct verdict *given = a->context->recorded;
        bool is_final = given != nullptr && given->code != VERDICT_PROVISIONAL;
        if (!is_final) {
            read.state = TERMS_NOTED;
        }
        if (read.has_turns) {
            read.comes_at = is_final ? given->turn_at : 0;
        }
    }
    /* A booking that staff pasted from a group chat: the resident expects a place, and has not been
     * told of any personal time slot. */
    if (row_int(a->body.json, PASTED_FIELD) != 0) {
        read.state = truth.state == TERMS_WAITING ? TERMS_NOTED : read.state;
        read.comes_at = read.has_turns ? 0 : read.comes_at;
    }
    if (truth.place[0] == '\0') {
        terms_set_place(&truth, read.place);
    }
    instant now = a->context->arrived_at;
    bool is_moot =
        row_int(a->body.json, "there") != 0 || (truth.ends_at <= now && read.ends_at <= now);
    heard_begin(a->store, a->body.ticket, is_moot ? &truth : &read, &truth, now);
}

/* After a resident changes a booking, records that the resident saw its new details. If the start
 * is unchanged and the operation arrived late or the session is cancelled, the details are updated
 * but not marked as seen: a restored hub may be getting the operation again, after changes that the
 * resident has not seen. */
static void begin_rebooking(struct application *a)
{
    struct heard was;
    struct ticket_terms truth = {.state = TERMS_GONE};
    (void)heard_read(a->store, a->body.ticket, &was);
    if (truth_read_booking(a->store, a->body.ticket, &truth) &&
        (truth.starts_at != was.truth.starts_at || (!is_late(a) && truth.off == TERMS_ON))) {
        struct ticket_terms read = truth;
        read.off = TERMS_ON;
        heard_begin(a->store, a->body.ticket, &read, &truth, a->context->arrived_at);
    } else {
        follow(a, a->body.ticket, false);
    }
}

static void note_refusal(struct application *a)
{
    struct session_plan plan = {.starts_at = 0};
    if (a->kind != OP_BOOK || !is_late(a) || a->store->is_rebuilding) {
        return;
    }
    (void)catalogue_find_session(store_catalogue_locked(a->store), a->body.session, &plan);
    struct ticket_terms read = {TERMS_NOTED, .starts_at = plan.starts_at, .ends_at = plan.ends_at};
    change_amend_as_read(a, &read);
    struct ticket_terms truth = read;
    truth.state = TERMS_NO_PLACE;
    if (read.ends_at > a->context->arrived_at) {
        heard_begin(a->store, a->body.ticket, &read, &truth, a->context->arrived_at);
    }
}

/* ---- calls and texts ---- */

static void note_call(struct application *a, const char *ticket)
{
    const char *result = a->body.note;
    instant seen_at = row_int(a->body.json, "seen_at");
    if (!str_equal(result, "unreached") && !str_equal(result, "later")) {
        heard_record(a->store, ticket, TERMS_ALL,
                     seen_at > 0 && seen_at < a->judged_at ? seen_at : a->judged_at);
    }
    heard_note_try(
        a->store, ticket,
        (struct heard_try){.op = a->n, .at = a->judged_at, .member = a->body.by, .result = result});
}

/* When a staff member records a phone call about one ticket, records it also for the resident's
 * other changed tickets that the list of people to notify grouped into the same call. */
static void note_rest_of_call(struct application *a)
{
    const char *station = row_text(a->body.json, "to");
    struct member member;
    SCOPED_FREE struct concerned_row *rows = nullptr;
    if (station[0] == '\0') {
        return;
    }
    size_t own = 0,
           n = guest_changed(a->store, str_equal(station, TOLD_AT_ALL_STATIONS) ? "" : station,
                             a->judged_at, &rows);
    if (right_signer(a, &member)) {
        n = guest_keep_untold(a->store, &member, rows, n);
    }
    while (own < n && !str_equal(rows[own].ticket, a->body.ticket)) {
        own++;
    }
    for (size_t i = 0; own < n && i < n; i++) {
        if (i != own && !rows[i].is_told && guest_is_same_call(&rows[own], &rows[i]) &&
            right_holds(a, RIGHT_TELL, rows[i].ticket)) {
            note_call(a, rows[i].ticket);
        }
    }
}

static void note_telling(struct application *a)
{
    instant texted_at = str_equal(a->body.by, "hub") ? row_int(a->body.json, "about") : 0;
    if (str_equal(a->body.note, TOLD_UNDELIVERED)) {
        heard_take_back(a->store, a->body.ticket, a->judged_at);
    } else if (texted_at != 0) {
        heard_record_text(a->store, a->body.ticket, (unsigned)row_int(a->body.json, "terms"),
                          texted_at, a->judged_at);
    } else {
        note_rest_of_call(a);
        note_call(a, a->body.ticket);
    }
}

/* When a staff member hands over all work to a colleague, also passes on the phone calls still owed
 * to residents about that member's closed requests. */
static void pass_own_calls(struct application *a)
{
    struct member to;
    SCOPED_FREE struct concerned_row *rows = nullptr;
    if (!member_find(a->store, a->body.to, &to)) {
        return;
    }
    size_t n = guest_list_own_calls(a->store, a->body.by, a->context->arrived_at, &rows);
    for (size_t i = 0; i < n; i++) {
        if (right_to_have(a->store, rows[i].ticket, &to) == REASON_NONE) {
            heard_pass_call(a->store, rows[i].ticket, to.id);
        }
    }
}

/* ---- operations on an existing ticket ---- */

/* Returns the facts of the ticket (TERM_ bits) that the resident must have learnt by performing
 * this operation, or by speaking with staff about it. The resident needs no notice of these. */
static unsigned find_terms_shown(const struct application *a)
{
    if (caller_is_satisfied(a) || str_equal(row_text(a->body.json, "via"), CALLER_VIA)) {
        return TERMS_ALL & ~(unsigned)(a->kind == OP_ADD_WORDS ? TERM_REPLIES : 0);
    }
    switch (a->kind) {
    /* Only a visit that a staff member entered was agreed with the resident. The resident does not
     * know of one that another system or an outside contractor entered. */
    case OP_AGREE:
        return a->context->member != nullptr ? TERM_VISIT | TERM_PASSWORD | TERM_DUE : 0;
    case OP_FOLLOW_UP:
        return str_equal(a->body.note, "reached") ? TERM_DUE : 0;
    case OP_CONFIRM:
    case OP_RATE:
    case OP_REOPEN:
        return TERM_STATE | TERM_DUE | TERM_VISIT;
    default:
        return 0;
    }
}

static void note_move(struct application *a)
{
    const char *ticket = a->body.ticket;
    unsigned shown = find_terms_shown(a);
    /* A resident who checks in evidently knows the time and the place. */
    if (a->kind == OP_CHECK_IN) {
        heard_record(a->store, ticket, TERMS_ALL & ~(unsigned)TERM_END, a->judged_at);
    } else if (a->kind == OP_ACCEPT) {
        /* The resident has accepted an offered place. If that reached the hub late, the kiosk was
         * offline and may have shown an outdated time or location, so only the booking's state
         * counts as known. */
        heard_record(a->store, ticket, is_late(a) ? TERM_STATE : TERMS_ALL, a->context->arrived_at);
    } else if (shown != 0) {
        heard_record(a->store, ticket, shown, a->context->arrived_at);
    }
}

static void note_op(struct application *a)
{
    bool has_events = a->store->has_new_events;
    a->store->has_new_events = false;
    if (a->store->is_rebuilding) {
        return;
    }
    if (a->kind == OP_BOOK) {
        begin_booking(a);
    } else if (a->kind == OP_FILE) {
        const struct ticket_terms filed = {.state = TERMS_OPEN, .due_at = a->verdict.due_at};
        heard_begin(a->store, a->body.ticket, &filed, &filed, a->context->arrived_at);
    } else if (a->kind == OP_REBOOK) {
        begin_rebooking(a);
    } else if (a->kind == OP_CHANGE && !has_events) {
        /* Giving a booking its first time slot adds no event to its history, so follow_events would
         * miss it. Update the booking's stored details here instead. */
        follow(a, row_text(a->body.json, "booking"), false);
    } else if (a->kind == OP_JOB_LOOK) {
        follow_visits(a, a->body.ticket);
    }
    if (has_events) {
        follow_events(a);
    }
    if (a->kind == OP_TELL) {
        note_telling(a);
    } else if (a->kind == OP_HAND_OVER) {
        pass_own_calls(a);
    } else if (a->kind == OP_CALL_BACK &&
               str_equal(row_text(a->body.json, "result"), CALL_BACK_PASSED)) {
        heard_pass_call(a->store, a->body.ticket, a->body.to);
    } else if (!op_makes_ticket(a->kind) && a->body.ticket[0] != '\0') {
        note_move(a);
    }
}

void showings_catch_up(struct store *store, const struct hub_keys *keys)
{
    instant since = store_meta_int(store, META_UNSORTED, 0);
    if (since == 0) {
        return;
    }
    struct query *row = db_query(
        store->db,
        "SELECT h.ticket, t.op FROM holder_terms h CROSS JOIN ticket t ON t.number = h.ticket"
        " CROSS JOIN envelope e ON e.op = t.op WHERE " HEARD_IS_LISTED " AND h.changed_at >= ?1"
        " AND t.kind = 'request' AND e.contact IS NULL AND e.box IS NOT NULL",
        "i", since);
    while (query_next(row)) {
        json_auto_t *person = envelope_open(store, keys, query_int(row, 1), nullptr);
        db_run(store->db, "UPDATE holder_terms SET is_relayed = ?2 WHERE ticket = ?1", "si",
               query_text(row, 0), (int64_t)str_equal(row_text(person, "notify"), "neighbour"));
    }
    store_meta_int_set(store, META_UNSORTED, 0);
}

const struct mechanism mechanism_showings = {.heard = note_op, .refused = note_refusal};
