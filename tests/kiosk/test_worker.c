#define _GNU_SOURCE /* pthread_getattr_np */
/* The store's thread as a terminal runs it: what it tells, and when, and what it leaves behind. */
#include "support/check.h"

#include <signal.h>
#include <stdlib.h>

#include <pthread.h>
#include <sys/resource.h>

#include "base/str.h"
#include "base/thread.h"
#include "core/crypto/env_real.h"
#include "core/store/records/query.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/world.h"
#include "kiosk/worker.h"

static const char content_dir[] = "tests/kiosk/screens/content";
static const char phone[] = "13800376021";

/* Main thread and worker take turns: one waits for the other, so the world needs no lock. */
struct stage {
    struct world world;
    struct worker *worker;
    struct env env;
    struct thread turns; /* only its mutex and condition */
    int answers, contacts;
    int64_t ask_id; /* of the last contact */
    struct intent_answer answer;
    bool is_committed; /* another connection saw the op when the answer came */
    bool looks_for_phone, is_phone_there;
};

/* ---- the worker's thread ---- */

/* All of the thread's own stack, as far as it ever reached and beyond. */
__attribute__((no_sanitize("address"))) static bool is_on_this_stack(const char *text, size_t len)
{
    pthread_attr_t attributes;
    void *lowest = NULL;
    size_t size = 0;
    if (pthread_getattr_np(pthread_self(), &attributes) != 0 ||
        pthread_attr_getstack(&attributes, &lowest, &size) != 0) {
        abort();
    }
    pthread_attr_destroy(&attributes);
    const volatile char *at = lowest;
    for (size_t i = 0; i + len <= size; i++) {
        size_t same = 0;
        while (same < len && at[i + same] == text[same]) {
            same++;
        }
        if (same == len) {
            return true;
        }
    }
    return false;
}

/* The worker looks at the clock when it has nothing else to do any more. */
static instant wall(void *ctx)
{
    struct stage *stage = ctx;
    thread_lock(&stage->turns);
    if (stage->looks_for_phone && stage->contacts + stage->answers > 0) {
        stage->looks_for_phone = false;
        stage->is_phone_there = is_on_this_stack(phone + 1, sizeof phone - 2);
        thread_wake(&stage->turns);
    }
    thread_unlock(&stage->turns);
    return stage->world.now;
}

static int64_t mono(void *ctx)
{
    return ((struct stage *)ctx)->world.mono_ms;
}

static void randomness(void *ctx, void *out, size_t len)
{
    struct world *world = &((struct stage *)ctx)->world;
    world->env.random(world, out, len);
}

static void answered(void *ctx, const struct intent_answer *answer)
{
    struct stage *stage = ctx;
    struct verdict verdict;
    bool is_final;
    thread_lock(&stage->turns);
    stage->is_committed = query_op_verdict(stage->world.reader, &answer->op, &verdict, &is_final);
    stage->answer = *answer;
    stage->answers++;
    thread_wake(&stage->turns);
    thread_unlock(&stage->turns);
}

static void contact(void *ctx, int64_t ask_id, const unsigned char *key)
{
    struct stage *stage = ctx;
    thread_lock(&stage->turns);
    CHECK(key != NULL);
    stage->contacts++;
    stage->ask_id = ask_id;
    thread_unlock(&stage->turns);
}

static void changed(void *ctx)
{
    (void)ctx;
}

/* ---- the main thread ---- */

static struct stage *stage_open(void)
{
    struct stage *stage = xalloc(sizeof *stage);
    memset(stage, 0, sizeof *stage);
    world_open(&stage->world, content_dir, &world_measure, 1080, 1920);
    thread_init(&stage->turns);
    stage->env = (struct env){.ctx = stage,
                              .wall = wall,
                              .mono_ms = mono,
                              .random = randomness,
                              .hash = env_hash_blake2b};
    struct op_maker maker = stage->world.maker;
    maker.env = &stage->env;
    struct worker_calls calls = {stage, answered, contact, NULL, NULL, changed};
    CHECK_INT(worker_start(&maker, &calls, &stage->worker), OK);
    return stage;
}

static void stage_close(struct stage *stage)
{
    worker_stop(stage->worker);
    worker_join(stage->worker);
    thread_fini(&stage->turns);
    world_close(&stage->world);
    free(stage);
}

