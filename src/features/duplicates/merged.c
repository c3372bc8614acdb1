#include "features/duplicates/merged.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/domain/request.h"
#include "core/domain/request_sql.h"
#include "core/domain/rules_version.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/phrase.h"
#include "core/i18n/text.h"
#include "core/staff/complaint.h"
#include "core/staff/right.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "core/store/records/counted_changes.h"
#include "core/store/records/retired.h"
#include "features/duplicates/ties.h"
#include "features/escalation/ladder.h"
#include "features/escalation/news.h"
#include "features/escalation/reach.h"
#include "features/escalation/watch.h"
#include "features/jobs/job.h"
#include "features/requests/attachments.h"
#include "features/requests/finding.h"
#include "features/requests/follow_up.h"
#include "features/requests/passed.h"
#include "features/requests/work_order.h"
#include "features/riders/sighting.h"
#include "lib/db/columns.h"

/* ---- reading a group ---- */

/* One request of a merged group. It is a copy of the row, because the callers change the rows while
 * they go through them. */
struct slip {
    int64_t op;
    const char *ticket, *owner;
    const char *event, *note; /* the event and note that the current op gave this request, or "" */
    enum request_state state;
    instant due_at;
    const struct slip *next;
};

#define SLIP_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(SLIP_COLUMN_OP, "r.op")                                                                  \
    NEXT(SLIP_COLUMN_TICKET, "r.ticket")                                                           \
    NEXT(SLIP_COLUMN_OWNER, "r.owner")                                                             \
    NEXT(SLIP_COLUMN_EVENT, "v.kind")                                                              \
    NEXT(SLIP_COLUMN_NOTE, "v.note")                                                               \
    NEXT(SLIP_COLUMN_STATE, "r.state")                                                             \
    NEXT(SLIP_COLUMN_DUE_AT, "r.due_at")
enum { COLUMNS_NUMBERED(SLIP_COLUMNS) };
#define SELECT_SLIPS "SELECT " COLUMNS_SQL(SLIP_COLUMNS)

#define SLIPS                                                                                      \
    SELECT_SLIPS " FROM request r"                                                                 \
                 " LEFT JOIN ticket_event v ON v.ticket = r.ticket AND v.turn = ?1 WHERE "

/* Copies the query's rows into a linked list, in reverse order. */
static const struct slip *copy_slips(struct query *row, struct arena *arena)
{
    const struct slip *first = nullptr;
    while (query_next(row)) {
        struct slip *slip = arena_alloc(arena, sizeof *slip);
        *slip = (struct slip){.op = query_int(row, SLIP_COLUMN_OP),
                              .ticket = arena_strdup(arena, query_text(row, SLIP_COLUMN_TICKET)),
                              .owner = arena_strdup(arena, query_text(row, SLIP_COLUMN_OWNER)),
                              .event = arena_strdup(arena, query_text(row, SLIP_COLUMN_EVENT)),
                              .note = arena_strdup(arena, query_text(row, SLIP_COLUMN_NOTE)),
                              .state = request_state_of(query_text(row, SLIP_COLUMN_STATE)),
                              .due_at = query_int(row, SLIP_COLUMN_DUE_AT),
                              .next = first};
        first = slip;
    }
    return first;
}

/* Returns the merged group that the ticket belongs to, oldest request first, without withdrawn
 * requests. */
static const struct slip *read_group(struct application *a, const char *ticket, struct arena *arena)
{
    struct query *row = db_query(
        a->store->db, "SELECT " MERGED_LEAD " FROM request r WHERE ticket = ?1", "s", ticket);
    const char *lead = arena_strdup(arena, query_next(row) ? query_text(row, 0) : "");
    query_end(row);
    return copy_slips(
        db_query(a->store->db,
                 SLIPS MERGED_GROUP("?2") " AND r.state <> 'withdrawn' ORDER BY r.op DESC", "is",
                 a->turn, lead),
        arena);
}

static void tell(struct application *a, const char *ticket, const char *kind, const char *note)
{
    ticket_event_add(a, ticket, kind, note);
    sighting_mark_boards(a->store, ticket);
}

void merged_tell_group(struct application *a, const char *lead, const char *kind, const char *note)
{
    SCOPED_ARENA arena = {};
    for (const struct slip *slip = read_group(a, lead, &arena); slip != nullptr;
         slip = slip->next) {
        tell(a, slip->ticket, kind, note);
    }
}

