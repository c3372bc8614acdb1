/* The ops of offers, and how terminals hear of them. */
#include "features/matching/offer.h"

#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/phone.h"
#include "core/domain/public_words.h"
#include "core/domain/request.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/phrase.h"
#include "core/i18n/text.h"
#include "core/staff/right.h"
#include "core/store/early_move.h"
#include "core/store/internal.h"
#include "features/matching/content.h"
#include "features/matching/need.h"
#include "features/requests/attachments.h"
#include "features/requests/passed.h"

enum { ID_SIZE = 2 * OP_ID_SIZE + 1, WORDS_SIZE = 4 * OFFER_WORDS_MOST + 1, PHONE_LEAST = 7 };

/* The offer that an op is about. */
static void id_of(const struct application *a, char out[ID_SIZE])
{
    bool is_named = json_object_get(a->body.json, "op") != NULL;
    hex_encode(is_named ? a->body.op.bytes : a->op->id.bytes, OP_ID_SIZE, out);
}

/* ---- judging ---- */

static bool has_right(struct application *a, const char *station)
{
    struct member member;
    return a->context->member == NULL ||
           (right_signer(a, &member) &&
            member_may(member.role, RIGHT_EDIT,
                       &(struct right_matter){.is_of_station =
                                                  catalogue_is_for(member.station, station)}));
}

bool offer_words_have_phone(const char *text, bool is_pay)
{
    int digits = 0;
    for (const char *at = text; *at != '\0' && digits < PHONE_LEAST; at++) {
        digits = *at >= '0' && *at <= '9' ? digits + 1 : *at == ' ' ? digits : 0;
    }
    return digits == PHONE_LEAST || (is_pay ? public_words_count_digits(text) >= PHONE_DIGITS
                                            : public_words_have_phone(text));
}

static enum reason judge_words(const json_t *body, enum offer_sort sort)
{
    static const char *const of_jobs[] = {"employer", "place", "pay"};
    char text[WORDS_SIZE];
    bool is_good = take_text(body, "what_en", text, sizeof text);
    bool has_phone = offer_words_have_phone(text, false);
    is_good = take_text(body, "what", text, sizeof text) && is_good;
    has_phone = has_phone || offer_words_have_phone(text, false);
    for (size_t i = 0; i < sizeof of_jobs / sizeof of_jobs[0]; i++) {
        is_good = take_text(body, of_jobs[i], text, sizeof text) && is_good &&
                  (text[0] != '\0') == (sort == OFFER_JOB);
        has_phone = has_phone || offer_words_have_phone(text, str_equal(of_jobs[i], "pay"));
    }
    return !is_good ? REASON_BAD_BODY : has_phone ? REASON_OFFER_PHONE : REASON_NONE;
}

/* Whether all that it names is the station's. */
static bool names_known(struct application *a, enum offer_sort sort, struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    char kinds[OFFER_SET_SIZE], grids[OFFER_SET_SIZE], times[OFFER_SET_SIZE], id[CONTENT_ID_SIZE];
    if (!take_text(a->body.json, "kinds", kinds, sizeof kinds) ||
        !take_text(a->body.json, "grids", grids, sizeof grids) ||
        !take_text(a->body.json, "times", times, sizeof times) ||
        !take_text(a->body.json, "partner", id, sizeof id)) {
        return false;
    }
    const struct partner *partner = catalogue_find_partner(catalogue, id);
    bool is_good = (kinds[strspn(kinds, ".")] == '\0') == (sort == OFFER_JOB) &&
                   (id[0] == '\0' || (partner != NULL && sort != OFFER_JOB &&
                                      str_equal(partner->station, a->body.station)));
    for (const char *set = kinds, *one; is_good && (one = id_set_next(arena, &set)) != NULL;) {
        const struct help *help = catalogue_find_help(catalogue, one);
        is_good = help != NULL && str_equal(help->station, a->body.station);
    }
    for (const char *set = grids, *one; is_good && (one = id_set_next(arena, &set)) != NULL;) {
        is_good = offer_find_grid(catalogue, a->body.station, one) != NULL;
    }
    for (const char *set = times, *one; is_good && (one = id_set_next(arena, &set)) != NULL;) {
        is_good = text_word(LANG_ZH, "offer_time", one) != NULL;
    }
    return is_good;
}

