#include "hub/serve/television_port.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/thread.h"
#include "core/i18n/msg/television.h"
#include "hub/public/television/page.h"
#include "hub/serve/television_gate.h"
#include "service/staff_api/news.h"

#define LOG_MODULE "television"
#include "base/log.h"

constexpr int SECOND_MS = 1000;
constexpr int NO_NEWS = 204;
constexpr int NOT_FOUND = 404;
constexpr int NOT_ALLOWED = 405;
constexpr int TOO_OFTEN = 429;
constexpr int UNAVAILABLE = 503;

/* A television's HTTP request, whose path begins with as many digits as the secret code of a
 * television's URL has. Its strings belong to the HTTP request. */
struct asked {
    TAILQ_ENTRY(asked) others;
    struct http_request *request;
    const char *code, *rest;
    /* the page version that the television shows; NULL unless it asks for an update */
    const char *after;
    enum lang lang;
    uint64_t client;
    bool is_held;
    /* The timer tick in which the long poll began to wait. It is answered when the next tick
     * begins. */
    int64_t held_in_tick;
};
TAILQ_HEAD(requests, asked);

struct television_port {
    struct http_address address;
    const struct env *env;
    const struct hub_keys *keys;
    struct television_listener listener;
    struct thread thread; /* The thread's mutex protects the next three fields. */
    struct requests arrived;
    bool is_taking, has_commit;
    /* Only the port's thread uses the remaining fields. */
    struct store *store;
    struct http *http; /* NULL while the port is not listening */
    struct requests held;
    int64_t seen_op;
    struct television_gate gate;
};

/* The data for one pass through the televisions' requests, all read from one state of the
 * database. */
struct look {
    struct arena arena;
    instant now;
    int64_t failures;
    struct television_address *addresses;
    size_t n;
    /* the pages, indexed by address and language; each is NULL until it is needed */
    struct television_page **pages;
};

/* ---- on the threads of the listener and the writer ---- */

static size_t take_no_body(void *, const char *, const char *)
{
    return 0;
}

static void refuse(struct http_request *request, int status, enum msg why)
{
    SCOPED_ARENA arena = {};
    struct http_answer answer = television_refuse(&arena, status, why);
    answer.allow = status == NOT_ALLOWED ? "GET, HEAD" : nullptr;
    http_answer(request, &answer);
}

static bool begins_with_code(const char *path)
{
    if (path[0] != '/' || strspn(path + 1, "0123456789") != TELEVISION_CODE_DIGITS) {
        return false;
    }
    char next = path[1 + TELEVISION_CODE_DIGITS];
    return next == '\0' || next == '/';
}

static void handle(void *ctx, struct http_request *request)
{
    struct television_port *port = ctx;
    if (!begins_with_code(request->path)) {
        refuse(request, NOT_FOUND, MSG_TELEVISION_UNKNOWN);
        return;
    }
    if (!str_equal(request->method, "GET") && !str_equal(request->method, "HEAD")) {
        refuse(request, NOT_ALLOWED, MSG_TELEVISION_UNKNOWN);
        return;
    }
    const char *rest = request->path + 1 + TELEVISION_CODE_DIGITS;
    const char *lang = http_query(request, "lang");
    struct asked *asked = http_memory(request, sizeof *asked);
    *asked = (struct asked){.request = request,
                            .code = request->path + 1,
                            .rest = rest,
                            .after = str_equal(rest, TELEVISION_NEWS) ? http_query(request, "after")
                                                                      : nullptr,
                            .lang = lang != nullptr && str_equal(lang, "en") ? LANG_EN : LANG_ZH,
                            .client = http_peer(request)};
    thread_lock(&port->thread);
    if (port->is_taking) {
        http_defer(request);
        TAILQ_INSERT_TAIL(&port->arrived, asked, others);
        thread_wake(&port->thread);
    } else {
        refuse(request, UNAVAILABLE, MSG_TELEVISION_BUSY);
    }
    thread_unlock(&port->thread);
}

static void hear_commit(void *ctx, struct store *)
{
    struct television_port *port = ctx;
    thread_lock(&port->thread);
    port->has_commit = true;
    thread_wake(&port->thread);
    thread_unlock(&port->thread);
}

/* ---- answering ---- */

/* Returns the page for this address and language, building it on first use. Returns NULL if the
 * content lacks the station. */
