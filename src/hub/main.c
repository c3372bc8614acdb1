/* yizhan-hub: wiring, and the wait for a signal. */
#include <limits.h>
#include <malloc.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/crash.h"
#include "base/crash_file.h"
#include "base/options.h"
#include "base/service.h"
#include "base/signals.h"
#include "base/str.h"
#include "core/content/catalogue/parsed_rows.h"
#include "core/crypto/env_real.h"
#include "core/crypto/json_wipe.h"
#include "core/crypto/member.h"
#include "core/crypto/ticket.h"
#include "core/store/disk/hub_mark.h"
#include "core/store/disk/location.h"
#include "core/store/disk/reserve.h"
#include "core/store/ops/replica.h"
#include "features/requests/jot_repair.h"
#include "hub/http/http.h"
#include "hub/http/http_listen.h"
#include "hub/public/frame/limits.h"
#include "hub/public/frame/refusal.h"
#include "hub/public/frame/visit.h"
#include "hub/route_table.h"
#include "hub/serve/counter_port.h"
#include "hub/serve/dispatch.h"
#include "hub/serve/door.h"
#include "hub/serve/routes.h"
#include "hub/serve/settings.h"
#include "hub/serve/standby.h"
#include "hub/serve/television_port.h"
#include "hub/threads/census_job.h"
#include "hub/threads/monitor.h"
#include "hub/threads/readers.h"
#include "hub/threads/recorder.h"
#include "hub/threads/repairer.h"
#include "hub/threads/sender.h"
#include "hub/threads/shell.h"
#include "hub/tls/tls.h"
#include "hub/tls/tls_counter.h"
#include "hub/web/counter.h"
#include "service/engine/data.h"
#include "service/engine/examiner.h"
#include "service/engine/step.h"
#include "service/public/switch.h"

#define LOG_MODULE "hub"
#include "base/log.h"

enum { WHY_SIZE = 768 };

/* What asks it to end is taken by sigwait, in one place; every thread made later inherits this. */
static void set_signals(sigset_t *out)
{
    struct sigaction ignore = {.sa_handler = SIG_IGN};
    sigaction(SIGPIPE, &ignore, NULL);
    sigaction(SIGXFSZ, &ignore, NULL); /* a file at its limit is a failed write, no more */
    signals_block_ending(out);
}

struct running {
    struct disk_reserve *reserve;
    struct hub *hub;
    struct shell *shell;
    struct readers *readers;
    struct parsed_rows *parsed_rows; /* of the writer and the readers */
    struct census_job census;
    struct routes *routes;
    struct http *http, *https; /* NULL without --tls */
    struct http *public_http;  /* NULL without --public-listen */
    struct dispatch *dispatch;
    struct hub_tls tls;
    struct buf tls_word;
    struct counter *counter;
    struct pulses *pulses;
    struct door *door;
    struct counter_port port;
    struct television_port *television; /* NULL without --television */
    struct recorder *recorder;
    struct sender *sender;
    struct monitor *monitor;
    struct repairer *repairer; /* NULL if there is nothing to repair */
    struct examiner *examiner;
    struct store *store; /* the writer's */
    bool has_logins;     /* from before this start */
    bool is_shell_running;
};

static enum status open_tls(struct hub_data *data, const struct settings *settings,
                            const struct env *env, struct running *out, char *why, size_t why_size)
{
    char beside[PATH_MAX];
    location_name_file(beside, settings->db, ".key");
    enum status status = hub_tls_open(settings->key != NULL ? settings->key : beside, data->store,
                                      env, &out->tls, why, why_size);
    if (status == OK) {
        line_word_write(&data->keys, &out->tls.word, &out->tls_word);
        routes_set_tls_word(out->routes, out->tls_word.data);
    }
    return status;
}

static void open_counter(struct hub_data *data, const struct settings *settings,
                         const struct env *env, struct running *out)
{
    door_init(out->shell, out->readers, out->counter, out->pulses, env, &out->door);
    out->store = data->store;
    out->has_logins = counter_load_logins(out->counter, data->store) > 0;
    routes_set_door(out->routes, out->door, settings->counter != NULL);
    out->port = (struct counter_port){.option = settings->counter,
                                      .db = settings->db,
                                      .key = settings->key,
                                      .env = env,
                                      .handler = routes_counter_handler(out->routes)};
}

