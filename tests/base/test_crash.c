/* Each way of crashing ends the process, and leaves a report that names the right place. */
/* For sigaltstack. */
#define _GNU_SOURCE // NOLINT(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "base/crash.h"
#include "base/crash_file.h"
#include "base/scope.h"
#include "base/service.h"
#include "support/check.h"

enum way { WAY_ABORT, WAY_OVERFLOW, WAY_WATCHDOG, WAY_OVERFLOW_IN_LIBRARY, WAY_HANG };

// NOLINTNEXTLINE(misc-no-recursion): it is meant to overflow the stack.
static int descend(int depth)
{
    volatile int kept = depth;
    int below = depth < INT32_MAX ? descend(depth + 1) : 0;
    return kept ^ below;
}

static void *crash(void *ctx)
{
    enum way way = *(enum way *)ctx;
    if (way == WAY_OVERFLOW) {
        _exit(descend(0));
    }
    if (way == WAY_OVERFLOW_IN_LIBRARY) {
        /* A library's thread has no stack for signals, unless a sanitizer has given it one. */
        (void)sigaltstack(&(stack_t){.ss_flags = SS_DISABLE}, nullptr);
    }
    crash_set_place((struct crash_place){"/a/", "*", 0});
    if (way == WAY_OVERFLOW_IN_LIBRARY) {
        _exit(descend(0));
    }
    if (way == WAY_WATCHDOG) {
        (void)raise(SIGSTOP);
        _exit(0);
    }
    if (way == WAY_HANG) {
        watchdog_init(&(struct watchdog){}, 0);
        (void)raise(SIGSTOP);
        (void)sleep(60);
        _exit(0);
    }
    abort();
}

static void check_crash(const char *path, enum way way, int number, const char *place)
{
    int status = 0;
    pid_t child = fork();
    if (child == 0) {
        pthread_t thread;
        (void)setrlimit(RLIMIT_CORE, &(struct rlimit){1 << 16, 1 << 16});
        /* Restore the default handler, so that a sanitizer does not report this deliberate
         * crash. */
        (void)signal(SIGSEGV, SIG_DFL);
        crash_watch(path);
        if ((way == WAY_OVERFLOW || way == WAY_HANG) &&
            crash_start_thread(&thread, crash, &way) == 0) {
            pthread_join(thread, nullptr);
        }
        if (way == WAY_OVERFLOW_IN_LIBRARY && pthread_create(&thread, nullptr, crash, &way) == 0) {
            pthread_join(thread, nullptr);
        }
        crash(&way);
    }
    if (waitpid(child, &status, WUNTRACED) == child && WIFSTOPPED(status)) {
        /* Signal the main thread itself, because after a stop either thread could take a signal
         * that is sent to the process. */
        tgkill(child, child, SIGABRT);
        kill(child, SIGCONT);
        waitpid(child, &status, 0);
    }
    CHECK(WIFSIGNALED(status) && WTERMSIG(status) == number && !__WCOREDUMP(status));
    struct arena arena = {};
    struct crashes found = crash_file_read_recent(&arena, path, time(nullptr));
    CHECK_INT(found.count, way + 1);
    CHECK(found.count > 0 && strstr(found.report, place) && strstr(found.report, " test_crash\n"));
    CHECK_INT(crash_file_read_recent(&arena, path, time(nullptr) + DAY_S + 1).count, 0);
    arena_fini(&arena);
}

static void check_long_and_spoilt_file(int fd, const char *path)
{
    constexpr int REPORTS = 10000;
    SCOPED_ARENA arena = {};
    for (int i = 1; i <= REPORTS; i++) {
        dprintf(fd, "crash %d SIGBUS 1 -\xff%ccrash 99999999999999999999 x\ncrash 5\n", i, 0);
    }
    CHECK_INT(crash_file_read_recent(&arena, path, REPORTS).count, REPORTS);
    crash_file_trim(path);
    struct crashes found = crash_file_read_recent(&arena, path, REPORTS);
    CHECK(found.count < REPORTS && found.at == REPORTS);
    CHECK_STR(found.summary, "SIGBUS 1 -");
}

int main(void)
{
    char path[] = "/tmp/yizhan-crash-XXXXXX";
    int fd = mkstemp(path);
    check_crash(path, WAY_ABORT, SIGABRT, " /a/*\n");
    check_crash(path, WAY_OVERFLOW, SIGSEGV, " -\n");
    check_crash(path, WAY_WATCHDOG, SIGABRT, " -\n");
    check_crash(path, WAY_OVERFLOW_IN_LIBRARY, SIGSEGV, " /a/*\n");
    check_crash(path, WAY_HANG, SIGABRT, " /a/*\n");
    check_long_and_spoilt_file(fd, path);
    close(fd);
    unlink(path);
    return check_done();
}
