/* Tests that an HTTP response which is sent after a pause keeps its connection, and that the server
 * can be stopped during a pause, also if the client has left. */
#include <stdatomic.h>

#include "client.h"
#include "hub/http/http.h"
#include "support/check.h"

constexpr int CLIENTS = 2;
constexpr int PAUSE_MS = 100;

static size_t body_max([[maybe_unused]] void *ctx, [[maybe_unused]] const char *method,
                       [[maybe_unused]] const char *path)
{
    return 100;
}

static void handle(void *ctx, struct http_request *request)
{
    const struct http_answer echo = {
        .status = 429, .body = request->body, .body_len = request->body_len};
    http_defer(request);
    http_answer_after(request, &echo, PAUSE_MS);
    atomic_fetch_add((atomic_int *)ctx, 1);
}

int main(void)
{
    static const char request[] = "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 4\r\n\r\nwait";
    static struct client clients[CLIENTS];
    static struct reply reply;
    atomic_int handled = 0;
    const struct http_handler handler = {.ctx = &handled, .body_max = body_max, .handle = handle};
    struct http_limits limits = http_limits_usual;
    struct http_address address;
    struct http *http = nullptr;
    char why[256] = "";
    limits.farewell_ms = 0;
    CHECK(http_address_parse("127.0.0.1:0", &address));
    CHECK_INT(http_start(&address, &limits, &handler, &http, why, sizeof why), OK);
    for (size_t i = 0; i < CLIENTS; i++) {
        CHECK(client_open(&clients[i], port_of_url(http_url(http))));
        client_send_text(&clients[i], request);
    }
    for (size_t i = 0; i < CLIENTS; i++) {
        client_receive(&clients[i], &reply);
        CHECK_INT(reply.status, 429);
        CHECK_STR(reply.body, "wait");
        client_send_text(&clients[i], request);
    }
    for (int ms = 0; ms < PATIENCE_MS && atomic_load(&handled) < 2 * CLIENTS; ms++) {
        sleep_for_ms(1);
    }
    CHECK_INT(atomic_load(&handled), 2 * CLIENTS);
    client_close(&clients[0]);
    http_stop(http);
    http_join(http);
    http_destroy(http);
    client_close(&clients[1]);
    return check_done();
}
