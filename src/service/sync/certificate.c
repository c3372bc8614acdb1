#include "service/sync/certificate.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/str.h"

enum { PARTS = 4 };

/* numbers: NUMBER.AT; holds NUMBERS_SIZE. */
enum { NUMBERS_SIZE = 48 };

static void parts_of(const struct kiosk_row *kiosk, instant at, char numbers[NUMBERS_SIZE],
                     struct wire_part parts[PARTS])
{
    snprintf(numbers, NUMBERS_SIZE, "%" PRId64 ".%" PRId64, kiosk->number, at);
    parts[0] = (struct wire_part){kiosk->id, strlen(kiosk->id)};
    parts[1] = (struct wire_part){kiosk->station, strlen(kiosk->station)};
    parts[2] = (struct wire_part){kiosk->key, sizeof kiosk->key};
    parts[3] = (struct wire_part){numbers, strlen(numbers)};
}

void certificate_put(struct buf *out, const unsigned char secret[SECRET_KEY_SIZE],
                     const struct kiosk_row *kiosk, instant at)
{
    char numbers[NUMBERS_SIZE];
    struct wire_part parts[PARTS];
    parts_of(kiosk, at, numbers, parts);
    buf_printf(out,
               "{\"kiosk\":\"%s\",\"station\":\"%s\",\"number\":%" PRId64 ",\"at\":%" PRId64 ",",
               kiosk->id, kiosk->station, kiosk->number, at);
    wire_put_hex(out, "key", kiosk->key, sizeof kiosk->key);
    buf_putc(out, ',');
    wire_sign(secret, "yizhan certificate 1", parts, PARTS, out, "signature");
    buf_putc(out, '}');
}

bool certificate_read(const json_t *object, const unsigned char hub_key[KEY_SIZE],
                      struct kiosk_row *kiosk, instant *at)
{
    char numbers[NUMBERS_SIZE];
    struct wire_part parts[PARTS];
    *kiosk = (struct kiosk_row){.number = wire_int(object, "number", 0), .is_active = true};
    *at = wire_int(object, "at", 0);
    if (!str_copy(kiosk->id, sizeof kiosk->id, wire_text(object, "kiosk")) ||
        !str_copy(kiosk->station, sizeof kiosk->station, wire_text(object, "station")) ||
        !wire_hex(object, "key", kiosk->key, sizeof kiosk->key)) {
        return false;
    }
    parts_of(kiosk, *at, numbers, parts);
    return wire_signature_is_good(hub_key, "yizhan certificate 1", parts, PARTS, object,
                                  "signature");
}
