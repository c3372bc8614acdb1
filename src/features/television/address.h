/* The address at which a hall's television shows its station. A station has at most one. Only the
 * hub makes the op and keeps the address, as a row of `meta` that holds the op's id.
 *
 *   television  station to [by]     `to` is "issued" or "revoked". */
#ifndef FEATURES_TELEVISION_ADDRESS_H
#define FEATURES_TELEVISION_ADDRESS_H

#include "core/crypto/television_code.h"
#include "core/staff/administration.h"

struct television_address {
    char station[KIOSK_ID_SIZE];
    char code[TELEVISION_CODE_SIZE];
};

/* Lists the television addresses that are currently valid, in the arena, and returns their
 * number. */
size_t television_list(struct store *store, const struct hub_keys *keys, struct arena *arena,
                       struct television_address **out);
bool television_find(struct store *store, const struct hub_keys *keys, const char *station,
                     struct television_address *out);
/* Issues or revokes the address of the station's television page. Repeating the call changes
 * nothing, so a form that is sent twice leaves the first address valid. */
enum status television_set(struct store *store, const struct member *by, const char *station,
                           bool is_issued, enum admin_refusal *refusal) MUST_CHECK;

#endif
