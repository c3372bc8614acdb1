/* Serves a ticket's URL, and turns the forms on its page into the same ops that a kiosk would
 * make. */
#include <string.h>
#include <strings.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/url.h"
#include "core/domain/booking_status.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/phrase.h"
#include "core/staff/slip_code.h"
#include "core/staff/stead.h"
#include "core/store/records/heard.h"
#include "features/requests/photos.h"
#include "hub/form/staff_phone.h"
#include "hub/public/frame/allow.h"
#include "hub/public/ticket/calendar.h"
#include "hub/public/ticket/correction.h"
#include "hub/public/ticket/parts.h"

constexpr int SHOWN = 200;
constexpr int BAD_FORM = 400;
constexpr int FORBIDDEN = 403;
constexpr int REFUSED = 409;

static struct ticket_work *find_ticket(struct public_visit *visit)
{
    struct ticket_work *work = (struct ticket_work *)visit;
    public_ticket_find(visit->html.store, visit->html.arena, visit->call->rest,
                       route_query(visit->call, "date"), visit->html.now, &work->ticket);
    public_ticket_open(visit->html.store, visit->call->host->keys, visit->html.arena,
                       &work->ticket);
    bool has_code = work->ticket.access == ACCESS_CODE;
    struct ticket_reading *reading = &work->reading;
    *reading = public_ticket_read(visit->html.store, &work->ticket.view, visit->html.lang,
                                  visit->html.now, visit->html.arena);
    reading->station = visit->station = work->ticket.station;
    reading->audience = has_code ? READER_SLIP : READER_NUMBER;
    reading->may_move = has_code && visit->is_on;
    reading->way = WAY_PHONE;
    reading->dates = work->ticket.dates;
    reading->dates_n = work->ticket.dates_n;
    reading->has_dates = work->ticket.dates_n > 1;
    reading->is_unheard = work->ticket.phone_to_call != nullptr;
    work->has_photos = reading->view.is_request && ticket_shows_programme(reading);
    return work;
}

/* Returns the ticket's station if the URL has the ticket's signed token, or else NULL. Without the
 * token, the response must not reveal whether the ticket number exists. */
static const struct station *find_station(struct public_visit *visit)
{
    const struct public_ticket *ticket = &find_ticket(visit)->ticket;
    return ticket->access == ACCESS_CODE ? ticket->station : nullptr;
}

static enum route_next send_photo(struct ticket_work *work, const char *id)
{
    struct public_visit *visit = &work->visit;
    struct request_photo photo;
    char *jpeg = nullptr;
    size_t len = 0;
    if (!work->has_photos || !request_photo_find(visit->html.store, id, &photo) ||
        !photo.is_shown || !str_equal(photo.ticket, work->ticket.number) ||
        request_photo_open(visit->html.store, visit->call->host->keys, &photo, visit->html.arena,
                           &jpeg, &len) != OK) {
        return public_notice(visit, NOTICE_NOT_FOUND);
    }
    visit->call->answer =
        (struct http_answer){.status = SHOWN, .type = "image/jpeg", .body = jpeg, .body_len = len};
    return ROUTE_ANSWERS;
}

/* ---- preparing an action ---- */

static enum route_next send_back(struct ticket_work *work, int status, enum msg why)
{
    work->error = html_say(&work->visit.html, why);
    return ticket_write_page(work, status);
}

/* Returns the field's number, 0 if the field is empty, or -1 if it is not a number from 1 to
 * `most`. */
static int take_number(const struct public_visit *visit, const char *name, int most)
{
    const char *text = public_posted_text(&visit->form, name, visit->html.arena);
    int64_t number = 0;
    return text[0] == '\0' || str_to_int(text, 1, most, &number) ? (int)number : -1;
}

static enum route_next prepare_photos(struct ticket_work *work)
{
    struct public_visit *visit = &work->visit;
    if (visit->form.files_n == 0) {
        return send_back(work, BAD_FORM, MSG_PHONES_NO_PHOTO);
    }
    if (!public_photos_encode(visit, &work->photos)) {
        return ticket_write_page(work, BAD_FORM);
    }
    return public_photos_seal(visit, &work->photos, work->about) == OK
               ? ROUTE_CHANGES
               : public_notice(visit, NOTICE_NOT_STORED);
}

