#include "features/notifications/request_link.h"

#include <string.h>

#include "base/str.h"
#include "core/crypto/ticket.h"
#include "core/pages/web_root.h"
#include "core/store/internal.h"

/* Finds the hub's public address, which serves the staff page of a station that has `counter_page`.
 * The address is stored in capitals for QR codes, but chat apps recognise only lower case. */
static bool find_public_origin(struct store *store, const char *station, char url[META_VALUE_MAX])
{
    static const char scheme[] = "HTTPS://";
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct station *found =
        catalogue != nullptr ? catalogue_find_station(catalogue, station) : nullptr;
    if (found == nullptr || !found->has_counter_page ||
        !store_setting_get(store, "public_url", url, META_VALUE_MAX) || !str_starts(url, scheme) ||
        str_equal(url, public_url_none)) {
        return false;
    }
    url[strlen(scheme) + strcspn(url + strlen(scheme), "/")] = '\0';
    for (char *at = url; *at != '\0'; at++) {
        *at = (char)(*at >= 'A' && *at <= 'Z' ? *at - 'A' + 'a' : *at);
    }
    return true;
}

/* Finds the address given with the option --counter, unless only this machine can open it. */
static bool find_own_origin(struct store *store, char url[META_VALUE_MAX])
{
    static const char *const local_hosts[] = {"//0.0.0.0:", "//127.",
                                              "//localhost:", "//[::]:", "//[::1]:"};
    bool is_usable = store_meta_get(store, "counter_url", url, META_VALUE_MAX) && url[0] != '\0';
    for (size_t i = 0; is_usable && i < sizeof local_hosts / sizeof local_hosts[0]; i++) {
        is_usable = strstr(url, local_hosts[i]) == nullptr;
    }
    return is_usable;
}

bool request_link_put(struct store *store, const char *station, const char *ticket, struct buf *out)
{
    char origin[META_VALUE_MAX];
    if (!find_public_origin(store, station, origin) && !find_own_origin(store, origin)) {
        return false;
    }
    buf_printf(out, "%s" COUNTER_ROOT "/matter/%s", origin, ticket);
    return true;
}