struct query *merged_list_moved(struct application *a)
{
    return db_query(a->store->db,
                    "SELECT v.ticket, v.kind FROM ticket_event v CROSS JOIN request r"
                    " ON r.ticket = v.ticket WHERE v.turn = ?1 AND v.ticket <> ?2"
                    " AND " MERGED_IS_IN_GROUP " ORDER BY v.ticket",
                    "is", a->turn, a->body.ticket);
}

/* ---- keeping a group's requests in the same state ---- */

/* SQL for the new value of `passed` (the progress of an outside party's work) when merged request r
 * copies the state of request s. Only the lead request's resident is asked whether that work is
 * done, so the other requests never get 'finished'. */
#define PASSED_OF_S                                                                                \
    "CASE WHEN " REQUEST_IS_COUNTED                                                                \
    " THEN r.passed WHEN s.passed = 'finished' THEN 'accepted' ELSE s.passed END"

/* Copies the state, owner, due time and outside party of one request to another, and returns
 * whether anything changed. `closed_at` is raised to the filing time, because a party may have
 * finished before the duplicate was filed. */
static bool copy_course(struct store *store, int64_t from, int64_t to, enum request_state state)
{
    db_run(store->db,
           "UPDATE request AS r SET state = ?3, owner = s.owner, due_at = s.due_at,"
           " closed_at = CASE WHEN s.closed_at < r.filed_at THEN r.filed_at ELSE s.closed_at END,"
           " is_referred = s.is_referred, passed = " PASSED_OF_S ","
           " party_name = s.party_name, party_name_en = s.party_name_en,"
           " party_comes_at = s.party_comes_at FROM request s WHERE s.op = ?1 AND r.op = ?2"
           " AND (r.state <> ?3 OR r.owner <> s.owner OR r.due_at <> s.due_at"
           " OR r.passed <> " PASSED_OF_S " OR r.party_name <> s.party_name"
           " OR r.party_comes_at <> s.party_comes_at)",
           "iis", from, to, request_state_word(state));
    return db_changes(store->db) > 0;
}

/* Resets a request's appointment and rating when it closes or reopens, and reschedules the erasure
 * of its personal data. Each envelope has its own retention period in days. */
static void close_or_reopen(struct store *store, const struct slip *slip)
{
    db_run(store->db,
           "UPDATE request SET agreed_at = 0, agreed_until = 0, door_word = '', rings = 0,"
           " rung_at = 0, rating = NULL, called_back = 0 WHERE op = ?1",
           "i", slip->op);
    db_run(store->db,
           "UPDATE envelope SET erase_at = (SELECT closed_at FROM request WHERE op = ?1)"
           " + erase_days * 86400 WHERE op = ?1 AND box IS NOT NULL",
           "i", slip->op);
    request_attachments_schedule(store, slip->ticket);
}

/* Returns the kind of event to add to the merged request `other` after the current op has changed
 * the request `moved` without closing it, or "" for none. */
static const char *find_shared_event(const struct slip *moved, const struct slip *other)
{
    static const char *const shared[] = {
        "take",      "work",           "transfer",         "delay",
        "hand_over", JOB_EVENT_PASSED, JOB_EVENT_ACCEPTED, JOB_EVENT_BACK};
    for (size_t i = 0; i < sizeof shared / sizeof shared[0]; i++) {
        if (str_equal(moved->event, shared[i])) {
            return shared[i];
        }
    }
    return moved->due_at > other->due_at ? op_kind_word(OP_DELAY) : "";
}

/* Adds an event that names the outside party to another request of the merged group. Some ops
 * change who does the work without an event that can be copied, and API clients learn of a change
 * only through an event. */
static void tell_party(struct application *a, const struct slip *other)
{
    SCOPED_ARENA arena = {};
    struct query *row =
        db_query(a->store->db, "SELECT party_name FROM request WHERE op = ?1", "i", other->op);
    const char *name = arena_strdup(&arena, query_next(row) ? query_text(row, 0) : "");
    query_end(row);
    tell(a, other->ticket, a->kind == OP_JOB_FINISH ? JOB_EVENT_ACCEPTED : JOB_EVENT_PASSED, name);
}