static struct television_page *find_page(struct television_port *port, struct look *look,
                                         const struct television_address *address, enum lang lang)
{
    struct television_page **page = &look->pages[(address - look->addresses) * LANG_COUNT + lang];
    if (*page == nullptr) {
        const struct html html = {
            .arena = &look->arena, .store = port->store, .lang = lang, .now = look->now};
        struct television_page *made = arena_alloc(&look->arena, sizeof *made);
        *page = television_page_make(html, port->env, address, made) ? made : nullptr;
    }
    return *page;
}

static const struct television_address *find_address(const struct look *look, const char *code)
{
    for (size_t i = 0; i < look->n; i++) {
        if (television_code_matches(look->addresses[i].code, code)) {
            return &look->addresses[i];
        }
    }
    return nullptr;
}

/* Returns the HTTP response to a television's request. Its status is 0 if the request is a long
 * poll that should go on waiting. */
static struct http_answer make_answer(struct television_port *port, struct look *look,
                                      const struct asked *asked)
{
    int64_t wait_ms = 0;
    const struct television_try attempt = {
        .code = asked->code, .client = asked->client, .now_ms = port->env->mono_ms(port->env->ctx)};
    const struct television_address *address =
        asked->is_held
            ? find_address(look, asked->code)
            : television_gate_admit(&port->gate, look->addresses, look->n, attempt, &wait_ms);
    if (wait_ms > 0) {
        struct http_answer answer =
            television_refuse(&look->arena, TOO_OFTEN, MSG_TELEVISION_TOO_OFTEN);
        answer.retry_after_s = (int)(wait_ms / SECOND_MS) + 1;
        return answer;
    }
    bool is_due = asked->is_held && asked->held_in_tick != look->now / TELEVISION_TICK_S;
    if (address != nullptr && asked->is_held && !is_due &&
        !news_since(port->store, address->station, port->seen_op)) {
        return (struct http_answer){};
    }
    struct television_page *page =
        address != nullptr ? find_page(port, look, address, asked->lang) : nullptr;
    if (page == nullptr) {
        return television_refuse(&look->arena, NOT_FOUND, MSG_TELEVISION_UNKNOWN);
    }
    if (asked->after != nullptr && str_equal(asked->after, page->version)) {
        return (struct http_answer){.status = is_due ? NO_NEWS : 0, .body = ""};
    }
    return television_page_answer(page, asked->rest);
}

static void answer_or_hold(struct television_port *port, struct look *look, struct asked *asked)
{
    struct http_answer answer = make_answer(port, look, asked);
    /* A failed database read looks like an empty result. Respond with "busy", so that the failure
     * is not mistaken for a revoked television URL or for a station without an emergency. */
    if (store_failures(port->store) != look->failures) {
        answer = television_refuse(&look->arena, UNAVAILABLE, MSG_TELEVISION_BUSY);
    }
    if (answer.status != 0) {
        http_answer(asked->request, &answer);
        return;
    }
    if (!asked->is_held) {
        asked->is_held = true;
        asked->held_in_tick = look->now / TELEVISION_TICK_S;
    }
    TAILQ_INSERT_TAIL(&port->held, asked, others);
}

/* ---- the port ---- */

static void set_taking(struct television_port *port, bool is_taking)
{
    thread_lock(&port->thread);
    port->is_taking = is_taking;
    thread_unlock(&port->thread);
}

static void open_port(struct television_port *port)
{
    constexpr size_t WHY_SIZE = 256;
    char why[WHY_SIZE] = "";
    struct http_limits limits = http_limits_usual;
    limits.connections_max = TELEVISION_CONNECTIONS_MAX;
    limits.sheds_idle = true;
    const struct http_handler handler = {.ctx = port, .body_max = take_no_body, .handle = handle};
    set_taking(port, true);
    bool is_open =
        http_start(&port->address, &limits, &handler, &port->http, why, sizeof why) == OK;
    bool was_blocked = atomic_exchange(&port->listener.is_blocked, !is_open);
    if (is_open) {
        LOG_INFO("televisions are served at %s", http_url(port->http));
    } else if (!was_blocked) {
        LOG_ERR("no television is served: %s; the hub keeps trying", why);
    }
}

