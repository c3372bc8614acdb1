#include "service/public/ticket.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/presence.h"
#include "core/domain/request.h"
#include "core/store/retired.h"
#include "features/escalation/promise.h"
#include "features/requests/outside_ticket.h"
#include "features/wall/course.h"
#include "features/wall/posting.h"
#include "service/staff_api/token.h"

/* ---- finding it ---- */

static bool read_view(struct store *store, struct arena *arena, const char *number,
                      struct public_ticket *out)
{
    const struct catalogue *catalogue = store_catalogue(store);
    struct buf json = {0};
    struct kiosk_row kiosk;
    char kiosk_id[KIOSK_ID_SIZE] = "";
    bool is_known = query_ticket_json(store, number, &json, kiosk_id) &&
                    ticket_view_parse(json.data, arena, &out->view) == OK;
    buf_fini(&json);
    if (!is_known) {
        return false;
    }
    /* A booking may be for a neighbouring station's activity, or come from no kiosk. */
    const struct series *series =
        out->view.is_request ? NULL : retired_find_bookable(store, out->view.programme, arena);
    out->station = series != NULL ? catalogue_find_station(catalogue, series->station) : NULL;
    if (out->station == NULL && query_kiosk(store, kiosk_id, &kiosk)) {
        out->station = catalogue_find_station(catalogue, kiosk.station);
    }
    if (out->station == NULL) {
        out->station = outside_ticket_find_station(store, catalogue, number);
    }
    return true;
}

/* A retired kiosk's key may be in other hands, so it proves only tickets that the hub has. */
static enum token_proof check_token(struct store *store, const char *number, const char *token,
                                    bool is_known)
{
    struct kiosk_row kiosk;
    struct ticket said;
    if (query_ticket_key(store, number, &kiosk) != NULL && !kiosk.is_active && !is_known) {
        return PROOF_FORGED;
    }
    enum token_proof proof = token_check(store, number, token, &said);
    return proof != PROOF_GENUINE && is_known ? PROOF_FORGED : proof;
}

static const char *find_phone_to_call(struct store *store, const struct ticket_view *view,
                                      instant now)
{
    if (!view->is_request || view->status.state != REQUEST_FILED) {
        return NULL;
    }
    const struct catalogue *catalogue = store_catalogue(store);
    struct untaken_request request = {.number = view->ticket,
                                      .since = view->waits_since,
                                      .due_at = view->due_at,
                                      .kind = view->programme};
    const struct station *station = promise_find_unreached(store, catalogue, &request, now);
    return station != NULL ? presence_find(catalogue, station, now).phone.number : NULL;
}

static const char *choose_date(const struct public_ticket *ticket, const char *date, instant now)
{
    for (size_t i = 0; i < ticket->dates_n; i++) {
        if (str_equal(ticket->dates[i].ticket, date)) {
            return ticket->dates[i].ticket;
        }
    }
    return query_date_meant(ticket->dates, ticket->dates_n, now)->ticket;
}

static void add_posting(struct store *store, struct arena *arena, struct public_ticket *out)
{
    const struct catalogue *catalogue = store_catalogue(store);
    struct posting posting;
    const struct wall *wall = posting_of_answer(store, out->number, arena, &posting)
                                  ? catalogue_recall_wall(catalogue, posting.wall)
                                  : NULL;
    if (wall == NULL) {
        return;
    }
    out->view.status.is_claim_over = posting_is_claim_over(&posting, wall, out->number);
    const struct page *about = wall_recall_page(catalogue, wall);
    if (out->kind != NULL && about != NULL && !posting.is_removed) {
        out->wall_name = about->name;
        out->posting_words = posting.words;
    }
}

static void add_what_code_shows(struct store *store, struct arena *arena, struct public_ticket *out)
{
    const struct catalogue *catalogue = store_catalogue(store);
    if (!out->view.is_request) {
        out->series = retired_find_bookable(store, out->view.programme, arena);
        return;
    }
    const struct request_kind *kind = retired_find_request(store, out->view.programme, arena);
    out->kind = kind != NULL && !request_is_discreet(catalogue, kind) ? kind : NULL;
    out->wording = *wording_of(catalogue, out->kind);
    add_posting(store, arena, out);
}

/* The names of its steps would tell its kind. */
static void add_what_number_shows(struct store *store, struct arena *arena,
                                  struct public_ticket *out)
{
    const struct request_wording *wording =
        wording_of(store_catalogue(store), retired_find_request(store, out->view.programme, arena));
    out->wording.is_untimed = wording->is_untimed;
}

void public_ticket_find(struct store *store, struct arena *arena, const char *reference,
                        const char *date, instant now, struct public_ticket *out)
{
    size_t len = strcspn(reference, ".");
    const char *token = reference + len + (reference[len] == '.');
    *out = (struct public_ticket){.access = ACCESS_UNKNOWN};
    /* A typed number may have dashes and spaces. */
    if (len > 2 * TICKET_SIZE || !number_parse(arena_strndup(arena, reference, len), out->number)) {
        return;
    }
    bool is_known = read_view(store, arena, out->number, out);
    enum token_proof proof = token[0] == '\0' ? PROOF_NONE
                             : str_copy(out->token, sizeof out->token, token)
                                 ? check_token(store, out->number, token, is_known)
                                 : PROOF_FORGED;
    if (proof == PROOF_FORGED) {
        *out = (struct public_ticket){.access = ACCESS_FORGED};
        return;
    }
    out->dates_n = proof == PROOF_GENUINE ? query_dates(store, out->number, out->dates) : 0;
    if (out->dates_n > 0) { /* also where the first date was refused */
        is_known = read_view(store, arena, choose_date(out, date, now), out);
    }
    if (!is_known) {
        out->access = proof == PROOF_GENUINE ? ACCESS_ON_ITS_WAY : ACCESS_UNKNOWN;
        return;
    }
    out->access = proof == PROOF_GENUINE ? ACCESS_CODE : ACCESS_NUMBER;
    out->phone_to_call = find_phone_to_call(store, &out->view, now);
    if (out->access == ACCESS_CODE) {
        add_what_code_shows(store, arena, out);
    } else if (out->view.is_request) {
        add_what_number_shows(store, arena, out);
    }
}

