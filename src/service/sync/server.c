#include "service/sync/server.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/fleet/level.h"
#include "core/fleet/vitals.h"
#include "core/store/database/feed.h"
#include "core/store/ops/clock_doubt.h"
#include "core/store/ops/fleet.h"
#include "core/store/records/query.h"
#include "core/store/repair/repair_report.h"
#include "features/backup_copies/places.h"
#include "features/booking/absence_hold.h"
#include "features/booking/advice.h"
#include "features/booking/contact_limits.h"
#include "features/booking/free_turns.h"
#include "features/emergency/alarm.h"
#include "features/remote_help/command.h"
#include "features/updates/offers.h"
#include "service/staff_api/day.h"
#include "service/staff_api/rider.h"
#include "service/sync/server_private.h"

enum { CONTACT_STEP_S = 10 * MINUTE_S };
/* A kiosk at once sends again what a full disk did not take, so its answer is held this long. */
enum { DEFERRED_MS = 2000 };

void sync_server_open(struct store *store, const struct hub_keys *keys, const struct env *env,
                      struct sync_server **out)
{
    struct sync_server *server = xalloc(sizeof *server);
    server->store = store;
    server->keys = keys;
    server->env = env;
    server->sessions = xalloc(SESSIONS_MAX * sizeof *server->sessions);
    *out = server;
}

void sync_server_close(struct sync_server *server)
{
    if (server != NULL) {
        keys_wipe(server->sessions, SESSIONS_MAX * sizeof *server->sessions);
        free(server->sessions);
        free(server);
    }
}

void server_answer(struct handling *h, int http_status, struct buf *body)
{
    char *text = arena_strndup(h->arena, body->data != NULL ? body->data : "", body->len);
    h->reply->http_status = http_status;
    h->reply->body = text;
    h->reply->body_len = body->len;
    if (h->session != NULL) {
        char *mac = arena_alloc(h->arena, MAC_HEX_SIZE);
        session_mac(h->session->keys.hub_to_kiosk, h->call->path, h->counter, text, body->len, mac);
        h->reply->mac = mac;
    }
}

void server_answer_error(struct handling *h, int http_status, const char *error)
{
    struct buf body = {0};
    buf_puts(&body, "{\"error\":");
    buf_put_json(&body, error);
    buf_putc(&body, '}');
    server_answer(h, http_status, &body);
    buf_fini(&body);
}

instant server_now(const struct handling *h)
{
    return h->server->env->wall(h->server->env->ctx);
}

/* ---- sessions ---- */

static bool authenticate(struct handling *h)
{
    struct sync_server *server = h->server;
    struct link_session *session = server_session_find(server, h->call->session);
    if (session == NULL || !h->proof->is_authentic) {
        return false;
    }
    if (!h->call->is_resumed && h->proof->counter <= session->counter) {
        return false; /* heard before */
    }
    struct fleet_chain kiosk;
    if (!fleet_chain_get(server->store, session->kiosk, &kiosk) || !kiosk.is_active) {
        server_session_end(server, session);
        return false;
    }
    server_session_use(server, session, h->proof->counter);
    if (session->contact_at > server_now(h)) {
        /* Heard while the clock was ahead; the database knows better since (core/store/ops/due.c).
         */
        session->contact_at = session->written_at = 0;
    }
    h->session = session;
    h->counter = h->proof->counter;
    return true;
}

/* ---- sync ---- */

static void sync_answer(struct handling *h, const struct buf *verdicts, const struct buf *rows,
                        const struct feed_page *page, const struct buf *offer)
{
    struct fleet_chain chain = {0};
    struct buf body = {0};
    fleet_chain_get(h->server->store, h->session->kiosk, &chain);
    buf_printf(&body, "{\"now\":%lld,\"incarnation\":%lld,\"last_seq\":%lld,\"verdicts\":[",
               (long long)server_now(h), (long long)chain.incarnation, (long long)chain.last_seq);
    buf_append(&body, verdicts->data, verdicts->len);
    buf_puts(&body, "],\"rows\":[");
    buf_append(&body, rows->data, rows->len);
    buf_printf(&body, "],\"snapshot\":%s,\"more\":%s,\"cursor\":{\"run\":\"%s\",\"seq\":%lld}",
               page->is_snapshot ? "true" : "false", page->has_more ? "true" : "false",
               page->cursor.run, (long long)page->cursor.seq);
    remote_put_open(h->server->store, h->session->kiosk, &body);
    update_put_offer(h->server->store, h->session->kiosk, wire_text(h->body, "platform"), &body);
    buf_append(&body, offer->data, offer->len);
    buf_puts(&body, ",\"wants\":");
    server_put_wants(h, &body);
    buf_putc(&body, '}');
    server_answer(h, 200, &body);
    buf_fini(&body);
}

/* It has nothing more to send, so what comes later was made later. Written with ops, and of polls
 * often enough for staff to see which terminal is silent. */
