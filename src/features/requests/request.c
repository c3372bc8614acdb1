/* Requests: filing with a due time, and the moves of a filed one. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/working_time.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/common.h"
#include "core/staff/member.h"
#include "core/staff/owner.h"
#include "core/staff/right.h"
#include "core/staff/standing.h"
#include "core/store/internal.h"
#include "core/store/records/filing.h"
#include "core/store/records/promised.h"
#include "core/store/records/retired.h"
#include "features/publishing/publish.h"
#include "features/requests/additions.h"
#include "features/requests/agreed.h"
#include "features/requests/attachments.h"
#include "features/requests/caller.h"
#include "features/requests/finding.h"
#include "features/requests/follow_up.h"
#include "features/requests/jot.h"
#include "features/requests/no_number.h"
#include "features/requests/order_deadline.h"
#include "features/requests/passed.h"
#include "features/requests/times.h"
#include "features/requests/undo_close.h"
#include "features/requests/work_order.h"
#include "features/riders/concern.h"
#include "features/riders/sighting.h"

/* ---- file ---- */

/* Where it counts as filed: what staff note at the hub (features/requests/jot.h) names a kiosk. */
static const char *kiosk_of(const struct application *a)
{
    bool is_named = str_equal(a->op->kiosk, "hub") && a->body.kiosk[0] != '\0';
    return is_named ? a->body.kiosk : a->op->kiosk;
}

/* The station whose desk settles what was filed at this kiosk. */
static const struct station *station_of(struct application *a, const char *kiosk)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    const struct chain_head *head = head_find(a->store, kiosk);
    const struct station *station =
        head != NULL ? catalogue_find_station(catalogue, head->station) : NULL;
    return station != NULL || catalogue->stations_len == 0 ? station : &catalogue->stations[0];
}

/* A form that was filled in with older content counts by that, unless it is a danger today. */
static bool find_term(struct application *a, const struct catalogue *catalogue, struct term *out)
{
    struct arena arena = {0};
    const struct request_kind *kind = catalogue_find_request(catalogue, a->body.request);
    const struct urgency *urgency = promised_read(kind, a->body.urgency, "", &arena);
    if (a->op->revision < catalogue->revision &&
        (urgency == NULL ? is_hub(a->store) : !urgency->is_danger)) {
        publish_recover_promises(a->store);
        struct query *row = db_query(
            a->store->db,
            "SELECT body FROM former_urgency WHERE form = ?1 AND id = ?2 AND revision >= ?3"
            " ORDER BY revision LIMIT 1",
            "ssi", a->body.request, a->body.urgency, a->op->revision);
        urgency =
            promised_read(kind, a->body.urgency, query_next(row) ? query_text(row, 0) : "", &arena);
        query_end(row);
    }
    if (urgency != NULL) {
        *out = urgency->term;
    }
    arena_fini(&arena);
    return urgency != NULL;
}

/* A form of staff's is for who is signed in; the terminal names them as who helps. One that was
 * everybody's in older content is so for who began with that. */
static bool may_note(struct application *a, const struct request_kind *kind)
{
    bool is_of_staff =
        work_order_is_in_op(a) || (kind != NULL && kind->visitors == 0 &&
                                   a->op->revision >= store_catalogue_locked(a->store)->revision);
    if (!is_of_staff || (a->context->by_staff && a->context->member == NULL)) {
        return true;
    }
    struct apply_context named = *a->context;
    struct application asked = *a;
    named.member = a->context->member != NULL ? a->context->member : a->body.helper;
    asked.context = &named;
    return right_holds_at(&asked, RIGHT_JOT, kiosk_of(a), kind != NULL && kind->is_confidential);
}

/* It is "2027-01-16.am", "2027-01-16.pm" or "2027-01-16". */
static void take_time(const json_t *value, struct chosen_times *out)
{
    const char *text = json_is_string(value) ? json_string_value(value) : "";
    char day[DATE_TEXT_SIZE] = "";
    size_t len = strcspn(text, ".");
    struct date date;
    if (len >= sizeof day || out->n == CHOSEN_TIMES_MAX) {
        return;
    }
    memcpy(day, text, len);
    if (date_parse(day, &date)) {
        out->all[out->n++] = (struct chosen_time){day_of_date(date), !str_equal(text + len, ".am")};
    }
}

