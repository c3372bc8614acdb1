#include "hub/threads/recorder.h"

#include <limits.h>
#include <stdatomic.h>
#include <stdlib.h>

#include "base/arena.h"
#include "base/lock.h"
#include "base/thread.h"
#include "core/fleet/safekeeping.h"
#include "core/store/disk/location.h"
#include "core/store/disk/reserve.h"
#include "core/store/journal/journal.h"

#define LOG_MODULE "journal"
#include "base/log.h"

enum { PAUSE_MS = 30000, RETRY_MS = 2000, CHECK_MS = DAY_S * 1000 };

struct recorder {
    struct thread thread;
    const struct env *env;
    const char *db_path;
    struct disk_reserve *reserve;
    char path[PATH_MAX];
    bool is_needless; /* On PostgreSQL, the standby server holds the second copy. */
    int leading;      /* the lock that leader_is_here looks for, or -1 */
    int64_t next_check_ms;
    atomic_bool has_failed;          /* the last time */
    struct recorder_waiter *waiters; /* protected by the thread's mutex */
};

/* A program that looks at the lock holds it for a moment, so this may need another try. */
static enum status mark_leader(struct recorder *recorder, char path[PATH_MAX])
{
    location_name_file(path, recorder->db_path, LEADING_ENDING);
    return recorder->leading < 0 ? lock_take(path, &recorder->leading) : OK;
}

static bool set_aside_if_damaged(const struct recorder *recorder)
{
    bool is_set_aside = journal_set_aside_if_damaged(recorder->path, recorder->db_path);
    if (is_set_aside) {
        LOG_ERR("the journal was damaged; it is now %s" JOURNAL_DAMAGED_ENDING ", and a new one is "
                "written from the database; have the disk checked",
                recorder->db_path);
    }
    return is_set_aside;
}

/* Damage in old pages makes no write fail, and would show only in a restore. So the whole file is
 * also checked at the start and once a day. */
static enum status write_journal(struct recorder *recorder, char *why, size_t why_size)
{
    const struct env *env = recorder->env;
    instant now = env->wall(env->ctx);
    if (env->mono_ms(env->ctx) >= recorder->next_check_ms) {
        recorder->next_check_ms = env->mono_ms(env->ctx) + CHECK_MS;
        (void)set_aside_if_damaged(recorder);
    }
    enum status status = journal_write(recorder->path, recorder->db_path, now, why, why_size);
    if ((status == ERR_PARSE || status == ERR_DB) && set_aside_if_damaged(recorder)) {
        status = journal_write(recorder->path, recorder->db_path, now, why, why_size);
    }
    return status;
}

/* The write begins after the waiters were taken, so it has everything that they wait for. */
static void write_once(struct recorder *recorder)
{
    thread_lock(&recorder->thread);
    struct recorder_waiter *waiter = recorder->waiters;
    recorder->waiters = NULL;
    thread_unlock(&recorder->thread);
    char why[PATH_MAX + 256] = "";
    if (recorder->is_needless) {
        char path[PATH_MAX];
        (void)mark_leader(recorder, path);
    }
    (void)reserve_enter(recorder->reserve);
    enum status status = recorder->is_needless ? OK : write_journal(recorder, why, sizeof why);
    reserve_leave(recorder->reserve);
    if (status != OK && !recorder->has_failed) {
        LOG_ERR(
            "%s; without the journal, changes made from now on are lost if the database is lost",
            why);
    } else if (status == OK && recorder->has_failed) {
        LOG_INFO("the journal %s can be written again", recorder->path);
    }
    recorder->has_failed = status != OK;
    while (waiter != NULL) {
        struct recorder_waiter *next = waiter->next;
        waiter->done(waiter, status == OK);
        waiter = next;
    }
}

static void *run(void *ctx)
{
    struct recorder *recorder = ctx;
    bool is_stopping = false;
    while (!is_stopping) {
        write_once(recorder);
        thread_lock(&recorder->thread);
        while (!recorder->thread.is_stopping && recorder->waiters == NULL &&
               thread_sleep_ms(&recorder->thread, recorder->has_failed ? RETRY_MS : PAUSE_MS)) {
        }
        is_stopping = recorder->thread.is_stopping;
        thread_unlock(&recorder->thread);
    }
    write_once(recorder);
    return NULL;
}

enum status recorder_start(const char *db_path, const struct env *env, struct disk_reserve *reserve,
                           struct recorder **out)
{
    struct recorder *recorder = xalloc(sizeof *recorder);
    recorder->env = env;
    recorder->reserve = reserve;
    recorder->db_path = db_path;
    recorder->is_needless = location_is_postgres(db_path);
    journal_path(db_path, recorder->path);
    recorder->leading = -1;
    char path[PATH_MAX];
    if (recorder->is_needless && mark_leader(recorder, path) == ERR_IO) {
        LOG_ERR("%s cannot be written, so yizhan-backup takes this hub for a standby and makes no "
                "backup; check that its folder exists and is writable",
                path);
    }
    thread_init(&recorder->thread);
    *out = recorder;
    return thread_start(&recorder->thread, run, recorder);
}

void recorder_await(struct recorder *recorder, struct recorder_waiter *waiter)
{
    thread_lock(&recorder->thread);
    waiter->next = recorder->waiters;
    recorder->waiters = waiter;
    thread_wake(&recorder->thread);
    thread_unlock(&recorder->thread);
}

bool recorder_is_failing(const struct recorder *recorder)
{
    return recorder->has_failed;
}

void recorder_end(struct recorder *recorder)
{
    if (recorder == NULL) {
        return;
    }
    thread_stop(&recorder->thread);
    thread_join(&recorder->thread);
}

void recorder_destroy(struct recorder *recorder)
{
    if (recorder != NULL) {
        lock_release(recorder->leading);
        thread_fini(&recorder->thread);
        free(recorder);
    }
}