/* Somebody sends a booking; returns how many slips the terminal hands to the printer for it. */
static int slips_of_a_booking(struct stage *stage, const char *session)
{
    struct app *app = &stage->world.app;
    struct effects effects = {0};
    struct intent intent = {.kind = OP_BOOK, .book.seats = 1};
    int slips = 0, before = stage->answers;
    (void)str_copy(intent.book.session, sizeof intent.book.session, session);
    app_send(app, &intent, &effects);
    for (int i = 0; i < effects.n; i++) {
        slips += effects.items[i].kind == EFFECT_PRINT;
        if (effects.items[i].kind == EFFECT_SUBMIT) {
            worker_submit(stage->worker, effects.items[i].intent);
        }
    }
    CHECK_INT(slips, 0);
    thread_lock(&stage->turns);
    while (stage->answers == before) {
        thread_sleep(&stage->turns);
    }
    thread_unlock(&stage->turns);
    struct event event = {.kind = EVENT_SUBMITTED,
                          .at_ms = stage->world.mono_ms,
                          .now = stage->world.now,
                          .answer = &stage->answer};
    app_update(app, &event, &effects);
    for (int i = 0; i < effects.n; i++) {
        slips += effects.items[i].kind == EFFECT_PRINT;
    }
    return slips;
}

/* A slip is a promise: there is none before the booking is on the disk. */
static void test_commit_then_print(void)
{
    struct stage *stage = stage_open();
    CHECK_INT(slips_of_a_booking(stage, "photo-class.2026-11-25"), 1);
    CHECK_INT(stage->answer.status, OK);
    CHECK(stage->is_committed);
    stage_close(stage);
}

/* Nor when the disk takes no more: whatever would make a file longer fails. */
static void test_no_slip_without_a_commit(void)
{
    struct rlimit before, none;
    struct stage *stage = stage_open();
    CHECK_INT(getrlimit(RLIMIT_FSIZE, &before), 0);
    none = (struct rlimit){.rlim_cur = 1, .rlim_max = before.rlim_max};
    (void)signal(SIGXFSZ, SIG_IGN);
    CHECK_INT(setrlimit(RLIMIT_FSIZE, &none), 0);
    int slips = slips_of_a_booking(stage, "photo-class.2026-11-25");
    CHECK_INT(setrlimit(RLIMIT_FSIZE, &before), 0);
    CHECK_INT(slips, 0);
    CHECK(stage->answer.status != OK);
    CHECK(!stage->is_committed);
    CHECK_STR(stage->answer.qr, "");
    /* With room again it goes on as if nothing had been. */
    CHECK_INT(slips_of_a_booking(stage, "photo-class.2026-11-25"), 1);
    CHECK(stage->is_committed);
    stage_close(stage);
}

static void look_for_phone(struct stage *stage)
{
    thread_lock(&stage->turns);
    stage->looks_for_phone = true;
    thread_unlock(&stage->turns);
}

static void check_forgotten(struct stage *stage)
{
    thread_lock(&stage->turns);
    while (stage->looks_for_phone) {
        thread_sleep(&stage->turns);
    }
    CHECK(!stage->is_phone_there);
    thread_unlock(&stage->turns);
}

/* Whose tickets were looked for, and who booked, is nowhere on the thread's stack afterwards. */
static void test_a_phone_number_is_forgotten(void)
{
    struct stage *stage = stage_open();
    look_for_phone(stage);
    worker_make_contact(stage->worker, 7, phone);
    check_forgotten(stage);
    CHECK_INT(stage->ask_id, 7);
    stage_close(stage);

    struct intent intent = {.id = 1, .kind = OP_BOOK, .book.seats = 1, .person.erase_days = 9};
    (void)str_copy(intent.book.session, sizeof intent.book.session, "photo-class.2026-11-25");
    (void)str_copy(intent.person.phone, sizeof intent.person.phone, phone);
    (void)snprintf(intent.person.json, sizeof intent.person.json, "{\"phone\":\"%s\"}", phone);
    stage = stage_open();
    look_for_phone(stage);
    worker_submit(stage->worker, &intent);
    check_forgotten(stage);
    CHECK_INT(stage->answer.verdict.code, VERDICT_ACCEPTED);
    stage_close(stage);
}

int main(void)
{
    text_init();
    test_commit_then_print();
    test_no_slip_without_a_commit();
    test_a_phone_number_is_forgotten();
    return check_done();
}
