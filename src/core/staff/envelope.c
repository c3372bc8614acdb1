#include "core/staff/envelope.h"

#include <string.h>

#include "base/str.h"
#include "core/domain/phone.h"
#include "core/store/envelopes/typed.h"

static bool hub_box_key(struct store *store, unsigned char out[KEY_SIZE])
{
    char hex[META_VALUE_MAX];
    return store_setting_get(store, "box_key", hex, sizeof hex) && hex_decode(hex, out, KEY_SIZE) &&
           box_key_is_usable(out);
}

enum status envelope_contact(struct store *store, const struct contact_cost *cost,
                             const char *phone, unsigned char out[HASH_SIZE])
{
    char hex[META_VALUE_MAX];
    unsigned char salt[SALT_SIZE];
    if (!store_setting_get(store, "salt", hex, sizeof hex) || !hex_decode(hex, salt, sizeof salt)) {
        return ERR_NOT_FOUND;
    }
    char dialled[PHONE_SIZE];
    enum status status = contact_key(phone_dial(phone, dialled) ? dialled : phone, salt, cost, out);
    keys_wipe(dialled, sizeof dialled);
    return status;
}

enum status envelope_seal(struct store *store, const struct env *env,
                          const struct contact_cost *cost, const struct buf *personal,
                          const char *phone, unsigned char **box, struct envelope *out)
{
    unsigned char key[KEY_SIZE];
    memset(out, 0, sizeof *out);
    if (!hub_box_key(store, key)) {
        return ERR_NOT_FOUND;
    }
    if (typed_is_public(personal)) {
        const struct hub_keys common = personal_make_common_keys();
        memcpy(key, common.box_public, sizeof key);
    }
    *box = xalloc(personal->len + SEAL_OVERHEAD);
    key_id(key, out->key_id);
    personal_seal(env, key, personal->data, personal->len, *box);
    out->box = *box;
    out->box_len = personal->len + SEAL_OVERHEAD;
    out->has_contact = phone[0] != '\0';
    return out->has_contact ? envelope_contact(store, cost, phone, out->contact) : OK;
}

enum status envelope_seal_texts(struct store *store, const struct env *env, enum op_kind kind,
                                struct buf *body, unsigned char **box, struct envelope *out)
{
    struct buf personal = {0};
    enum status status = OK;
    if (typed_move(store, kind, body, &personal)) {
        status = envelope_seal(store, env, NULL, &personal, "", box, out);
        out->erase_days = TYPED_KEPT_DAYS;
    }
    buf_wipe(&personal);
    return status;
}