static enum route_next prepare_removal(struct ticket_work *work)
{
    struct public_visit *visit = &work->visit;
    const struct outside_source source = public_source(visit, "");
    const char *id = public_posted_text(&visit->form, "photo_id", visit->html.arena);
    struct op_id photo;
    if (!hex_decode(id, photo.bytes, sizeof photo.bytes)) {
        return public_notice(visit, NOTICE_BAD_FORM);
    }
    struct outside_op *op = &work->ops[work->ops_n++];
    op->kind = OP_PHOTO_REMOVE;
    stead_make_ids(source.store, source.env, op->kind,
                   arena_printf(visit->html.arena, "yizhan photo remove 1 %s %s %s", source.seed,
                                work->about, id),
                   &op->jot.op, nullptr);
    buf_printf(&op->jot.body, "{\"ticket\":\"%s\",\"via\":\"%s\",\"op\":", work->about, source.via);
    buf_put_json_hex(&op->jot.body, photo.bytes, sizeof photo.bytes);
    buf_putc(&op->jot.body, '}');
    return ROUTE_CHANGES;
}

static bool add_op(struct ticket_work *work, struct intent *intent, const char *ticket)
{
    const struct outside_source source = public_source(&work->visit, "");
    struct outside_op *op = &work->ops[work->ops_n++];
    instant issued_at = slip_read_token_date(work->ticket.number, work->ticket.token);
    op->proof = PROOF_GENUINE;
    intent->move.claim.issued_at =
        slip_is_from_staff(source.store, ticket, issued_at) ? issued_at : 0;
    str_copy(intent->move.ticket, sizeof intent->move.ticket, ticket);
    return outside_make(&source, intent, op) == OK;
}

static bool is_verdict(enum op_kind kind)
{
    return kind == OP_CONFIRM || kind == OP_RATE || kind == OP_REOPEN;
}

/* Reads the posted rating, and the reason for reopening the request, into the intent. On a mistake
 * it sets `work->error` and returns false. */
static bool take_verdict(struct ticket_work *work, struct intent *intent)
{
    enum lang lang = work->visit.html.lang;
    int rated = work->ticket.view.rating;
    int why = take_number(&work->visit, "why", TICKET_REOPEN_REASONS);
    work->rating = take_number(&work->visit, "rating", TICKET_RATINGS);
    if (work->rating < (work->kind == OP_RATE ? 1 : 0)) {
        work->error = text_get(lang, MSG_PHONES_CHOOSE_RATING);
    } else if (work->kind == OP_REOPEN && why < 1) {
        work->error = text_get(lang, MSG_PHONES_CHOOSE_REASON);
    } else if (work->kind != OP_REOPEN && why != 0) {
        work->error = text_get(lang, MSG_PHONES_CONFIRM_OR_REOPEN);
    } else if (work->kind == OP_REOPEN) {
        str_copy(intent->move.why, sizeof intent->move.why,
                 phrase_get(LANG_ZH, (enum msg)(MSG_REOPEN_WHY_1 + why - 1)));
        intent->move.rating = work->ticket.view.status.passed != PASSED_NO ? work->rating : 0;
    } else if (work->kind == OP_RATE || rated == 0 || rated == work->rating) {
        /* A request is rated only once, so a confirmation does not carry a different second
         * rating. */
        intent->move.rating = work->rating;
    }
    return work->error == nullptr;
}

/* Reads the optional message that comes with reopening a request into `words`, for a second op that
 * follows the reopening. On a mistake it sets `work->error` and returns false. */
static bool take_reopening_words(struct ticket_work *work, struct intent *words)
{
    const struct public_visit *visit = &work->visit;
    if (public_posted_text(&visit->form, "words", visit->html.arena)[0] == '\0') {
        return true;
    }
    if (!ticket_take_words(work, words)) {
        return false;
    }
    if (work->kind != OP_REOPEN) {
        work->error = html_say(&visit->html, MSG_PHONES_CONFIRM_OR_REOPEN);
    }
    return work->error == nullptr;
}

