/* The plain HTTP listener of the halls' televisions (--television), which cannot install the hub's
 * certificate. It serves only their page (hub/public/television/page.h), and it listens only while
 * a manager has issued an address.
 *
 * One thread opens and closes the port, and answers every request. It holds a request for news
 * until the page has changed, and the writer wakes it after each commit. It also looks at the clock
 * every TELEVISION_TICK_S seconds while a set is waiting. */
#ifndef HUB_SERVE_TELEVISION_PORT_H
#define HUB_SERVE_TELEVISION_PORT_H

#include "core/crypto/keys.h"
#include "hub/http/http.h"
#include "hub/threads/shell.h"
#include "hub/web/administration/television.h"

constexpr int TELEVISION_TICK_S = 10;
constexpr unsigned TELEVISION_CONNECTIONS_MAX = 512;

struct television_port;

/* Everything that this struct points to must outlive the port. */
struct television_setup {
    struct http_address address;
    const struct store_options *reading;
    const struct hub_keys *keys;
    struct shell *shell;
};

/* Starts the thread that serves televisions. Call it before shell_start. A port that is in use is
 * not a failure: the staff page says so, and the thread tries again. On failure `why` has a
 * sentence for the operator. */
enum status television_port_start(const struct television_setup *setup,
                                  struct television_port **out, char *why,
                                  size_t why_size) MUST_CHECK;
const struct television_listener *television_port_get_listener(const struct television_port *port);
/* Answers the televisions' waiting long-poll requests and closes the port. NULL is ignored. */
void television_port_stop(struct television_port *port);
/* Frees the port; NULL is ignored. Call it after the writer and reader threads have ended. */
void television_port_destroy(struct television_port *port);

#endif
