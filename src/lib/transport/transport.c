#include "lib/transport/transport.h"

#include <assert.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/scope.h"
#include "base/str.h"
#include "lib/messaging/answer.h"
#include "lib/messaging/request.h"
#include "lib/messaging/url.h"
#include "lib/transport/link_curl.h"

constexpr int ANSWER_MAX = 64 * 1024;
constexpr int NONCE_SIZE = 16;

struct transfer {
    struct transfer *next;
    int64_t tag;
    enum messaging_kind kind;
    enum messaging_way way;
    /* the id of the call or text that a status query is about */
    char call_id[MESSAGING_CALL_ID_SIZE];
    /* NULL once the transfer has ended, and `result` is then set */
    CURL *easy;
    struct curl_slist *headers;
    struct buf body, answer;
    bool is_connected; /* once this is set, the service may have received the request */
    struct messaging_result result;
};

struct transport {
    const struct env *env;
    int timeout_ms;
    struct link_curl lib;
    CURLM *multi; /* NULL until libcurl is loaded */
    struct transfer *transfers;
    size_t transfers_len, running;
};

struct transport *transport_create(const struct env *env, int timeout_ms)
{
    struct transport *transport = xalloc(sizeof *transport);
    transport->env = env;
    transport->timeout_ms = timeout_ms;
    return transport;
}

/* ---- ending ---- */

static const char *name_failure(CURLcode code)
{
    switch (code) {
    case CURLE_COULDNT_RESOLVE_PROXY:
    case CURLE_COULDNT_RESOLVE_HOST:
        return "no_host";
    case CURLE_COULDNT_CONNECT:
        return "no_connection";
    case CURLE_OPERATION_TIMEDOUT:
        return "timeout";
    case CURLE_PEER_FAILED_VERIFICATION:
    case CURLE_SSL_CACERT_BADFILE:
        return "bad_certificate";
    case CURLE_SSL_CONNECT_ERROR:
        return "no_tls";
    case CURLE_URL_MALFORMAT:
        return "bad_url";
    case CURLE_ABORTED_BY_CALLBACK:
        return "stopped";
    case CURLE_UNSUPPORTED_PROTOCOL: /* an answer that is not HTTP */
    case CURLE_WEIRD_SERVER_REPLY:
        return "garbage";
    default:
        return "connection_lost";
    }
}

static struct messaging_result read_result(const struct link_curl *lib,
                                           const struct transfer *transfer, CURLcode code)
{
    long status = 0;
    curl_off_t retry_after_s = 0;
    lib->easy_getinfo(transfer->easy, CURLINFO_RESPONSE_CODE, &status);
    lib->easy_getinfo(transfer->easy, CURLINFO_RETRY_AFTER, &retry_after_s);
    /* Even a response that was cut off has a usable HTTP status. */
    if (status >= 200) {
        struct messaging_answer answer = {.status = (int)status,
                                          .retry_after_s = retry_after_s,
                                          .body = transfer->answer.data,
                                          .body_len = transfer->answer.len,
                                          .call_id = transfer->call_id};
        return messaging_answer_read(transfer->kind, transfer->way, &answer);
    }
    return messaging_result_make(transfer->is_connected ? MESSAGING_UNKNOWN : MESSAGING_RETRY,
                                 name_failure(code));
}

static void end_transfer(struct transport *transport, struct transfer *transfer, CURLcode code)
{
    const struct link_curl *lib = &transport->lib;
    transfer->result = read_result(lib, transfer, code);
    lib->multi_remove_handle(transport->multi, transfer->easy);
    lib->easy_cleanup(transfer->easy);
    lib->slist_free_all(transfer->headers);
    buf_wipe(&transfer->body);
    buf_wipe(&transfer->answer);
    transfer->easy = nullptr;
    transport->running--;
}

void transport_abort(struct transport *transport)
{
    for (struct transfer *transfer = transport->transfers; transfer; transfer = transfer->next) {
        if (transfer->easy != nullptr) {
            end_transfer(transport, transfer, CURLE_ABORTED_BY_CALLBACK);
        }
    }
}

bool transport_take(struct transport *transport, int64_t *tag, struct messaging_result *out)
{
    for (struct transfer **at = &transport->transfers; *at != nullptr; at = &(*at)->next) {
        struct transfer *transfer = *at;
        if (transfer->easy == nullptr) {
            *tag = transfer->tag;
            *out = transfer->result;
            *at = transfer->next;
            transport->transfers_len--;
            free(transfer);
            return true;
        }
    }
    return false;
}

