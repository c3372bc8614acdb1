/* Answers a kiosk's queries that prove a phone number by an SMS confirmation code (own_question.h).
 * No booking or request is read before the code is verified, so no earlier response can reveal that
 * one exists. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/envelope.h"
#include "core/store/body.h"
#include "features/riders/confirmation.h"
#include "service/public/own_bookings.h"
#include "service/public/own_requests.h"
#include "service/public/sent_codes.h"
#include "service/sync/server_private.h"

constexpr int AGAIN_AFTER_S = MINUTE_S;

void sync_server_set_own(struct sync_server *server, const struct own_setup *setup)
{
    server->own = *setup;
}

static instant now_of(const struct handling *h)
{
    return h->server->env->wall(h->server->env->ctx);
}

static bool open_secret(const struct handling *h, struct own_secret *out)
{
    unsigned char box[sizeof *out + SEAL_OVERHEAD];
    char *plain = nullptr;
    size_t len = 0;
    if (!wire_hex(h->body, "sealed", box, sizeof box) ||
        personal_open(h->server->keys, h->arena, box, sizeof box, &plain, &len) != OK) {
        return false;
    }
    memcpy(out, plain, sizeof *out);
    keys_wipe(plain, len);
    out->phone[PHONE_DIGITS] = out->code[PHONE_CODE_DIGITS] = '\0';
    return phone_is_mobile(out->phone);
}

/* Returns whether this use is within its rate limit. If not, it appends the refusal. */
static bool allow(const struct handling *h, enum own_use use, const char *phone, struct buf *out)
{
    const struct own_setup *own = &h->server->own;
    int wait_s = own->weigh(own->ctx, use, phone, h->session->kiosk);
    if (wait_s > 0) {
        buf_printf(out, "{\"refused\":\"too_often\",\"wait_s\":%d}", wait_s);
    }
    return wait_s == 0;
}

/* Handles a kiosk's query to send an SMS confirmation code to `phone`. The response is the same
 * whether a new code is sent or an earlier one is still valid. */
static void answer_code(struct handling *h, const char *phone, const struct sent_codes *codes,
                        struct buf *out)
{
    struct store *store = h->server->store;
    const char *station = h->session->station;
    instant now = now_of(h);
    enum code_supply supply = sent_codes_find_supply(store, station, now);
    bool is_lost = codes->n > 0 && codes->fate == CODE_LOST;
    bool is_fresh = codes->n > 0 && now < codes->at[0] + AGAIN_AFTER_S;
    bool can_send = supply == CODES_READY && !(is_lost && is_fresh) && !h->call->is_disk_full;
    bool is_probe = supply == CODES_FAILING && !h->call->is_disk_full &&
                    sent_codes_may_probe(store, station, now);
    bool is_due =
        codes->n == 0 || is_lost || (!is_fresh && json_is_true(json_object_get(h->body, "again")));
    if (is_probe || (can_send && is_due)) {
        if (!allow(h, OWN_USE_TEXT, phone, out)) {
            return;
        }
        can_send = sent_codes_add(store, h->server->keys, station, phone, now) && can_send;
    }
    buf_puts(out, can_send ? "{\"sent\":true}" : "{\"refused\":\"cannot_send\"}");
}

static void put_bookings(const struct own_booking *one, struct buf *out)
{
    int n = 0;
    buf_puts(out, "{\"bookings\":[");
    for (; one != nullptr; one = one->next) {
        if (n++ >= OWN_BOOKINGS_MAX) {
            continue;
        }
        buf_printf(out, "%s{\"starts_at\":%lld", n > 1 ? "," : "", (long long)one->starts_at);
        put_int(out, "ends_at", one->ends_at);
        put_int(out, "turn_at", one->turn_at);
        put_text(out, "session", one->session);
        put_text(out, "ticket", one->ticket);
        put_text(out, "lead", one->lead);
        put_text(out, "state", one->state);
        put_text(out, "zh", text_in(one->title, LANG_ZH));
        put_text(out, "en", text_in(one->title, LANG_EN));
        buf_putc(out, '}');
    }
    buf_printf(out, "],\"more\":%d", n > OWN_BOOKINGS_MAX ? n - OWN_BOOKINGS_MAX : 0);
}

static void put_requests(const struct handling *h, const unsigned char contact[HASH_SIZE],
                         struct buf *out)
{
    const struct station *station =
        catalogue_find_station(store_catalogue(h->server->store), h->session->station);
    if (station != nullptr && !station->has_no_phone_lookup) {
        buf_puts(out, ",\"requests\":");
        own_requests_put(h->server->store, contact, out);
    }
}

static void confirm_card(struct handling *h, const unsigned char contact[HASH_SIZE],
                         struct buf *out)
{
    enum status status =
        h->call->is_disk_full
            ? ERR_FULL
            : card_confirm_number(h->server->store, wire_text(h->body, "card"), contact, now_of(h));
    if (status == OK) {
        buf_puts(out, "{\"confirmed\":true}");
    } else if (status == ERR_NOT_FOUND) {
        buf_puts(out, "{\"refused\":\"other_number\"}");
    } else {
        buf_puts(out, "{\"refused\":\"busy\"}");
    }
}

/* Checks the SMS confirmation code that the visitor typed and, if it is right, answers the query.
 * The hub derives the contact key from the phone number itself, so that a code cannot open another
 * phone number's records. */
static void answer_with_code(struct handling *h, enum own_ask ask, const struct own_secret *secret,
                             const struct sent_codes *codes, struct buf *out)
{
    const struct own_setup *own = &h->server->own;
    unsigned char contact[HASH_SIZE];
    if (!allow(h, OWN_USE_TRY, secret->phone, out)) {
        return;
    }
    if (!sent_codes_match(codes, h->server->keys, secret->phone, secret->code)) {
        (void)own->weigh(own->ctx, OWN_USE_WRONG_CODE, secret->phone, h->session->kiosk);
        buf_puts(out, "{\"refused\":\"wrong_code\"}");
        return;
    }
    if (!allow(h, OWN_USE_LIST, secret->phone, out)) {
        return;
    }
    if (envelope_contact(h->server->store, own->cost, secret->phone, contact) != OK) {
        buf_puts(out, "{\"refused\":\"busy\"}");
    } else if (ask == OWN_ASK_CARD) {
        confirm_card(h, contact, out);
    } else {
        put_bookings(own_bookings_find(h->server->store, contact, now_of(h), h->arena), out);
        put_requests(h, contact, out);
        buf_putc(out, '}');
    }
}

bool server_ask_own(struct handling *h, struct buf *out)
{
    struct own_secret secret = {};
    SCOPED_WIPE(secret);
    struct sent_codes codes;
    enum own_ask ask = OWN_ASK_CODE;
    while (ask < OWN_ASK_COUNT && !str_equal(wire_text(h->body, "ask"), own_ask_word(ask))) {
        ask++;
    }
    if (ask == OWN_ASK_COUNT || h->server->own.weigh == nullptr || !open_secret(h, &secret)) {
        return false;
    }
    sent_codes_find(h->server->store, h->server->keys, secret.phone, now_of(h), &codes);
    if (ask == OWN_ASK_CODE) {
        answer_code(h, secret.phone, &codes, out);
    } else {
        answer_with_code(h, ask, &secret, &codes, out);
    }
    return true;
}