/* Adds a separate rating op before a reopening, because the rating is for the work that will now be
 * redone. An outside party's unconfirmed work cannot be rated that way, so the reopening itself
 * carries the rating. */
static bool add_rating_before_reopening(struct ticket_work *work)
{
    if (work->kind != OP_REOPEN || work->rating == 0 || work->ticket.view.rating > 0 ||
        work->ticket.view.status.passed != PASSED_NO) {
        return true;
    }
    struct intent *intent = arena_array(work->visit.html.arena, 1, sizeof *intent);
    intent->kind = OP_RATE;
    intent->move.rating = work->rating;
    return add_op(work, intent, work->about);
}

static bool is_naming(enum op_kind kind)
{
    return kind == OP_RENAME || kind == OP_ENTRUST;
}

/* Returns whether the posted form cancels this date. A ticked date counts even if it was just
 * cancelled, so that a resent form makes the same ops and is recognised. */
static bool is_dropped(const struct ticket_work *work, const struct slip_date *date)
{
    struct arena *arena = work->visit.html.arena;
    const char *tick = arena_printf(arena, "drop.%s", date->ticket);
    if (!work->is_for_some) {
        return ticket_may_cancel_date(work, date);
    }
    /* Skip a ticked date for which the holder has checked in since the page was generated. */
    return public_posted_text(&work->visit.form, tick, arena)[0] != '\0' &&
           booking_status_of(date->state) != BOOKING_STATUS_CHECKED_IN;
}

/* Turns the posted form into ops. The ticket's state is not checked here but by the rules in the
 * writer thread, which a resent form must also reach in order to wait for the journal. */
static enum route_next prepare_ops(struct ticket_work *work, bool is_for_all)
{
    struct public_visit *visit = &work->visit;
    const struct public_ticket *ticket = &work->ticket;
    SCOPED_SECRET_ARENA secrets = {};
    struct intent *intent = arena_alloc(&secrets, sizeof *intent);
    intent->kind = work->kind;
    struct intent *words = arena_alloc(&secrets, sizeof *words);
    enum route_next next = ROUTE_ANSWERS;
    bool is_number = ticket_is_renumbering(work);
    if (is_number && !ticket_take_number(work, intent, &next)) {
        return next;
    }
    /* Read the reopening's message even if the rating or reason has a mistake, so that the form
     * still has the message when it is shown again. */
    bool has_verdict = is_verdict(work->kind) && take_verdict(work, intent);
    if ((is_verdict(work->kind) && !(take_reopening_words(work, words) && has_verdict)) ||
        (work->kind == OP_ADD_WORDS && !ticket_take_words(work, intent)) ||
        (is_naming(work->kind) && !is_number && !ticket_take_names(work, intent))) {
        return ticket_write_page(work, BAD_FORM);
    }
    if (work->kind == OP_REBOOK && !ticket_take_change(work, intent)) {
        return public_notice(visit, NOTICE_BAD_FORM);
    }
    bool is_made =
        is_for_all || (add_rating_before_reopening(work) && add_op(work, intent, work->about));
    is_made = is_made && (words->kind != OP_ADD_WORDS || add_op(work, words, work->about));
    for (size_t i = 0; is_for_all && is_made && i < ticket->dates_n; i++) {
        is_made =
            !is_dropped(work, &ticket->dates[i]) || add_op(work, intent, ticket->dates[i].ticket);
    }
    if (work->is_for_some && work->ops_n == 0) {
        return send_back(work, BAD_FORM, MSG_COURSE_DROP_NONE);
    }
    return is_made ? ROUTE_CHANGES : public_notice(visit, NOTICE_NOT_STORED);
}

static enum route_next prepare_correction(struct ticket_work *work)
{
    SCOPED_SECRET_ARENA secrets = {};
    struct intent *intent = arena_alloc(&secrets, sizeof *intent);
    enum route_next next = ROUTE_ANSWERS;
    work->kind = OP_ADD_WORDS;
    if (ticket_take_correction(work, intent, &next)) {
        next = add_op(work, intent, work->about) ? ROUTE_CHANGES
                                                 : public_notice(&work->visit, NOTICE_NOT_STORED);
    }
    return next;
}