/* Kiosks of every release send these answers, so the rule holds for all of them. */
static instant find_due(struct application *a, const struct station *station,
                        const struct term *term)
{
    const json_t *fields = json_object_get(a->body.json, "fields");
    const json_t *answer = term->follows[0] != '\0' ? json_object_get(fields, term->follows) : NULL;
    struct chosen_times chosen = {.n = 0};
    take_time(answer, &chosen);
    for (size_t i = 0; i < json_array_size(answer); i++) {
        take_time(json_array_get(answer, i), &chosen);
    }
    return catalogue_due_as_chosen(store_catalogue_locked(a->store), station, term, a->judged_at,
                                   &chosen);
}

static void file_judge(struct application *a)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    const struct station *station = station_of(a, kiosk_of(a));
    struct term term;
    bool is_known = station != NULL && find_term(a, catalogue, &term);
    if (!is_known && !is_hub(a->store) && a->op->revision != catalogue->revision) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB); /* only a hub keeps old content */
        return;
    }
    if (!is_known) {
        verdict_set(a, VERDICT_REFUSED, REASON_UNKNOWN_KIND);
        return;
    }
    const struct request_kind *kind = catalogue_find_request(catalogue, a->body.request);
    if (!may_note(a, kind)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
        return;
    }
    a->verdict.due_at = wording_of(catalogue, kind)->is_untimed ? 0 : find_due(a, station, &term);
    if (a->has_clock) {
        verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
    } else {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_NO_CLOCK);
    }
    finding_judge(a, kind, station->id);
    work_order_judge(a, kind, station->id);
}

static void file_effect(struct application *a)
{
    enum request_state state =
        a->verdict.code == VERDICT_ACCEPTED ? REQUEST_FILED : REQUEST_PROVISIONAL;
    db_run(a->store->db,
           "INSERT INTO request(op, ticket, kiosk, kind, grid, urgency, state, filed_at, due_at)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)",
           "issssssii", a->n, a->body.ticket, kiosk_of(a), a->body.request, a->body.grid,
           a->body.urgency, request_state_word(state), a->judged_at, a->verdict.due_at);
    a->stays_open = true;
    if (is_hub(a->store)) {
        finding_write(a);
        work_order_write(a);
        sighting_filed(a);
        concern_filed(a);
    } else if (a->envelope == NULL || !a->envelope->has_contact) {
        no_number_note(a->store, a->body.ticket, true);
    }
}

/* ---- moves ---- */

struct request_row {
    int64_t op;
    char kiosk[KIOSK_ID_SIZE]; /* where it was filed */
    char kind[CONTENT_ID_SIZE];
    char urgency[CONTENT_ID_SIZE];
    instant due_at;
    bool is_finished; /* by an outside party, and not confirmed */
    bool is_closed;   /* whatever the state in its facts is */
    struct request_facts facts;
    struct request_status status;
};

static bool request_read(struct application *a, struct request_row *out)
{
    struct query *query =
        db_query(a->store->db,
                 "SELECT op, kind, urgency, kiosk, due_at, " REQUEST_STATUS_COLUMNS
                 " FROM request r WHERE ticket = ?1",
                 "s", a->body.ticket);
    if (!query_next(query)) {
        return false;
    }
    struct request_row row = {.op = query_int(query, 0)};
    str_copy(row.kind, sizeof row.kind, query_text(query, 1));
    str_copy(row.urgency, sizeof row.urgency, query_text(query, 2));
    row.facts.is_known = true;
    row.facts.is_proven = true; /* move_settle_proof has looked at the proof */
    row.facts.by_staff = a->context->by_staff || str_equal(a->op->kiosk, "hub");
    row.facts.has_right = true;
    row.facts.has_note = a->body.note[0] != '\0' || (a->kind == OP_REOPEN && a->op->has_envelope);
    row.facts.rating = a->body.rating;
    str_copy(row.kiosk, sizeof row.kiosk, query_text(query, 3));
    row.due_at = query_int(query, 4);
    struct request_standing standing = {.status = request_status_read(a->store, query, 5)};
    struct request_status *status = &standing.status;
    query_end(query);
    if (!is_hub(a->store) && a->context->by_staff) {
        /* What they did a moment ago counts, though the hub has not heard. */
        request_stands(a->store, a->body.ticket, &standing);
    }
    if (!is_hub(a->store)) { /* Its time of filing may differ from the hub's, which decides. */
        status->is_following = a->kind == OP_WITHDRAW && row.due_at == 0;
    }
    /* Stored calls have rated claims and sensors' notices, and must replay so. */
    if (status->role == REQUEST_ROLE_CLAIM || status->role == REQUEST_ROLE_SENSOR) {
        const struct catalogue *catalogue = store_catalogue_locked(a->store);
        status->is_unrated =
            wording_of(catalogue, catalogue_find_request(catalogue, row.kind))->is_unrated;
    }
    if (plant_is(a->store->env, PLANT_DONE_UNFINISHED) && status->passed == PASSED_ACCEPTED) {
        status->passed = PASSED_FINISHED;
    }
    row.facts.state = request_state_for(status, a->kind);
    row.facts.is_rated = status->is_rated;
    row.is_finished = status->passed == PASSED_FINISHED;
    row.is_closed = status->is_following;
    row.status = *status;
    *out = row;
    return true;
}

