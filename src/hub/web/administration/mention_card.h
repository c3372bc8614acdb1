/* The card with the places that name a colleague, each with a link to where it is changed. */
#ifndef HUB_WEB_ADMINISTRATION_MENTION_CARD_H
#define HUB_WEB_ADMINISTRATION_MENTION_CARD_H

#include "core/domain/member.h"
#include "hub/html/markup.h"

/* Neither writes anything if there is no such place. `is_ending`: each row also says what happens
 * when the account ends. */
void mention_card_put(struct html *html, const struct member *account, bool is_ending);
void mention_card_put_departed(struct html *html, const char *station);

#endif