/* Records in `work` which ticket the posted form is about, and when its page was generated
 * (`seen_at`): posting a form proves that the visitor has read the page as of that time. Returns
 * false if the ticket's rate limit is exceeded. */
static bool take_look(struct ticket_work *work, const char *ticket)
{
    struct public_visit *visit = &work->visit;
    str_copy(work->about, sizeof work->about, ticket);
    work->seen_at = visit->html.now;
    (void)str_to_int(public_posted_text(&visit->form, "seen_at", visit->html.arena), 1,
                     visit->html.now, &work->seen_at);
    return public_allow(visit, LIMIT_TICKET, work->ticket.number);
}

/* Returns whether the ticket's page accepts a posted action of this op kind. `kind` is negative if
 * the posted name is not an op kind. */
static bool is_known_move(struct ticket_work *work, int kind)
{
    switch (kind) {
    case OP_VISITOR_PHOTO:
    case OP_PHOTO_REMOVE:
        return work->has_photos;
    case OP_REBOOK:
    case OP_RENAME:
    case OP_ENTRUST:
        return !work->ticket.view.is_request;
    default:
        return kind >= 0 &&
               ticket_describe_move(&work->reading, (enum op_kind)kind).done != MSG_COUNT;
    }
}

static enum route_next prepare_move(struct ticket_work *work)
{
    struct public_visit *visit = &work->visit;
    const struct public_ticket *ticket = &work->ticket;
    const char *move = public_posted_text(&visit->form, "move", visit->html.arena);
    work->is_for_some = str_equal(move, TICKET_CANCEL_SOME);
    bool is_for_all = work->is_for_some || str_equal(move, TICKET_CANCEL_ALL);
    int kind = is_for_all ? OP_CANCEL : op_kind_parse(move);
    if (ticket->access != ACCESS_CODE) {
        return public_notice_with(visit, FORBIDDEN, MSG_PHONES_NOT_SENT, MSG_PHONES_NUMBER_ONLY);
    }
    if ((!is_known_move(work, kind) && !work->is_receipt && !ticket_is_correcting(work)) ||
        (ticket->dates_n > 1 &&
         !str_equal(route_query(visit->call, "date"), ticket->view.ticket))) {
        return public_notice(visit, NOTICE_BAD_FORM);
    }
    if (!take_look(work, ticket->view.ticket)) {
        return ROUTE_ANSWERS;
    }
    if (work->is_receipt) {
        return ROUTE_CHANGES;
    }
    if (ticket_is_correcting(work)) {
        return prepare_correction(work);
    }
    work->kind = (enum op_kind)kind;
    switch (work->kind) {
    case OP_VISITOR_PHOTO:
        return prepare_photos(work);
    case OP_PHOTO_REMOVE:
        return prepare_removal(work);
    default:
        return prepare_ops(work, is_for_all);
    }
}

/* ---- the steps ---- */

/* Returns whether the URL looks like that of a scanned receipt, which has none of the page's own
 * query parameters. Other parameters are ignored, because WeChat's warning page adds one. */
static bool is_scan(const struct route_call *call)
{
    static const char *const own[] = {"date", "photo",    "did",      "new",
                                      "own",  "left_out", "calendar", TICKET_CORRECT_QUERY};
    bool is = true;
    for (size_t i = 0; i < sizeof own / sizeof own[0]; i++) {
        is = is && route_query(call, own[i])[0] == '\0';
    }
    return is;
}

/* Whether a staff phone has scanned a booking's slip. The scan is then redirected to the staff page
 * that checks the holder in, which verifies the login. */
static bool is_scanned_by_staff(const struct public_visit *visit, const struct ticket_work *work)
{
    return !visit->is_post && work->ticket.access == ACCESS_CODE && !work->ticket.view.is_request &&
           is_scan(visit->call) && staff_phone_is_marked(visit->origin.cookies);
}