/* A reopened request gets its term anew, from the moment it is reopened, by the hours of the desk
 * that has it. */
static instant due_anew(struct application *a, const struct request_row *row)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    const struct request_kind *kind = catalogue_find_request(catalogue, row->kind);
    const struct urgency *urgency = kind != NULL ? request_find_urgency(kind, row->urgency) : NULL;
    const struct station *station = station_of(a, row->kiosk);
    if (urgency == NULL || station == NULL) {
        return a->judged_at + DAY_S; /* its kind is gone from content; a day is a fair promise */
    }
    instant due_at = catalogue_due(catalogue, station, &urgency->term, a->judged_at);
    return wording_of(catalogue, kind)->is_untimed ? 0 : due_at;
}

/* Older kiosks and the command line may name a day off. A request whose term is in working days is
 * then due on the next working day; staff deal with the others on any day. A weekend on which the
 * service comes is no day off. */
static instant move_to_working_day(struct application *a, const struct request_row *row, instant at)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    const struct request_kind *kind = catalogue_find_request(catalogue, row->kind);
    const struct urgency *urgency = kind != NULL ? request_find_urgency(kind, row->urgency) : NULL;
    if (urgency != NULL &&
        (urgency->term.unit != TERM_WORKING_DAYS ||
         (urgency->term.days.weekday_mask != 0 &&
          calendar_is_service_day(&catalogue->calendar, urgency->term.days, day_of_instant(at))))) {
        return at;
    }
    const struct station *station = station_of(a, row->kiosk);
    day_number day = working_time_add_days(catalogue, station, day_of_instant(at), 0);
    return instant_of_day(day, second_of_instant(at));
}

/* At a rarely staffed station, a few staffed days can lie beyond the usual limit. */
static bool is_within_reach(struct application *a, const struct request_row *row, instant until)
{
    enum { STAFFED_DAYS_MAX = 20 };
    if (times_is_in_reach(until, a->judged_at)) {
        return true;
    }
    const struct station *station = station_of(a, row->kiosk);
    const struct term longest = {.unit = TERM_WORKING_DAYS, .n = STAFFED_DAYS_MAX};
    return station != NULL && until <= catalogue_due(store_catalogue_locked(a->store), station,
                                                     &longest, a->judged_at);
}

/* Put off is to a day to come, and not for ever. */
static void settle_delay(struct application *a, const struct request_row *row)
{
    instant until = a->body.number;
    if (until > a->judged_at && is_within_reach(a, row, until)) {
        a->verdict.due_at = move_to_working_day(a, row, until);
    } else {
        bool is_over = until > 0 && until <= a->judged_at;
        verdict_set(a, VERDICT_REFUSED, is_over ? REASON_TOO_LATE : REASON_BAD_BODY);
    }
}

/* Not every desk that a matter goes to is a member's. */
static void settle_transfer(struct application *a)
{
    struct member to;
    enum reason reason = !member_find(a->store, a->body.to, &to) ? REASON_NONE
                         : !to.is_active                         ? REASON_NOT_ALLOWED_NOW
                                         : right_to_receive(a, a->body.ticket, &to);
    if (reason != REASON_NONE) {
        verdict_set(a, VERDICT_REFUSED, reason);
    }
}

