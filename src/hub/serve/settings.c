#include "hub/serve/settings.h"

#include <string.h>
#include <sys/stat.h>

#include "base/str.h"
#include "core/store/disk/location.h"
#include "hub/http/http_client.h"
#include "lib/messaging/messaging.h"

enum value {
    VALUE_DB,
    VALUE_LISTEN,
    VALUE_TLS,
    VALUE_COUNTER,
    VALUE_TELEVISION,
    VALUE_CONTENT,
    VALUE_PUBLIC_URL,
    VALUE_PUBLIC_LISTEN,
    VALUE_PROXY,
    VALUE_PHONES,
    VALUE_HEARTBEAT,
    VALUE_KEY,
    VALUES_LEN
};

static const struct program_option options[VALUES_LEN] = {
    [VALUE_DB] = {"--db", "PATH", "the SQLite file, created if missing, or a postgresql:// URL",
                  OPTION_REQUIRED},
    [VALUE_LISTEN] = {"--listen", "HOST:PORT",
                      "plain HTTP address, for this machine and its proxy; port 0 picks a free "
                      "port",
                      OPTION_REQUIRED},
    [VALUE_TLS] = {"--tls", "HOST:PORT", "HTTPS address for kiosks on other machines",
                   OPTION_OPTIONAL},
    [VALUE_COUNTER] = {"--counter", "HOST:PORT",
                       "HTTPS address of the staff web page; see yizhanctl counter",
                       OPTION_OPTIONAL},
    [VALUE_TELEVISION] = {"--television", "HOST:PORT",
                          "plain HTTP address of the halls' televisions, or off (default: off)",
                          OPTION_OPTIONAL},
    [VALUE_CONTENT] = {"--content", "DIR",
                       "the content directory (kiosk-config); loaded if the database is empty",
                       OPTION_OPTIONAL},
    [VALUE_PUBLIC_URL] = {"--public-url", "URL", "the base URL for the QR codes on receipts",
                          OPTION_OPTIONAL},
    [VALUE_PUBLIC_LISTEN] = {"--public-listen", "HOST:PORT",
                             "plain HTTP address that serves only the public pages, for a proxy",
                             OPTION_OPTIONAL},
    [VALUE_PROXY] = {"--proxy", "ADDRESS",
                     "a proxy on another machine whose X-Forwarded-For header is believed",
                     OPTION_OPTIONAL},
    [VALUE_PHONES] = {"--phones", "on|off",
                      "whether visitors may act from their own phones (default: off)",
                      OPTION_OPTIONAL},
    [VALUE_HEARTBEAT] = {"--heartbeat", "URL",
                         "an outside monitor's URL, fetched every minute while the hub can serve",
                         OPTION_OPTIONAL},
    [VALUE_KEY] = {"--key", "FILE", "the hub's key file (default: PATH.key)", OPTION_OPTIONAL},
};

static const struct program program = {
    .name = "yizhan-hub",
    .purpose =
        "Runs the hub: the central database that the kiosks of a community's stations sync with.",
    .options = options,
    .options_len = VALUES_LEN,
    .example = "--db hub.db --listen 127.0.0.1:8080",
};

static bool is_directory(const char *path)
{
    struct stat info;
    return stat(path, &info) == 0 && S_ISDIR(info.st_mode);
}

static int take_address(const char *option, const char *text, struct http_address *out)
{
    if (!http_address_parse(text, out)) {
        return options_complain(&program,
                                "%s “%s”: expected HOST:PORT, such as 127.0.0.1:8080 or [::1]:0, "
                                "with a numeric HOST",
                                option, text);
    }
    return 0;
}

static int take_public(const char *const *values, struct settings *out)
{
    const char *phones = values[VALUE_PHONES], *proxy = values[VALUE_PROXY];
    out->takes_phones = phones != nullptr && str_equal(phones, "on");
    if (phones != nullptr && !out->takes_phones && !str_equal(phones, "off")) {
        return options_complain(&program, "--phones “%s”: expected on or off", phones);
    }
    if (proxy != nullptr && !http_client_parse(proxy, &out->proxy)) {
        return options_complain(&program, "--proxy “%s”: expected an IP address, such as 10.0.0.2",
                                proxy);
    }
    out->has_public = values[VALUE_PUBLIC_LISTEN] != nullptr;
    return out->has_public
               ? take_address("--public-listen", values[VALUE_PUBLIC_LISTEN], &out->public_address)
               : 0;
}

/* Parses --television. The port number must be fixed (not 0), because the port closes and reopens
 * while the hub runs, and a television keeps its URL. */
static int take_television(const char *text, struct settings *out)
{
    out->has_television = text != nullptr && !str_equal(text, "off");
    int64_t port = 0;
    if (out->has_television && (!http_address_parse(text, &out->television_address) ||
                                !str_to_int(strrchr(text, ':') + 1, 1, UINT16_MAX, &port))) {
        return options_complain(&program,
                                "--television “%s”: expected off, or a numeric HOST and a fixed "
                                "PORT, such as 0.0.0.0:8090",
                                text);
    }
    return 0;
}

/* Fills `out` from the option values. Returns 0, or an exit status after printing an error. */
static int settings_take(const char *const *values, struct settings *out)
{
    const char *url = values[VALUE_PUBLIC_URL];
    *out = (struct settings){
        .db = values[VALUE_DB], .content = values[VALUE_CONTENT], .key = values[VALUE_KEY]};
    const char *problem = location_check(out->db);
    if (problem != nullptr) {
        return options_complain(&program, "--db: %s", problem);
    }
    if (is_directory(out->db)) {
        return options_complain(&program,
                                "%s is a directory; expected --db PATH, the path of a "
                                "SQLite file",
                                out->db);
    }
    out->has_tls = values[VALUE_TLS] != nullptr;
    int wrong = take_address("--listen", values[VALUE_LISTEN], &out->address);
    if (wrong == 0 && out->has_tls) {
        wrong = take_address("--tls", values[VALUE_TLS], &out->tls_address);
    }
    out->counter = values[VALUE_COUNTER];
    wrong = wrong != 0 ? wrong : take_public(values, out);
    wrong = wrong != 0 ? wrong : take_television(values[VALUE_TELEVISION], out);
    if (wrong != 0) {
        return wrong;
    }
    out->heartbeat = values[VALUE_HEARTBEAT];
    if (out->heartbeat != nullptr && !messaging_url_is_valid(out->heartbeat)) {
        return options_complain(&program, "--heartbeat: expected an http:// or https:// URL "
                                          "without a user name");
    }
    if (out->content != nullptr && !is_directory(out->content)) {
        return options_complain(
            &program, "--content “%s”: expected a content directory, such as kiosk-config",
            out->content);
    }
    if (!public_url_normalise(url != nullptr ? url : public_url_none, out->public_url)) {
        return options_complain(&program,
                                "--public-url “%s”: expected http:// or https:// and a host, at "
                                "most %d characters of A–Z 0–9 and $%%*+-./:",
                                url, PUBLIC_URL_MAX);
    }
    return 0;
}

enum options_result settings_parse(int argc, char **argv, struct settings *out)
{
    const char *values[VALUES_LEN] = {nullptr};
    const char *arguments[1];
    for (int i = 1; i < argc; i++) {
        location_hide_password(argv[i]);
    }
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    return parsed == OPTIONS_OK && settings_take(values, out) != 0 ? OPTIONS_WRONG : parsed;
}