static enum status open_television(const struct store_options *reading, const struct hub_keys *keys,
                                   const struct settings *settings, struct running *out, char *why,
                                   size_t why_size)
{
    if (!settings->has_television) {
        return OK;
    }
    const struct television_setup setup = {.address = settings->television_address,
                                           .reading = reading,
                                           .keys = keys,
                                           .shell = out->shell};
    enum status status = television_port_start(&setup, &out->television, why, why_size);
    if (status == OK) {
        counter_set_television(out->counter, television_port_get_listener(out->television));
    }
    return status;
}

/* The state of the staff page's listener, on its way through the writer. */
struct note {
    struct shell_job job; /* first, so that one leads to the other */
    const struct counter_port *port;
    bool is_stored;
    sem_t is_done;
};

static void write_note(void *ctx, struct store *store)
{
    struct note *note = ctx;
    note->is_stored = counter_port_note(note->port, store) == OK;
}

static void end_note(struct shell_job *job, const struct hub_answer *answer)
{
    struct note *note = (struct note *)job;
    note->is_stored = note->is_stored && answer->http_status == 200;
    sem_post(&note->is_done);
}

/* Waits for the writer. False: it was not stored. */
static bool note_counter(struct running *running)
{
    struct note note = {.port = &running->port};
    note.job = (struct shell_job){.request = {.change = write_note, .change_ctx = &note},
                                  .done = end_note};
    sem_init(&note.is_done, 0, 0);
    if (shell_submit(running->shell, &note.job) == SHELL_TAKEN) {
        while (sem_wait(&note.is_done) != 0) {
        }
    }
    sem_destroy(&note.is_done);
    return note.is_stored;
}

/* Returns false if the lease was lost first. Meanwhile it tries again to open the staff web page,
 * if that has failed. */
static bool wait_for_signal(struct running *running, bool is_noted, struct lease *lease,
                            const sigset_t *signals)
{
    enum { LOOKS_A_SECOND = 5 };
    const struct timespec pause = {.tv_nsec = 1000000000 / LOOKS_A_SECOND};
    int number = 0;
    for (int64_t looks = 1; lease != NULL || running->port.problem[0] != '\0' || !is_noted;
         looks++) {
        if (sigtimedwait(signals, NULL, &pause) > 0) {
            return true;
        }
        if (lease != NULL && atomic_load(lease_lost_flag(lease))) {
            return false;
        }
        if (looks % (COUNTER_PORT_RETRY_S * LOOKS_A_SECOND) == 0 &&
            (counter_port_open(&running->port) || !is_noted)) {
            is_noted = note_counter(running);
        }
    }
    sigwait(signals, &number);
    return true;
}

static enum status listen_everywhere(const struct settings *settings, struct running *out,
                                     char *why, size_t why_size)
{
    routes_set_starting(out->routes, true); /* until the staff web page's state is stored */
    struct http_handler handler = routes_handler(out->routes);
    struct http_address tls = settings->tls_address;
    struct http_limits limits = http_limits_usual;
    limits.explain = public_explain_refusal;
    tls.tls = &out->tls.pem;
    /* Each listener gets the same share of the files that this process may open. */
    unsigned listeners = 1U + (settings->has_tls ? 1U : 0U) +
                         (settings->counter != NULL ? 1U : 0U) + (settings->has_public ? 1U : 0U);
    listeners += settings->has_television ? 1U : 0U;
    limits.connections_max = http_connections_fit(listeners * limits.connections_max) / listeners;
    out->port.connections_max = limits.connections_max;
    enum status status =
        http_start(&settings->address, &limits, &handler, &out->http, why, why_size);
    if (status == OK && settings->has_tls) {
        status = http_start(&tls, &limits, &handler, &out->https, why, why_size);
    }
    if (status == OK && settings->has_public) {
        handler = routes_public_handler(out->routes);
        limits.sheds_idle = true;
        status = http_start(&settings->public_address, &limits, &handler, &out->public_http, why,
                            why_size);
    }
    if (status == OK) {
        (void)counter_port_open(&out->port);
    }
    return status;
}

