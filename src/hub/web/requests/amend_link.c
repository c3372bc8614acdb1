#include "hub/web/requests/amend_link.h"

#include "features/contacts/amendment.h"
#include "features/contacts/contact.h"

struct markup request_format_amend_link(const struct turn *turn, struct html *html,
                                        const char *ticket, enum msg label)
{
    if (amendment_find_right(turn->store, &turn->member, ticket) == AMEND_NOTHING) {
        return MARKUP("");
    }
    const char *href = html_address(
        html->arena, COUNTER_ROOT COUNTER_LEDGER "/" CONTACT_PATH "%s/" AMENDMENT_STEP, ticket);
    return markup_button(html, (struct web_button){html_say(html, label), "pencil",
                                                   "plain little amend", .href = href});
}
