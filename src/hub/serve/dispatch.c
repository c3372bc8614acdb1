#include "hub/serve/dispatch.h"

#include <assert.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/crash.h"
#include "base/str.h"
#include "hub/serve/metrics.h"

constexpr int SERVICES_MAX = 8;
constexpr int RETRY_S = 5;
/* The largest request body for a service that expects bursts of requests, so that its requests
 * cannot use up the memory for bodies, which kiosks share. */
constexpr int CROWD_BODY_MAX = 16 * 1024;
constexpr int CROWD_PATIENCE_MS = 10000;

struct open_service {
    const struct route_service *service;
    void *ctx;
    atomic_int writing;
    _Atomic int64_t next_change_ms; /* The next change may go to the writer at this time. */
};

struct dispatch {
    struct dispatch_setup setup;
    /* counts of HTTP responses by the status's first digit; NULL if they are not counted */
    atomic_ullong *answers;
    struct open_service services[SERVICES_MAX];
    size_t services_len;
};

/* One request as it passes through the steps of its route. The route's `work` follows it in
 * memory. */
struct passage {
    struct route_call call;
    struct shell_job job;
    struct reader_job step;
    struct recorder_waiter waiter;
    struct dispatch *dispatch;
    struct open_service *service;
    const struct route *route;
    struct http_request *request;
    int64_t arrived_ms;
    max_align_t work[];
};

#define PASSAGE_OF(pointer, member)                                                                \
    ((struct passage *)(void *)((char *)(pointer) - offsetof(struct passage, member)))

static void begin_step(struct passage *passage)
{
    struct route_call *call = &passage->call;
    crash_set_place(
        (struct crash_place){passage->route->path, passage->route->is_prefix ? "*" : "", 0});
    call->now = call->host->env->wall(call->host->env->ctx);
}

static int64_t read_clock_ms(const struct passage *passage)
{
    const struct env *env = passage->dispatch->setup.host.env;
    return env->mono_ms(env->ctx);
}

static bool expects_crowds(const struct passage *passage)
{
    return passage->route->service->change_gap_ms > 0;
}

static void wait_in_lane(long gap_ms)
{
    if (gap_ms > 0) {
        (void)nanosleep(&(struct timespec){gap_ms / 1000, gap_ms % 1000 * 1000000}, nullptr);
    }
}

/* Sends the request's HTTP response after `pause_ms`, and frees its `struct passage`. */
static void send_answer(struct passage *passage, int pause_ms)
{
    struct route_call *call = &passage->call;
    struct arena arena = call->arena;
    assert(call->answer.status != 0);
    if (passage->dispatch->answers != nullptr) {
        atomic_fetch_add(&passage->dispatch->answers[call->answer.status / 100 % HTTP_CLASSES], 1);
    }
    if (passage->route->end != nullptr) {
        passage->route->end(call);
    }
    if (pause_ms > 0) {
        http_answer_after(passage->request, &call->answer, pause_ms);
    } else {
        http_answer(passage->request, &call->answer);
    }
    arena_wipe(&arena);
    arena_fini(&arena);
}

static void answer_busy(struct passage *passage)
{
    passage->call.answer = (struct http_answer){};
    if (passage->route->service->answer_busy != nullptr) {
        passage->route->service->answer_busy(&passage->call);
    } else {
        (void)route_answer(&passage->call, 503, "text/plain; charset=utf-8",
                           "too much at once, try again\n");
    }
    passage->call.answer.retry_after_s = RETRY_S;
    send_answer(passage, passage->route->service->refusal_pause_ms);
}

/* ---- after the writer ---- */