/* Returns whether the note of the request's new event is free text rather than a preset phrase. A
 * database rebuild goes by what the hub recorded at the time, because earlier releases treated the
 * text of any message as a preset. */
static bool is_typed(struct application *a, const struct slip *moved)
{
    return typed_is_event_note(a->store, moved->event, moved->note) &&
           (!a->store->is_rebuilding || !str_equal(moved->note, a->body.note) ||
            typed_find_row(a->store, (int)a->kind) == nullptr ||
            db_int(a->store->db, 0, "SELECT has_text FROM typed_text WHERE op = ?1", "i", a->n) !=
                0);
}

/* Returns the note for the group's other requests. Typed notes and the reasons for refusing or
 * reopening are about one resident, so the others get a general sentence unless staff addressed the
 * note to all. */
static const char *choose_note(struct application *a, const struct slip *moved, const char *event)
{
    bool is_same = str_equal(event, moved->event);
    const char *ready = is_same && !is_typed(a, moved) ? moved->note : "";
    if (!a->verdict.concerns_others || !is_same) {
        return ready;
    }
    /* Only one resident agreed to the new time, so the others must not get a note that says they
     * did. */
    if (a->kind == OP_DELAY) {
        return phrase_is(ready, MSG_STAFF_WORDS_DELAY_1) ? "" : ready;
    }
    if (row_int(a->body.json, MERGED_FOR_GROUP) == 1 && a->kind != OP_REOPEN) {
        return moved->note;
    }
    bool is_referral = row_int(a->body.json, "referred") == 1;
    if (a->kind == OP_REOPEN) {
        return phrase_get(LANG_ZH, MSG_REGROUP_TOLD_REOPENED);
    }
    if (a->kind == OP_REFUSE) {
        return phrase_get(LANG_ZH,
                          is_referral ? MSG_REGROUP_TOLD_REFERRED : MSG_REGROUP_TOLD_REFUSED);
    }
    return ready;
}

static void follow(struct application *a, const struct slip *moved, const struct slip *other)
{
    bool is_open = request_is_open(moved->state), was_open = request_is_open(other->state);
    enum request_state state = request_is_completed(moved->state) ? REQUEST_DONE : moved->state;
    if (!is_open && !was_open) {
        return;
    }
    const char *event;
    if (is_open && was_open) {
        event = find_shared_event(moved, other);
    } else if (is_open) {
        event = op_kind_word(OP_REOPEN);
    } else {
        event = op_kind_word(state == REQUEST_DONE ? OP_DONE : OP_REFUSE);
    }
    /* A finding (a request that staff filed on their own initiative) has no resident who could
     * confirm the work, so it counts as confirmed as soon as it is done. */
    if (state == REQUEST_DONE && finding_is(a->store, other->ticket)) {
        state = REQUEST_CONFIRMED;
    }
    bool is_changed = copy_course(a->store, moved->op, other->op, state);
    if (is_open != was_open) {
        close_or_reopen(a->store, other);
    }
    if (is_open && !was_open) {
        db_run(
            a->store->db,
            "UPDATE job SET reopened_at = ?2 WHERE ticket = ?1 AND state = 'confirmed' AND reopened_at = 0",
            "si", other->ticket, a->judged_at);
    }
    if (event[0] != '\0') {
        tell(a, other->ticket, event, choose_note(a, moved, event));
    } else if (is_changed && (a->kind == OP_JOB_PASS || a->kind == OP_JOB_FINISH ||
                              a->kind == OP_REOPEN || a->kind == OP_REDO)) {
        tell_party(a, other);
    } else if (is_changed || a->kind == OP_JOB_RECALL) {
        feed_mark_ticket(a->store, other->ticket);
    }
}

static void regroup(struct store *store, const char *old_lead, const char *lead)
{
    db_run(store->db,
           "UPDATE request AS r SET merged_into = CASE ticket WHEN ?2 THEN '' ELSE ?2 END"
           " WHERE " MERGED_GROUP("?1"),
           "ss", old_lead, lead);
}

/* Makes the next request the group's lead after the lead was withdrawn. An outside party's job
 * ends, because it was given with the text and consent of the resident who withdrew. */