void public_ticket_open(struct store *store, const struct hub_keys *keys, struct arena *arena,
                        struct public_ticket *ticket)
{
    struct buf json = {0};
    struct ticket_view view;
    if (ticket->access == ACCESS_CODE && ticket->view.is_request &&
        query_ticket_opened_json(store, keys, ticket->number, &json, NULL) &&
        ticket_view_parse(json.data, arena, &view) == OK) {
        ticket->view = view;
    }
    buf_wipe(&json);
}

/* ---- its state ---- */

const char *public_ticket_state(const struct public_ticket *ticket, instant now)
{
    const struct ticket_view *view = &ticket->view;
    const char *state = view->is_request ? request_told_word(&view->status)
                                         : booking_told_word(view->state, view->ends_at, now);
    return view->is_offered && str_equal(state, booking_state_word(BOOKING_BOOKED)) ? "offered"
                                                                                    : state;
}

bool public_ticket_is_open(const struct public_ticket *ticket, instant now)
{
    const struct ticket_view *view = &ticket->view;
    if (view->is_request) {
        return request_is_open(view->status.state);
    }
    int state = booking_state_parse(view->state);
    return now < view->ends_at && (state == BOOKING_BOOKED || state == BOOKING_WAITING ||
                                   state == BOOKING_PROVISIONAL || state == BOOKING_CHECKED_IN);
}

struct request_limit public_ticket_limit(const struct public_ticket *ticket)
{
    const struct ticket_view *view = &ticket->view;
    struct request_limit limit = {.began_at = view->created_at};
    for (size_t i = 0; i < view->events_len; i++) {
        request_limit_follow(&limit, view->events[i].kind, view->events[i].at);
        limit.is_posted &= !course_is_removal(view->events[i].kind, view->events[i].note);
    }
    return limit;
}

bool public_ticket_is_timed(const struct public_ticket *ticket)
{
    return !ticket->wording.is_untimed && !public_ticket_limit(ticket).is_open_ended;
}

const struct wording_step *public_ticket_step(const struct public_ticket *ticket, instant now)
{
    return wording_find(&ticket->wording, wording_stage_of(public_ticket_state(ticket, now),
                                                           public_ticket_limit(ticket).is_posted));
}

const struct ticket_event *public_ticket_event(const struct public_ticket *ticket,
                                               enum op_kind kind)
{
    for (size_t i = ticket->view.events_len; i > 0; i--) {
        const struct ticket_event *event = &ticket->view.events[i - 1];
        if (str_equal(event->kind, op_kind_word(kind))) {
            return event;
        }
        if (str_equal(event->kind, op_kind_word(OP_REOPEN))) {
            break;
        }
    }
    return NULL;
}

/* ---- what may be done ---- */

bool public_ticket_knows(const struct public_ticket *ticket, enum op_kind kind)
{
    if (ticket->access != ACCESS_CODE) {
        return false;
    }
    if (!ticket->view.is_request) {
        return kind == OP_CANCEL || kind == OP_ACCEPT;
    }
    return kind == OP_VISITOR_PHOTO || kind == OP_PHOTO_REMOVE
               ? ticket->kind != NULL
               : request_is_move_of(kind, MOVER_VISITOR);
}

static struct booking_move_facts make_facts(int state, instant starts_at, instant ends_at)
{
    return (struct booking_move_facts){.is_known = true,
                                       .is_proven = true,
                                       .has_clock = true,
                                       .state = (enum booking_state)state,
                                       .starts_at = starts_at,
                                       .ends_at = ends_at};
}

static bool may_cancel(const struct public_ticket *ticket, const struct booking_move_facts *facts,
                       instant now)
{
    bool is_collected = ticket->series != NULL && ticket->series->is_collected;
    return booking_may_leave(facts->state, is_collected, facts->starts_at, now) ||
           booking_judge_cancel(facts, now).code == VERDICT_ACCEPTED;
}

bool public_ticket_may_cancel(const struct public_ticket *ticket, const struct slip_date *date,
                              instant now)
{
    int state = booking_state_parse(date->state);
    if (state < 0) {
        return false;
    }
    struct booking_move_facts facts = make_facts(state, date->starts_at, date->ends_at);
    return may_cancel(ticket, &facts, now);
}

bool public_ticket_offers(const struct public_ticket *ticket, enum op_kind kind, instant now)
{
    const struct ticket_view *view = &ticket->view;
    int state = booking_state_parse(view->state);
    if (!public_ticket_knows(ticket, kind) || (!view->is_request && state < 0)) {
        return false;
    }
    if (view->is_request) {
        return request_offers(&view->status, kind, MOVER_VISITOR);
    }
    struct booking_move_facts facts = make_facts(state, view->starts_at, view->ends_at);
    facts.is_offered = view->is_offered;
    facts.answer_by = view->answer_by;
    return kind == OP_CANCEL ? may_cancel(ticket, &facts, now)
                             : booking_judge_accept(&facts, now).code == VERDICT_ACCEPTED;
}