/* A request that offers something and is open; another's only for who may settle it. A terminal
 * knows only its own. */
static enum reason judge_ticket(struct application *a, const struct matching *matching)
{
    struct query *query = db_query(a->store->db,
                                   "SELECT r.kind, r.state, k.station FROM request r"
                                   " JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1",
                                   "s", a->body.ticket);
    if (!query_next(query)) {
        return is_hub(a->store) ? REASON_UNKNOWN_TICKET : REASON_NONE;
    }
    bool is_offering = false, is_here = str_equal(query_text(query, 2), a->body.station);
    for (size_t i = 0; i < matching->forms_len; i++) {
        is_offering = is_offering || str_equal(matching->forms[i].request, query_text(query, 0));
    }
    enum request_state state = request_state_of(query_text(query, 1));
    query_end(query);
    a->verdict.is_followed = request_is_completed(state); /* It is not closed a second time. */
    return !is_offering || !is_here                            ? REASON_BAD_BODY
           : !offer_may_enter(a->store, a->body.ticket, state) ? REASON_NOT_ALLOWED_NOW
           : right_holds(a, state == REQUEST_FILED ? RIGHT_TAKE : RIGHT_SETTLE, a->body.ticket)
               ? REASON_NONE
               : REASON_TAKEN;
}

/* To the end of its last day. */
static instant until_of(const struct application *a, int32_t days)
{
    return instant_of_day(day_of_instant(a->judged_at) + days + 1, 0);
}

static bool is_gone(const struct application *a, const struct offer *offer)
{
    return offer == NULL || (offer->is_ended && !offer->is_given) ||
           offer->until + OFFER_LAPSED_S <= a->judged_at;
}

static enum reason judge_entry(struct application *a, const struct offer *old, struct arena *arena)
{
    const struct matching *matching =
        catalogue_find_matching(store_catalogue_locked(a->store), a->body.station);
    bool is_correction = json_object_get(a->body.json, "op") != NULL;
    bool is_handed_in = a->body.ticket[0] != '\0';
    enum offer_sort sort = OFFER_RESOURCE;
    if (!has_right(a, a->body.station)) {
        return REASON_NO_RIGHT;
    }
    if (!offer_sort_parse(row_text(a->body.json, "sort"), &sort) ||
        offer_days(matching, sort) == 0 || !names_known(a, sort, arena) ||
        (is_handed_in && (is_correction || sort == OFFER_JOB || a->op->has_envelope))) {
        return REASON_BAD_BODY;
    }
    if (is_correction && is_gone(a, old)) {
        return REASON_OFFER_GONE;
    }
    if (is_correction && (old->sort != sort || !str_equal(old->station, a->body.station))) {
        return REASON_BAD_BODY;
    }
    a->verdict.due_at = is_correction && old->until > a->judged_at
                            ? old->until
                            : until_of(a, offer_days(matching, sort));
    enum reason reason = judge_words(a->body.json, sort);
    return reason == REASON_NONE && is_handed_in ? judge_ticket(a, matching) : reason;
}

static enum reason judge_move(struct application *a, const struct offer *offer)
{
    /* What was ordered of one that is over may still need a call. */
    if (a->kind == OP_OFFER_LOOK ? offer == NULL : is_gone(a, offer)) {
        return REASON_OFFER_GONE;
    }
    int32_t days = offer_days(
        catalogue_find_matching(store_catalogue_locked(a->store), offer->station), offer->sort);
    a->verdict.due_at = a->kind == OP_OFFER_RENEW ? until_of(a, days) : 0;
    return !has_right(a, offer->station)            ? REASON_NO_RIGHT
           : a->kind == OP_OFFER_RENEW && days == 0 ? REASON_OFFER_GONE
                                                    : REASON_NONE;
}