static void move_judge(struct application *a)
{
    struct request_row row;
    enum request_state to;
    bool is_known = request_read(a, &row);
    if (move_settle_proof(a, is_known)) {
        return;
    }
    row.facts.has_right = right_holds(a, right_of_move(a->kind), a->body.ticket);
    /* Not for the effect: what earlier releases accepted stands. */
    row.facts.is_joined = a->kind == OP_WITHDRAW && sighting_is_joined(a->store, a->body.ticket);
    a->verdict = request_judge_move(&row.facts, a->kind, a->judged_at, &to);
    a->verdict.judged_at = a->judged_at;
    enum reason objection = caller_find_objection(a, &row.status);
    if (objection == REASON_NO_RIGHT ||
        (objection != REASON_NONE && a->verdict.code == VERDICT_ACCEPTED)) {
        verdict_set(a, VERDICT_REFUSED, objection);
    }
    if (a->verdict.code == VERDICT_ACCEPTED && (a->kind == OP_REOPEN || a->kind == OP_REDO)) {
        a->verdict.due_at = row.is_finished ? row.due_at : due_anew(a, &row);
    }
    if (a->verdict.code == VERDICT_ACCEPTED && a->kind == OP_DELAY) {
        settle_delay(a, &row);
    }
    if (a->verdict.code == VERDICT_ACCEPTED && a->kind == OP_AGREE) {
        agreed_judge(a);
    }
    if (a->verdict.code == VERDICT_ACCEPTED && a->kind == OP_AGREE) {
        follow_up_judge_visit(a, station_of(a, row.kiosk));
    }
    if (a->verdict.code == VERDICT_ACCEPTED && a->kind == OP_FOLLOW_UP) {
        follow_up_judge(a, row.facts.state, station_of(a, row.kiosk));
    }
    if (a->verdict.code == VERDICT_ACCEPTED && a->kind == OP_TRANSFER) {
        settle_transfer(a);
    }
    if (!is_hub(a->store) && a->verdict.code == VERDICT_ACCEPTED) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    }
}

static void set_state(struct application *a, const struct request_row *row, enum request_state to)
{
    bool was_open = !row->is_closed && request_is_open(row->facts.state),
         is_open = request_is_open(to);
    db_run(a->store->db, "UPDATE request SET state = ?2 WHERE op = ?1", "is", row->op,
           request_state_word(to));
    if (was_open && !is_open) {
        db_run(a->store->db,
               "UPDATE request SET closed_at = ?2, agreed_at = 0, agreed_until = 0,"
               " door_word = '', rings = 0, rung_at = 0 WHERE op = ?1",
               "ii", row->op, a->judged_at);
        db_run(a->store->db,
               "UPDATE envelope SET erase_at = ?2 + erase_days * 86400 WHERE op = ?1"
               " AND box IS NOT NULL",
               "ii", row->op, a->judged_at);
    }
    if (is_open && !was_open) {
        db_run(a->store->db,
               "UPDATE request SET closed_at = NULL, rating = NULL, called_back = 0, due_at = ?2"
               " WHERE op = ?1",
               "ii", row->op, a->verdict.due_at);
        db_run(a->store->db, "UPDATE envelope SET erase_at = NULL WHERE op = ?1", "i", row->op);
    }
    if (is_open != was_open) {
        request_attachments_schedule(a->store, a->body.ticket);
    }
}

/* Work that a party has finished counts as done from then on, once somebody confirms it. */
static void close_finished(struct application *a, struct request_row row, enum request_state to)
{
    struct application then = *a;
    then.judged_at = request_passed_find_finish(a->store, a->body.ticket);
    row.facts.state = REQUEST_TAKEN;
    set_state(&then, &row, to);
    if (a->kind == OP_DONE) {
        ticket_event_add(&then, a->body.ticket, op_kind_word(OP_DONE), a->body.note);
    } else {
        request_passed_add_done(a);
    }
}