static void close_port(struct television_port *port)
{
    atomic_store(&port->listener.is_blocked, false);
    if (port->http == nullptr) {
        return;
    }
    http_stop(port->http);
    /* After this call the listener no longer adds requests to `arrived`. */
    set_taking(port, false);
    TAILQ_CONCAT(&port->held, &port->arrived, others);
    while (!TAILQ_EMPTY(&port->held)) {
        struct asked *asked = TAILQ_FIRST(&port->held);
        TAILQ_REMOVE(&port->held, asked, others);
        refuse(asked->request, UNAVAILABLE, MSG_TELEVISION_BUSY);
    }
    http_join(port->http);
    http_destroy(port->http);
    port->http = nullptr;
}

/* ---- the thread ---- */

static void look_at_all(struct television_port *port, struct requests *requests)
{
    struct look look = {.now = port->env->wall(port->env->ctx),
                        .failures = store_failures(port->store)};
    store_hold(port->store);
    look.n = television_list(port->store, port->keys, &look.arena, &look.addresses);
    bool is_listed = store_failures(port->store) == look.failures;
    look.pages =
        arena_array(&look.arena, look.n * LANG_COUNT + 1, sizeof(struct television_page *));
    while (!TAILQ_EMPTY(requests)) {
        struct asked *asked = TAILQ_FIRST(requests);
        TAILQ_REMOVE(requests, asked, others);
        answer_or_hold(port, &look, asked);
    }
    if (!TAILQ_EMPTY(&port->held)) {
        port->seen_op = news_last(port->store);
    }
    store_let_go(port->store);
    arena_fini(&look.arena);
    if (is_listed && look.n == 0) {
        close_port(port);
    } else if (is_listed && port->http == nullptr) {
        open_port(port);
    }
}

/* Sleeps until there may be something to do. The caller holds the mutex. */
static void wait_for_work(struct television_port *port)
{
    if (port->has_commit || !TAILQ_EMPTY(&port->arrived)) {
        return;
    }
    if (TAILQ_EMPTY(&port->held) && !atomic_load(&port->listener.is_blocked)) {
        thread_sleep(&port->thread);
        return;
    }
    instant now = port->env->wall(port->env->ctx);
    bool is_due = !TAILQ_EMPTY(&port->held) &&
                  TAILQ_FIRST(&port->held)->held_in_tick != now / TELEVISION_TICK_S;
    if (!is_due) {
        (void)thread_sleep_ms(&port->thread,
                              (TELEVISION_TICK_S - now % TELEVISION_TICK_S) * SECOND_MS);
    }
}

static void *run(void *ctx)
{
    struct television_port *port = ctx;
    thread_lock(&port->thread);
    while (!port->thread.is_stopping) {
        struct requests requests = TAILQ_HEAD_INITIALIZER(requests);
        TAILQ_CONCAT(&requests, &port->held, others);
        TAILQ_CONCAT(&requests, &port->arrived, others);
        port->has_commit = false;
        thread_unlock(&port->thread);
        look_at_all(port, &requests);
        thread_lock(&port->thread);
        if (!port->thread.is_stopping) {
            wait_for_work(port);
        }
    }
    thread_unlock(&port->thread);
    close_port(port);
    return nullptr;
}

/* ---- starting and stopping ---- */

enum status television_port_start(const struct television_setup *setup,
                                  struct television_port **out, char *why, size_t why_size)
{
    struct television_port *port = xalloc(sizeof *port);
    struct store_options reading = *setup->reading;
    reading.access = STORE_READ_ONLY;
    port->address = setup->address;
    port->env = reading.env;
    port->keys = setup->keys;
    http_address_url(&port->address, false, port->listener.url, sizeof port->listener.url);
    thread_init(&port->thread);
    TAILQ_INIT(&port->arrived);
    TAILQ_INIT(&port->held);
    enum status status = store_open(&reading, &port->store, why, why_size);
    if (status == OK && thread_start(&port->thread, run, port) != OK) {
        (void)snprintf(why, why_size, "the thread for televisions cannot be started");
        status = ERR_LIMIT;
    }
    if (status != OK) {
        television_port_destroy(port);
        return status;
    }
    shell_add_observer(setup->shell, hear_commit, port);
    *out = port;
    return OK;
}

const struct television_listener *television_port_get_listener(const struct television_port *port)
{
    return &port->listener;
}

void television_port_stop(struct television_port *port)
{
    if (port != nullptr) {
        thread_stop(&port->thread);
        thread_join(&port->thread);
    }
}

void television_port_destroy(struct television_port *port)
{
    if (port != nullptr) {
        store_close(port->store);
        thread_fini(&port->thread);
        free(port);
    }
}
