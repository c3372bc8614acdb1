/* Offers to name an officer on the residents' page 谁是我的网格员 (Who is my grid officer?). An
 * account's name is not public until a manager publishes it. */
#ifndef HUB_WEB_ADMINISTRATION_STEWARD_OFFER_H
#define HUB_WEB_ADMINISTRATION_STEWARD_OFFER_H

#include "hub/web/counter_private.h"

#define STEWARD_OFFER "/admin/steward"

/* Writes an offer for each of the account's grids for which residents see only the station. */
void steward_offer_put(struct html *html, const struct member *account);
/* Puts the name into the manager's draft, and leads to the review. */
turn_handler steward_offer_take;

#endif
