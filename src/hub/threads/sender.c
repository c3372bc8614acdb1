#include "hub/threads/sender.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/inotify.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/thread.h"
#include "core/store/disk/location.h"
#include "features/notifications/notification.h"
#include "lib/transport/transport.h"

#define LOG_MODULE "sender"
#include "base/log.h"

enum {
    HTTP_OK = 200,
    /* The number of messages that can be in flight. The outbox gives each channel only a few slots,
     * so that dead services leave room for others. */
    SLOTS = 512,
    /* the most messages claimed in one writer job, because kiosks wait behind it */
    CLAIM_MAX = 32,
    TICK_MS = 100,       /* the timer's precision, and the shortest pause between jobs */
    FAILED_MS = 1000,    /* the pause after a job that was not stored */
    SLEEP_MAX_S = 60,    /* the longest sleep, because the wall clock may be changed */
    UNWATCHED_MS = 5000, /* how often to look for other programs' changes without inotify */
    GRACE_MS = 2000,
};

/* One outgoing message, from when it is claimed from the outbox until its result is stored. */
struct slot {
    enum { SLOT_FREE, SLOT_SENDING, SLOT_ENDED } state;
    int64_t row;
    enum messaging_kind kind;
    bool is_question; /* whether this only asks the provider about an earlier phone call */
    struct messaging_result result;
};

struct sender {
    /* must be first, so that a pointer to the job is also a pointer to this struct */
    struct shell_job job;
    struct shell *shell;
    const struct hub_keys *keys;
    const struct env *env;
    int wake[2]; /* a pipe, through which other threads end the sleep */
    int watch;   /* inotify on the database, or -1 */

    struct thread thread;
    /* when the outbox's next message is due, or 0; this and the next two fields need the thread's
     * mutex */
    instant due;
    int answer; /* the HTTP status of the job, or 0 while it runs */
    struct sender_figures figures;

    /* The remaining fields belong to the sender's thread, which lends them to the writer while it
     * waits for a job. */
    struct transport *transport;
    struct slot slots[SLOTS];
    size_t used, ended; /* the number of slots in use, and how many of those have finished */
    struct arena arena;
    struct delivery claimed[CLAIM_MAX];
    size_t claimed_len;
    bool is_recovered, is_ending;
    bool must_look;   /* whether the outbox may have changed without the writer knowing */
    int64_t ready_ms; /* the monotonic time before which no job is submitted to the writer */
};

static int64_t mono_ms(const struct sender *sender)
{
    return sender->env->mono_ms(sender->env->ctx);
}

static instant wall(const struct sender *sender)
{
    return sender->env->wall(sender->env->ctx);
}

/* Wakes the sender's thread. A failed write is ignored, because a full pipe wakes the thread
 * anyway. */
static void wake(const struct sender *sender)
{
    ssize_t written = write(sender->wake[1], "", 1);
    (void)written;
}

/* Reads and discards all pending bytes from `fd`. Returns whether there were any. */
static bool drain(int fd)
{
    char bytes[1024];
    bool has_read = false;
    while (fd >= 0 && read(fd, bytes, sizeof bytes) > 0) {
        has_read = true;
    }
    return has_read;
}

/* ---- on the writer's thread ---- */

static void after_step(void *ctx, struct store *store)
{
    struct sender *sender = ctx;
    instant due = notification_next_due(store);
    thread_lock(&sender->thread);
    bool is_sooner = sender->due == 0 || due < sender->due;
    sender->due = due;
    thread_unlock(&sender->thread);
    /* Also wake the thread if the message is due already: after the clock was set forward, it may
     * be sleeping past the due time. */
    if (due != 0 && (is_sooner || due <= wall(sender))) {
        wake(sender);
    }
}

static void settle_and_claim(void *ctx, struct store *store)
{
    struct sender *sender = ctx;
    instant now = wall(sender);
    if (!sender->is_recovered) {
        notification_recover(store, now);
    }
    for (const struct slot *slot = sender->slots; slot < sender->slots + SLOTS; slot++) {
        if (slot->state == SLOT_ENDED) {
            notification_settle(store, slot->row, &slot->result, now);
        }
    }
    size_t room = SLOTS - sender->used + sender->ended;
    if (!sender->is_ending) {
        sender->claimed_len =
            notification_claim(store, sender->keys, &sender->arena, now, sender->claimed,
                               room < CLAIM_MAX ? room : CLAIM_MAX);
    }
}