static void offer_judge(struct application *a)
{
    struct arena arena = {0};
    char id[ID_SIZE];
    id_of(a, id);
    const struct offer *offer = offer_by_id(a->store, store_catalogue_locked(a->store), id, &arena);
    enum reason reason =
        a->kind == OP_OFFER_ENTER ? judge_entry(a, offer, &arena) : judge_move(a, offer);
    arena_fini(&arena);
    verdict_set_by_hub(a, reason);
}

/* ---- effects ---- */

/* From an op's body or the feed's; what is not there of an older row stays. */
static void write_offer(struct db *db, const char *id, const json_t *body, instant checked_at,
                        instant until)
{
    db_run(db,
           "INSERT INTO offer(id, station, sort, kinds, grids, times, partner, what, what_en,"
           " employer, place, pay, ticket, contact, checked_at, until, is_ended)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, 0, ?14, ?15, 0)"
           " ON CONFLICT(id) DO UPDATE SET kinds = ?4, grids = ?5, times = ?6, partner = ?7,"
           " what = ?8, what_en = ?9, employer = ?10, place = ?11, pay = ?12, checked_at = ?14,"
           " until = ?15",
           "sssssssssssssii", id, row_text(body, "station"), row_text(body, "sort"),
           row_text(body, "kinds"), row_text(body, "grids"), row_text(body, "times"),
           row_text(body, "partner"), row_text(body, "what"), row_text(body, "what_en"),
           row_text(body, "employer"), row_text(body, "place"), row_text(body, "pay"),
           row_text(body, "ticket"), checked_at, until);
}

/* The days of its envelope run from then. */
static void keep_contact(struct application *a, const char *id, instant over_at)
{
    db_run(a->store->db,
           "UPDATE envelope SET erase_at = ?2 + erase_days * 86400 WHERE box IS NOT NULL"
           " AND op = (SELECT contact FROM offer WHERE id = ?1)",
           "si", id, over_at);
}

static void close_request(struct application *a)
{
    db_run(a->store->db,
           "UPDATE request SET state = 'done', closed_at = ?2, agreed_at = 0, agreed_until = 0,"
           " door_word = '', rings = 0, rung_at = 0,"
           " owner = CASE owner WHEN '' THEN ?3 ELSE owner END WHERE ticket = ?1",
           "sis", a->body.ticket, a->judged_at, a->body.by);
    request_attachments_schedule(a->store, a->body.ticket);
    request_passed_end(a, a->body.ticket, "ended");
    ticket_event_add(a, a->body.ticket, op_kind_word(OP_DONE),
                     phrase_get(LANG_ZH, MSG_MATCHING_THANKS));
}

static void set_ended(struct application *a, const char *id, int64_t how)
{
    db_run(a->store->db, "UPDATE offer SET is_ended = ?2 WHERE id = ?1", "si", id, how);
    feed_mark(a->store, "offer", id);
}

/* The offer gets the request's contact. A reopened donation may have been given away already. */
static void adopt_request(struct application *a, const char *id, const char *station)
{
    struct arena arena = {0};
    struct need_reader reader = {a->store, store_catalogue_locked(a->store), station, &arena};
    const struct offer *offer = offer_by_id(a->store, reader.catalogue, id, &arena);
    set_ended(a, id, offer != NULL && need_count_left(&reader, offer) == 0 ? OFFER_GIVEN : 0);
    arena_fini(&arena);
    db_run(a->store->db,
           "UPDATE offer SET contact = coalesce((SELECT op FROM request WHERE ticket = ?2), 0)"
           " WHERE id = ?1",
           "ss", id, a->body.ticket);
}

static void enter_effect(struct application *a)
{
    char id[ID_SIZE];
    id_of(a, id);
    write_offer(a->store->db, id, a->body.json, a->judged_at, a->verdict.due_at);
    if (!is_hub(a->store)) {
        return;
    }
    if (a->body.ticket[0] != '\0') {
        if (!a->verdict.is_followed) {
            close_request(a);
        }
        adopt_request(a, id, a->body.station);
    } else if (a->op->has_envelope) {
        keep_contact(a, id, a->judged_at);
        db_run(a->store->db, "UPDATE offer SET contact = ?2 WHERE id = ?1", "si", id, a->n);
        a->over_at = a->verdict.due_at;
    }
    keep_contact(a, id, a->verdict.due_at);
    feed_mark(a->store, "offer", id);
}

