/* Offers to name an officer on the residents' page 谁是我的网格员 (Who is my grid officer?). An
 * account's name is not public until a manager publishes it. */
#ifndef HUB_WEB_ADMINISTRATION_STEWARD_OFFER_H
#define HUB_WEB_ADMINISTRATION_STEWARD_OFFER_H

#include "hub/web/counter_private.h"

#define STEWARD_OFFER "/admin/steward"

/* Writes an offer to publish the officer's name for each of the account's grids where residents see
 * only the station's name. */
void steward_offer_put(struct html *html, const struct member *account);
/* Handles the accepted offer: puts the community worker's name into the manager's content draft,
 * and redirects to the draft's review page. */
turn_handler steward_offer_take;

#endif
