#include "service/public/switch.h"

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/crypto/ticket.h"

static const char key[] = "phones";

bool public_switch_is_on(struct store *store)
{
    char value[META_VALUE_MAX];
    return store_setting_get(store, key, value, sizeof value) && str_equal(value, "on");
}

bool public_switch_reaches_tickets(struct store *store)
{
    char url[META_VALUE_MAX];
    return store != nullptr && public_switch_is_on(store) &&
           store_setting_get(store, "public_url", url, sizeof url) && ticket_qr_has_page(url);
}

bool public_switch_takes_photos(const struct catalogue *catalogue, const char *kind)
{
    const struct request_kind *found = catalogue_find_request(catalogue, kind);
    return found != nullptr && !request_is_discreet(catalogue, found) && !found->wording.is_untimed;
}

enum status public_switch_set(struct store *store, bool is_on)
{
    if (public_switch_is_on(store) == is_on) {
        return OK;
    }
    return store_setting_set(store, key, is_on ? "on" : "off");
}