static void on_done(struct shell_job *job, const struct hub_answer *answer)
{
    struct sender *sender = (struct sender *)job;
    thread_lock(&sender->thread);
    sender->answer = answer->http_status;
    thread_wake(&sender->thread);
    thread_unlock(&sender->thread);
}

/* ---- on the sender's thread ---- */

/* Has the writer thread store the finished results and claim new messages, and waits for it.
 * Returns that job's HTTP status, or 0 if the writer's queue is full. */
static int run_on_writer(struct sender *sender)
{
    sender->answer = 0;
    sender->claimed_len = 0;
    sender->job = (struct shell_job){.request = {.change = settle_and_claim, .change_ctx = sender},
                                     .done = on_done};
    if (shell_submit(sender->shell, &sender->job) != SHELL_TAKEN) {
        return 0;
    }
    thread_lock(&sender->thread);
    while (sender->answer == 0) {
        thread_sleep(&sender->thread);
    }
    int answer = sender->answer;
    thread_unlock(&sender->thread);
    return answer;
}

/* Frees the slots whose results are now stored, and starts the messages that were claimed. */
static void renew_slots(struct sender *sender)
{
    size_t started = 0;
    for (int i = 0; i < SLOTS; i++) {
        struct slot *slot = &sender->slots[i];
        slot->state = slot->state == SLOT_ENDED ? SLOT_FREE : slot->state;
        if (slot->state == SLOT_FREE && started < sender->claimed_len) {
            const struct delivery *delivery = &sender->claimed[started++];
            *slot = (struct slot){SLOT_SENDING, delivery->row, .kind = delivery->account.kind,
                                  .is_question = delivery->message.call_id != nullptr};
            transport_start(sender->transport, i, &delivery->account, &delivery->message);
        }
    }
    sender->used = sender->used - sender->ended + started;
    sender->ended = 0;
}

/* Has the writer store the finished results and claim new messages. If that job is not stored, its
 * claims are void and its results wait for the next job. */
static void exchange(struct sender *sender)
{
    int answer = run_on_writer(sender);
    if (answer == HTTP_OK) {
        /* If the job found no work, pause before the next one, so that a due time without work
         * cannot keep the writer busy. */
        bool was_idle = sender->ended == 0 && sender->claimed_len == 0;
        sender->ready_ms = was_idle ? mono_ms(sender) + TICK_MS : 0;
        sender->is_recovered = true;
        sender->must_look = false;
        renew_slots(sender);
    } else {
        sender->ready_ms = mono_ms(sender) + (answer == 0 ? TICK_MS : FAILED_MS);
    }
    arena_wipe(&sender->arena);
}

static void collect_results(struct sender *sender)
{
    struct messaging_result result;
    int64_t tag = 0;
    thread_lock(&sender->thread);
    while (transport_take(sender->transport, &tag, &result)) {
        struct slot *slot = &sender->slots[tag];
        slot->state = SLOT_ENDED;
        slot->result = result;
        sender->ended++;
        sender->figures.tries[slot->kind][result.outcome] += slot->is_question ? 0 : 1;
    }
    sender->figures.under_way = transport_count(sender->transport);
    thread_unlock(&sender->thread);
}

/* Returns the milliseconds until the next writer job: 0 means now, and -1 that none is planned. */
static int pause_ms(const struct sender *sender, instant due)
{
    int64_t wait_s = due - wall(sender);
    if (sender->must_look || sender->ended > 0 || (due != 0 && wait_s <= 0)) {
        int64_t left_ms = sender->ready_ms - mono_ms(sender);
        return left_ms > 0 ? (int)left_ms : 0;
    }
    if (due == 0) {
        return -1;
    }
    return 1000 * (int)((wait_s < SLEEP_MAX_S ? wait_s : SLEEP_MAX_S) - 1) + TICK_MS;
}

