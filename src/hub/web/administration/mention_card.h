/* The card that lists where the content and records refer to a colleague, each with a link to where
 * that is changed. */
#ifndef HUB_WEB_ADMINISTRATION_MENTION_CARD_H
#define HUB_WEB_ADMINISTRATION_MENTION_CARD_H

#include "core/domain/member.h"
#include "hub/html/markup.h"

/* Both functions write a card with the places that refer to a colleague, and nothing if there are
 * none. With `is_ending`, each row also says what happens there when the account is closed. */
void mention_card_put(struct html *html, const struct member *account, bool is_ending);
void mention_card_put_departed(struct html *html, const char *station);

#endif
