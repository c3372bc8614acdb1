#include "hub/serve/standby.h"

#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/service.h"
#include "base/str.h"
#include "core/i18n/msg/ctl.h"
#include "core/i18n/text.h"
#include "hub/html/components.h"
#include "hub/serve/counter_port.h"
#include "service/engine/data.h"

#define LOG_MODULE "standby"
#include "base/log.h"

constexpr int TRY_PAUSE_NS = 250 * 1000 * 1000;
constexpr int RETRY_AFTER_S = 2;

/* The listeners that are open during standby. The kiosks' TLS port stays closed, so that they
 * switch to their reserve address at once. */
struct listeners {
    struct http *plain, *public;
    struct counter_port counter;
    atomic_bool has_database;
};

static void refuse(struct http_request *request, const char *type, const char *body)
{
    http_answer(request, &(struct http_answer){.status = 503,
                                               .type = type,
                                               .body = body,
                                               .body_len = strlen(body),
                                               .retry_after_s = RETRY_AFTER_S});
}

void standby_ask_to_reload(struct http_request *request)
{
    SCOPED_ARENA arena = {};
    struct html html = {.arena = &arena, .lang = LANG_ZH};
    const char *title = html_say(&html, MSG_STANDBY_TITLE);
    html_write(&html,
               "<!doctype html><html lang=\"zh\">"
               "<meta name=\"viewport\" content=\"width=device-width\"><title>%s</title>"
               "<main style=\"font:1.25rem/1.6 sans-serif;max-width:30em;margin:3em auto;"
               "padding:0 1em\"><h1>%s</h1><p>%s<p lang=\"en\">%s</main>",
               title, title, html_say(&html, MSG_STANDBY_ADVICE),
               text_get(LANG_EN, MSG_STANDBY_ADVICE));
    refuse(request, "text/html; charset=utf-8", html_end(&html));
}

static void answer_try_again(void *ctx, struct http_request *request)
{
    struct listeners *listeners = ctx;
    const char *path = request->path;
    if (str_equal(path, "/healthz") || str_equal(path, "/metrics")) {
        refuse(request, "text/plain; charset=utf-8",
               atomic_load(&listeners->has_database)
                   ? "standing by; another hub leads\n"
                   : "the database does not answer; see the hub's log\n");
    } else if (str_starts(path, "/api/")) {
        refuse(
            request, "application/json",
            "{\"error\":{\"code\":\"busy\",\"detail\":\"The hub is reconnecting; try again.\"}}");
    } else if (str_starts(path, "/v1/") || str_starts(path, "/sensors/")) {
        refuse(request, "application/json", "{\"error\":\"busy\"}");
    } else {
        standby_ask_to_reload(request);
    }
}

static size_t body_max([[maybe_unused]] void *ctx, [[maybe_unused]] const char *method,
                       [[maybe_unused]] const char *path)
{
    return 1 << 20;
}

static bool answer_large(void *ctx, struct http_request *request)
{
    answer_try_again(ctx, request);
    return true;
}

static enum status open_listeners(const struct standby *standby, struct listeners *out, char *why,
                                  size_t why_size)
{
    const struct settings *settings = standby->settings;
    out->counter = (struct counter_port){.option = settings->counter,
                                         .db = settings->db,
                                         .key = settings->key,
                                         .env = standby->env,
                                         .handler = {out, body_max, answer_try_again, answer_large},
                                         .connections_max = http_limits_usual.connections_max};
    const struct http_handler *handler = &out->counter.handler;
    enum status status =
        http_start(&settings->address, &http_limits_usual, handler, &out->plain, why, why_size);
    if (status == OK && settings->has_public) {
        status = http_start(&settings->public_address, &http_limits_usual, handler, &out->public,
                            why, why_size);
    }
    if (status == OK) {
        (void)counter_port_open(&out->counter);
        printf("standing by on %s\n", http_url(out->plain));
        fflush(stdout);
        service_tell_ready();
    }
    return status;
}

static void close_listeners(struct listeners *listeners)
{
    struct http *all[] = {listeners->plain, listeners->public, listeners->counter.http};
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if (all[i] != nullptr) {
            http_stop(all[i]);
            http_join(all[i]);
            http_destroy(all[i]);
        }
    }
    tls_counter_close(listeners->counter.tls);
}

static void keep_trying(struct standby *standby, struct lease *lease, struct listeners *listeners)
{
    const struct env *env = standby->env;
    struct watchdog watchdog;
    char reason[512] = "";
    enum status status = OK, logged = OK;
    watchdog_init(&watchdog, env->mono_ms(env->ctx));
    while (!standby->is_asked_to_end && (status = lease_take(lease, reason, sizeof reason)) != OK) {
        atomic_store(&listeners->has_database, status == ERR_BUSY);
        if (status != logged) {
            log_write(status == ERR_BUSY ? LOG_LEVEL_INFO : LOG_LEVEL_ERROR, LOG_MODULE,
                      "this hub stands by: %s", reason);
            logged = status;
        }
        watchdog_feed(&watchdog, env->mono_ms(env->ctx));
        standby->is_asked_to_end = sigtimedwait(standby->signals, nullptr,
                                                &(struct timespec){.tv_nsec = TRY_PAUSE_NS}) > 0;
    }
}

enum status standby_wait(struct standby *standby, struct lease *lease, char *why, size_t why_size)
{
    struct listeners listeners = {};
    enum status status = OK;
    if (!standby->has_reached_database) {
        status = lease_take(lease, why, why_size);
        standby->has_reached_database = true;
        if (status != ERR_BUSY) {
            return status;
        }
        listeners.has_database = true;
        status = hub_data_check_standby(standby->settings->db, standby->settings->key, standby->env,
                                        why, why_size);
    }
    status = status == OK ? open_listeners(standby, &listeners, why, why_size) : status;
    if (status == OK) {
        keep_trying(standby, lease, &listeners);
    }
    close_listeners(&listeners);
    return status;
}
