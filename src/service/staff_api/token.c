#include "service/staff_api/token.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/staff/slip_code.h"
#include "core/store/body.h"
#include "core/store/records/query.h"
#include "lib/db/db.h"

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
    proof = is_the_hubs ? PROOF_GENUINE : proof;
    return proof == PROOF_GENUINE && slip_is_void(store, number, out->issued_at) ? PROOF_FORGED
                                                                                 : proof;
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

/* A date that this node does not have yet cannot be told from any other. */
static bool are_of_two_slips(struct store *store, const char *one, const char *other)
{
    return !str_equal(one, other) &&
           db_int(store_db(store), 0,
                  "SELECT 1 FROM ticket a CROSS JOIN ticket b ON b.number = ?2"
                  " WHERE a.number = ?1 AND a.lead <> b.lead LIMIT 1",
                  "ss", one, other) != 0;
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
        const char *about = row_text(json, "ticket"), *of = row_text(json, "of");
        proof = number_parse(of[0] != '\0' ? of : about, number) &&
                        !are_of_two_slips(store, number, about)
                    ? token_check(store, number, token, &ticket)
                    : PROOF_FORGED;
    }
    json_decref(json);
    return proof;
}
