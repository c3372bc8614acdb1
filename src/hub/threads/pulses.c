#include "hub/threads/pulses.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "base/arena.h"
#include "base/str.h"
#include "base/thread.h"
#include "core/staff/linked_phone.h"
#include "features/emergency/alarm_trust.h"
#include "service/staff_api/news.h"

struct held {
    TAILQ_ENTRY(held) others;
    struct pulse pulse;
    void *request;
    int64_t until_ms;
};

struct pulses {
    struct counter *counter;
    pulses_answer *answer;
    const struct env *env;
    struct thread thread;    /* the thread's mutex protects the fields below */
    TAILQ_HEAD(, held) held; /* the waiting long-poll requests, oldest first */
    struct store *store;
    int64_t seen_version;
    instant deadline_at; /* when an alarm next becomes late, or 0 */
};

/* Caches whether a station has news during one pass, for further pages of the same station. */
struct finding {
    struct finding *next;
    const char *station;
    int64_t after;
    bool is_news;
};

struct look {
    struct arena arena;
    struct finding *findings;
    int64_t last, now_ms;
    bool is_changed; /* whether the database has changed, by an op or otherwise */
    bool has_deadline_passed;
};

static void release(struct pulses *pulses, struct held *held, enum pulse_word word)
{
    char text[PULSE_TEXT_SIZE];
    pulse_write(&held->pulse, word, text);
    TAILQ_REMOVE(&pulses->held, held, others);
    pulses->answer(held->request, text);
    free(held);
}

static bool has_news(struct pulses *pulses, struct look *look, const struct pulse *pulse)
{
    struct finding *found = look->findings;
    while (found != nullptr &&
           (found->after != pulse->after || !str_equal(found->station, pulse->station))) {
        found = found->next;
    }
    if (found == nullptr) {
        found = arena_alloc(&look->arena, sizeof *found);
        *found =
            (struct finding){.next = look->findings,
                             .station = arena_strdup(&look->arena, pulse->station),
                             .after = pulse->after,
                             .is_news = news_since(pulses->store, pulse->station, pulse->after)};
        look->findings = found;
    }
    return found->is_news;
}

static void look_at(struct pulses *pulses, struct look *look, struct held *held)
{
    struct pulse *pulse = &held->pulse;
    struct linked_phone phone;
    int64_t failures = store_failures(pulses->store);
    bool is_unlinked = look->is_changed && pulse->phone[0] != '\0' &&
                       !linked_phone_find(pulses->store, pulse->phone, &phone) &&
                       store_failures(pulses->store) == failures;
    if (is_unlinked || pulse_is_out(pulses->counter, pulse)) {
        release(pulses, held, PULSE_OUT);
        return;
    }
    bool is_news =
        look->has_deadline_passed || (pulse->after < look->last && has_news(pulses, look, pulse));
    pulse->after = look->last;
    if (is_news || look->now_ms >= held->until_ms) {
        release(pulses, held, is_news ? PULSE_NEWS : PULSE_SAME);
    }
}

/* Checks whether an alarm has just become overdue. No op announces that, but a page must not go on
 * saying that help is on the way. This is rare, so the pages of all stations are woken. */
static void look_at_deadlines(struct pulses *pulses, struct look *look)
{
    instant now = pulses->env->wall(pulses->env->ctx);
    look->has_deadline_passed = pulses->deadline_at != 0 && now >= pulses->deadline_at;
    if (look->is_changed || look->has_deadline_passed) {
        pulses->deadline_at = alarm_find_next_deadline(pulses->store, now);
    }
}

static void look_at_all(struct pulses *pulses)
{
    store_hold(pulses->store);
    int64_t version = store_data_version(pulses->store);
    struct look look = {.last = news_last(pulses->store),
                        .now_ms = pulses->env->mono_ms(pulses->env->ctx),
                        .is_changed = version != pulses->seen_version};
    pulses->seen_version = version;
    look_at_deadlines(pulses, &look);
    for (struct held *held = TAILQ_FIRST(&pulses->held), *next; held != nullptr; held = next) {
        next = TAILQ_NEXT(held, others);
        look_at(pulses, &look, held);
    }
    store_let_go(pulses->store);
    arena_fini(&look.arena);
}

static void *run(void *ctx)
{
    struct pulses *pulses = ctx;
    thread_lock(&pulses->thread);
    while (!pulses->thread.is_stopping) {
        if (TAILQ_EMPTY(&pulses->held)) {
            thread_sleep(&pulses->thread);
        } else if (!thread_sleep_ms(&pulses->thread, PULSES_LOOK_MS)) {
            look_at_all(pulses);
        }
    }
    thread_unlock(&pulses->thread);
    return nullptr;
}

void pulses_hold(struct pulses *pulses, const struct pulse *pulse, void *request)
{
    struct held *held = xalloc(sizeof *held), *oldest = nullptr;
    size_t n = 0;
    *held = (struct held){.pulse = *pulse,
                          .request = request,
                          .until_ms = pulses->env->mono_ms(pulses->env->ctx) + PULSES_HOLD_MS};
    thread_lock(&pulses->thread);
    if (TAILQ_EMPTY(&pulses->held)) {
        thread_wake(&pulses->thread);
    }
    for (struct held *other = TAILQ_FIRST(&pulses->held); other != nullptr;
         other = TAILQ_NEXT(other, others)) {
        if (other->pulse.session == pulse->session && n++ == 0) {
            oldest = other;
        }
    }
    if (n >= PULSES_EACH_MAX) {
        release(pulses, oldest, PULSE_SAME);
    }
    TAILQ_INSERT_TAIL(&pulses->held, held, others);
    thread_unlock(&pulses->thread);
}

enum status pulses_start(const struct store_options *options, struct counter *counter,
                         pulses_answer *answer, struct pulses **out, char *why, size_t why_size)
{
    struct pulses *pulses = xalloc(sizeof *pulses);
    struct store_options reading = *options;
    reading.access = STORE_READ_ONLY;
    pulses->counter = counter;
    pulses->answer = answer;
    pulses->env = options->env;
    thread_init(&pulses->thread);
    TAILQ_INIT(&pulses->held);
    enum status status = store_open(&reading, &pulses->store, why, why_size);
    if (status == OK && thread_start(&pulses->thread, run, pulses) != OK) {
        (void)snprintf(why, why_size, "the thread for open staff pages cannot be started");
        status = ERR_LIMIT;
    }
    if (status != OK) {
        pulses_end(pulses);
        return status;
    }
    *out = pulses;
    return OK;
}

void pulses_end(struct pulses *pulses)
{
    if (pulses == nullptr) {
        return;
    }
    thread_stop(&pulses->thread);
    thread_join(&pulses->thread);
    for (struct held *held = TAILQ_FIRST(&pulses->held), *next; held != nullptr; held = next) {
        next = TAILQ_NEXT(held, others);
        release(pulses, held, PULSE_SAME);
    }
    store_close(pulses->store);
    thread_fini(&pulses->thread);
    free(pulses);
}
