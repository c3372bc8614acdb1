/* Answers a kiosk's `ticket` query on the hub. A visitor who scanned the slip's QR code gets all
 * details, and one who only typed the ticket number may get fewer (core/staff/bare_number.h). */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/fact_table.h"
#include "core/content/catalogue/presence.h"
#include "core/domain/number.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/text.h"
#include "core/staff/bare_number.h"
#include "core/store/body.h"
#include "core/store/records/heard.h"
#include "core/store/records/ticket_refusal.h"
#include "features/booking/party.h"
#include "lib/db/db.h"
#include "service/public/short_code.h"
#include "service/public/ticket.h"
#include "service/staff_api/token.h"
#include "service/sync/server_private.h"

constexpr int SCAN_HOLDS_S = 15 * MINUTE_S;

static instant now_of(const struct handling *h)
{
    return h->server->env->wall(h->server->env->ctx);
}

/* One slip can book several dates, each with its own unprinted ticket number. Returns whether
 * `number` is another date of the slip that this kiosk scanned recently, so that the scan counts as
 * proof for it too. */
static bool is_date_of_scanned_slip(struct handling *h, const char *number)
{
    const struct link_session *session = h->session;
    struct slip_date dates[BOOKING_DATES_MAX];
    instant age = now_of(h) - session->scanned_at;
    bool is_recent = age >= 0 && age < SCAN_HOLDS_S && !str_equal(session->scanned, number);
    size_t n = is_recent ? query_dates(h->server->store, session->scanned, dates) : 0;
    for (size_t i = 0; i < n; i++) {
        if (str_equal(dates[i].ticket, number)) {
            return true;
        }
    }
    return false;
}

/* Writes only a ticket's state, without details. A booking gets a dummy `ends_at` in the past or
 * the future, so that the kiosk can tell whether it is over without learning its time. */
static void put_state(struct handling *h, const struct ticket_view *view, struct buf *out)
{
    instant now = now_of(h);
    buf_printf(out, "{\"kind\":\"%s\"", view->is_request ? "request" : "booking");
    put_text(out, "ticket", view->ticket);
    put_int(out, "created_at", view->created_at);
    put_int(out, "rating", view->rating);
    if (view->is_request) {
        request_status_put(&view->status, out);
    } else {
        put_text(out, "state", view->state);
        put_int(out, "ends_at", view->ends_at > now ? now + DAY_S : view->created_at);
    }
    buf_puts(out, ",\"events\":[]},\"title\":{\"zh\":");
    buf_put_json(out, text_get(LANG_ZH, MSG_SLIP_CODE_TITLE));
    put_text(out, "en", text_get(LANG_EN, MSG_SLIP_CODE_TITLE));
    buf_putc(out, '}');
}

static void put_without_password(const char *ticket, struct buf *out)
{
    json_auto_t *object = json_loads(ticket, 0, nullptr);
    json_object_del(object, "door_word");
    json_object_del(object, "is_word_sealed");
    SCOPED_FREE char *text = json_dumps(object, JSON_COMPACT);
    buf_puts(out, text != nullptr ? text : "null");
}

static void put_words(struct buf *out, const char *name, struct text words)
{
    if (!text_is_empty(words)) {
        buf_printf(out, ",\"%s\":{\"zh\":", name);
        buf_put_json(out, words.zh);
        put_text(out, "en", text_in(words, LANG_EN));
        buf_putc(out, '}');
    }
}

static void put_facts(struct handling *h, const struct ticket_view *view, struct buf *out)
{
    struct ticket_reading reading =
        public_ticket_read(h->server->store, view, LANG_ZH, now_of(h), h->arena);
    reading.is_kept = true;
    const struct facts facts = ticket_find_guide(&reading);
    const struct listed_facts list = fact_table_list(&facts, FACT_ON_SLIP);
    for (size_t i = 0; i < list.n; i++) {
        put_words(out, list.all[i].row->key, list.all[i].text);
    }
}