static void sleep_ms(struct sender *sender, int most_ms)
{
    bool is_watching = sender->watch >= 0;
    if (!is_watching && (most_ms < 0 || most_ms > UNWATCHED_MS)) {
        most_ms = UNWATCHED_MS;
    }
    transport_wait(sender->transport, (const int[]){sender->wake[0], sender->watch},
                   is_watching ? 2 : 1, most_ms);
    (void)drain(sender->wake[0]);
    if (is_watching ? drain(sender->watch) : most_ms == UNWATCHED_MS) {
        sender->must_look = true;
    }
}

static void finish(struct sender *sender)
{
    int64_t end_ms = mono_ms(sender) + GRACE_MS;
    sender->is_ending = true;
    while (transport_count(sender->transport) > 0 && mono_ms(sender) < end_ms) {
        transport_wait(sender->transport, nullptr, 0, TICK_MS);
        collect_results(sender);
    }
    transport_abort(sender->transport);
    collect_results(sender);
    if (sender->ended > 0) {
        exchange(sender);
    }
    if (sender->ended > 0) {
        LOG_WARN("the results of %zu messages could not be stored; they count as unknown",
                 sender->ended);
    }
}

static void *run(void *ctx)
{
    struct sender *sender = ctx;
    for (;;) {
        collect_results(sender);
        thread_lock(&sender->thread);
        bool is_stopping = sender->thread.is_stopping;
        instant due = sender->due;
        thread_unlock(&sender->thread);
        if (is_stopping) {
            finish(sender);
            return nullptr;
        }
        int pause = pause_ms(sender, due);
        if (pause == 0) {
            exchange(sender);
        }
        sleep_ms(sender, pause);
    }
}

/* ---- starting and stopping ---- */

static int watch_database(const char *db_path)
{
    if (location_is_postgres(db_path)) {
        return -1; /* There is no database file to watch, so the sender polls instead. */
    }
    int watch = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
    if (watch >= 0 && inotify_add_watch(watch, db_path, IN_CLOSE_WRITE) < 0) {
        close(watch);
        watch = -1;
    }
    if (watch < 0) {
        LOG_WARN("inotify cannot watch the database, so messages that yizhanctl adds may wait %d s",
                 UNWATCHED_MS / 1000);
    }
    return watch;
}

enum status sender_init(struct shell *shell, const struct hub_keys *keys, const struct env *env,
                        const char *db_path, struct sender **out)
{
    struct sender *sender = xalloc(sizeof *sender);
    sender->shell = shell;
    sender->keys = keys;
    sender->env = env;
    sender->must_look = true;
    sender->transport = transport_create(env, TRANSPORT_TIMEOUT_MS);
    sender->watch = watch_database(db_path);
    sender->wake[0] = sender->wake[1] = -1;
    thread_init(&sender->thread);
    *out = sender;
    if (pipe(sender->wake) != 0 || fcntl(sender->wake[0], F_SETFL, O_NONBLOCK) != 0 ||
        fcntl(sender->wake[1], F_SETFL, O_NONBLOCK) != 0) {
        return ERR_LIMIT;
    }
    shell_add_observer(shell, after_step, sender);
    return OK;
}

enum status sender_start(struct sender *sender)
{
    return thread_start(&sender->thread, run, sender);
}

void sender_stop(struct sender *sender)
{
    if (sender != nullptr) {
        thread_stop(&sender->thread);
        wake(sender);
        thread_join(&sender->thread);
    }
}

void sender_destroy(struct sender *sender)
{
    if (sender == nullptr) {
        return;
    }
    const int fds[] = {sender->wake[0], sender->wake[1], sender->watch};
    for (size_t i = 0; i < sizeof fds / sizeof fds[0]; i++) {
        if (fds[i] >= 0) {
            close(fds[i]);
        }
    }
    transport_destroy(sender->transport);
    arena_fini(&sender->arena);
    thread_fini(&sender->thread);
    free(sender);
}

void sender_read_figures(struct sender *sender, struct sender_figures *out)
{
    thread_lock(&sender->thread);
    *out = sender->figures;
    thread_unlock(&sender->thread);
}