static enum status start_monitor(const struct settings *settings, const struct env *env,
                                 const struct hub_keys *keys, struct running *out, char *why,
                                 size_t why_size)
{
    struct monitor_setup setup = {settings->db, settings->heartbeat, env,          keys,
                                  out->shell,   out->readers,        out->recorder};
    enum status status = monitor_start(&setup, &out->monitor);
    routes_set_monitor(out->routes, out->monitor);
    if (status != OK) {
        snprintf(why, why_size, "the health checks' thread cannot be started");
    }
    return status;
}

static enum status start_threads(struct hub_data *data, const struct settings *settings,
                                 const struct env *env, struct running *out, char *why,
                                 size_t why_size)
{
    bool needs_repair = jot_repair_is_needed(data->store);
    enum status status = shell_start(out->shell);
    if (status != OK) {
        snprintf(why, why_size, "the writer's thread cannot be started");
        return status;
    }
    out->is_shell_running = true;
    if (out->has_logins) {
        door_begin_tidying(out->door);
    }
    status = sender_start(out->sender);
    if (status != OK) {
        snprintf(why, why_size, "the sender's thread cannot be started");
        return status;
    }
    if (needs_repair && repairer_start(out->shell, &data->keys, &out->repairer) != OK) {
        LOG_WARN("the repair of contact keys cannot begin; it is tried at the next start");
    }
    status = recorder_start(settings->db, env, out->reserve, &out->recorder);
    if (status != OK) {
        snprintf(why, why_size, "the journal's thread cannot be started");
        return status;
    }
    dispatch_create(&(struct dispatch_setup){.table = route_table,
                                             .host = {env, &data->keys, &contact_cost_real},
                                             .shell = out->shell,
                                             .readers = out->readers,
                                             .recorder = out->recorder},
                    &out->dispatch);
    hub_set_own(out->hub,
                &(struct own_setup){&contact_cost_real, public_limits_weigh_own,
                                    dispatch_find_context(out->dispatch, &public_service)});
    routes_set_dispatch(out->routes, out->dispatch, settings->proxy);
    status = examiner_start(&(struct examiner_setup){.db_path = settings->db, .env = env},
                            &out->examiner);
    if (status != OK) {
        snprintf(why, why_size, "the examiner's thread cannot be started");
    }
    return status;
}

static enum status running_start(struct hub_data *data, const struct settings *settings,
                                 const struct env *env, struct running *out, char *why,
                                 size_t why_size)
{
    enum status status =
        hub_open(data->store, &data->keys, env, settings->public_url, &out->hub, why, why_size);
    out->parsed_rows = parsed_rows_create_lasting();
    store_share_rows(data->store, out->parsed_rows);
    struct store_options reading = {.mechanisms = store_mechanisms(data->store),
                                    .path = settings->db,
                                    .role = STORE_HUB,
                                    .env = env,
                                    .is_locked = true,
                                    .lease = data->lease,
                                    .parsed_rows = out->parsed_rows};
    if (status == OK && public_switch_set(data->store, settings->takes_phones) != OK) {
        snprintf(why, why_size, "the database cannot be written");
        status = ERR_IO;
    }
    if (status == OK) {
        status = readers_start(&reading, &out->readers, why, why_size);
    }
    if (status == OK) {
        counter_init(env, &data->keys, &counter_costs_real, &out->counter);
        status =
            pulses_start(&reading, out->counter, door_answer_pulse, &out->pulses, why, why_size);
    }
    if (status != OK) {
        return status;
    }
    out->reserve = reserve_open(settings->db);
    hub_set_reserve(out->hub, out->reserve);
    census_job_attach(&out->census, out->hub, out->readers);
    struct shell_limits limits = shell_limits_usual;
    limits.has_server = data->lease != NULL;
    shell_init(out->hub, data->store, env, &limits, &out->shell);
    status = sender_init(out->shell, &data->keys, env, settings->db, &out->sender);
    if (status != OK) {
        snprintf(why, why_size, "no more files can be opened");
        return status;
    }
    routes_init(out->hub, out->shell, out->readers, out->sender, data->reader, &data->keys, env,
                &out->routes);
    /* Before the writer's thread has the store. */
    if (settings->has_tls) {
        status = open_tls(data, settings, env, out, why, why_size);
    }
    open_counter(data, settings, env, out);
    if (status == OK) {
        status = open_television(&reading, &data->keys, settings, out, why, why_size);
    }
    status = status == OK ? start_threads(data, settings, env, out, why, why_size) : status;
    status = status == OK ? start_monitor(settings, env, &data->keys, out, why, why_size) : status;
    return status == OK ? listen_everywhere(settings, out, why, why_size) : status;
}