/* Appends the ticket's station to the answer for a kiosk, and "unreached" if no staff can learn of
 * the request in time. The hub supplies both, because a kiosk has no content of other stations and
 * cannot judge a request that was filed elsewhere. */
static void put_station(struct handling *h, const char *number, bool shows_details, struct buf *out)
{
    struct public_ticket ticket;
    public_ticket_find(h->server->store, h->arena, number, "", now_of(h), &ticket);
    const struct catalogue *catalogue = store_catalogue(h->server->store);
    const struct station *station = ticket.station;
    if (ticket.view.is_request && ticket.phone_to_call != nullptr) {
        buf_puts(out, ",\"unreached\":true");
    }
    if (station == nullptr) {
        return;
    }
    buf_printf(out, ",\"station\":{\"id\":\"%s\"", station->id);
    if (!str_equal(station->id, h->session->station)) {
        struct desk_phone phone = presence_find(catalogue, station, now_of(h)).phone;
        put_words(out, "name", station->name);
        put_words(out, "address", station->address);
        put_text(out, "phone", station->phone);
        put_text(out, "phone_now", phone.number);
        put_text(out, "text_phone", station->text_phone);
        if (phone.is_unanswered) {
            put_int(out, "is_unanswered", 1);
            put_int(out, "staffed_at",
                    presence_find_change(catalogue, station, PRESENCE_THERE, now_of(h)));
        }
        if (shows_details) {
            put_facts(h, &ticket.view, out);
        }
    }
    buf_putc(out, '}');
}

static void put_ticket(struct handling *h, const char *number, bool has_code,
                       struct number_rights rights, struct buf *out)
{
    struct store *store = h->server->store;
    struct arena arena = {};
    struct buf json = {};
    struct ticket_view view;
    if (!query_ticket_opened_json(store, has_code ? h->server->keys : nullptr, number, &json,
                                  nullptr) ||
        ticket_view_parse(json.data, &arena, &view) != OK) {
        enum reason refusal = has_code ? ticket_find_refusal(store, number) : REASON_NONE;
        buf_puts(out, "null");
        if (refusal != REASON_NONE) {
            put_text(out, "refused", reason_word(refusal));
        }
        goto out;
    }
    if (rights.shows_details) {
        if (has_code) {
            buf_puts(out, json.data);
        } else {
            put_without_password(json.data, out);
        }
        buf_puts(out, ",\"title\":");
        query_title_json(store, view.programme, view.is_request, out);
    } else {
        put_state(h, &view, out);
    }
    buf_printf(out, ",\"details\":%s,\"may_move\":%s", rights.shows_details ? "true" : "false",
               rights.may_move ? "true" : "false");
    put_station(h, number, rights.shows_details, out);
    if (has_code && view.is_request) {
        buf_puts(out, ",\"shown\":");
        if (!query_asked_json(store, store_catalogue(store), number, out)) {
            buf_puts(out, "null");
        }
    }
out:
    buf_wipe(&json);
    arena_wipe(&arena);
    arena_fini(&arena);
}

static void put_party(struct handling *h, const char *number, bool has_code, struct buf *out)
{
    struct party party;
    SCOPED_WIPE(party);
    bool has_slip = has_code || is_date_of_scanned_slip(h, number);
    party_read_for_holder(h->server->store, has_slip ? h->server->keys : nullptr, number, now_of(h),
                          &party);
    party_put(&party, out);
}

static void put_number(struct handling *h, uint32_t code, struct buf *out)
{
    struct short_code_hit hit;
    struct public_ticket ticket = {.station = nullptr};
    struct slip_date dates[BOOKING_DATES_MAX];
    struct store *store = h->server->store;
    if (short_code_find(store, (struct slip_keys){.hub = h->server->keys}, h->session->station,
                        code, now_of(h), &hit)) {
        const char *date = query_dates(store, hit.number, dates) > 0 ? dates[0].ticket : hit.number;
        public_ticket_find(store, h->arena, date, "", now_of(h), &ticket);
    }
    if (ticket.station == nullptr || !str_equal(ticket.station->id, h->session->station)) {
        buf_puts(out, "{\"number\":\"\"}");
        return;
    }
    buf_printf(out, "{\"number\":\"%s\"", hit.number);
    put_text(out, "token", hit.token);
    put_int(out, "issued_at", hit.issued_at);
    buf_putc(out, '}');
}

