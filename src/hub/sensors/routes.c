/* The route /sensors/SECRET, to which a sensor platform pushes its devices' reports. */
#include "base/log.h"
#include "base/str.h"
#include "features/sensors/receive.h"
#include "hub/http/http_client.h"
#include "hub/route/route.h"
#include "hub/sensors/gate.h"
#include "hub/sensors/signature.h"

#define LOG_MODULE "sensors"
#define TEXT_TYPE "text/plain; charset=utf-8"

struct delivery {
    struct webhook_headers headers;
    struct sensor_source source;
    struct sensor_push push;
    bool is_attached;
    bool is_routine; /* The report holds one of the gate's places for routine reports. */
};

static const char *header_or_empty(struct http_request *request, const char *name)
{
    const char *value = http_header(request, name);
    return value != nullptr ? value : "";
}

static enum route_next arrive([[maybe_unused]] const struct route *route, struct route_call *call,
                              struct http_request *request)
{
    struct delivery *delivery = call->work;
    if (!request->is_tls && !http_peer_is_loopback(http_peer(request))) {
        return route_answer(call, 403, TEXT_TYPE, "From another machine, push by HTTPS.\n");
    }
    if (!sensor_gate_admits(call->ctx, call->rest, call->now)) {
        (void)route_answer(call, 429, TEXT_TYPE, "Too many requests have an unknown secret.\n");
        call->answer.retry_after_s = 1;
        return ROUTE_ANSWERS;
    }
    delivery->headers = (struct webhook_headers){header_or_empty(request, "webhook-id"),
                                                 header_or_empty(request, "webhook-timestamp"),
                                                 header_or_empty(request, "webhook-signature")};
    return ROUTE_READS;
}

/* Refuses the push and logs its source and the reason, because a sensor platform does not show its
 * operator why a push was refused. */
static enum route_next refuse(struct route_call *call, int status, const char *why)
{
    const struct delivery *delivery = call->work;
    LOG_WARN("a push of %s was refused. %s", delivery->source.name, why);
    return route_answer(call, status, TEXT_TYPE, why);
}

/* Answers the GET with which a sensor platform tests a new push URL. OneNET signs the request and
 * expects its `msg` parameter back; other platforms get "ok". */
static enum route_next answer_trial(struct route_call *call, const struct sensor_source *source)
{
    const char *msg = route_query(call, "msg");
    if (source->format != SENSOR_ONENET) {
        return route_answer(call, 200, TEXT_TYPE, "ok");
    }
    return signature_check_onenet(source->token, route_query(call, "nonce"), msg,
                                  route_query(call, "signature"))
               ? route_answer(call, 200, TEXT_TYPE, arena_strdup(&call->arena, msg))
               : refuse(call, 403, "The signature is wrong.");
}

/* Acknowledges a push. A report from a device that staff have not attached gets status 200 too,
 * because the AEP sensor platform stops all pushes after several failures. */
static enum route_next answer_taken(struct route_call *call)
{
    const struct delivery *delivery = call->work;
    return route_answer(call, 200, TEXT_TYPE, delivery->is_attached ? "ok" : "not attached");
}

/* Returns ROUTE_CHANGES if the sensor's report is to be stored, and otherwise just acknowledges it.
 * When the writer is busy, a routine report without an event is dropped, and the device's next one
 * takes its place. */
static enum route_next weigh(struct route_call *call, struct store *reader)
{
    struct delivery *delivery = call->work;
    enum sensor_news news = sensor_weigh(reader, delivery->source.name, &delivery->push, call->now,
                                         &delivery->is_attached);
    delivery->is_routine = news == SENSOR_ONLY_HEARD && sensor_gate_begin_routine(call->ctx);
    return news == SENSOR_HAS_EVENT || delivery->is_routine ? ROUTE_CHANGES : answer_taken(call);
}

static enum route_next read_push(struct route_call *call, struct store *reader)
{
    struct delivery *delivery = call->work;
    const struct sensor_source *source = &delivery->source;
    const struct sensor_push *push = &delivery->push;
    sensor_gate_learn(call->ctx, reader);
    if (!sensor_source_find_presented(reader, call->rest, &delivery->source)) {
        return route_answer(call, 404, TEXT_TYPE, "This address is unknown or revoked.\n");
    }
    if (str_equal(call->method, "GET")) {
        return answer_trial(call, source);
    }
    const char *problem = sensor_push_parse(source->format, call->body, call->body_len,
                                            &call->arena, &delivery->push);
    if (problem != nullptr) {
        return refuse(call, 400, problem);
    }
    /* Include the webhook's id in the push's identity, so that only a retry counts as a
     * duplicate. */
    if (source->format == SENSOR_JSON) {
        delivery->push.identity =
            arena_printf(&call->arena, "%s/%s", delivery->headers.id, push->identity);
    }
    bool is_signed =
        source->format == SENSOR_ONENET
            ? signature_check_onenet(source->token, push->nonce, push->msg, push->signature)
            : source->format == SENSOR_AEP ||
                  signature_check_webhook(source->token, &delivery->headers, call->body, call->now);
    return is_signed ? weigh(call, reader)
                     : refuse(call, 403, "The signature is wrong or too old.");
}

static void change(struct route_call *call, struct store *store)
{
    struct delivery *delivery = call->work;
    delivery->is_attached =
        sensor_receive(store, delivery->source.name, &delivery->push, call->now);
}

static void finish(struct route_call *call, [[maybe_unused]] struct store *reader)
{
    if (call->outcome != ROUTE_RECORDED) {
        (void)route_answer(call, 503, TEXT_TYPE, "The push is not stored yet. Send it again.\n");
        return;
    }
    (void)answer_taken(call);
}

static void end(struct route_call *call)
{
    const struct delivery *delivery = call->work;
    if (delivery->is_routine) {
        sensor_gate_end_routine(call->ctx);
    }
}

static void *open_gate(const struct route_host *host)
{
    return sensor_gate_create(host->env);
}

static void close_gate(void *ctx)
{
    sensor_gate_destroy(ctx);
}

static const struct route_service service = {
    .name = "sensors", .open = open_gate, .close = close_gate, .raises_alarms = true};

const struct route sensors_routes[] = {
    {.path = SENSOR_ROOT,
     .is_prefix = true,
     .is_public = true,
     .allow = "GET, HEAD, POST",
     .body_max = SENSOR_PUSH_MAX,
     .service = &service,
     .work_size = sizeof(struct delivery),
     .arrive = arrive,
     .read = read_push,
     .change = change,
     .finish = finish,
     .end = end},
    {0},
};
