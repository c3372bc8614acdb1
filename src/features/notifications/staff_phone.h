/* A staff member's own phone number. Only the hub has it, in an envelope that is erased when the
 * number is replaced or the account ends.
 *
 *   staff_phone  member [by]   The envelope is {"phone":…}. Without one, the number is removed. */
#ifndef FEATURES_NOTIFICATIONS_STAFF_PHONE_H
#define FEATURES_NOTIFICATIONS_STAFF_PHONE_H

#include "core/domain/member.h"
#include "core/store/store.h"

bool staff_phone_is_known(struct store *store, const char *member);
/* Returns the row of the op whose envelope holds the member's phone number, or 0. */
int64_t staff_phone_op(struct store *store, const char *member);
/* Returns whether `who` may change the phone number of `whose`. Everybody may change their own, and
 * a manager those of the station's staff. */
bool staff_phone_may_change(const struct member *who, const struct member *whose);

/* Sets a staff member's phone number on behalf of the hub's operator; "" removes it. Returns
 * ERR_PARSE if it is not a phone number, and ERR_NOT_FOUND if the database does not know the hub's
 * key yet. */
enum status staff_phone_set(struct store *store, const char *member, const char *phone,
                            struct verdict *out) MUST_CHECK;

#endif