static void pass_lead_on(struct application *a, const struct slip *left, const struct slip *others)
{
    if (others == nullptr ||
        db_int(a->store->db, 0, "SELECT 1 FROM request r WHERE op = ?1 AND " REQUEST_IS_COUNTED,
               "i", left->op) == 0) {
        return;
    }
    regroup(a->store, left->ticket, others->ticket);
    db_run(a->store->db,
           "UPDATE request AS r SET passed = '', party_name = '', party_name_en = '',"
           " party_comes_at = 0 WHERE " MERGED_GROUP("?1"),
           "s", others->ticket);
    /* Nobody works on the group now, so staff must take it again. */
    if (a->verdict.concerns_others) {
        db_run(a->store->db,
               "UPDATE request AS r SET state = 'filed' WHERE " MERGED_GROUP(
                   "?1") " AND " REQUEST_IS_IN_HAND,
               "s", others->ticket);
    }
    merged_tell_group(a, others->ticket, MERGED_EVENT_CARRIED_ON, "");
}

static bool has_any_group(struct store *store)
{
    return db_int(store->db, 0, "SELECT 1 FROM request WHERE merged_into <> '' LIMIT 1", "") != 0;
}

/* Returns whether the op may change the state, owner or due time of a request, whether or not the
 * op names that request. */
static bool may_move(const struct application *a)
{
    return a->body.ticket[0] != '\0'
               ? !op_makes_ticket(a->kind) && a->kind != OP_MERGE && a->kind != OP_RECLASSIFY &&
                     a->kind != OP_ADD_WORDS && a->kind != OP_CONTACT
               : a->kind == OP_MEMBER || a->kind == OP_MEMBER_END || a->kind == OP_HAND_OVER ||
                     a->kind == OP_RELEASE;
}

/* If the op files a work order that was already filed, merges the new request into the first one.
 * Both can have been accepted, before a restore or at a kiosk. The second keeps its receipt and
 * takes on the state of the first, whatever that is. */
static void absorb_repeated_order(struct application *a)
{
    SCOPED_ARENA arena = {};
    struct request_ties first;
    char ticket[TICKET_SIZE];
    if (!work_order_find_repeated(a, ticket) || !request_ties_read(a->store, ticket, &first)) {
        return;
    }
    const struct slip *lead = copy_slips(
        db_query(a->store->db, SLIPS "r.ticket = ?2", "is", a->turn, first.lead), &arena);
    regroup(a->store, a->body.ticket, first.lead);
    (void)copy_course(a->store, lead->op, a->n,
                      request_is_completed(lead->state) ? REQUEST_DONE : lead->state);
    if (!first.is_open) {
        a->stays_open = false;
        close_or_reopen(a->store, &(struct slip){.op = a->n, .ticket = a->body.ticket});
    }
    tell(a, a->body.ticket, op_kind_word(OP_MERGE), "");
}

static void attend(struct application *a)
{
    if (a->kind == OP_FILE) {
        absorb_repeated_order(a);
    }
    if (a->kind == OP_REPLY && row_int(a->body.json, MERGED_FOR_GROUP) == 1) {
        merged_tell_group(a, a->body.ticket, op_kind_word(OP_REPLY), a->body.note);
        return;
    }
    if (!may_move(a) || !has_any_group(a->store)) {
        return;
    }
    SCOPED_ARENA arena = {};
    const struct slip *moved = copy_slips(
        db_query(a->store->db,
                 SLIPS "r.ticket IN (SELECT ticket FROM ticket_event WHERE turn = ?1"
                       " UNION ALL SELECT CAST(?2 AS TEXT)) AND " MERGED_IS_IN_GROUP
                       " AND (v.kind IS NOT NULL OR " REQUEST_IS_COUNTED ") ORDER BY r.op",
                 "is", a->turn, a->body.ticket),
        &arena);
    for (; moved != nullptr; moved = moved->next) {
        const struct slip *group = read_group(a, moved->ticket, &arena);
        if (moved->state == REQUEST_WITHDRAWN) {
            /* The withdrawn request had copied its lead's outside party, so recompute that. */
            request_passed_update(a->store, moved->ticket);
            pass_lead_on(a, moved, group);
            continue;
        }
        for (const struct slip *other = group; other != nullptr; other = other->next) {
            if (other->op != moved->op) {
                follow(a, moved, other);
            }
        }
    }
}

