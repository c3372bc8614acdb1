/* The SMS with the verification code for a phone number (core/crypto/phone_code.h). No op holds
 * that phone number yet, so the message's row holds it, encrypted, until the message is sent or has
 * failed. The code is computed when the SMS is sent, and is never stored. */
#ifndef FEATURES_NOTIFICATIONS_CODE_TEXT_H
#define FEATURES_NOTIFICATIONS_CODE_TEXT_H

#include "core/crypto/keys.h"
#include "core/store/store.h"

/* The topic of these messages, and the name of their template. */
#define CODE_TEXT_TOPIC "phone_code"

enum code_text_state {
    CODE_TEXT_NO_CHANNEL, /* None of the station's channels has the template. */
    CODE_TEXT_READY,
    /* Verification codes have used up their half of the channel's daily SMS cap. The other half is
     * reserved, so that strangers cannot block the other texts to residents. */
    CODE_TEXT_USED_UP,
};
enum code_text_state code_text_find_state(struct store *store, const char *station, instant now);

/* Queues the SMS with a verification code, inside a transaction. `phone` is a mobile number
 * normalised by phone_dial. Returns false if no channel takes the SMS. */
bool code_text_queue(struct store *store, const struct hub_keys *keys, const char *station,
                     const char *phone, instant sent_at);
/* For the outbox: returns the phone number in a row's `data`, or NULL if it cannot be decrypted. */
const char *code_text_open(const struct hub_keys *keys, const char *data, struct arena *arena);

#endif