static void move_effect(struct application *a)
{
    char id[ID_SIZE];
    bool is_end = a->kind == OP_OFFER_END;
    instant until = is_end ? a->judged_at : a->verdict.due_at;
    id_of(a, id);
    db_run(a->store->db,
           "UPDATE offer SET checked_at = ?2, until = ?3, is_ended = ?4 WHERE id = ?1", "siii", id,
           a->judged_at, until, (int64_t)is_end);
    if (is_hub(a->store)) {
        keep_contact(a, id, until);
        feed_mark(a->store, "offer", id);
    }
}

/* The op is the record. */
static void look_effect(struct application *a)
{
    (void)a;
}

/* ---- following requests ---- */

/* False: the op's request neither offers anything nor has an order. */
static bool read_request(struct application *a, struct arena *arena, struct need_reader *reader,
                         struct need *out)
{
    struct query *row =
        db_query(a->store->db,
                 "SELECT k.station, r.kind, EXISTS (SELECT 1 FROM need_order WHERE ticket = ?1)"
                 " FROM request r JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1",
                 "s", a->body.ticket);
    if (!query_next(row)) {
        return false;
    }
    *reader = (struct need_reader){a->store, store_catalogue_locked(a->store),
                                   arena_strdup(arena, query_text(row, 0)), arena};
    bool is_tied = a->kind == OP_NEED_ORDER || query_int(row, 2) != 0 ||
                   need_offering(reader, query_text(row, 1)) != NULL;
    query_end(row);
    return is_tied && need_find(reader, a->body.ticket, out);
}

static bool is_followable(const struct application *a)
{
    return is_hub(a->store) &&
           (a->kind == OP_DONE || a->kind == OP_CONFIRM || a->kind == OP_REFUSE ||
            a->kind == OP_WITHDRAW || a->kind == OP_REOPEN || a->kind == OP_REDO ||
            a->kind == OP_NEED_ORDER || a->kind == OP_NEED_RECALL);
}

/* A donation that was reopened and entered again has a later offer than its order names. */
static const char *find_ordered(const struct need_reader *reader, const char *ticket)
{
    const char *id = need_taker_offer(reader, ticket);
    struct query *later =
        db_query(reader->store->db,
                 "SELECT l.id FROM offer o JOIN offer l ON l.ticket = o.ticket"
                 " WHERE o.id = ?1 AND o.ticket <> '' AND l.is_ended <> 1 LIMIT 1",
                 "s", id);
    id = query_next(later) ? arena_strdup(reader->arena, query_text(later, 0)) : id;
    query_end(later);
    return id;
}

/* Returns the id of the resource whose stock this op on a need changes, or "". */
static const char *find_resource(const struct application *a, const struct need_reader *reader,
                                 const struct need *need)
{
    bool is_order = a->kind == OP_NEED_ORDER;
    const char *id =
        is_order ? row_text(a->body.json, "offer") : find_ordered(reader, need->ticket);
    const struct offer *offer = offer_by_id(a->store, reader->catalogue, id, reader->arena);
    if (offer == NULL || offer->sort != OFFER_RESOURCE || offer->until == 0 || a->kind == OP_DONE ||
        a->kind == OP_CONFIRM || need->status.state == REQUEST_WITHDRAWN) {
        return "";
    }
    int64_t left = is_order ? need_count_left(reader, offer) : -1;
    bool changes = is_order ? left == 0 || left == 1 || row_int(a->body.json, "last") != 0
                   : a->kind == OP_REOPEN || a->kind == OP_REDO
                       ? need->status.state == REQUEST_REFUSED
                       : offer->is_given;
    return changes ? id : "";
}