bool merged_has_lost_job(struct store *store, const char *ticket)
{
    return db_int(
               store->db, 0,
               "SELECT 1 FROM request r JOIN ticket_event v ON v.ticket = r.ticket AND v.kind = ?2"
               " CROSS JOIN job j ON j.op = (SELECT max(l.op) FROM job l WHERE l.ticket IN (" REQUEST_GROUP_TICKETS
               "))"
               " JOIN job_step s ON s.job = j.op AND s.kind = 'withdraw'"
               " WHERE r.ticket = ?1 AND " REQUEST_IS_OPEN
               " AND NOT EXISTS (SELECT 1 FROM ticket_event w"
               " WHERE w.ticket = ?1 AND w.turn > v.turn AND w.kind IN('work', 'agree', 'delay', 'reopen')) LIMIT 1",
               "ss", ticket, MERGED_EVENT_CARRIED_ON) != 0;
}

/* Checks ops on merged requests. Work passed to an outside party is tied to the lead request, so an
 * op on one of its duplicates would bypass that party's job. */
static void vet(struct application *a)
{
    struct request_ties ties;
    bool ends_job = is_hub(a->store) && request_passed_is_bypassed(a);
    bool needs_lead = a->kind == OP_JOB_PASS || a->kind == OP_NEED_ORDER;
    bool has_words =
        a->kind == OP_DONE || a->kind == OP_REFUSE || a->kind == OP_REOPEN || a->kind == OP_DELAY;
    if (!is_hub(a->store) || !(ends_job || needs_lead || has_words || a->kind == OP_WITHDRAW) ||
        !has_any_group(a->store) || !request_ties_read(a->store, a->body.ticket, &ties) ||
        !ties.is_merged) {
        return;
    }
    bool is_lead = str_equal(ties.lead, a->body.ticket);
    bool drops_job = a->kind == OP_WITHDRAW && is_lead && ties.has_job;
    a->verdict.concerns_others = a->verdict.concerns_others || has_words || drops_job;
    if (!is_lead && (needs_lead || ends_job)) {
        verdict_set(a, VERDICT_REFUSED, needs_lead ? REASON_NOT_ALLOWED_NOW : REASON_WITH_OUTSIDER);
    }
}

/* Tells the escalation ladder and the notifications about the other merged requests that the op
 * changed. By themselves they learn only of the ticket that an op names. */
static void heard(struct application *a)
{
    bool is_regrouping = a->kind == OP_MERGE || a->kind == OP_RECLASSIFY;
    if (a->body.ticket[0] == '\0' ||
        (!is_regrouping && (!may_move(a) || !has_any_group(a->store))) ||
        !watch_has_channels(a->store)) {
        return;
    }
    instant now = a->store->env->wall(a->store->env->ctx);
    /* The new kind may make the request urgent, so check its escalation again. */
    if (a->kind == OP_RECLASSIFY) {
        ladder_wake(a->store, REACH_REQUEST, a->body.ticket);
    }
    for (struct query *row = merged_list_moved(a); query_next(row);) {
        const char *ticket = query_text(row, 0), *event = query_text(row, 1);
        int kind = op_kind_parse(event);
        ladder_wake(a->store, REACH_REQUEST, ticket);
        if (kind == OP_DONE || kind == OP_REFUSE) {
            news_add_outcome(a->store,
                             request_state_word(kind == OP_DONE ? REQUEST_DONE : REQUEST_REFUSED),
                             ticket, a->turn, a->judged_at, now);
        } else if (kind == OP_REOPEN || kind == OP_TRANSFER ||
                   str_equal(event, MERGED_EVENT_CARRIED_ON)) {
            news_add_request(a->store, NEWS_PASSED, ticket, a->turn, a->judged_at, now);
        }
    }
}

/* ---- the op ---- */