static void note_contact(struct handling *h, bool has_ops)
{
    struct link_session *session = h->session;
    session->contact_at = server_now(h);
    if (has_ops || session->contact_at - session->written_at >= CONTACT_STEP_S ||
        absence_wants_contact(h->server->store, session->written_at, session->contact_at)) {
        fleet_contact(h->server->store, session->kiosk, session->contact_at);
        session->written_at = session->contact_at;
    }
}

/* False: they could not be written. */
static bool take_vitals(struct handling *h)
{
    struct vitals vitals;
    return !vitals_take(json_object_get(h->body, "vitals"), &vitals) ||
           vitals_keep(h->server->store, h->session->kiosk, &vitals) == OK;
}

/* Releases up to 0.3 send none. */
static int64_t read_level(const struct handling *h)
{
    return wire_int(h->body, "content_keys", 0);
}

static void note_level(struct handling *h)
{
    h->session->is_noted = h->session->is_noted ||
                           level_keep(h->server->store, h->session->kiosk, read_level(h)) == OK;
}

/* The request is held instead if the kiosk wants to wait and there is nothing to tell. */
static void answer_with_feed(struct handling *h, const struct buf *verdicts, int64_t wait_ms)
{
    struct store *store = h->server->store;
    const json_t *from = json_object_get(h->body, "cursor");
    struct feed_cursor cursor = {.seq = wire_int(from, "seq", 0)};
    bool is_outdated = read_level(h) < LEVEL_MINIMUM;
    str_copy(cursor.run, sizeof cursor.run, wire_text(from, "run"));
    if (is_outdated) {
        server_outdated_mirror_run(cursor.run);
    }
    struct buf offer = {0};
    bool is_idle = wait_ms > 0 && verdicts->len == 0 && !h->call->is_last_chance &&
                   !feed_has_news(store, h->session->kiosk, h->session->station, &cursor);
    if (!backup_place_put_offer(store, h->session->kiosk, json_object_get(h->body, "backup"),
                                is_idle, server_now(h), &offer) &&
        is_idle) {
        buf_fini(&offer);
        h->reply->hold = true;
        h->reply->hold_ms = wait_ms < POLL_MS ? wait_ms : POLL_MS;
        return;
    }
    struct feed_page page = {0};
    struct buf rows = {0};
    enum status status =
        feed_page(store, h->session->kiosk, h->session->station, &cursor, PAGE_BYTES, &rows, &page);
    if (status == OK) {
        if (is_outdated) {
            server_outdated_reduce(h->arena, &rows, &page);
        }
        sync_answer(h, verdicts, &rows, &page, &offer);
    } else {
        server_answer_error(h, 503, status_text(status));
    }
    buf_fini(&rows);
    buf_fini(&offer);
}

static void handle_sync(struct handling *h)
{
    struct sync_server *server = h->server;
    struct buf verdicts = {0};
    int64_t wait_ms = wire_int(h->body, "wait_ms", 0);
    bool is_deferred = server_must_defer_ops(h);
    enum op_answer answered =
        h->call->is_resumed || is_deferred ? OP_ANSWERED : server_ops(h, &verdicts);
    wait_ms = is_deferred ? DEFERRED_MS : wait_ms;
    if (answered == OP_SET_BACK) {
        server_answer_error(h, 409, "set_back");
        goto out;
    }
    if (answered == OP_MALFORMED || answered == OP_UNAVAILABLE) {
        server_answer_error(h, answered == OP_MALFORMED ? 400 : 503, "ops");
        goto out;
    }
    alarm_hear_ahead(server->store, h->session->kiosk, json_object_get(h->body, "ahead"),
                     server_now(h));
    if (!h->call->is_resumed && !take_vitals(h)) {
        server_answer_error(h, 503, "store");
        goto out;
    }
    if (!h->call->is_resumed && !h->call->is_disk_full) {
        server_take_part(h);
        note_level(h);
        clock_doubt_hear(server->store, wire_int(h->body, "clock", 0), server_now(h),
                         h->session->kiosk);
        backup_place_take_report(server->store, h->session->kiosk,
                                 json_object_get(h->body, "backup"), server_now(h));
        repair_report_take(server->store, h->session->kiosk, json_object_get(h->body, "repair"),
                           server_now(h));
    }
    if (!h->call->is_resumed && !is_deferred && answered == OP_ANSWERED &&
        wire_int(h->body, "remaining", 1) == 0) {
        note_contact(h, verdicts.len > 0);
    }
    answer_with_feed(h, &verdicts, wait_ms);
out:
    buf_fini(&verdicts);
}

/* ---- ask ---- */

/* The answer tells whether a number has booked a session, so a neighbour must not be able to try
 * one session after another. Beyond the limits, the visitor learns it only when she books. A
 * question about a confidential event is not counted, because he could see that one is missing. */