/* The writer has ended, so its store is free. */
static void save_logins(struct running *running)
{
    if (running->counter == NULL || counter_unsaved(running->counter) == UNSAVED_NOTHING) {
        return;
    }
    enum status status = store_begin(running->store);
    if (status == OK) {
        counter_save_logins(running->counter, running->store);
        status = store_commit(running->store);
    }
    if (status != OK) {
        LOG_WARN("cannot store the staff web page's logins, so some staff must sign in again");
    }
}

/* What is queued is done, what is held answered, and the answers are out before the end. */
static void running_end(struct running *running)
{
    struct http *listeners[] = {running->http, running->https, running->port.http,
                                running->public_http};
    enum { LISTENERS = sizeof listeners / sizeof listeners[0] };
    for (size_t i = 0; i < LISTENERS; i++) {
        if (listeners[i] != NULL) {
            http_stop(listeners[i]);
        }
    }
    television_port_stop(running->television);
    sender_stop(running->sender);
    monitor_note_stop(running->monitor);
    if (running->is_shell_running) {
        shell_stop(running->shell);
        shell_join(running->shell);
    }
    recorder_end(running->recorder);
    monitor_end(running->monitor);
    repairer_end(running->repairer);
    if (running->door != NULL) {
        door_end(running->door);
    }
    routes_stop(running->routes);
    readers_end(running->readers);
    pulses_end(running->pulses);
    save_logins(running);
    for (size_t i = 0; i < LISTENERS; i++) {
        if (listeners[i] != NULL) {
            http_join(listeners[i]);
        }
        http_destroy(listeners[i]);
    }
    buf_fini(&running->tls_word);
    hub_tls_close(&running->tls);
    routes_destroy(running->routes);
    monitor_destroy(running->monitor);
    dispatch_destroy(running->dispatch);
    recorder_destroy(running->recorder);
    door_destroy(running->door);
    counter_destroy(running->counter);
    television_port_destroy(running->television);
    tls_counter_close(running->port.tls);
    sender_destroy(running->sender);
    shell_destroy(running->shell);
    hub_close(running->hub);
    if (running->store != NULL) {
        store_share_rows(running->store, NULL);
    }
    parsed_rows_destroy(running->parsed_rows);
    reserve_close(running->reserve);
    examiner_end(running->examiner);
}

static void print_addresses(const struct running *running)
{
    printf("listening on %s\n", http_url(running->http));
    if (running->https != NULL) {
        printf("listening on %s\n", http_url(running->https));
    }
    if (running->port.http != NULL) {
        printf("the counter's page is %s\n", http_url(running->port.http));
    }
    if (running->public_http != NULL) {
        printf("the public pages are at %s\n", http_url(running->public_http));
    }
    fflush(stdout);
}

/* Serves until a signal sets *is_asked_to_end, or until the lease is lost. SQLite needs no lease.
 */