static enum reason find_own_objection(struct store *store, const char *ticket,
                                      struct request_ties *ties)
{
    SCOPED_ARENA arena = {};
    const struct catalogue *catalogue = store_catalogue_locked(store);
    if (!request_ties_read(store, ticket, ties)) {
        return REASON_UNKNOWN_TICKET;
    }
    const struct request_kind *kind = retired_find_request(store, ties->kind, &arena);
    enum reason reason = REASON_NONE;
    if (!ties->is_open || !str_equal(ties->lead, ticket)) {
        reason = REASON_NOT_ALLOWED_NOW;
    } else if (kind == nullptr || request_is_discreet(catalogue, kind) ||
               complaint_is_about_staff(store, ticket)) {
        reason = REASON_NOT_ALIKE;
    } else if (ties->is_on_board || request_kind_has_own_course(catalogue, kind, ties->station)) {
        reason = REASON_OWN_COURSE;
    }
    return reason;
}

static int measure_urgency(const struct urgency *urgency)
{
    if (urgency->is_danger) {
        return INT32_MAX;
    }
    if (urgency->term.unit == TERM_MINUTES) {
        return INT32_MAX - urgency->term.n;
    }
    if (urgency->term.unit == TERM_HOURS) {
        return INT32_MAX - 60 * urgency->term.n;
    }
    return 0;
}

/* Returns a rank by which urgencies of different kinds can be compared. Merged requests of two
 * kinds each keep their urgency, and lists show only the lead's. */
static int rank_urgency(struct store *store, const struct request_ties *ties)
{
    SCOPED_ARENA arena = {};
    const struct urgency *urgency =
        request_find_urgency(retired_find_request(store, ties->kind, &arena), ties->urgency);
    return urgency != nullptr ? measure_urgency(urgency) : 0;
}

enum reason merged_find_objection(struct store *store, const char *ticket, const char *into,
                                  instant now)
{
    struct request_ties own, other;
    enum reason reason = find_own_objection(store, ticket, &own);
    if (reason != REASON_NONE) {
        return reason;
    }
    if (own.is_with_others) {
        return REASON_WITH_OUTSIDER;
    }
    if (own.agreed_until > now) {
        return REASON_VISIT_AGREED;
    }
    if (into == nullptr) {
        return REASON_NONE;
    }
    reason = find_own_objection(store, into, &other);
    if (reason != REASON_NONE) {
        return reason;
    }
    bool is_alike = own.op != other.op && str_equal(own.station, other.station) &&
                    (str_equal(own.kind, other.kind) ||
                     rank_urgency(store, &own) <= rank_urgency(store, &other));
    return is_alike ? REASON_NONE : REASON_NOT_ALIKE;
}

static enum reason decide_at_hub(struct application *a)
{
    const char *into = row_text(a->body.json, "into");
    if (!ticket_is_known(a->store, a->body.ticket) || !ticket_is_known(a->store, into)) {
        return REASON_UNKNOWN_TICKET;
    }
    if (!right_holds(a, RIGHT_PASS, a->body.ticket) || !right_holds(a, RIGHT_PASS, into)) {
        return REASON_NO_RIGHT;
    }
    return a->body.note[0] != '\0'
               ? REASON_BAD_BODY
               : merged_find_objection(a->store, a->body.ticket, into, a->judged_at);
}

static void decide(struct application *a)
{
    verdict_set_by_hub(a, is_hub(a->store) ? decide_at_hub(a) : REASON_NONE);
    a->verdict.rules = is_hub(a->store) ? RULES_LATEST : RULES_UNRECORDED;
}

/* Chooses the urgency for a merged group. A request kind lists its urgencies from the highest to
 * the lowest. */
static const char *pick_urgency(struct store *store, const struct request_ties *lead,
                                const struct request_ties *duplicate)
{
    SCOPED_ARENA arena = {};
    const struct request_kind *kind = retired_find_request(store, lead->kind, &arena);
    const struct urgency *own =
        kind != nullptr ? request_find_urgency(kind, lead->urgency) : nullptr;
    const struct urgency *other =
        kind != nullptr ? request_find_urgency(kind, duplicate->urgency) : nullptr;
    bool is_higher =
        own != nullptr && other != nullptr ? other < own : duplicate->due_at < lead->due_at;
    return is_higher && str_equal(lead->kind, duplicate->kind) ? duplicate->urgency : lead->urgency;
}

/* On a merge, lets staff's contact with the resident of `reached` count for `waiting` too, so that
 * nobody has to phone that resident by the due time. The time limit of `waiting` counts as met only
 * if the contact came before it. */
