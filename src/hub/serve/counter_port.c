#include "hub/serve/counter_port.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/str.h"
#include "core/fleet/trouble.h"
#include "core/store/disk/location.h"
#include "hub/http/http_listen.h"
#include "hub/public/frame/refusal.h"

#define LOG_MODULE "hub"
#include "base/log.h"

/* Parses the listening address, and rejects a wildcard host or port 0. The certificate names the
 * address and the staff's PC saves it, so it must be fixed. */
static bool parse_address(const char *text, struct http_address *out)
{
    char url[HTTP_URL_SIZE];
    if (!http_address_parse(text, out)) {
        return false;
    }
    http_address_url(out, true, url, sizeof url);
    return !str_starts(url, "https://0.0.0.0:") && !str_starts(url, "https://[::]:") &&
           !str_equal(strrchr(url, ':'), ":0");
}

static enum status try_address(struct http_address address, char *why, size_t why_size)
{
    /* A dummy TLS setting, so that an error message shows an https URL. */
    static const struct http_tls any;
    char url[HTTP_URL_SIZE];
    int socket = -1;
    address.tls = &any;
    enum status status = http_listen(&address, &socket, url, sizeof url, why, why_size);
    if (status == OK) {
        close(socket);
    }
    return status;
}

static enum status open_authority(struct counter_port *port, const struct http_address *address,
                                  char *why, size_t why_size)
{
    char beside[PATH_MAX], authority[PATH_MAX], folder[PATH_MAX] = "";
    location_name_file(beside, port->db, ".key");
    location_name_file(authority, port->db, ".counter.crt");
    bool is_relative = authority[0] != '/' && getcwd(folder, sizeof folder) != nullptr;
    snprintf(port->authority, sizeof port->authority, "%s%s%s", is_relative ? folder : "",
             is_relative ? "/" : "", authority);
    return tls_counter_open(port->key != nullptr ? port->key : beside, port->authority, address,
                            port->env, &port->tls, why, why_size);
}

static enum status start(struct counter_port *port, char *why, size_t why_size)
{
    struct http_address address;
    struct http_limits limits = http_limits_usual;
    limits.connections_max = port->connections_max;
    limits.explain = public_explain_refusal;
    /* Close idle connections when the connection limit is reached, so that a stranger's idle
     * connections cannot lock staff out. */
    limits.sheds_idle = true;
    if (!parse_address(port->option, &address)) {
        snprintf(why, why_size,
                 "--counter “%.80s”: expected the numeric address and the port that the counter's "
                 "PC opens, such as 192.168.1.10:8444",
                 port->option);
        return ERR_PARSE;
    }
    enum status status = try_address(address, why, why_size);
    if (status == OK && port->tls == nullptr) {
        status = open_authority(port, &address, why, why_size);
    }
    if (status == OK) {
        address.tls = tls_counter_pem(port->tls);
        status = http_start(&address, &limits, &port->handler, &port->http, why, why_size);
    }
    return status;
}

bool counter_port_open(struct counter_port *port)
{
    char why[sizeof port->problem] = "";
    if (port->option == nullptr || port->http != nullptr) {
        return false;
    }
    if (start(port, why, sizeof why) == OK) {
        port->problem[0] = '\0';
        return true;
    }
    bool is_new = !str_equal(why, port->problem);
    if (is_new) {
        LOG_ERR("the staff web page is off: %s; kiosks are served, and the hub keeps trying", why);
        memcpy(port->problem, why, sizeof why);
    }
    return is_new;
}

enum status counter_port_note(const struct counter_port *port, struct store *store)
{
    bool is_on = port->http != nullptr;
    const char *const rows[][2] = {{"counter_url", is_on ? http_url(port->http) : ""},
                                   {"counter_authority", is_on ? port->authority : ""},
                                   {META_COUNTER_PROBLEM, port->problem}};
    char known[META_VALUE_MAX];
    enum status status = OK;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0] && status == OK; i++) {
        if (!store_meta_get(store, rows[i][0], known, sizeof known)) {
            known[0] = '\0';
        }
        status = str_equal(known, rows[i][1]) ? OK : store_meta_set(store, rows[i][0], rows[i][1]);
    }
    return status;
}