/* Appends the slip's short code, which the kiosk needs to reprint the slip. The caller has verified
 * `token`, or passes "" if the visitor was identified by phone number instead. */
static void put_code(struct handling *h, const char *number, const char *token, struct buf *out)
{
    char code[NUMBER_SHORT_SIZE];
    slip_code_write_for_token(h->server->store, (struct slip_keys){.hub = h->server->keys}, number,
                              token, code);
    put_text(out, "code", code);
}

/* Records that the kiosk has displayed the ticket's state to its holder. `seen_at` is the time of
 * the hub's `ticket` response that was displayed, so changes up to then count as told. The kiosk
 * must confirm this, because a response that was lost, or that arrived after the holder had left,
 * has told the holder nothing. */
static void record_look(struct handling *h, const char *number, bool has_slip, struct buf *out)
{
    instant seen_at = wire_int(h->body, "seen_at", 0), now = now_of(h);
    if (has_slip && !h->call->is_disk_full) {
        heard_record(h->server->store, number, TERMS_ALL, seen_at < now ? seen_at : now);
    }
    buf_puts(out, "{}");
}

void server_ask_ticket(struct handling *h, struct buf *out)
{
    uint32_t code = 0;
    if (number_parse_short(wire_text(h->body, "short"), &code)) {
        put_number(h, code, out);
        return;
    }
    char number[TICKET_SIZE];
    struct ticket said;
    const char *token = wire_text(h->body, "token");
    bool is_number = number_parse(wire_text(h->body, "ticket"), number);
    enum token_proof proof = PROOF_NONE;
    if (token[0] != '\0') {
        proof = is_number ? token_check(h->server->store, number, token, &said) : PROOF_FORGED;
    }
    if (proof == PROOF_FORGED || !is_number) {
        buf_printf(out, "{\"ticket\":null,\"forged\":%s}",
                   proof == PROOF_FORGED ? "true" : "false");
        return;
    }
    bool has_code = proof == PROOF_GENUINE;
    bool has_slip = has_code || is_date_of_scanned_slip(h, number);
    if (wire_int(h->body, "seen_at", 0) > 0) {
        record_look(h, number, has_slip, out);
        return;
    }
    const char *staff = wire_text(h->body, "staff");
    const struct number_claim claim = bare_number_read_claim(h->body);
    struct number_rights rights = {.shows_details = true, .may_move = true};
    if (has_code) {
        (void)str_copy(h->session->scanned, sizeof h->session->scanned, number);
        h->session->scanned_at = now_of(h);
    } else if (!has_slip &&
               !bare_number_find_rights(h->server->store, number, staff, claim, &rights)) {
        /* `number` has no ticket, which happens if a slip books several dates and the first was
         * refused. The slip's earliest remaining date then decides what the visitor may see. */
        struct slip_date dates[BOOKING_DATES_MAX];
        rights.shows_details =
            query_dates(h->server->store, number, dates) > 0 &&
            bare_number_find_rights(h->server->store, dates[0].ticket, staff, claim, &rights) &&
            rights.shows_details;
    }
    buf_puts(out, "{\"ticket\":");
    put_ticket(h, number, has_code, rights, out);
    if (has_slip && staff[0] == '\0' && wire_int(h->body, "unattended", 0) == 0 &&
        heard_awaits_look(h->server->store, number)) {
        put_int(out, "news_at", now_of(h));
    }
    buf_puts(out, ",\"dates\":");
    if (rights.shows_details) {
        query_dates_json(h->server->store, number, out);
        put_party(h, number, has_code, out);
    } else {
        buf_puts(out, "[]");
    }
    if (has_code || (claim.proof == NUMBER_WITH_PHONE && rights.may_move)) {
        put_code(h, number, token, out);
    }
    buf_puts(out, ",\"forged\":false}");
}