void transport_destroy(struct transport *transport)
{
    if (transport == nullptr) {
        return;
    }
    transport_abort(transport);
    while (transport->transfers != nullptr) {
        SCOPED_FREE struct transfer *transfer = transport->transfers;
        transport->transfers = transfer->next;
    }
    if (transport->multi != nullptr) {
        transport->lib.multi_cleanup(transport->multi);
    }
    link_curl_close(&transport->lib);
    free(transport);
}

/* ---- starting ---- */

static size_t on_answer(char *data, size_t size, size_t n, void *ctx)
{
    struct transfer *transfer = ctx;
    if (transfer->answer.len + size * n > ANSWER_MAX) {
        return 0;
    }
    buf_append(&transfer->answer, data, size * n);
    return size * n;
}

/* libcurl calls this after connecting and before it writes the request. */
// NOLINTNEXTLINE(readability-non-const-parameter): libcurl fixes the types.
static int on_connected(void *ctx, [[maybe_unused]] char *address,
                        [[maybe_unused]] char *own_address, [[maybe_unused]] int port,
                        [[maybe_unused]] int own_port)
{
    struct transfer *transfer = ctx;
    transfer->is_connected = true;
    return CURL_PREREQFUNC_OK;
}

static bool is_loopback(const char *url)
{
    struct url_parts parts;
    return url_split(url, &parts) &&
           (str_starts(parts.host, "127.") || str_starts(parts.host, "[::1]") ||
            str_starts(parts.host, "localhost"));
}

static void set_options(const struct transport *transport, struct transfer *transfer,
                        const char *url)
{
    const struct link_curl *lib = &transport->lib;
    CURL *easy = transfer->easy;
    lib->easy_setopt(easy, CURLOPT_URL, url);
    lib->easy_setopt(easy, CURLOPT_PROTOCOLS_STR, "http,https");
    lib->easy_setopt(easy, CURLOPT_SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2);
    lib->easy_setopt(easy, CURLOPT_HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1);
    lib->easy_setopt(easy, CURLOPT_NOSIGNAL, 1L);
    if (is_loopback(url)) {
        lib->easy_setopt(easy, CURLOPT_NOPROXY, "*");
    }
    /* libcurl does not read this variable by itself. */
    const char *trusted = getenv("SSL_CERT_FILE");
    if (trusted != nullptr && trusted[0] != '\0') {
        lib->easy_setopt(easy, CURLOPT_CAINFO, trusted);
    }
    /* Never reuse a connection. If a reused one breaks, libcurl silently sends again, which could
     * deliver a text message twice. */
    lib->easy_setopt(easy, CURLOPT_FORBID_REUSE, 1L);
    /* Without this option, ending one transfer waits for its name lookup, and holds up all the
     * others. */
    lib->easy_setopt(easy, CURLOPT_QUICK_EXIT, 1L);
    lib->easy_setopt(easy, CURLOPT_TIMEOUT_MS, (long)transport->timeout_ms);
    /* Connecting may take two thirds of the timeout, which leaves a third for the response. */
    lib->easy_setopt(easy, CURLOPT_CONNECTTIMEOUT_MS, 2L * transport->timeout_ms / 3);
    lib->easy_setopt(easy, CURLOPT_USERAGENT, "yizhan-hub");
    lib->easy_setopt(easy, CURLOPT_HTTPHEADER, transfer->headers);
    lib->easy_setopt(easy, CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)transfer->body.len);
    lib->easy_setopt(easy, CURLOPT_POSTFIELDS, transfer->body.len > 0 ? transfer->body.data : "");
    lib->easy_setopt(easy, CURLOPT_WRITEFUNCTION, on_answer);
    lib->easy_setopt(easy, CURLOPT_WRITEDATA, transfer);
    lib->easy_setopt(easy, CURLOPT_PREREQFUNCTION, on_connected);
    lib->easy_setopt(easy, CURLOPT_PREREQDATA, transfer);
    lib->easy_setopt(easy, CURLOPT_PRIVATE, transfer);
}

/* Returns the request's headers as a libcurl list, or NULL if memory runs out. */
static struct curl_slist *list_headers(const struct link_curl *lib,
                                       const struct messaging_request *request)
{
    /* A header without a value suppresses libcurl's default for it. Aliyun's request has no body,
     * and must have no content type. */
    struct curl_slist *list =
        lib->slist_append(nullptr, request->body[0] ? "Expect:" : "Content-Type:");
    for (size_t i = 0; i < request->headers_len && list != nullptr; i++) {
        if (lib->slist_append(list, request->headers[i]) == nullptr) {
            lib->slist_free_all(list);
            list = nullptr;
        }
    }
    return list;
}