static void run_finish(struct reader_job *step, struct store *reader)
{
    struct passage *passage = PASSAGE_OF(step, step);
    begin_step(passage);
    store_hold(reader);
    int64_t outages = store_outages(reader);
    passage->route->finish(&passage->call, reader);
    if (store_outages(reader) != outages && passage->call.outcome == ROUTE_RECORDED) {
        /* The database was unreachable during `finish`, so the response may be incomplete. Run
         * `finish` again with a failure outcome, which asks the sender to try again. */
        passage->call.outcome = ROUTE_UNRECORDED;
        passage->call.answer = (struct http_answer){};
        passage->route->finish(&passage->call, reader);
    }
    store_let_go(reader);
    send_answer(passage, 0);
}

static void finish(struct passage *passage, enum route_outcome outcome)
{
    passage->call.outcome = outcome;
    passage->step.run = run_finish;
    /* For a service that expects bursts of requests, run the `finish` step in another queue, so
     * that it does not wait behind forms that arrived later. */
    if (expects_crowds(passage)) {
        passage->step.lane = readers_lane("route", passage->route->service->name);
    }
    readers_continue(passage->dispatch->setup.readers, &passage->step);
}

static void on_recorded(struct recorder_waiter *waiter, bool is_written)
{
    struct passage *passage = PASSAGE_OF(waiter, waiter);
    bool is_enough = is_written || passage->route->service->outlasts_journal;
    finish(passage, is_enough ? ROUTE_RECORDED : ROUTE_UNRECORDED);
}

static void on_committed(struct shell_job *job, const struct hub_answer *answer)
{
    struct passage *passage = PASSAGE_OF(job, job);
    atomic_fetch_sub(&passage->service->writing, 1);
    if (answer->http_status != 200) {
        finish(passage, answer->may_be_stored ? ROUTE_UNRECORDED : ROUTE_NOT_STORED);
        return;
    }
    passage->waiter.done = on_recorded;
    recorder_await(passage->dispatch->setup.recorder, &passage->waiter);
}

/* ---- the writer ---- */

static void run_change(void *ctx, struct store *store)
{
    struct passage *passage = ctx;
    begin_step(passage);
    passage->route->change(&passage->call, store);
    crash_set_place((struct crash_place){});
}

/* Waits until the service may hand its next change to the writer. The time spent on reading the
 * request counts towards the gap between changes. */
static void wait_for_turn(struct passage *passage)
{
    struct open_service *service = passage->service;
    int gap_ms = service->service->change_gap_ms;
    while (atomic_load(&service->writing) >= DISPATCH_WRITES_MAX &&
           read_clock_ms(passage) - passage->arrived_ms < CROWD_PATIENCE_MS) {
        wait_in_lane(gap_ms);
    }
    int64_t now_ms = read_clock_ms(passage), turn_ms = atomic_load(&service->next_change_ms);
    atomic_store(&service->next_change_ms, (turn_ms > now_ms ? turn_ms : now_ms) + gap_ms);
    wait_in_lane((long)(turn_ms - now_ms));
}

static void begin_change(struct passage *passage)
{
    if (expects_crowds(passage)) {
        wait_for_turn(passage);
    }
    passage->job =
        (struct shell_job){.request = {.change = run_change,
                                       .change_ctx = passage,
                                       .needs_free_disk = !passage->route->service->raises_alarms &&
                                                          !passage->call.raises_alarm},
                           .done = on_committed};
    if (atomic_fetch_add(&passage->service->writing, 1) >= DISPATCH_WRITES_MAX ||
        shell_submit(passage->dispatch->setup.shell, &passage->job) != SHELL_TAKEN) {
        atomic_fetch_sub(&passage->service->writing, 1);
        finish(passage, ROUTE_NOT_STORED);
    }
}

/* ---- before the writer ---- */

static void run_read(struct reader_job *step, struct store *reader)
{
    struct passage *passage = PASSAGE_OF(step, step);
    wait_in_lane(passage->route->service->read_gap_ms);
    begin_step(passage);
    store_hold(reader);
    int64_t outages = store_outages(reader);
    enum route_next next = passage->route->read(&passage->call, reader);
    store_let_go(reader);
    assert(next != ROUTE_READS);
    if (store_outages(reader) != outages) {
        answer_busy(passage);
    } else if (next == ROUTE_CHANGES) {
        begin_change(passage);
    } else {
        send_answer(passage, 0);
    }
}