static enum route_next read_ticket(struct public_visit *visit)
{
    size_t mark_len = strlen(PUBLIC_TICKET_ENGLISH);
    if (strncasecmp(visit->call->rest, PUBLIC_TICKET_ENGLISH, mark_len) == 0) {
        const char *code = url_encode(visit->html.arena, visit->call->rest + mark_len, "");
        visit->html.lang = LANG_EN;
        return public_redirect(visit, arena_printf(visit->html.arena, "/T/%s", code));
    }
    struct ticket_work *work = find_ticket(visit);
    enum public_access access = work->ticket.access;
    const char *photo = route_query(visit->call, "photo");
    /* Requests that refresh the phone's list of saved tickets do not count towards the limit on
     * guesses. All such requests without a valid token get the same response, so they reveal
     * nothing. */
    if (!visit->is_post && route_query(visit->call, "row")[0] != '\0') {
        return ticket_send_row(work);
    }
    work->is_receipt =
        visit->is_post &&
        str_equal(public_posted_text(&visit->form, "move", visit->html.arena), "seen");
    /* The link is genuine but the hub has no such ticket, and the form reports that the visitor has
     * seen the page. That happens when the page said that the booking was refused, so record that
     * the visitor knows. */
    if (access == ACCESS_ON_ITS_WAY && work->is_receipt) {
        return take_look(work, work->ticket.number) ? ROUTE_CHANGES : ROUTE_ANSWERS;
    }
    if (access == ACCESS_ON_ITS_WAY) {
        return ticket_write_absent(work);
    }
    /* Clear the station first, so that a rate limit refusal looks the same whether or not the
     * ticket number exists. */
    visit->station = nullptr;
    if (access != ACCESS_CODE && !public_allow_guess(visit)) {
        return ROUTE_ANSWERS;
    }
    visit->station = work->ticket.station;
    if (access == ACCESS_FORGED) {
        public_count_guess(visit);
        return public_notice_with(visit, FORBIDDEN, MSG_PAGE_FORGED, MSG_PAGE_FORGED_HINT);
    }
    if (access == ACCESS_UNKNOWN) {
        public_count_guess(visit);
        return ticket_write_unknown(visit);
    }
    if (is_scanned_by_staff(visit, work)) {
        return public_redirect(visit,
                               arena_printf(visit->html.arena, COUNTER_ROOT STAFF_PHONE_SCAN "%s",
                                            ticket_path(work, "") + strlen("/T/")));
    }
    if (!visit->is_post && ticket_is_correcting(work)) {
        return ticket_write_correction(work, SHOWN);
    }
    if (visit->is_post) {
        return prepare_move(work);
    }
    if (photo[0] != '\0') {
        return send_photo(work, photo);
    }
    return ticket_send_calendar(work) ? ROUTE_ANSWERS : ticket_write_page(work, SHOWN);
}

static void change_ticket(struct public_visit *visit, struct store *store)
{
    struct ticket_work *work = (struct ticket_work *)visit;
    heard_record(store, work->about, ticket_find_terms_shown(work), work->seen_at);
    for (size_t i = 0; i < work->ops_n; i++) {
        outside_submit(store, visit->call->host->env, &work->ops[i]);
    }
    if (work->confirm.is_sending) {
        confirm_send(&work->confirm, visit, store);
    }
    work->photos_stored = public_photos_submit(visit, &work->photos, store, work->about);
}

/* Returns whether the ticket is already as the form wanted, because a second tab or a relative at a
 * kiosk has just taken the same action. An action with a rating or a reason never counts, because
 * those were not stored. */
static bool is_as_wanted(const struct ticket_work *work)
{
    const struct ticket_view *view = &work->ticket.view;
    if (work->kind == OP_REBOOK) {
        return ticket_is_as_changed(work);
    }
    return !is_verdict(work->kind) && !work->is_for_some && work->words == nullptr &&
           work->ops_n == 1 && view->events_len > 0 &&
           str_equal(view->events[view->events_len - 1].kind, op_kind_word(work->kind));
}

