/* Distinguishes being in charge of a request from being allowed to read it. A staff member who may
 * take a waiting request may read it, but is not yet in charge of it. */
#ifndef CORE_DOMAIN_CHARGE_H
#define CORE_DOMAIN_CHARGE_H

#include "core/domain/member.h"

/* Like member_may, but does not grant RIGHT_OPEN_REQUEST merely because the request is waiting to
 * be taken. Call this before a change that needs that right, and before showing details that are
 * only for the member in charge. */
bool charge_allows(enum member_role role, enum right right, const struct right_matter *matter);

#endif
