/* Tests that a slow job on the reader threads delays only the jobs in its own queue (lane). */
#include <semaphore.h>
#include <stdatomic.h>

#include "client.h"
#include "core/crypto/env_real.h"
#include "hub/threads/readers.h"
#include "process.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "support/folder.h"

struct task {
    /* This member comes first, so that a pointer to it can be cast to the enclosing struct. */
    struct reader_job job;
    sem_t *gate; /* The job waits for this semaphore, unless it is NULL. */
    atomic_int *clock;
    /* When the job began and ended by the test's clock, or 0 if it has not yet. */
    atomic_int began, ended;
};

static void run_task(struct reader_job *job, struct store *reader)
{
    struct task *task = (struct task *)job;
    char role[META_VALUE_MAX];
    task->began = ++*task->clock;
    if (task->gate != nullptr) {
        sem_wait(task->gate);
    }
    task->ended = store_meta_get(reader, "role", role, sizeof role) ? ++*task->clock : -1;
}

static bool submit(struct readers *readers, struct task *task, const char *member,
                   atomic_int *clock)
{
    task->job.lane = readers_lane("member", member);
    task->job.run = run_task;
    task->clock = clock;
    return readers_submit(readers, &task->job);
}

static bool comes(const atomic_int *moment)
{
    for (int64_t until = clock_ms() + PATIENCE_MS; *moment == 0 && clock_ms() < until;) {
        sleep_for_ms(1);
    }
    return *moment > 0;
}

static void test_lanes(const struct store_options *options)
{
    static struct task slow, waiting[READERS_LANE_MAX], crowd[READERS_CROWD_MAX + 1], too_many,
        colleague;
    struct readers *readers = nullptr;
    atomic_int clock = 0;
    char why[256];
    sem_t gate;
    sem_init(&gate, 0, 0);
    CHECK_INT(readers_start(options, &readers, why, sizeof why), OK);
    slow.gate = &gate;
    CHECK(submit(readers, &slow, "wang", &clock) && comes(&slow.began));
    for (size_t i = 0; i < READERS_LANE_MAX; i++) {
        CHECK(submit(readers, &waiting[i], "wang", &clock));
    }
    CHECK(!submit(readers, &too_many, "wang", &clock));
    for (size_t i = 0; i <= READERS_CROWD_MAX; i++) {
        crowd[i].job.is_of_crowd = true;
        CHECK(submit(readers, &crowd[i], "wang", &clock) == (i < READERS_CROWD_MAX));
    }
    CHECK(submit(readers, &colleague, "li", &clock) && comes(&colleague.ended));
    CHECK_INT(waiting[0].began, 0);
    readers_continue(readers, &too_many.job);
    sem_post(&gate);
    readers_end(readers);
    for (size_t i = 0; i < READERS_LANE_MAX; i++) {
        CHECK(waiting[i].began > (i > 0 ? waiting[i - 1].ended : slow.ended));
    }
    CHECK(too_many.ended > waiting[READERS_LANE_MAX - 1].ended);
    sem_destroy(&gate);
}

static void test_strangers_share_a_thread(const struct store_options *options)
{
    static struct task strangers[READERS_MAX], colleague;
    struct readers *readers = nullptr;
    atomic_int clock = 0;
    char why[256];
    sem_t gate;
    sem_init(&gate, 0, 0);
    CHECK_INT(readers_start(options, &readers, why, sizeof why), OK);
    strangers[0].gate = &gate;
    for (size_t i = 0; i < READERS_MAX; i++) {
        strangers[i].job = (struct reader_job){.lane = i, .is_strangers = true, .run = run_task};
        strangers[i].clock = &clock;
        CHECK(readers_submit(readers, &strangers[i].job));
    }
    CHECK(submit(readers, &colleague, "li", &clock) && comes(&colleague.ended));
    sem_post(&gate);
    readers_end(readers);
    for (size_t i = 1; i < READERS_MAX; i++) {
        CHECK(strangers[i].began > strangers[i - 1].ended);
    }
    sem_destroy(&gate);
}

static void test_background_gives_way(const struct store_options *options)
{
    static struct task refreshes[READERS_MAX + 1], click;
    struct readers *readers = nullptr;
    atomic_int clock = 0;
    char why[256];
    sem_t gate;
    sem_init(&gate, 0, 0);
    CHECK_INT(readers_start(options, &readers, why, sizeof why), OK);
    for (size_t i = 0; i <= READERS_MAX; i++) {
        refreshes[i].job =
            (struct reader_job){.lane = i < READERS_MAX ? i : readers_lane("member", "li"),
                                .is_background = true,
                                .run = run_task};
        refreshes[i].clock = &clock;
        refreshes[i].gate = &gate;
        CHECK(readers_submit(readers, &refreshes[i].job));
    }
    CHECK(comes(&refreshes[0].began));
    CHECK(submit(readers, &click, "li", &clock) && comes(&click.ended));
    CHECK_INT(refreshes[READERS_MAX / 2].began, 0);
    for (size_t i = 0; i <= READERS_MAX; i++) {
        sem_post(&gate);
    }
    readers_end(readers);
    CHECK(refreshes[READERS_MAX].began > click.ended);
    sem_destroy(&gate);
}

int main(void)
{
    char folder[FOLDER_SIZE], path[FOLDER_SIZE + 16], why[256];
    struct env env;
    struct store *writer = nullptr;
    CHECK_INT(env_real_init(&env), OK);
    folder_make(folder);
    snprintf(path, sizeof path, "%s/hub.db", folder);
    struct store_options options = {
        .path = path, .role = STORE_HUB, .env = &env, .mechanisms = mechanisms};
    CHECK_INT(store_open(&options, &writer, why, sizeof why), OK);
    test_lanes(&options);
    test_strangers_share_a_thread(&options);
    test_background_gives_way(&options);
    store_close(writer);
    folder_remove(folder);
    return check_done();
}
