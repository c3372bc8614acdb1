#include "speaker.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/fleet/level.h"

#include "load.h"

static void put_signed(struct speaker *speaker, struct buf *out)
{
    char counter[24];
    char mac[MAC_HEX_SIZE];
    speaker->counter++;
    snprintf(counter, sizeof counter, "%llu", (unsigned long long)speaker->counter);
    session_mac(speaker->keys.kiosk_to_hub, "/v1/sync", speaker->counter, speaker->body.data,
                speaker->body.len, mac);
    load_put_post(out, "/v1/sync", speaker->session, counter, mac, speaker->body.data,
                  speaker->body.len);
}

void speaker_put_sync(const struct plan *plan, struct speaker *speaker, const char *ops,
                      int wait_ms, struct buf *out)
{
    struct buf *body = &speaker->body;
    buf_clear(body);
    buf_printf(body, "{\"incarnation\":%lld,", (long long)plan->incarnation);
    buf_puts(body, ops);
    buf_printf(body, ",\"content_keys\":%d", LEVEL_OWN);
    buf_printf(body, ",\"cursor\":{\"run\":\"%s\",\"seq\":%lld},\"wait_ms\":%d}",
               speaker->cursor.run, (long long)speaker->cursor.seq, wait_ms);
    put_signed(speaker, out);
}

void speaker_put_hello(const struct world *world, struct speaker *speaker, struct buf *out)
{
    unsigned char nonce[NONCE_SIZE];
    struct buf *body = &speaker->body;
    const char *id = speaker->kiosk->id;
    world->env.random(world->env.ctx, nonce, sizeof nonce);
    exchange_make(&world->env, &speaker->mine);
    struct wire_part parts[] = {
        {id, strlen(id)}, {speaker->mine.public_key, KEY_SIZE}, {nonce, NONCE_SIZE}};
    buf_clear(body);
    buf_printf(body, "{\"v\":%d,\"kiosk\":\"%s\",", WIRE_VERSION, id);
    wire_put_hex(body, "key", speaker->mine.public_key, KEY_SIZE);
    buf_putc(body, ',');
    wire_put_hex(body, "nonce", nonce, NONCE_SIZE);
    buf_putc(body, ',');
    wire_sign(speaker->kiosk->keys.sign_secret, "yizhan hello 1", parts, 3, body, "signature");
    buf_putc(body, '}');
    load_put_post(out, "/v1/hello", NULL, NULL, NULL, body->data, body->len);
}

void speaker_take_hello(struct speaker *speaker, const json_t *answer)
{
    unsigned char their_key[KEY_SIZE];
    if (!wire_hex(answer, "key", their_key, sizeof their_key) ||
        !str_copy(speaker->session, sizeof speaker->session, wire_text(answer, "session")) ||
        !exchange_derive(&speaker->mine, their_key, true, &speaker->keys)) {
        bench_fail("the hub's hello cannot be read");
    }
    speaker->counter = 0;
    speaker->stage = STAGE_CATCH_UP;
}
