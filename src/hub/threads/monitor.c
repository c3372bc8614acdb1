#include "hub/threads/monitor.h"

#include <stdatomic.h>
#include <stddef.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/thread.h"
#include "features/backup_copies/copy.h"
#include "features/health/dismissal.h"
#include "features/health/report.h"
#include "features/health/signs.h"
#include "lib/transport/probe.h"

#define LOG_MODULE "health"
#include "base/log.h"

constexpr int REFRESH_MS = 10000;
constexpr int LOOK_MS = HEALTH_LOOK_EVERY_S * 1000;
constexpr int HTTP_OK = 200;
constexpr int HTTP_MOVED = 300;

enum look_state { LOOK_RUNNING, LOOK_STORED, LOOK_FAILED };

struct monitor {
    /* must be first, so that a pointer to the job is also a pointer to this struct */
    struct shell_job reporting;
    struct shell_job stopping;
    struct reader_job judging;
    struct monitor_setup setup;
    int signs;
    struct thread thread;
    /* the state of the current health check; protected by the thread's mutex */
    enum look_state look;
    atomic_bool was_away;

    /* The remaining fields belong to the monitor's thread. During a health check it waits while a
     * reader thread and then the writer use them. */
    struct arena arena;
    struct health health;
    struct backup_extension extension;
    bool is_extended;
    struct link_curl curl;
    bool has_heartbeat_failed;
};

void monitor_refresh(struct monitor *monitor)
{
    if (monitor == nullptr) {
        return;
    }
    struct shell_figures figures;
    shell_read_figures(monitor->setup.shell, &figures);
    hub_sign_set(monitor->signs, SIGN_WRITES_FAIL, figures.is_failing);
    hub_sign_set(monitor->signs, SIGN_WRITES_STALL, figures.is_stalled);
    hub_sign_set(monitor->signs, SIGN_NO_JOURNAL, recorder_is_failing(monitor->setup.recorder));
    if (figures.is_stalled) {
        monitor->was_away = true;
    }
}

/* ---- one health check, on a reader's and then on the writer's thread ---- */

static void end_look(struct monitor *monitor, bool is_stored)
{
    thread_lock(&monitor->thread);
    monitor->look = is_stored ? LOOK_STORED : LOOK_FAILED;
    thread_wake(&monitor->thread);
    thread_unlock(&monitor->thread);
}

static void report(void *ctx, struct store *store)
{
    struct monitor *monitor = ctx;
    if (monitor->is_extended) {
        backup_copy_update(store, &monitor->extension);
    }
    health_report(store, &monitor->health, atomic_exchange(&monitor->was_away, false));
}

static void end_report(struct shell_job *job, const struct hub_answer *answer)
{
    end_look((struct monitor *)job, answer->http_status == HTTP_OK);
}

static void judge(struct reader_job *job, struct store *reader)
{
    struct monitor *monitor =
        (struct monitor *)(void *)((char *)job - offsetof(struct monitor, judging));
    const struct env *env = monitor->setup.env;
    monitor->is_extended =
        backup_copy_extend(reader, monitor->setup.keys, env->wall(env->ctx), &monitor->extension);
    monitor->health =
        (struct health){.store = reader, .arena = &monitor->arena, .now = env->wall(env->ctx)};
    /* Run the health checks. Those of the features are skipped, because alarm escalation sends its
     * own messages, unless staff have dismissed one of their findings and it must be checked
     * again. */
    health_judge(&monitor->health,
                 (HEALTH_OF_ALL & ~(unsigned)HEALTH_OF_FEATURES) | dismissal_find_parts(reader));
    monitor->health.store = nullptr;
    monitor->reporting = (struct shell_job){.request = {.change = report, .change_ctx = monitor},
                                            .done = end_report};
    if (shell_submit(monitor->setup.shell, &monitor->reporting) != SHELL_TAKEN) {
        end_look(monitor, false);
    }
}

/* ---- on the monitor's thread ---- */

static bool look(struct monitor *monitor)
{
    enum look_state state = monitor->look = LOOK_RUNNING;
    arena_reset(&monitor->arena);
    monitor->judging = (struct reader_job){.lane = readers_lane("health", ""), .run = judge};
    if (!readers_submit(monitor->setup.readers, &monitor->judging)) {
        return false;
    }
    while (state == LOOK_RUNNING) {
        thread_lock(&monitor->thread);
        if (monitor->look == LOOK_RUNNING) {
            (void)thread_sleep_ms(&monitor->thread, REFRESH_MS);
        }
        state = monitor->look;
        thread_unlock(&monitor->thread);
        monitor_refresh(monitor);
    }
    return state == LOOK_STORED;
}