/* Returns whether a resent form's earlier result is out of date. Resending changes nothing, so if
 * the page offers the same action again, the ticket has changed since and neither the earlier
 * success nor the earlier refusal still holds. */
static bool is_outdated(const struct ticket_work *work)
{
    if (work->words != nullptr || work->ops_n == 0 || !work->ops[work->ops_n - 1].is_repeat ||
        work->is_for_some) {
        return false;
    }
    return work->kind == OP_REBOOK ? !ticket_is_as_changed(work)
                                   : ticket_describe_move(&work->reading, work->kind).is_offered;
}

static const char *find_refusal(const struct ticket_work *work)
{
    const struct html *html = &work->visit.html;
    if (is_outdated(work)) {
        return html_say(html, MSG_PHONES_CHANGED_SINCE);
    }
    if (work->photos_stored < work->photos.n) {
        return ticket_explain_left_out(html, (int64_t)(work->photos.n - work->photos_stored));
    }
    for (size_t i = 0; i < work->ops_n; i++) {
        const struct verdict *verdict = &work->ops[i].verdict;
        if (work->kind == OP_ACCEPT && verdict->reason == REASON_FULL) {
            return html_say(html, MSG_PHONES_OFFER_GONE);
        }
        if (verdict->code != VERDICT_ACCEPTED && !is_as_wanted(work)) {
            const char *why = text_word(html->lang, "reason", reason_word(verdict->reason));
            if (verdict->reason == REASON_NOT_ALLOWED_NOW || why == nullptr) {
                return html_say(html, MSG_PHONES_CHANGED_SINCE);
            }
            return work->kind == OP_REBOOK
                       ? arena_printf(html->arena, "%s %s", why, html_say(html, MSG_REBOOK_STANDS))
                       : why;
        }
    }
    return nullptr;
}

static void finish_ticket(struct public_visit *visit)
{
    struct ticket_work *work = find_ticket(visit);
    if (work->is_receipt) {
        (void)public_redirect(visit, ticket_path(work, ticket_date_query(work, work->about)));
        return;
    }
    if (ticket_is_correcting(work)) {
        ticket_finish_correction(work);
        return;
    }
    if (work->confirm.is_sending) {
        (void)ticket_write_page(work, SHOWN);
        return;
    }
    bool is_stored = work->ticket.access == ACCESS_CODE;
    for (size_t i = 0; i < work->ops_n; i++) {
        is_stored = is_stored && work->ops[i].status == OK;
    }
    for (size_t i = 0; i < work->photos.n; i++) {
        is_stored = is_stored && work->photos.ops[i].status == OK;
    }
    if (!is_stored) {
        (void)public_notice(visit, NOTICE_NOT_STORED);
        return;
    }
    work->error = find_refusal(work);
    if (work->error != nullptr) {
        (void)ticket_write_page(work, REFUSED);
        return;
    }
    enum op_kind last =
        work->kind == OP_REOPEN && work->words != nullptr ? OP_ADD_WORDS : work->kind;
    (void)public_redirect(
        visit,
        ticket_path(
            work, arena_printf(visit->html.arena, "%sdid=%s", ticket_date_query(work, work->about),
                               work->is_for_some ? TICKET_CANCEL_SOME : op_kind_word(last))));
}

static void end_ticket(struct public_visit *visit)
{
    struct ticket_work *work = (struct ticket_work *)visit;
    for (size_t i = 0; i < work->ops_n; i++) {
        outside_fini(&work->ops[i]);
    }
    public_photos_fini(&work->photos);
}

static const struct public_steps steps = {read_ticket,
                                          change_ticket,
                                          finish_ticket,
                                          end_ticket,
                                          .is_shown_when_off = true,
                                          .find_station = find_station};

const struct route ticket_routes[] = {
    {.path = "/T/", .is_prefix = true, PUBLIC_ROUTE(steps, struct ticket_work, PUBLIC_UPLOAD_MAX)},
    {.path = "/t/", .is_prefix = true, PUBLIC_ROUTE(steps, struct ticket_work, PUBLIC_UPLOAD_MAX)},
    {0},
};
