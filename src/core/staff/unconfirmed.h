/* Restricts staff accounts after a restore from a backup, until the operator confirms them. A
 * restore that may have lost any change may have brought back an account that was ended.
 * Every account is then unconfirmed until the operator confirms it or renews its badge. Its member
 * can sign in, and take alarms and care alerts as a greeter would, but reads no other records. The
 * state is a setting, so kiosks know it too. */
#ifndef CORE_STAFF_UNCONFIRMED_H
#define CORE_STAFF_UNCONFIRMED_H

#include "core/domain/member.h"
#include "core/store/store.h"

/* The path of the ledger page that says so. */
#define UNCONFIRMED_PAGE "unconfirmed"

bool unconfirmed_is(struct store *store, const struct member *member);
enum status unconfirmed_set(struct store *store, const struct member *member,
                            bool is_unconfirmed) MUST_CHECK;
/* Whether such a member may open this ticket, because she has taken its alarm. */
bool unconfirmed_may_open(struct store *store, const struct member *member, const char *ticket);
/* Lists the active accounts of staff and wardens in the arena. */
size_t unconfirmed_list_accounts(struct store *store, struct arena *arena, struct member **out);

#endif
