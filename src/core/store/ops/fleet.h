/* The hub's books on its kiosks: enrolment tokens, who has been heard of. */
#ifndef CORE_STORE_OPS_FLEET_H
#define CORE_STORE_OPS_FLEET_H

#include <stdint.h>

#include "base/instant.h"
#include "base/status.h"
#include "core/store/records/query.h"
#include "core/store/store.h"

/* Only the hash of the token's secret is kept. */
enum status fleet_token_add(struct store *store, const unsigned char secret_hash[HASH_SIZE],
                            const char *station, instant expires_at) MUST_CHECK;

/* Ends those that nobody has used; n: how many of them still counted at `now`. */
enum status fleet_tokens_end(struct store *store, instant now, int64_t *n) MUST_CHECK;

/* The settings that say where the hub listens (core/fleet/address.h). */
#define SETTING_ADDRESS "address"
#define SETTING_RESERVE "reserve_address"
/* When they were named, so that a restore can tell which are the later ones. */
#define META_ADDRESSES_AT "addresses_at"
/* Within the batch that names them. */
void fleet_note_addresses(struct store *store);

enum token_state {
    TOKEN_GOOD,
    TOKEN_UNKNOWN,
    TOKEN_USED,
    TOKEN_EXPIRED,
    TOKEN_NOT_THEIRS, /* it is good, but the id or number asked for is another's or was never given
                       */
};

/* Who a kiosk says it was before it was retired, or before this hub went back to an older copy. */
struct fleet_claim {
    char kiosk[KIOSK_ID_SIZE];
    int64_t number;
};

/* Uses the token for this key: enrols kiosk STATION-N, or answers again when the same key asks
 * again. With a claim (else NULL) the kiosk is who it was, at the token's station. Within the
 * caller's batch or alone. */
enum status fleet_enroll(struct store *store, const unsigned char secret_hash[HASH_SIZE],
                         const unsigned char key[HASH_SIZE], const struct fleet_claim *claim,
                         instant now, enum token_state *state, struct kiosk_row *out) MUST_CHECK;

/* Takes back a kiosk that this hub enrolled before it went back to an older copy, and last heard at
 * heard_at; is_back: false when its id or number is in use. Within the caller's batch or alone. */
enum status fleet_know_again(struct store *store, const struct kiosk_row *kiosk, instant heard_at,
                             instant now, bool *is_back) MUST_CHECK;

/* The same without a token, for a hub and kiosk in one process. kiosk holds KIOSK_ID_SIZE. */
enum status fleet_enroll_key(struct store *store, const char *station,
                             const unsigned char key[HASH_SIZE], instant now,
                             char *kiosk) MUST_CHECK;

/* The first number, and N of an id STATION-N, that surely nobody has: after the highest given come
 * FLEET_SKIPPED that a hub which went on after this copy was made may have given. */
enum { FLEET_SKIPPED = 100 };
int64_t fleet_next_free(struct store *store);
/* From now on numbers and ids begin at `first`. */
enum status fleet_begin_at(struct store *store, int64_t first) MUST_CHECK;

/* The kiosk's chain as the hub has it: what it must send next comes after last_seq. */
struct fleet_chain {
    int64_t incarnation, last_seq;
    unsigned char chain[HASH_SIZE];
    instant last_contact;
    bool is_active;
};
bool fleet_chain_get(struct store *store, const char *kiosk, struct fleet_chain *out);
/* Whether ops of this kiosk came in this incarnation. */
bool fleet_life_is_known(struct store *store, const char *kiosk, int64_t incarnation);
/* Whether another op of its kiosk has this one's number. */
bool fleet_seq_is_taken(struct store *store, const struct op *op);
/* It had nothing more to send at `now` (lower bound of judged time of its later ops). */
void fleet_contact(struct store *store, const char *kiosk, instant now);

/* Something about a kiosk that staff must look at; said once. */
void fleet_alarm(struct store *store, const char *kiosk, const char *detail, instant now);

/* For status and metrics: calls back for each kiosk. */
struct fleet_status {
    struct kiosk_row kiosk;
    int64_t last_seq;
    instant last_contact;
    instant set_back_at; /* when it first sent other ops under numbers that it had used; 0: never */
};
void fleet_each(struct store *store, void (*each)(void *ctx, const struct fleet_status *status),
                void *ctx);
/* The same, but `each` is first called in a rehearsal (lib/db/rehearsal.h). */
void fleet_each_rehearsed(struct store *store,
                          void (*each)(void *ctx, const struct fleet_status *status), void *ctx);

#endif