static void write_move(struct application *a, const struct request_row *row)
{
    if (a->kind == OP_TAKE || a->kind == OP_TRANSFER) {
        db_run(a->store->db, "UPDATE request SET owner = ?2 WHERE op = ?1", "is", row->op,
               a->kind == OP_TAKE ? a->body.by : a->body.to);
    }
    if (a->kind == OP_DELAY) {
        /* Nobody comes when it was agreed any more. */
        db_run(a->store->db,
               "UPDATE request SET due_at = ?2, agreed_at = 0, agreed_until = 0, door_word = ''"
               " WHERE op = ?1",
               "ii", row->op, a->verdict.due_at);
    }
    if (a->kind == OP_AGREE) {
        agreed_write(a, row->op);
    }
    if (a->kind == OP_AGREE && a->verdict.due_at != 0) {
        follow_up_write_contact(a, row->op);
    }
}

static void move_effect(struct application *a)
{
    struct request_row row;
    enum request_state to;
    if (!is_hub(a->store) || !request_read(a, &row)) {
        return;
    }
    row.facts.by_staff = !op_is_of_kiosks(a->store, a->kind); /* looked at when it was judged */
    struct verdict again = request_judge_move(&row.facts, a->kind, a->judged_at, &to);
    if (again.code != VERDICT_ACCEPTED) {
        /* Recorded as accepted although the rule forbids it now: staff must know. */
        staff_add(a, "excess", a->body.ticket, op_kind_word(a->kind));
        return;
    }
    if (request_passed_is_bypassed(a) && request_passed_set_aside(a)) {
        return;
    }
    if (row.is_finished && (a->kind == OP_REOPEN || a->kind == OP_REDO)) {
        request_passed_dispute(a);
        return;
    }
    to = to == REQUEST_DONE && (caller_is_satisfied(a) || finding_is(a->store, a->body.ticket))
             ? REQUEST_CONFIRMED
             : to;
    bool confirms_job = row.is_finished && request_is_completed(to);
    if (confirms_job) {
        close_finished(a, row, to);
    } else {
        set_state(a, &row, to);
    }
    caller_write(a, row.op, &row.status);
    request_passed_follow(a, to);
    sighting_moved(a);
    concern_moved(a, row.op);
    write_move(a, &row);
    if (a->kind == OP_FOLLOW_UP) {
        follow_up_write(a, row.op);
        return;
    }
    if (confirms_job && a->kind == OP_DONE) {
        return;
    }
    /* Whoever said so on the phone has it opened again as with the slip in hand. */
    ticket_event_add(a, a->body.ticket, op_kind_word(a->kind == OP_REDO ? OP_REOPEN : a->kind),
                     a->body.note);
}

static void redo_judge(struct application *a)
{
    (undo_close_is_op(a) ? undo_close_judge : move_judge)(a);
}

static void redo_effect(struct application *a)
{
    (undo_close_is_op(a) ? undo_close_write : move_effect)(a);
}

/* ---- all of somebody's ---- */

static void hand_over_judge(struct application *a)
{
    struct member from, to;
    const struct right_matter own = {.is_own = true};
    char which[TICKET_SIZE] = "";
    bool may = a->context->member == NULL ||
               (right_signer(a, &from) && member_may(from.role, RIGHT_HAND_OVER, &own));
    bool is_there = member_find(a->store, a->body.to, &to) && to.is_active;
    enum reason reason = !may        ? REASON_NO_RIGHT
                         : !is_there ? REASON_NOT_ALLOWED_NOW
                                     : right_to_receive_all(a, a->body.by, &to, which);
    if (reason == REASON_NONE && !owner_may_pass_charges(a->store, a->body.by, &to)) {
        reason = REASON_CARE_NO_STEWARD;
        which[0] = '\0';
    }
    if (reason != REASON_NONE) {
        verdict_set(a, VERDICT_REFUSED, reason);
        str_copy(a->verdict.next, sizeof a->verdict.next, which);
    } else if (is_hub(a->store)) {
        verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
    } else {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    }
}

static void hand_over_effect(struct application *a)
{
    owner_hand_over(a, a->body.by, a->body.to);
}

/* ---- its tickets ---- */