/* The verdict's `next` names the resource, because a recall deletes its order. */
static void mark_verdict(struct application *a)
{
    struct arena arena = {0};
    struct need_reader reader;
    struct need need;
    /* A confirmation completes a request only after a party's job. */
    if (is_followable(a) && read_request(a, &arena, &reader, &need) &&
        (a->kind != OP_CONFIRM || request_is_open(need.status.state))) {
        str_copy(a->verdict.next, sizeof a->verdict.next, find_resource(a, &reader, &need));
        a->verdict.is_followed |=
            a->verdict.next[0] != '\0' || need_offering(&reader, need.request->id) != NULL;
    }
    arena_fini(&arena);
}

static void follow_need(struct application *a, const char *id)
{
    if (a->kind == OP_REOPEN) {
        /* The item went back on the list when the need was refused. */
        struct application recall = *a;
        recall.kind = OP_NEED_RECALL;
        recall.turn += TURN_STEP / 2;
        recall.body.json = NULL;
        op_row_of(a->store, recall.kind)->effect(&recall);
        return;
    }
    set_ended(a, id, a->kind == OP_NEED_ORDER ? OFFER_GIVEN : 0);
}

/* The words are those of the form's options, so nothing that the giver typed becomes public. */
static void follow_giver(struct application *a, const struct need_reader *reader,
                         const struct need *given)
{
    const struct matching_form *form = need_offering(reader, given->request->id);
    char id[ID_SIZE];
    hex_encode(a->op->id.bytes, OP_ID_SIZE, id);
    struct query *earlier = db_query(
        a->store->db,
        "SELECT id FROM offer WHERE ticket = ?1 ORDER BY is_ended = 1, checked_at DESC, id LIMIT 1",
        "s", given->ticket);
    if (query_next(earlier)) {
        str_copy(id, sizeof id, query_text(earlier, 0));
        query_end(earlier);
        set_ended(a, id, 1);
    }
    if (form == NULL || !request_is_completed(given->status.state)) {
        return;
    }
    enum offer_sort sort = form->is_skill ? OFFER_SKILL : OFFER_RESOURCE;
    instant until =
        until_of(a, offer_days(catalogue_find_matching(reader->catalogue, reader->station), sort));
    json_t *body = json_pack("{ss ss ss ss ss ss ss ss}", "station", given->station, "sort",
                             offer_sort_word(sort), "kinds", given->kinds, "grids", given->grids,
                             "times", given->times, "what", given->what.zh, "what_en",
                             text_in(given->what, LANG_EN), "ticket", given->ticket);
    write_offer(a->store->db, id, body, a->judged_at, until);
    json_decref(body);
    adopt_request(a, id, given->station);
    keep_contact(a, id, until);
}

static void after_apply(struct application *a)
{
    struct arena arena = {0};
    struct need_reader reader;
    struct need need;
    if (!a->verdict.is_followed || !is_followable(a)) {
        return;
    }
    if (a->verdict.next[0] != '\0') {
        follow_need(a, a->verdict.next);
    } else if (read_request(a, &arena, &reader, &need)) {
        follow_giver(a, &reader, &need);
    }
    arena_fini(&arena);
}

/* ---- replication ---- */

static void put_offer(struct store *store, const char *id)
{
    static const char *const texts[] = {"station",  "sort",    "kinds", "grids",
                                        "times",    "partner", "what",  "what_en",
                                        "employer", "place",   "pay",   "ticket"};
    enum { TEXTS = sizeof texts / sizeof texts[0] };
    struct query *query =
        db_query(store->db,
                 "SELECT station, sort, kinds, grids, times, partner, what, what_en, employer,"
                 " place, pay, ticket, checked_at, until, is_ended FROM offer WHERE id = ?1",
                 "s", id);
    if (!query_next(query)) {
        return;
    }
    struct buf body = {0};
    char scope[48];
    snprintf(scope, sizeof scope, "station:%s", query_text(query, 0));
    buf_printf(&body, "{\"checked_at\":%lld", (long long)query_int(query, TEXTS));
    put_int(&body, "until", query_int(query, TEXTS + 1));
    put_int(&body, "is_ended", query_int(query, TEXTS + 2));
    for (int i = 0; i < TEXTS; i++) {
        put_text(&body, texts[i], query_text(query, i));
    }
    buf_putc(&body, '}');
    query_end(query);
    feed_put(store, "offer", id, scope, body.data);
    buf_fini(&body);
}

