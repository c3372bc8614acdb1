/* A printer's thread on a bench: what it says is kept, and expected in order. */
#ifndef LIB_PRINTER_BENCH_H
#define LIB_PRINTER_BENCH_H

#include "lib/printer/printer_thread.h"

#include "support/check.h"

#include <pthread.h>
#include <stdlib.h>
#include <time.h>

#include "base/arena.h"

#include "emulator.h"

enum { JOB_LEN = 50000, HEARD_MAX = 64, PATIENCE_S = 120, PRINT_MS = 50 };

/* What the printer's thread said. */
struct ear {
    pthread_mutex_t lock; /* protects all below */
    pthread_cond_t heard;
    struct printer_notice notices[HEARD_MAX];
    int n, taken;
};

struct bench {
    struct ear ear;
    struct printer *printer;
    uint8_t job[JOB_LEN];
    uint8_t got[4 * JOB_LEN];
};

static inline void hear(void *ctx, const struct printer_notice *notice)
{
    struct ear *ear = ctx;
    pthread_mutex_lock(&ear->lock);
    if (ear->n < HEARD_MAX) {
        ear->notices[ear->n++] = *notice;
    }
    pthread_cond_signal(&ear->heard);
    pthread_mutex_unlock(&ear->lock);
}

/* The next notice; false when none comes. */
static inline bool listen_to(struct ear *ear, struct printer_notice *out)
{
    struct timespec until;
    int error = 0;

    clock_gettime(CLOCK_REALTIME, &until);
    until.tv_sec += PATIENCE_S;
    pthread_mutex_lock(&ear->lock);
    while (ear->taken == ear->n && error == 0) {
        error = pthread_cond_timedwait(&ear->heard, &ear->lock, &until);
    }
    bool has_one = ear->taken < ear->n;
    if (has_one) {
        *out = ear->notices[ear->taken++];
    }
    pthread_mutex_unlock(&ear->lock);
    return has_one;
}

static inline void expect_state(struct bench *bench, int line, enum printer_state state)
{
    struct printer_notice notice = {.kind = PRINTER_NOTICE_JOB, .state = PRINTER_NONE};
    listen_to(&bench->ear, &notice);
    check_int(__FILE__, line, "kind", notice.kind, PRINTER_NOTICE_STATE);
    check_str(__FILE__, line, "state", printer_state_name(notice.state), printer_state_name(state));
}

static inline void expect_job(struct bench *bench, int line, int64_t id,
                              enum printer_job_state state)
{
    struct printer_notice notice = {.kind = PRINTER_NOTICE_STATE};
    listen_to(&bench->ear, &notice);
    check_int(__FILE__, line, "kind", notice.kind, PRINTER_NOTICE_JOB);
    check_int(__FILE__, line, "job id", notice.job_id, id);
    check_int(__FILE__, line, "job", notice.job, state);
}

#define EXPECT_STATE(bench, state) expect_state((bench), __LINE__, (state))
#define EXPECT_JOB(bench, id, state) expect_job((bench), __LINE__, (id), (state))

static inline struct bench *bench_new(const char *uri)
{
    struct bench *bench = xalloc(sizeof *bench);
    char why[PRINTER_WHY_SIZE] = "";

    memset(bench, 0, sizeof *bench);
    pthread_mutex_init(&bench->ear.lock, NULL);
    pthread_cond_init(&bench->ear.heard, NULL);
    for (int i = 0; i < JOB_LEN; i++) {
        bench->job[i] = (uint8_t)(i % 251); /* newlines and all that a line may take for its own */
    }
    CHECK_INT(printer_start(uri, hear, &bench->ear, why, &bench->printer), OK);
    return bench;
}

static inline void bench_free(struct bench *bench)
{
    printer_stop(bench->printer);
    printer_join(bench->printer);
    CHECK_INT(bench->ear.n, bench->ear.taken);
    pthread_mutex_destroy(&bench->ear.lock);
    pthread_cond_destroy(&bench->ear.heard);
    free(bench);
}

static inline struct bench *bench_at(const struct emulator *emulator)
{
    char uri[80];
    snprintf(uri, sizeof uri, "tcp://127.0.0.1:%d", emulator_port(emulator));
    return bench_new(uri);
}

static inline void submit(struct bench *bench, int64_t id)
{
    CHECK_INT(printer_submit(bench->printer, id, bench->job, JOB_LEN, PRINT_MS), OK);
}

#endif