/* Nobody comes to a helper's door, so a claim has no password. */
static void put_visit(struct store *store, const struct hub_keys *keys, const char *ticket,
                      const struct request_status *status, struct buf *out)
{
    struct agreed agreed;
    agreed_read(store, ticket, &agreed);
    agreed_put(&agreed, out);
    if (status->role != REQUEST_ROLE_CLAIM) {
        agreed_put_word(store, keys, &agreed, MSG_TYPED_WORD_TOLD, out);
    }
    /* An outsider who comes without a job is the ticket's party for that visit. */
    if (agreed.at != 0 && agreed.comer[0] != '\0' && status->passed == PASSED_NO) {
        put_text(out, "party", agreed_say_comer(LANG_ZH, agreed.comer));
        put_text(out, "party_en", agreed_say_comer(LANG_EN, agreed.comer));
    }
}

/* `body` is "" once staff have changed the kind, whose own name and fee then count. */
static void put_subject(struct store *store, const char *kind, const char *body, struct buf *out)
{
    struct arena arena = {0};
    json_t *filing = json_loads(body, 0, NULL);
    const struct request_kind *form = retired_find_request(store, kind, &arena);
    struct filing_subject subject = jot_read_subject(store_catalogue_locked(store), form, filing);
    filing_put_subject(&subject, out);
    json_decref(filing);
    arena_fini(&arena);
}

/* `query` is the row of put_request. */
static void put_party(struct query *query, const struct request_status *status, struct buf *out)
{
    if (status->passed != PASSED_NO) {
        char system[CONTENT_ID_SIZE] = "";
        str_copy(system, sizeof system, query_text(query, 3));
        system[passed_measure_system(system)] = '\0';
        put_text(out, "party", status->has_system ? system : query_text(query, 8));
        put_text(out, "party_en", status->has_system ? system : query_text(query, 9));
        put_int(out, "party_comes_at", query_int(query, 10));
    }
}

static bool put_request(struct store *store, const struct hub_keys *keys, const char *ticket,
                        struct buf *out)
{
    struct query *query = db_query(
        store->db,
        "SELECT kind, grid, urgency, owner, filed_at, due_at, closed_at, rating,"
        " party_name, party_name_en, party_comes_at, " MERGED_FOLLOWS_JOB ", " PROMISED_URGENCY
        ", " ORDER_OR_PROMISED_DUE ", " ORDER_OR_PROMISED_CAME_AT ", (SELECT " REQUEST_BODY
        " FROM op o WHERE o.n = r.op AND r.kind = " REQUEST_FIRST_KIND ")"
        ", r.order_due, " REQUEST_LACKS_NUMBER ", " REQUEST_STATUS_COLUMNS
        " FROM request r WHERE ticket = ?1",
        "s", ticket);
    if (!query_next(query)) {
        return false;
    }
    put_subject(store, query_text(query, 0), query_text(query, 15), out);
    put_text(out, "programme", query_text(query, 0));
    put_text(out, "grid", query_text(query, 1));
    /* A work order's deadline replaces what its urgency promises. */
    bool is_ordered = query_int(query, 16) != 0 && query_int(query, 16) == query_int(query, 13);
    put_text(out, "urgency", is_ordered ? "" : query_text(query, 2));
    bool is_discreet = retired_is_discreet(store, true, query_text(query, 0));
    struct request_status status = request_status_read(store, query, 18);
    if (is_discreet) {
        status.passed = PASSED_NO;
        status.has_system = false;
    }
    status.is_claim_over |=
        keys != NULL && apply_find_veto(store, OP_REOPEN, ticket) == REASON_POSTING_CLAIM_OVER;
    request_status_put(&status, out);
    put_int(out, "created_at", query_int(query, 4));
    instant due_at = agreed_due(store, ticket, query_int(query, 5));
    put_int(out, "due_at", due_at);
    if (query_int(query, 13) != due_at) {
        put_int(out, "first_due_at", query_int(query, 13));
    }
    if (!is_discreet && !is_ordered && query_text(query, 12)[0] != '\0') {
        put_text(out, "promised", query_text(query, 12));
    }
    bool lacks_number =
        is_hub(store) ? query_int(query, 17) != 0 : no_number_is_noted(store, ticket);
    buf_puts(out, lacks_number ? ",\"lacks_number\":1" : "");
    put_int(out, "closed_at", query_int(query, 6));
    if (query_int(query, 14) != 0) {
        put_int(out, "came_at", query_int(query, 14));
    }
    /* It is only her own, so that kiosks of every release let her replace a noted one. */
    put_int(out, "rating", status.is_rated ? query_int(query, 7) : 0);
    put_text(out, "owner", query_text(query, 3));
    put_party(query, &status, out);
    if (!is_discreet) {
        buf_puts(out, query_int(query, 11) != 0 ? ",\"follows_job\":1" : "");
        put_visit(store, keys, ticket, &status, out);
    }
    query_end(query);
    if (keys != NULL && request_is_open(status.state)) {
        additions_put_terms(store, keys, ticket, is_discreet, out);
    }
    return true;
}

