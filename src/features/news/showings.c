#include "features/news/showings.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/str.h"
#include "core/staff/right.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"
#include "core/store/records/heard.h"
#include "features/booking/change.h"
#include "features/booking/guest.h"
#include "features/news/truth.h"
#include "features/requests/caller.h"

/* The earliest news that showings_catch_up has yet to look at, or 0. */
#define META_UNSORTED "news_unsorted"

/* An op that reaches the hub more than this many seconds late was not answered while the visitor
 * was at the kiosk. */
enum { AT_ONCE_S = 5 };

static bool is_late(const struct application *a)
{
    return a->context->arrived_at - a->judged_at > AT_ONCE_S ||
           (a->kind == OP_BOOK && a->context->recorded != NULL && !str_equal(a->body.pool, "hub"));
}

/* ---- keeping each ticket's current terms up to date ---- */

/* Marks as known the changes that the resident need not be told: those in `quiet`, a reopening, and
 * the cancellation of a visit whose time has already come. */
static void overlook(struct heard *heard, const struct ticket_terms *truth, unsigned quiet,
                     instant now)
{
    const struct ticket_terms *known = &heard->known;
    bool is_open = truth->state == TERMS_OPEN;
    quiet |= is_open && known->state != TERMS_OPEN ? TERM_STATE | TERM_DUE : 0;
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
    /* The ticket is older than these records, so the resident is assumed to know its current
     * terms. */
    if (!is_recorded) {
        heard_begin(a->store, ticket, &truth, &truth, now);
        return;
    }
    if (is_request) {
        overlook(&heard, &truth, quiet | (a->kind == OP_MERGE ? TERM_DUE : 0), now);
    }
    heard_follow(a->store, ticket, &heard, &truth, now);
    if (is_request && heard.changed_at == now && store_meta_int(a->store, META_UNSORTED, 0) == 0) {
        store_meta_int_set(a->store, META_UNSORTED, now);
    }
}

/* Returns whether the booking was changed at the time of this op. A waiting party that gets smaller
 * can be promoted at once, and then sees the promotion in the result of its change. */
static bool has_just_rebooked(struct application *a, const char *ticket)
{
    return db_int(a->store->db, 0,
                  "SELECT 1 FROM ticket_event WHERE ticket = ?1 AND kind = 'rebook' AND at = ?2"
                  " LIMIT 1",
                  "si", ticket, a->judged_at) != 0;
}

/* Updates the terms of each ticket that got an event from this op. The next turn is included,
 * because the requests of a wall posting are closed in it (features/wall/course.c). */
static void follow_events(struct application *a)
{
    struct arena arena = {0};
    struct query *row =
        db_query(a->store->db,
                 "SELECT DISTINCT e.ticket, t.kind FROM ticket_event e CROSS JOIN ticket t"
                 " ON t.number = e.ticket WHERE e.turn BETWEEN ?1 AND ?2"
                 " AND t.kind IN('booking', 'request') ORDER BY e.ticket",
                 "ii", a->turn, a->turn + 1);
    while (query_next(row)) {
        const char *ticket = arena_strdup(&arena, query_text(row, 0));
        follow(a, ticket, str_equal(query_text(row, 1), "request"));
        if (a->kind == OP_PROMOTE && has_just_rebooked(a, ticket)) {
            heard_record(a->store, ticket, TERMS_ALL, a->context->arrived_at);
        }
    }
    arena_fini(&arena);
}

/* ---- new slips ---- */

/* Records the terms that the resident saw when booking, and the true ones. They can differ, because
 * an offline kiosk assigns no time slot and may show an old timetable. */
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
        bool is_final = given != NULL && given->code != VERDICT_PROVISIONAL;
        read.state = is_final ? read.state : TERMS_NOTED;
        read.comes_at = !read.has_turns ? read.comes_at : is_final ? given->turn_at : 0;
    }
    if (truth.place[0] == '\0') {
        terms_set_place(&truth, read.place);
    }
    instant now = a->context->arrived_at;
    bool is_moot =
        row_int(a->body.json, "there") != 0 || (truth.ends_at <= now && read.ends_at <= now);
    heard_begin(a->store, a->body.ticket, is_moot ? &truth : &read, &truth, now);
}

/* Records that the resident saw the changed booking. If its start is the same and the op came late
 * or the session is cancelled, only the true terms are updated: a restored hub may get the op again
 * after later changes. */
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
        result = "told";
    }
    heard_note_try(a->store, ticket, result, a->judged_at);
}

/* Records the same call for the resident's other tickets that the member's list showed with this
 * one. */
static void note_rest_of_call(struct application *a)
{
    const char *station = row_text(a->body.json, "to");
    struct member member;
    struct concerned_row *rows = NULL;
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
    free(rows);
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

/* ---- moves ---- */

/* Returns the terms that the ticket's holder knows, from having made this move or having been on
 * the phone with staff. */
static unsigned find_terms_shown(const struct application *a)
{
    if (caller_is_satisfied(a) || str_equal(row_text(a->body.json, "via"), CALLER_VIA)) {
        return TERMS_ALL & ~(unsigned)(a->kind == OP_ADD_WORDS ? TERM_REPLIES : 0);
    }
    switch (a->kind) {
    /* A visit entered by another system or an outside party was not agreed with the resident. */
    case OP_AGREE:
        return a->context->member != NULL ? TERM_VISIT | TERM_PASSWORD | TERM_DUE : 0;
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
        /* An offline kiosk may have shown outdated terms, so a late op proves only the state. */
    } else if (a->kind == OP_ACCEPT) {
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
        /* Assigning a booking its first time slot creates no event, so the terms are updated here.
         */
    } else if (a->kind == OP_CHANGE && !has_events) {
        follow(a, row_text(a->body.json, "booking"), false);
    }
    if (has_events) {
        follow_events(a);
    }
    if (a->kind == OP_TELL) {
        note_telling(a);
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
        json_t *person = envelope_open(store, keys, query_int(row, 1), NULL);
        db_run(store->db, "UPDATE holder_terms SET is_relayed = ?2 WHERE ticket = ?1", "si",
               query_text(row, 0), (int64_t)str_equal(row_text(person, "notify"), "neighbour"));
        json_decref(person);
    }
    store_meta_int_set(store, META_UNSORTED, 0);
}

const struct mechanism mechanism_showings = {.heard = note_op, .refused = note_refusal};