static bool can_serve(const struct health *health)
{
    for (size_t i = 0; i < health->n; i++) {
        if (health->findings[i].stops_service) {
            return false;
        }
    }
    return true;
}

/* Calls the heartbeat URL. The URL is a secret of the monitoring service, so the log does not name
 * it. */
static void beat(struct monitor *monitor)
{
    struct probe probe = {monitor->setup.heartbeat_url, true, getenv("SSL_CERT_FILE")};
    struct probe_result result = probe_run(&monitor->curl, &probe);
    bool has_failed = result.outcome != PROBE_ANSWERED || result.http_status >= HTTP_MOVED;
    if (has_failed && !monitor->has_heartbeat_failed) {
        LOG_WARN("the heartbeat was not accepted: %s",
                 result.outcome != PROBE_ANSWERED
                     ? result.reason
                     : arena_printf(&monitor->arena, "HTTP %ld", result.http_status));
    }
    monitor->has_heartbeat_failed = has_failed;
    hub_sign_set(monitor->signs, SIGN_HEARTBEAT_FAILS, has_failed);
    hub_sign_set(monitor->signs, SIGN_HEARTBEAT_WORKS, !has_failed);
}

static void *run(void *ctx)
{
    struct monitor *monitor = ctx;
    const struct env *env = monitor->setup.env;
    int64_t look_at_ms = env->mono_ms(env->ctx);
    for (bool is_stopping = false; !is_stopping;) {
        monitor_refresh(monitor);
        if (env->mono_ms(env->ctx) >= look_at_ms) {
            look_at_ms = env->mono_ms(env->ctx) + LOOK_MS;
            if (!look(monitor)) {
                monitor->was_away = true;
            } else if (monitor->setup.heartbeat_url != nullptr && can_serve(&monitor->health)) {
                beat(monitor);
            }
        }
        thread_lock(&monitor->thread);
        if (!monitor->thread.is_stopping && env->mono_ms(env->ctx) < look_at_ms) {
            (void)thread_sleep_ms(&monitor->thread, REFRESH_MS);
        }
        is_stopping = monitor->thread.is_stopping;
        thread_unlock(&monitor->thread);
    }
    return nullptr;
}

enum status monitor_start(const struct monitor_setup *setup, struct monitor **out)
{
    struct monitor *monitor = xalloc(sizeof *monitor);
    monitor->setup = *setup;
    monitor->was_away = true;
    monitor->signs = hub_signs_open(setup->db);
    hub_sign_set(monitor->signs, SIGN_RUNNING, true);
    if (setup->heartbeat_url != nullptr && link_curl_open(&monitor->curl) != OK) {
        monitor->curl = (struct link_curl){}; /* Without libcurl, each heartbeat fails. */
    }
    thread_init(&monitor->thread);
    *out = monitor;
    return thread_start(&monitor->thread, run, monitor);
}

static void note_stop(void *ctx, struct store *store)
{
    const struct monitor *monitor = ctx;
    if (!monitor->was_away) {
        health_note_alive(store, monitor->setup.env->wall(monitor->setup.env->ctx));
    }
}

static void ignore_answer([[maybe_unused]] struct shell_job *job,
                          [[maybe_unused]] const struct hub_answer *answer)
{
}

void monitor_note_stop(struct monitor *monitor)
{
    if (monitor != nullptr) {
        monitor->stopping = (struct shell_job){
            .request = {.change = note_stop, .change_ctx = monitor}, .done = ignore_answer};
        (void)shell_submit(monitor->setup.shell, &monitor->stopping);
    }
}

void monitor_end(struct monitor *monitor)
{
    if (monitor != nullptr) {
        thread_stop(&monitor->thread);
        thread_join(&monitor->thread);
    }
}

void monitor_destroy(struct monitor *monitor)
{
    if (monitor == nullptr) {
        return;
    }
    if (monitor->signs >= 0) {
        close(monitor->signs);
    }
    link_curl_close(&monitor->curl);
    arena_fini(&monitor->arena);
    thread_fini(&monitor->thread);
    free(monitor);
}