static enum status serve(const struct settings *settings, const struct env *env,
                         struct lease *lease, const sigset_t *signals, bool *is_asked_to_end,
                         char why[WHY_SIZE])
{
    struct hub_data data = {.lock = -1};
    struct running running = {0};
    enum status status = hub_mark_check(settings->db, settings->content, why, WHY_SIZE);
    if (status == OK) {
        reserve_make_room(settings->db);
        status =
            hub_data_open_leased(settings->db, settings->key, lease, env, &data, why, WHY_SIZE);
    }
    if (status == OK && hub_data_wants_content(&data, settings->content)) {
        status = hub_data_content(&data, settings->content, settings->db, env, why, WHY_SIZE);
    }
    if (status == OK) {
        status = running_start(&data, settings, env, &running, why, WHY_SIZE);
    }
    if (status != OK) {
        goto out;
    }
    if (!settings->address.is_loopback) {
        LOG_WARN("--listen serves unencrypted HTTP to other machines; use --tls for kiosks on "
                 "other machines");
    }
    if (str_equal(settings->public_url, public_url_none)) {
        LOG_WARN("--public-url is not set, so the QR codes on slips open no page on a phone");
    }
    /* The packaged hub may not write to /etc, so its unit makes the mark. */
    if (!service_is_managed() && hub_mark_write(settings->db, NULL) != OK) {
        LOG_WARN("cannot write /etc/yizhan/hub-has-run, so a missing disk would go unnoticed");
    }
    bool is_noted = note_counter(&running);
    routes_set_starting(running.routes, false);
    if (lease != NULL) {
        LOG_INFO("this hub leads now");
    }
    print_addresses(&running);
    service_tell_ready();
    *is_asked_to_end = wait_for_signal(&running, is_noted, lease, signals);
    LOG_INFO("%s", *is_asked_to_end ? "stopping" : "going back to standing by");
out:
    running_end(&running);
    hub_data_close(&data);
    return status;
}

/* Each time as the leader is a fresh start, because nothing in memory can be trusted once another
 * hub has written, or another database server has taken over. */
static enum status serve_in_turns(const char *url, struct standby *standby, char why[WHY_SIZE])
{
    enum status status = OK;
    while (status == OK && !standby->is_asked_to_end) {
        struct lease *lease = lease_create(url);
        status = standby_wait(standby, lease, why, WHY_SIZE);
        if (status == OK && !standby->is_asked_to_end) {
            status = serve(standby->settings, standby->env, lease, standby->signals,
                           &standby->is_asked_to_end, why);
        }
        if (lease_destroy(lease) && status != OK) {
            LOG_WARN("the database went away while this hub was starting: %s", why);
            status = OK;
        }
    }
    return status;
}

static enum status run(const struct settings *settings, const sigset_t *signals, char why[WHY_SIZE])
{
    char url[LOCATION_URL_SIZE];
    struct env env;
    struct standby standby = {.settings = settings, .env = &env, .signals = signals};
    enum status status = env_real_init(&env);
    if (status != OK) {
        snprintf(why, WHY_SIZE, "the crypto library cannot be initialised");
        return status;
    }
    if (env.wall(env.ctx) < EARLIEST_CLOCK) {
        LOG_WARN("this machine's clock shows a date before 2026; correct it, because bookings "
                 "depend on it");
    }
    return location_find_url(settings->db, url)
               ? serve_in_turns(url, &standby, why)
               : serve(settings, &env, NULL, signals, &standby.is_asked_to_end, why);
}

int main(int argc, char **argv)
{
    json_wipe_install();
    char why[WHY_SIZE] = "";
    struct settings settings;
    sigset_t signals;
    enum options_result parsed = settings_parse(argc, argv, &settings);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    /* More heaps than processors save no waiting, and each keeps the most that its thread has ever
     * needed. */
    (void)mallopt(M_ARENA_MAX, (int)sysconf(_SC_NPROCESSORS_ONLN));
    set_signals(&signals);
    umask(077); /* sealed or not, the database is nobody else's business */
    char crashes[PATH_MAX];
    location_name_file(crashes, settings.db, CRASH_ENDING);
    crash_file_trim(crashes);
    crash_watch(crashes);
    if (run(&settings, &signals, why) != OK) {
        fprintf(stderr, "yizhan-hub: %s\n", why);
        return EXIT_FAILED;
    }
    crash_remove_all_marks(); /* The next start may be that of a mended version. */
    return EXIT_SUCCESS;
}
