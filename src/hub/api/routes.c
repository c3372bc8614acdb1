/* Routes the HTTP API calls of other systems (service/api/api.h) through the hub's threads, and
 * limits their rate. */
#include <pthread.h>
#include <stdlib.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "features/emergency/life.h"
#include "features/stats/key_figures/cache.h"
#include "hub/api/openapi.h"
#include "hub/http/http_client.h"
#include "hub/route/rate.h"
#include "hub/route/route.h"
#include "service/api/api.h"

#define JSON_TYPE "application/json"
#define FIGURES "/figures"

enum {
    /* The rates are in calls per second, after an initial burst of RATE_BURST calls. */
    CLIENT_RATE = 50,
    KEY_RATE = 10,
    FIGURES_KEY_RATE = 1,
    TOO_OFTEN_RETRY_S = 1,
    BUSY_RETRY_S = 5,
    /* Bodies up to this size are read, so that a body that is too large can still be refused in
     * JSON. */
    READ_BODY_MAX = 4 * API_BODY_MAX,
};

struct api_state {
    pthread_mutex_t lock; /* protects the two rate limiters */
    struct rate clients, keys;
    struct key_cache *figures;
};

static void *open_state([[maybe_unused]] const struct route_host *host)
{
    struct api_state *state = xalloc(sizeof *state);
    pthread_mutex_init(&state->lock, nullptr);
    state->figures = key_cache_create();
    return state;
}

static void close_state(void *ctx)
{
    SCOPED_FREE struct api_state *state = ctx;
    key_cache_destroy(state->figures);
    pthread_mutex_destroy(&state->lock);
}

/* Takes one token from the caller's rate limit. A `struct rate` gains one token per second, so it
 * is given a clock that runs `per_second` times as fast. */
static bool take_token(struct route_call *route, struct rate *rate, uint64_t who, int per_second)
{
    struct api_state *state = route->ctx;
    const struct env *env = route->host->env;
    pthread_mutex_lock(&state->lock);
    bool is_taken = rate_take(rate, who, 1, env->mono_ms(env->ctx) * per_second);
    pthread_mutex_unlock(&state->lock);
    return is_taken ||
           api_fail(route->work, API_TOO_OFTEN, "The limit is %d calls a second.", per_second);
}

static int choose_retry_s(int status)
{
    switch (status) {
    case 429:
        return TOO_OFTEN_RETRY_S;
    case 503:
        return BUSY_RETRY_S;
    default:
        return 0;
    }
}

static enum route_next answer(struct route_call *route)
{
    const struct api_call *call = route->work;
    (void)route_answer(route, call->status, JSON_TYPE, call->json);
    route->answer.allow = call->allow;
    route->answer.retry_after_s = choose_retry_s(call->status);
    return ROUTE_ANSWERS;
}

static void answer_busy(struct route_call *route)
{
    api_fail_busy(route->work);
    (void)answer(route);
}

static const char *header_or_empty(struct http_request *request, const char *name)
{
    const char *value = http_header(request, name);
    return value != nullptr ? value : "";
}

static const struct api_parameter *copy_query(struct route_call *route)
{
    struct api_parameter *parameters = nullptr;
    for (const struct route_value *value = route->query; value != nullptr; value = value->next) {
        struct api_parameter *one = arena_alloc(&route->arena, sizeof *one);
        *one = (struct api_parameter){value->name, value->value, parameters};
        parameters = one;
    }
    return parameters;
}

static enum route_next arrive([[maybe_unused]] const struct route *row, struct route_call *route,
                              struct http_request *request)
{
    struct api_state *state = route->ctx;
    struct api_call *call = route->work;
    *call = (struct api_call){.env = route->host->env,
                              .keys = route->host->keys,
                              .cost = route->host->cost,
                              .figures = state->figures,
                              .arena = &route->arena,
                              .method = route->method,
                              .path = request->path + sizeof API_ROOT - 1,
                              .authorization = header_or_empty(request, "Authorization"),
                              .idempotency_key = header_or_empty(request, "Idempotency-Key"),
                              .body = route->body,
                              .body_len = route->body_len,
                              .parameters = copy_query(route)};
    if (!request->is_tls && !http_peer_is_loopback(http_peer(request))) {
        api_fail(call, API_NEEDS_TLS, "From another machine the API must be called by HTTPS.");
        return answer(route);
    }
    return take_token(route, &state->clients, route->client, CLIENT_RATE) ? ROUTE_READS
                                                                          : answer(route);
}

static enum route_next read_call(struct route_call *route, struct store *reader)
{
    struct api_state *state = route->ctx;
    struct api_call *call = route->work;
    call->now = route->now;
    if (api_authenticate(call, reader) &&
        take_token(route, &state->keys, hash_text(HASH_BEGIN, call->key.id),
                   str_equal(call->path, FIGURES) ? FIGURES_KEY_RATE : KEY_RATE)) {
        api_read(call, reader);
        route->raises_alarm = life_is_reported(store_catalogue(reader), call->op.jot.body.data);
    }
    return call->status != 0 ? answer(route) : ROUTE_CHANGES;
}

static void change(struct route_call *route, struct store *store)
{
    api_change(route->work, store);
}

static void finish(struct route_call *route, struct store *reader)
{
    struct api_call *call = route->work;
    call->now = route->now;
    if (route->outcome == ROUTE_RECORDED) {
        api_finish(call, reader);
    } else if (route->outcome == ROUTE_UNRECORDED) {
        api_fail(call, API_NOT_RECORDED,
                 "The hub cannot confirm that this call is stored for good. "
                 "Send the same call again later.");
    } else {
        api_fail_busy(call);
    }
    (void)answer(route);
}

static void end(struct route_call *route)
{
    api_end(route->work);
}

static enum route_next answer_description([[maybe_unused]] const struct route *row,
                                          struct route_call *route,
                                          [[maybe_unused]] struct http_request *request)
{
    return route_answer(route, 200, JSON_TYPE, api_openapi_text);
}

static const struct route_service service = {
    .name = "api", .open = open_state, .close = close_state, .answer_busy = answer_busy};
/* The statistics endpoint has its own route service, because computing statistics can take seconds
 * and no other API call should wait for it. */
static const struct route_service counting = {
    .name = "api figures", .open = open_state, .close = close_state, .answer_busy = answer_busy};

/* Every HTTP method reaches the API's handler, so that a wrong one is refused in JSON. */
#define CALLS                                                                                      \
    .allow = "GET, HEAD, POST, PUT, PATCH, DELETE", .body_max = READ_BODY_MAX,                     \
    .work_size = sizeof(struct api_call), .arrive = arrive, .read = read_call, .change = change,   \
    .finish = finish, .end = end

const struct route api_routes[] = {
    {.path = API_ROOT "/openapi.json",
     .allow = "GET, HEAD",
     .service = &service,
     .arrive = answer_description},
    {.path = API_ROOT FIGURES, .service = &counting, CALLS},
    {.path = API_ROOT "/", .is_prefix = true, .service = &service, CALLS},
    {0},
};