static void merge_offer(struct store *store, const char *id, const char *text, const json_t *body)
{
    enum offer_sort sort = OFFER_RESOURCE;
    if (!offer_sort_parse(row_text(body, "sort"), &sort)) {
        db_run(store->db, "DELETE FROM offer WHERE id = ?1", "s", id);
        return;
    }
    write_offer(store->db, id, body, row_int(body, "checked_at"), row_int(body, "until"));
    db_run(store->db, "UPDATE offer SET is_ended = ?2, told = ?3 WHERE id = ?1", "sis", id,
           row_int(body, "is_ended"), text);
}

/* What the hub has refused never was: the offer is as it told last, if it ever did. */
static void follow_verdict(struct store *store, int64_t op, const struct verdict *verdict)
{
    if (verdict->code != VERDICT_REFUSED && verdict->code != VERDICT_PARKED) {
        return;
    }
    struct query *query = db_query(store->db,
                                   "SELECT id, body FROM op WHERE n = ?1"
                                   " AND kind IN('offer_enter','offer_renew','offer_end')",
                                   "i", op);
    if (!query_next(query)) {
        return;
    }
    char id[ID_SIZE];
    size_t len = 0;
    json_t *body = json_loads(query_text(query, 1), 0, NULL);
    if (!str_copy(id, sizeof id, row_text(body, "op")) || id[0] == '\0') {
        hex_encode(query_blob(query, 0, &len), OP_ID_SIZE, id);
    }
    query_end(query);
    json_decref(body);
    struct buf told = {0};
    query = db_query(store->db, "SELECT told FROM offer WHERE id = ?1", "s", id);
    buf_puts(&told, query_next(query) ? query_text(query, 0) : "");
    query_end(query);
    body = told.len > 0 ? json_loads(told.data, 0, NULL) : NULL;
    merge_offer(store, id, told.data, body);
    json_decref(body);
    buf_fini(&told);
}

static void drop_offers(struct store *store, const char *own)
{
    (void)own;
    db_run(store->db,
           "DELETE FROM offer WHERE told <> ''"
           " AND id NOT IN (SELECT key FROM stage WHERE tbl = 'offer')",
           "");
}

static bool offer_is_over(struct store *store, const char *id, instant before)
{
    return db_int(store->db, 0, "SELECT until FROM offer WHERE id = ?1", "s", id) < before;
}

static void forget_offers(struct store *store, instant before)
{
    db_run(store->db, "DELETE FROM offer WHERE until < ?1", "i", before);
}

/* ---- the mechanism ---- */

static const struct op_row ops[] = {
    {OP_OFFER_ENTER, BY_STAFF, "by station sort what", offer_judge, enter_effect},
    {OP_OFFER_RENEW, BY_STAFF, "by op", offer_judge, move_effect},
    {OP_OFFER_END, BY_STAFF, "by op", offer_judge, move_effect},
    {OP_OFFER_LOOK, BY_STAFF, "by op", offer_judge, look_effect},
    {0},
};
static const struct replica_row rows[] = {
    {"offer", PHASE_LAST, put_offer, merge_offer, drop_offers, offer_is_over, forget_offers},
    {0},
};
static const struct derived_row derived[] = {
    {"offer", "id, station, sort, kinds, grids, times, partner, what, what_en, employer, place,"
              " pay, ticket, contact, checked_at, until, is_ended"},
    {0},
};
const struct mechanism mechanism_resource = {.schema = &matching_schema,
                                             .catalogue = &matching_catalogue,
                                             .ops = ops,
                                             .rows = rows,
                                             .derived = derived,
                                             .vet = mark_verdict,
                                             .attend = after_apply,
                                             .follow = follow_verdict};
