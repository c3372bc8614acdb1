#include "service/sync/own_question.h"

#include "base/str.h"
#include "core/store/internal.h"

const char *own_ask_word(enum own_ask ask)
{
    static const char *const words[OWN_ASK_COUNT] = {[OWN_ASK_CODE] = "code",
                                                     [OWN_ASK_ANOTHER_CODE] = "code",
                                                     [OWN_ASK_BOOKINGS] = "bookings",
                                                     [OWN_ASK_CARD] = "confirm_card"};
    return words[ask];
}

bool own_question_put(struct store *store, enum own_ask ask, const struct own_secret *secret,
                      const char *card, struct buf *out)
{
    char hex[META_VALUE_MAX];
    unsigned char key[KEY_SIZE], box[sizeof *secret + SEAL_OVERHEAD];
    if (!store_setting_get(store, "box_key", hex, sizeof hex) ||
        !hex_decode(hex, key, sizeof key) || !box_key_is_usable(key)) {
        return false;
    }
    personal_seal(store->env, key, secret, sizeof *secret, box);
    buf_printf(out, "{\"ask\":\"%s\",%s\"sealed\":", own_ask_word(ask),
               ask == OWN_ASK_ANOTHER_CODE ? "\"again\":true," : "");
    buf_put_json_hex(out, box, sizeof box);
    if (ask == OWN_ASK_CARD) {
        put_text(out, "card", card);
    }
    buf_putc(out, '}');
    return true;
}