/* What staff read at the terminal itself goes with the request. */
static void forget_copy(struct store *store, const char *ticket)
{
    db_run(store->db,
           "DELETE FROM desk_copy WHERE op IN (SELECT op FROM request r WHERE ticket = ?1"
           " AND NOT (" REQUEST_IS_AWAITED "))",
           "s", ticket);
}

/* Staff may have changed them (features/duplicates/reclassify.h). */
static void merge_kind_and_urgency(struct store *store, const char *ticket,
                                   const struct json_t *body)
{
    db_run(store->db,
           "UPDATE request AS r SET first_kind = CASE WHEN kind = ?2 THEN first_kind"
           " ELSE " REQUEST_FIRST_KIND " END, kind = ?2, urgency = ?3"
           " WHERE ticket = ?1 AND ?2 <> '' AND (kind <> ?2 OR urgency <> ?3)",
           "sss", ticket, row_text(body, "programme"), row_text(body, "urgency"));
}

static void merge_request(struct store *store, const char *ticket, const struct json_t *body)
{
    int64_t noted = row_int(body, "noted_rating");
    bool is_passed = row_text(body, "passed")[0] != '\0';
    if (request_state_parse(row_text(body, "state")) >= 0) {
        db_run(store->db,
               "UPDATE request SET state = ?2, due_at = ?3, closed_at = nullif(?4, 0),"
               " rating = nullif(?5, 0), owner = ?6, passed = ?7, party_name = ?8,"
               " party_name_en = ?9, party_comes_at = ?10, is_referred = ?11,"
               " merged_into = ?12, is_confirmation_noted = ?13, is_rating_noted = ?14"
               " WHERE ticket = ?1",
               "ssiiissssiisii", ticket, row_text(body, "state"), row_int(body, "due_at"),
               row_int(body, "closed_at"), noted != 0 ? noted : row_int(body, "rating"),
               row_text(body, "owner"), row_text(body, "passed"),
               is_passed ? row_text(body, "party") : "",
               is_passed ? row_text(body, "party_en") : "", row_int(body, "party_comes_at"),
               row_int(body, "is_referred"), row_int(body, "follows_job") != 0 ? ticket : "",
               row_int(body, "is_confirmation_noted"), (int64_t)(noted != 0));
        db_run(
            store->db,
            "INSERT INTO request_promise(op, kiosk, due_at) SELECT op, kiosk, CAST(?2 AS BIGINT)"
            " FROM request WHERE ticket = ?1 ON CONFLICT(op) DO UPDATE SET due_at = excluded.due_at",
            "si", ticket,
            row_int(body,
                    json_object_get(body, "first_due_at") != NULL ? "first_due_at" : "due_at"));
        merge_kind_and_urgency(store, ticket, body);
        /* The hub has set its clock back, and the request with it (redate.c). */
        db_run(store->db,
               "UPDATE request SET filed_at = ?2 WHERE ticket = ?1 AND filed_at - 86400 > ?2"
               " AND ?2 > 0",
               "si", ticket, row_int(body, "created_at"));
        db_run(store->db, "UPDATE request SET grid = ?2 WHERE ticket = ?1 AND ?2 NOT IN('', grid)",
               "ss", ticket, row_text(body, "grid"));
        db_run(store->db, "UPDATE request SET role = ?2 WHERE ticket = ?1 AND ?2 NOT IN('', role)",
               "ss", ticket, row_text(body, "role"));
        agreed_merge(store, ticket, body);
        no_number_note(store, ticket, row_int(body, "lacks_number") != 0);
        forget_copy(store, ticket);
    }
}

