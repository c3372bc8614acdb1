/* Restricts staff accounts after a restore from a backup that may have lost changes, and so may
 * have brought back an account that was ended. Every account is then unconfirmed until the hub's
 * operator confirms it or renews its badge. Its member can sign in, and take alarms and care alerts
 * as the greeter role can, but reads no other records. The state is stored as a setting, so kiosks
 * know it too. */
#ifndef CORE_STAFF_UNCONFIRMED_H
#define CORE_STAFF_UNCONFIRMED_H

#include "core/domain/member.h"
#include "core/store/store.h"

/* The path of the staff page that tells a member that the account is unconfirmed. */
#define UNCONFIRMED_PAGE "unconfirmed"

bool unconfirmed_is(struct store *store, const struct member *member);
enum status unconfirmed_set(struct store *store, const struct member *member,
                            bool is_unconfirmed) MUST_CHECK;
/* Returns whether a staff member whose account is unconfirmed after a restore may open this ticket.
 * That is allowed only once the member has taken on the ticket's alarm. */
bool unconfirmed_may_open(struct store *store, const struct member *member, const char *ticket);
/* Lists the active accounts of staff and wardens (building reps) in the arena, and returns their
 * number. */
size_t unconfirmed_list_accounts(struct store *store, struct arena *arena, struct member **out);

#endif
