/* The phone number that a visitor without a receipt has entered at a kiosk when calling staff for
 * help. It is encrypted in the envelope of the op `call`, and staff use it only to search for the
 * visitor's tickets. Hub only. */
#ifndef FEATURES_HELP_CALLS_CALLER_H
#define FEATURES_HELP_CALLS_CALLER_H

#include "core/crypto/keys.h"
#include "core/domain/phone.h"
#include "core/store/store.h"

/* `call` is the id, in hex, of the op that called staff for help. `station` is the staff member's,
 * or "" for all. Both functions return false unless that call is open at the station and has a
 * phone number. */
bool caller_has_phone(struct store *store, const char *call, const char *station);
bool caller_read_phone(struct store *store, const struct hub_keys *keys, const char *call,
                       const char *station, char out[PHONE_SIZE]);

/* The hook `vet`, run before an op's verdict is stored. If staff check in a booking whose phone
 * number is that of a visitor who called for help, it records that call's id in the verdict's
 * `kin`, because the phone number may be erased before the op is replayed. */
struct application;
void caller_note_check_in(struct application *a);
/* The hook `attend`, run after an op is applied. It ends the call that caller_note_check_in
 * recorded. */
void caller_end_call(struct application *a);

#endif