static struct open_service *find_service(struct dispatch *dispatch,
                                         const struct route_service *service)
{
    for (size_t i = 0; i < dispatch->services_len; i++) {
        if (dispatch->services[i].service == service) {
            return &dispatch->services[i];
        }
    }
    return nullptr;
}

void dispatch_handle(struct dispatch *dispatch, const struct route *route,
                     struct http_request *request, uint64_t client)
{
    struct passage *passage = http_memory(request, sizeof *passage + route->work_size);
    struct route_call *call = &passage->call;
    passage->dispatch = dispatch;
    passage->service = find_service(dispatch, route->service);
    passage->route = route;
    passage->request = request;
    passage->arrived_ms = read_clock_ms(passage);
    *call =
        (struct route_call){.host = &dispatch->setup.host,
                            .ctx = passage->service->ctx,
                            .work = passage->work,
                            .method = str_equal(request->method, "HEAD") ? "GET" : request->method,
                            .rest = request->path + strlen(route->path),
                            .body = request->body != nullptr ? request->body : "",
                            .body_len = request->body_len,
                            .client = client};
    begin_step(passage);
    http_each_query(request, route_keep_value, call);
    if (route->arrive != nullptr && route->arrive(route, call, request) == ROUTE_ANSWERS) {
        http_defer(request);
        send_answer(passage, route->service->refusal_pause_ms);
        return;
    }
    bool is_post = str_equal(call->method, "POST");
    passage->step = (struct reader_job){
        .lane = readers_lane(is_post ? "route post" : "route", route->service->name),
        .is_of_crowd = expects_crowds(passage) && request->body_len <= CROWD_BODY_MAX,
        .run = run_read};
    http_defer(request);
    if (!readers_submit(dispatch->setup.readers, &passage->step)) {
        answer_busy(passage);
    }
}

bool dispatch_lacks_journal(const struct dispatch *dispatch)
{
    return recorder_is_failing(dispatch->setup.recorder);
}

/* ---- the table ---- */

const struct route *dispatch_find(const struct dispatch *dispatch, const char *path)
{
    for (const struct route *const *list = dispatch->setup.table; *list != nullptr; list++) {
        for (const struct route *route = *list; route->path != nullptr; route++) {
            if (route->is_prefix ? str_starts(path, route->path) : str_equal(path, route->path)) {
                return route;
            }
        }
    }
    return nullptr;
}

static void open_service(struct dispatch *dispatch, const struct route_service *service)
{
    if (find_service(dispatch, service) == nullptr) {
        assert(dispatch->services_len < SERVICES_MAX);
        struct open_service *opened = &dispatch->services[dispatch->services_len++];
        opened->service = service;
        opened->ctx = service->open != nullptr ? service->open(&dispatch->setup.host) : nullptr;
    }
}

void dispatch_create(const struct dispatch_setup *setup, struct dispatch **out)
{
    struct dispatch *dispatch = xalloc(sizeof *dispatch);
    dispatch->setup = *setup;
    for (const struct route *const *list = setup->table; *list != nullptr; list++) {
        for (const struct route *route = *list; route->path != nullptr; route++) {
            open_service(dispatch, route->service);
        }
    }
    *out = dispatch;
}

void *dispatch_find_context(struct dispatch *dispatch, const struct route_service *service)
{
    return find_service(dispatch, service)->ctx;
}

void dispatch_count_in(struct dispatch *dispatch, atomic_ullong *answers)
{
    dispatch->answers = answers;
}

void dispatch_destroy(struct dispatch *dispatch)
{
    for (size_t i = 0; dispatch != nullptr && i < dispatch->services_len; i++) {
        if (dispatch->services[i].service->close != nullptr) {
            dispatch->services[i].service->close(dispatch->services[i].ctx);
        }
    }
    free(dispatch);
}
