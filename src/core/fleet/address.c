#include "core/fleet/address.h"

#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "core/fleet/address_change.h"
#include "core/store/ops/fleet.h"

enum { HOST_MAX = 253 };

/* The end of an address: PORT, and perhaps a slash. */
static bool is_port(const char *rest)
{
    int64_t port = 0;
    char text[16];
    size_t digits = ascii_count_digits(rest);
    bool is_end = rest[digits] == '\0' || str_equal(rest + digits, "/");
    if (!is_end || digits >= sizeof text) {
        return false;
    }
    memcpy(text, rest, digits);
    text[digits] = '\0';
    return str_to_int(text, 1, 65535, &port);
}

/* Plain HTTP never leaves the machine. */
static bool is_local(const char *url)
{
    static const char *const hosts[] = {"http://127.0.0.1:", "http://localhost:", "http://[::1]:"};
    for (size_t i = 0; i < sizeof hosts / sizeof hosts[0]; i++) {
        if (str_starts(url, hosts[i])) {
            return is_port(url + strlen(hosts[i]));
        }
    }
    return false;
}

static bool is_https(const char *url)
{
    static const char scheme[] = "https://";
    static const char in_names[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                   ".-_";
    if (!str_starts(url, scheme)) {
        return false;
    }
    const char *host = url + strlen(scheme);
    bool is_v6 = host[0] == '[';
    host += is_v6 ? 1 : 0;
    size_t len = strspn(host, is_v6 ? "0123456789abcdefABCDEF:." : in_names);
    if (len == 0 || len > HOST_MAX || (is_v6 && host[len] != ']')) {
        return false;
    }
    const char *rest = host + len + (is_v6 ? 1 : 0);
    return rest[0] == ':' ? is_port(rest + 1) : rest[0] == '\0' || str_equal(rest, "/");
}

bool address_is_valid(const char *url)
{
    return strlen(url) < ADDRESS_SIZE && (is_local(url) || is_https(url));
}

static void read_one(struct store *store, const char *setting, char out[ADDRESS_SIZE])
{
    if (!store_setting_get(store, setting, out, ADDRESS_SIZE) || !address_is_valid(out)) {
        out[0] = '\0';
    }
}

void addresses_read(struct store *store, struct addresses *out)
{
    read_one(store, SETTING_ADDRESS, out->first);
    read_one(store, SETTING_RESERVE, out->reserve);
}

enum status addresses_write(struct store *store, const struct addresses *addresses)
{
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    fleet_note_addresses(store);
    address_change_note(store, addresses);
    status = store_setting_set(store, SETTING_ADDRESS, addresses->first);
    if (status == OK) {
        status = store_setting_set(store, SETTING_RESERVE, addresses->reserve);
    }
    if (status != OK) {
        store_rollback(store);
        return status;
    }
    return store_commit(store);
}