static bool may_advise(struct handling *h)
{
    const struct own_setup *own = &h->server->own;
    instant now = server_now(h);
    if (!contact_limits_apply(h->server->store, wire_text(h->body, "session"))) {
        return false;
    }
    if (now - h->session->ask_window_at >= ASK_WINDOW_S || now < h->session->ask_window_at) {
        h->session->ask_window_at = now;
        h->session->asks = 0;
    }
    return ++h->session->asks <= ASK_LIMIT &&
           (own->weigh == NULL ||
            own->weigh(own->ctx, OWN_USE_ADVICE, wire_text(h->body, "contact"),
                       h->session->kiosk) == 0);
}

static void take_remote_report(struct handling *h, struct buf *out)
{
    if (h->call->is_disk_full ||
        remote_take_report(h->server->store, h->session->kiosk, h->body) != OK) {
        server_answer_error(h, 503, "store");
        return;
    }
    buf_puts(out, "{}");
    server_answer(h, 200, out);
}

static void handle_ask(struct handling *h)
{
    struct buf out = {0};
    unsigned char contact[HASH_SIZE];
    const char *ask = wire_text(h->body, "ask");
    /* A kiosk that does not say who is signed in would print a slip from a partial answer. */
    if (str_equal(ask, "ticket") &&
        (json_object_get(h->body, "staff") != NULL || json_object_get(h->body, "short") != NULL)) {
        server_ask_ticket(h, &out);
        server_answer(h, 200, &out);
    } else if (h->proof->is_unreadable) {
        server_answer_error(h, 503, "store");
    } else if (str_equal(ask, "desk")) {
        server_ask_desk(h, &out);
        server_answer(h, 200, &out);
    } else if (str_equal(ask, "copy")) {
        server_ask_copy(h, &out);
        server_answer(h, 200, &out);
    } else if (str_equal(ask, "picture")) {
        server_ask_picture(h, &out);
        server_answer(h, 200, &out);
    } else if (str_equal(ask, "update")) {
        update_put_part(h->server->store, h->body, &out);
        server_answer(h, 200, &out);
    } else if (str_equal(ask, "remote")) {
        take_remote_report(h, &out);
    } else if (server_ask_own(h, &out)) {
        server_answer(h, 200, &out);
    } else if (str_equal(ask, "day")) {
        day_put_for_kiosk(h->server->store, h->server->env, h->session->kiosk, server_now(h), &out);
        server_answer(h, 200, &out);
    } else if (str_equal(ask, "card")) {
        rider_put_reports(h->server->store, h->server->keys, wire_text(h->body, "card"),
                          row_int(h->body, "page"), server_now(h), &out);
        server_answer(h, 200, &out);
    } else if (str_equal(ask, "turns")) {
        taken_turns_put(h->server->store, wire_text(h->body, "session"), &out);
        server_answer(h, 200, &out);
    } else if (str_equal(ask, "elsewhere")) {
        advice_put_elsewhere(h->server->store, wire_text(h->body, "session"), server_now(h), &out);
        server_answer(h, 200, &out);
    } else if (str_equal(ask, "limit") && wire_hex(h->body, "contact", contact, sizeof contact)) {
        advice_put_limit(h->server->store, may_advise(h) ? wire_text(h->body, "session") : "",
                         contact, server_now(h), &out);
        server_answer(h, 200, &out);
    } else {
        server_answer_error(h, 400, "malformed");
    }
    buf_wipe(&out);
}

/* ---- one request ---- */

static void route(struct handling *h)
{
    if (str_equal(h->call->path, "/v1/enroll")) {
        server_enroll(h);
    } else if (str_equal(h->call->path, "/v1/hello")) {
        server_hello(h);
    } else if (!authenticate(h)) {
        server_answer_error(h, 401, "session");
    } else if (str_equal(h->call->path, "/v1/sync")) {
        handle_sync(h);
    } else if (str_equal(h->call->path, "/v1/ask")) {
        handle_ask(h);
    } else {
        server_answer_error(h, 404, "path");
    }
}

void sync_server_handle(struct sync_server *server, struct arena *arena,
                        const struct sync_call *call, struct sync_reply *reply)
{
    struct sync_proof *own = call->proof == NULL ? sync_server_prove(server, call) : NULL;
    struct handling h = {.server = server,
                         .arena = arena,
                         .call = call,
                         .proof = own != NULL ? own : call->proof,
                         .reply = reply};
    *reply = (struct sync_reply){0};
    h.body = h.proof->body;
    int64_t failures = store_failures(server->store);
    if (!json_is_object(h.body)) {
        server_answer_error(&h, 400, "malformed");
    } else {
        route(&h);
    }
    if (store_failures(server->store) != failures) {
        /* What could not be read may have looked like something that is not there. */
        server_answer_error(&h, 503, "store");
        reply->hold = false;
    }
    sync_proof_free(own);
}