static bool load_library(struct transport *transport)
{
    if (transport->lib.library == nullptr && link_curl_open(&transport->lib) != OK) {
        return false;
    }
    if (transport->multi == nullptr) {
        transport->multi = transport->lib.multi_init();
    }
    return transport->multi != nullptr;
}

static void launch(struct transport *transport, struct transfer *transfer,
                   const struct messaging_request *request)
{
    const struct link_curl *lib = &transport->lib;
    if (!load_library(transport) || (transfer->easy = lib->easy_init()) == nullptr) {
        transfer->result = messaging_result_make(MESSAGING_RETRY, "no_libcurl");
        return;
    }
    transport->running++;
    transfer->headers = list_headers(lib, request);
    buf_puts(&transfer->body, request->body);
    set_options(transport, transfer, request->url);
    if (transfer->headers == nullptr ||
        lib->multi_add_handle(transport->multi, transfer->easy) != CURLM_OK) {
        end_transfer(transport, transfer, CURLE_COULDNT_CONNECT);
    }
}

void transport_start(struct transport *transport, int64_t tag,
                     const struct messaging_account *account,
                     const struct messaging_message *message)
{
    const struct env *env = transport->env;
    struct transfer *transfer = xalloc(sizeof *transfer);
    *transfer = (struct transfer){
        .next = transport->transfers, .tag = tag, .kind = account->kind, .way = message->way};
    str_copy(transfer->call_id, sizeof transfer->call_id,
             message->call_id != nullptr ? message->call_id : "");
    transport->transfers = transfer;
    transport->transfers_len++;

    unsigned char random[NONCE_SIZE];
    char nonce[2 * NONCE_SIZE + 1];
    env->random(env->ctx, random, sizeof random);
    hex_encode(random, sizeof random, nonce);
    struct messaging_attempt attempt = {.now = env->wall(env->ctx), .nonce = nonce};
    struct messaging_request request;
    SCOPED_SECRET_ARENA arena = {};
    if (messaging_request_build(&arena, account, message, &attempt, &request, &transfer->result)) {
        launch(transport, transfer, &request);
    }
}

/* ---- waiting ---- */

size_t transport_count(const struct transport *transport)
{
    return transport->transfers_len;
}

static void advance(struct transport *transport)
{
    const struct link_curl *lib = &transport->lib;
    int left = 0;
    if (lib->multi_perform(transport->multi, &left) != CURLM_OK) {
        transport_abort(transport);
        return;
    }
    for (const CURLMsg *news; (news = lib->multi_info_read(transport->multi, &left)) != nullptr;) {
        char *transfer = nullptr;
        if (news->msg == CURLMSG_DONE) {
            lib->easy_getinfo(news->easy_handle, CURLINFO_PRIVATE, &transfer);
            end_transfer(transport, (struct transfer *)(void *)transfer, news->data.result);
        }
    }
}

void transport_wait(struct transport *transport, const int *fds, size_t fds_len, int most_ms)
{
    struct pollfd plain[TRANSPORT_FDS_MAX];
    struct curl_waitfd extra[TRANSPORT_FDS_MAX];
    assert(fds_len <= TRANSPORT_FDS_MAX);
    for (size_t i = 0; i < fds_len; i++) {
        plain[i] = (struct pollfd){.fd = fds[i], .events = POLLIN};
        extra[i] = (struct curl_waitfd){.fd = fds[i], .events = CURL_WAIT_POLLIN};
    }
    if (transport->running == 0) {
        (void)poll(plain, fds_len, most_ms);
        return;
    }
    /* libcurl returns sooner if one of its own timers is due, as it is for a new transfer. */
    transport->lib.multi_poll(transport->multi, extra, (unsigned)fds_len,
                              most_ms < 0 ? transport->timeout_ms : most_ms, nullptr);
    advance(transport);
}

struct messaging_result transport_send(const struct env *env,
                                       const struct messaging_account *account,
                                       const struct messaging_message *message)
{
    struct transport *transport = transport_create(env, TRANSPORT_TIMEOUT_MS);
    struct messaging_result result;
    int64_t tag = 0;
    transport_start(transport, tag, account, message);
    while (!transport_take(transport, &tag, &result)) {
        transport_wait(transport, nullptr, 0, -1);
    }
    transport_destroy(transport);
    return result;
}