static void share_contact(struct application *a, const struct request_ties *reached,
                          struct request_ties *waiting)
{
    if (!follow_up_is_contacted(a->store, reached->lead) ||
        !follow_up_awaits_contact(a->store, waiting->lead) || waiting->due_at >= reached->due_at) {
        return;
    }
    instant at =
        db_int(a->store->db, a->judged_at,
               "SELECT min(at) FROM ticket_event WHERE ticket IN (" REQUEST_GROUP_TICKETS ")"
               " AND kind IN('contacted', 'agree')",
               "s", reached->lead);
    counted_changes_mark_request(a->store, waiting->lead);
    db_run(
        a->store->db,
        "UPDATE request_promise SET due_at = (SELECT p.due_at FROM request_promise p WHERE p.op = ?2)"
        " WHERE due_at >= ?3 AND op IN (SELECT r.op FROM request r WHERE " MERGED_GROUP("?1") ")",
        "sii", waiting->lead, reached->op, at);
    waiting->due_at = reached->due_at;
}

/* Makes the statistics judge the merged group by its earliest due time, so that merging cannot turn
 * a late request into one that is on time. */
static void keep_earliest_promise(struct application *a, const struct slip *group, const char *lead)
{
    for (const struct slip *slip = group; slip != nullptr; slip = slip->next) {
        counted_changes_mark_request(a->store, slip->ticket);
    }
    instant first =
        db_int(a->store->db, 0,
               "SELECT min(p.due_at) FROM request r JOIN request_promise p ON p.op = r.op"
               " WHERE " MERGED_GROUP("?1") " AND p.due_at > 0",
               "s", lead);
    db_run(a->store->db,
           "UPDATE request_promise SET due_at = ?2"
           " WHERE op IN (SELECT r.op FROM request r WHERE " MERGED_GROUP("?1") ")",
           "si", lead, first);
}

static void apply(struct application *a)
{
    SCOPED_ARENA arena = {};
    struct request_ties lead, duplicate;
    const char *into = row_text(a->body.json, "into");
    if (!is_hub(a->store) || !request_ties_read(a->store, into, &lead) ||
        !request_ties_read(a->store, a->body.ticket, &duplicate) || !lead.is_open ||
        !duplicate.is_open) {
        return;
    }
    bool has_own_job = duplicate.has_job && str_equal(duplicate.lead, a->body.ticket);
    if ((has_own_job || !str_equal(lead.lead, into)) && request_passed_set_aside(a)) {
        return;
    }
    if (a->verdict.rules >= RULES_KEPT_PROMISES) {
        share_contact(a, &lead, &duplicate);
        share_contact(a, &duplicate, &lead);
    }
    bool is_sooner = duplicate.due_at != 0 && (lead.due_at == 0 || duplicate.due_at < lead.due_at);
    regroup(a->store, a->body.ticket, into);
    /* If the lead has no owner, the staff member who has begun on the duplicate takes over the
     * lead. */
    db_run(a->store->db,
           "UPDATE request AS r SET owner = s.owner, state = s.state FROM request s"
           " WHERE r.op = ?1 AND s.op = ?2 AND r.owner = '' AND s.owner <> ''",
           "ii", lead.op, duplicate.op);
    db_run(a->store->db,
           "UPDATE request AS r SET urgency = CASE kind WHEN ?4 THEN ?2 ELSE urgency END,"
           " due_at = ?3 WHERE " MERGED_GROUP("?1") " AND " REQUEST_IS_AWAITED,
           "ssis", into, pick_urgency(a->store, &lead, &duplicate),
           is_sooner ? duplicate.due_at : lead.due_at, lead.kind);
    const struct slip *group = read_group(a, into, &arena), *own = group;
    keep_earliest_promise(a, group, into);
    while (own != nullptr && own->op != lead.op) {
        own = own->next;
    }
    for (const struct slip *slip = group; own != nullptr && slip != nullptr; slip = slip->next) {
        if (slip != own) {
            (void)copy_course(a->store, own->op, slip->op, own->state);
        }
        tell(a, slip->ticket, op_kind_word(OP_MERGE), "");
    }
}

static const struct op_row ops[] = {{OP_MERGE, BY_STAFF, "ticket by", decide, apply}, {0}};
const struct mechanism mechanism_merged = {
    .ops = ops, .vet = vet, .attend = attend, .heard = heard};
