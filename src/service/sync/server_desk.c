/* Questions of staff who are signed in at a kiosk. What is personal goes back sealed to the member
 * who asks, so that nobody between hub and member reads it. */
#include "base/str.h"
#include "core/crypto/personal.h"
#include "service/staff_api/copy.h"
#include "service/staff_api/desk.h"
#include "service/staff_api/noted.h"
#include "service/sync/server_private.h"

static void put_sealed(struct handling *h, const struct member *member, struct buf *plain,
                       struct buf *out)
{
    size_t len = plain->len + SEAL_OVERHEAD;
    unsigned char *box = arena_alloc(h->arena, len);
    personal_seal(h->server->env, member->box_public, plain->data, plain->len, box);
    buf_puts(out, "{\"sealed\":");
    buf_put_json_hex(out, box, len);
    buf_putc(out, '}');
}

void server_ask_desk(struct handling *h, struct buf *out)
{
    struct desk desk = {.store = h->server->store,
                        .env = h->server->env,
                        .now = server_now(h),
                        .keys = h->server->keys};
    struct buf plain = {0};
    if (!desk_prove(desk.store, h->session->kiosk, h->call->body, desk.now, &desk.member)) {
        buf_puts(out, "{\"refused\":\"not_proven\"}");
        return;
    }
    bool is_personal = desk_is_personal(wire_text(h->body, "what"));
    desk_answer(&desk, h->body, is_personal ? &plain : out);
    if (is_personal) {
        put_sealed(h, &desk.member, &plain, out);
    } else if (str_equal(wire_text(h->body, "what"), "list")) {
        struct buf sealed = {0};
        noted_put(&desk, &plain);
        put_sealed(h, &desk.member, &plain, &sealed);
        noted_join(out, &sealed);
        buf_fini(&sealed);
    }
    keys_wipe(plain.data, plain.len);
    buf_fini(&plain);
}

void server_ask_copy(struct handling *h, struct buf *out)
{
    struct desk desk = {.store = h->server->store, .env = h->server->env, .keys = h->server->keys};
    copy_answer_anew(&desk, h->session->kiosk, h->session->station, h->body, out);
}
