#include "service/staff_api/token.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/store/body.h"
#include "core/store/records/query.h"

static bool hub_key(struct store *store, unsigned char out[KEY_SIZE])
{
    char hex[META_VALUE_MAX];
    return store_meta_get(store, "hub_key", hex, sizeof hex) && hex_decode(hex, out, KEY_SIZE);
}

enum token_proof token_check(struct store *store, const char number[TICKET_SIZE], const char *token,
                             struct ticket *out)
{
    struct kiosk_row maker;
    unsigned char hub[KEY_SIZE];
    enum token_proof proof =
        ticket_verify(number, token, query_ticket_key(store, number, &maker), out);
    bool is_the_hubs = proof != PROOF_GENUINE && hub_key(store, hub) &&
                       ticket_verify(number, token, hub, out) == PROOF_GENUINE;
    return is_the_hubs ? PROOF_GENUINE : proof;
}

static bool is_own(struct store *store, const char *number)
{
    char kiosk[META_VALUE_MAX];
    struct kiosk_row maker;
    return query_ticket_key(store, number, &maker) != NULL &&
           store_meta_get(store, "kiosk", kiosk, sizeof kiosk) && str_equal(maker.id, kiosk);
}

bool token_make(const struct desk *desk, const struct ticket *said, char token[TOKEN_TEXT_SIZE])
{
    struct kiosk_keys hub = {0};
    if (desk->own_keys != NULL && is_own(desk->store, said->number)) {
        ticket_sign(said, desk->own_keys, token);
        return true;
    }
    if (desk->keys == NULL) {
        return false;
    }
    memcpy(hub.sign_public, desk->keys->sign_public, sizeof hub.sign_public);
    memcpy(hub.sign_secret, desk->keys->sign_secret, sizeof hub.sign_secret);
    ticket_sign(said, &hub, token);
    keys_wipe(&hub, sizeof hub);
    return true;
}

void token_qr_text(struct store *store, const char ticket[TICKET_SIZE], const char *token,
                   char qr[QR_TEXT_MAX + 1])
{
    char url[META_VALUE_MAX];
    if (!store_setting_get(store, "public_url", url, sizeof url)) {
        str_copy(url, sizeof url, public_url_none);
    }
    ticket_qr_text(url, ticket, token, qr, QR_TEXT_MAX + 1);
}

enum token_proof token_check_body(struct store *store, const char *body)
{
    char number[TICKET_SIZE];
    enum token_proof proof = PROOF_NONE;
    if (strstr(body, "\"token\"") == NULL) {
        return proof; /* most ops have none, and reading JSON is dear */
    }
    json_t *json = json_loads(body, 0, NULL);
    const char *token = row_text(json, "token");
    if (token[0] != '\0') {
        struct ticket ticket;
        proof = number_parse(row_text(json, "ticket"), number)
                    ? token_check(store, number, token, &ticket)
                    : PROOF_FORGED;
    }
    json_decref(json);
    return proof;
}