static void reset_request(struct store *store, int64_t op)
{
    db_run(store->db, "DELETE FROM request_promise WHERE op = ?1", "i", op);
    db_run(store->db,
           "UPDATE request SET state = 'provisional', closed_at = NULL, rating = NULL,"
           " agreed_at = 0, agreed_until = 0, door_word = '', passed = '', is_referred = 0,"
           " party_name = '', party_name_en = '', party_comes_at = 0, merged_into = ''"
           " WHERE op = ?1",
           "i", op);
}

static void follow_verdict(struct store *store, int64_t op, const struct verdict *verdict)
{
    bool is_refused = verdict->code == VERDICT_REFUSED || verdict->code == VERDICT_PARKED;
    if (is_refused) {
        db_run(store->db,
               "UPDATE request SET state = 'refused', closed_at = ?2 WHERE op = ?1"
               " AND state = 'provisional'",
               "ii", op, verdict->judged_at);
    } else {
        db_run(store->db,
               "UPDATE request SET state = ?2, due_at = ?3 WHERE op = ?1 AND state = 'provisional'",
               "isi", op, verdict->code == VERDICT_ACCEPTED ? "filed" : "provisional",
               verdict->due_at);
    }
}

static void forget_requests(struct store *store, instant before)
{
    db_run(store->db, "DELETE FROM desk_copy WHERE op IN " OLD_OPS, "i", before);
    db_run(store->db, "DELETE FROM request WHERE closed_at < ?1 AND op IN " OLD_OPS, "i", before);
    db_run(store->db, "DELETE FROM request_promise WHERE op NOT IN (SELECT op FROM request)", "");
    no_number_forget(store);
    db_run(store->db,
           "DELETE FROM ticket WHERE kind = 'request' AND op IN " OLD_OPS
           " AND op NOT IN (SELECT op FROM request)",
           "i", before);
}

static bool request_is_over(struct store *store, const char *number, instant before)
{
    return db_int(store->db, 0, "SELECT 1 FROM request WHERE ticket = ?1 AND closed_at < ?2", "si",
                  number, before) != 0;
}

/* ---- the mechanism ---- */

static const struct op_row ops[] = {
    {OP_FILE, BY_KIOSK, "ticket request urgency", file_judge, file_effect},
    {OP_WITHDRAW, BY_KIOSK, "ticket", move_judge, move_effect},
    {OP_CONFIRM, BY_KIOSK, "ticket", move_judge, move_effect},
    {OP_REOPEN, BY_KIOSK, "ticket", move_judge, move_effect},
    {OP_RATE, BY_KIOSK, "ticket rating", move_judge, move_effect},
    {OP_TAKE, BY_STAFF, "ticket by", move_judge, move_effect},
    {OP_WORK, BY_STAFF, "ticket by", move_judge, move_effect},
    {OP_DONE, BY_STAFF, "ticket by", move_judge, move_effect},
    {OP_REFUSE, BY_STAFF, "ticket by", move_judge, move_effect},
    {OP_TRANSFER, BY_STAFF, "ticket by", move_judge, move_effect},
    {OP_DELAY, BY_STAFF, "ticket by number", move_judge, move_effect},
    {OP_AGREE, BY_STAFF, "ticket by number", move_judge, move_effect},
    {OP_FOLLOW_UP, BY_STAFF, "ticket by", move_judge, move_effect},
    {OP_REDO, BY_STAFF, "ticket by", redo_judge, redo_effect},
    {OP_HAND_OVER, BY_STAFF, "by to", hand_over_judge, hand_over_effect},
    {0},
};
static const struct derived_row derived[] = {
    {"request", "op, ticket, kiosk, kind, grid, urgency, state, filed_at, due_at, closed_at,"
                " rating, owner, agreed_at, agreed_until, door_word, rings, rung_at, called_back,"
                " passed, party_name, party_name_en, party_comes_at, is_referred,"
                " merged_into, first_kind, corrected_body, is_confirmation_noted, is_rating_noted,"
                " role, order_source, order_number, order_due, comer, word_told_op"},
    {0},
};
static const struct ticket_row ticket = {
    "request", put_request, merge_request, reset_request, forget_requests, request_is_over,
};
const struct mechanism mechanism_request = {
    .ops = ops, .derived = derived, .ticket = &ticket, .follow = follow_verdict};
