#include "processes.h"
#include "base/scope.h"

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

constexpr int PROCESSES_MAX = 8192;
constexpr int PATH_SIZE = 320;
constexpr int SERVER_START_MS = 60000;
/* Fields of /proc/PID/stat, numbered as in proc(5). */
constexpr int STAT_PARENT = 4;
constexpr int STAT_CHILDREN_USER = 16;
constexpr int STAT_CHILDREN_SYSTEM = 17;

/* ---- reading /proc ---- */

/* Returns a numeric field of /proc/PID/stat, or 0 if the process is gone. */
static int64_t stat_field(pid_t pid, int field)
{
    char path[PATH_SIZE], line[1024] = "";
    snprintf(path, sizeof path, "/proc/%d/stat", pid);
    FILE *file = fopen(path, "r");
    if (file == nullptr) {
        return 0;
    }
    /* The second field is the name in brackets, which may hold spaces. */
    const char *at = fgets(line, sizeof line, file) != nullptr ? strrchr(line, ')') : nullptr;
    fclose(file);
    for (int i = 2; at != nullptr && i < field; i++) {
        at = strchr(at + 1, ' ');
    }
    return at != nullptr ? strtoll(at, nullptr, 10) : 0;
}

/* Returns the number that follows `label` at the start of a line of the file, or 0 if the file is
 * gone. */
static int64_t labelled_number(const char *path, const char *label)
{
    char line[256];
    int64_t number = 0;
    FILE *file = fopen(path, "r");
    if (file == nullptr) {
        return 0;
    }
    while (fgets(line, sizeof line, file) != nullptr) {
        if (strncmp(line, label, strlen(label)) == 0) {
            number = strtoll(line + strlen(label), nullptr, 10);
        }
    }
    fclose(file);
    return number;
}

struct pids {
    pid_t at[PROCESSES_MAX];
    size_t n;
};

/* Lists the process or thread ids in a folder of /proc, which are its numeric entries. */
static void list_ids(const char *path, struct pids *out)
{
    DIR *folder = opendir(path);
    out->n = 0;
    if (folder == nullptr) {
        return;
    }
    for (struct dirent *entry; out->n < PROCESSES_MAX && (entry = readdir(folder)) != nullptr;) {
        out->at[out->n] = (pid_t)strtol(entry->d_name, nullptr, 10);
        out->n += out->at[out->n] > 0;
    }
    closedir(folder);
}

/* Lists the measured program's processes: every descendant of this process, except the X server and
 * its descendants. */
static void list_program(const struct processes *all, struct pids *out)
{
    struct pids every;
    pid_t parents[PROCESSES_MAX];
    list_ids("/proc", &every);
    for (size_t i = 0; i < every.n; i++) {
        parents[i] = (pid_t)stat_field(every.at[i], STAT_PARENT);
    }
    out->n = 0;
    for (size_t done = 0; done <= out->n; done++) {
        pid_t parent = done == 0 ? getpid() : out->at[done - 1];
        for (size_t i = 0; i < every.n; i++) {
            if (parents[i] == parent && every.at[i] != all->server) {
                out->at[out->n++] = every.at[i];
            }
        }
    }
}

/* ---- time ---- */

double processes_now_ms(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (double)now.tv_sec * 1e3 + (double)now.tv_nsec / 1e6;
}

static sigset_t interruptions(void)
{
    sigset_t set;
    sigemptyset(&set);
    sigaddset(&set, SIGINT);
    sigaddset(&set, SIGTERM);
    return set;
}

void processes_sleep(struct processes *all, double ms)
{
    sigset_t set = interruptions();
    int64_t ns = ms > 0 ? (int64_t)(ms * 1e6) : 0;
    struct timespec span = {.tv_sec = ns / 1000000000, .tv_nsec = ns % 1000000000};
    if (sigtimedwait(&set, nullptr, &span) > 0) {
        processes_fail(all, "the run was interrupted");
    }
}

/* ---- starting and ending ---- */

void processes_init(struct processes *all)
{
    sigset_t set = interruptions();
    *all = (struct processes){};
    sigprocmask(SIG_BLOCK, &set, nullptr);
    prctl(PR_SET_CHILD_SUBREAPER, 1UL);
    /* Set the timer slack, in nanoseconds, low enough to read the screen every 150 microseconds. */
    prctl(PR_SET_TIMERSLACK, 1000UL);
}

static pid_t spawn(struct processes *all, char *const argv[])
{
    pid_t pid = fork();
    if (pid < 0) {
        processes_fail(all, "no process can be started");
    }
    if (pid == 0) {
        sigset_t set = interruptions();
        int nothing = open("/dev/null", O_RDWR);
        sigprocmask(SIG_UNBLOCK, &set, nullptr);
        prctl(PR_SET_PDEATHSIG, (unsigned long)SIGTERM);
        /* Use a new process group instead of a new session, which the kernel would schedule
         * separately whatever --nice says. */
        setpgid(0, 0);
        for (int fd = STDIN_FILENO; nothing >= 0 && fd <= STDERR_FILENO; fd++) {
            dup2(nothing, fd);
        }
        execvp(argv[0], argv);
        _exit(127);
    }
    return pid;
}

int processes_start_server(struct processes *all, int width, int height)
{
    int ends[2];
    char screen[40], fd[16], answer[16] = "";
    if (pipe(ends) != 0) {
        processes_fail(all, "no pipe can be made");
    }
    snprintf(screen, sizeof screen, "%dx%dx24", width, height);
    snprintf(fd, sizeof fd, "%d", ends[1]);
    all->server =
        spawn(all, (char *[]){"Xvfb", "-displayfd", fd, "-screen", "0", screen, "-nolisten", "tcp",
                              "-noreset", "-nocursor", "-s", "0", "-dpi", "96", nullptr});
    close(ends[1]);
    struct pollfd ready = {.fd = ends[0], .events = POLLIN};
    for (size_t len = 0; strchr(answer, '\n') == nullptr; len++) {
        if (len == sizeof answer - 1 || poll(&ready, 1, SERVER_START_MS) != 1 ||
            read(ends[0], answer + len, 1) != 1) {
            processes_fail(all, "Xvfb did not start");
        }
    }
    close(ends[0]);
    return (int)strtol(answer, nullptr, 10);
}

void processes_start_program(struct processes *all, const char *command, int display)
{
    char name[16];
    SCOPED_FREE char *line = nullptr;
    snprintf(name, sizeof name, ":%d", display);
    if (setenv("DISPLAY", name, 1) != 0 || asprintf(&line, "exec %s", command) < 0) {
        processes_fail(all, "there is no memory");
    }
    all->program = spawn(all, (char *[]){"/bin/sh", "-c", line, nullptr});
}

static double seconds_of(struct timeval time)
{
    return (double)time.tv_sec + (double)time.tv_usec / 1e6;
}

static void reap(struct processes *all)
{
    struct rusage usage;
    for (pid_t pid; (pid = wait4(-1, nullptr, WNOHANG, &usage)) > 0;) {
        if (pid == all->server) {
            all->server = 0;
            continue;
        }
        all->ended_cpu_s += seconds_of(usage.ru_utime) + seconds_of(usage.ru_stime);
        all->program = pid == all->program ? 0 : all->program;
    }
}

bool processes_is_running(struct processes *all)
{
    reap(all);
    return all->program != 0;
}

/* Asks the program's processes to end, and kills those that are left after three seconds. */
static void end_program(struct processes *all)
{
    constexpr int TURN_US = 50000;
    constexpr int KILL_TURN = 60;
    constexpr int TURNS = 100;
    struct pids left;
    for (int turn = 0; turn < TURNS; turn++) {
        reap(all);
        list_program(all, &left);
        if (left.n == 0) {
            return;
        }
        for (size_t i = 0; (turn == 0 || turn >= KILL_TURN) && i < left.n; i++) {
            kill(left.at[i], turn == 0 ? SIGTERM : SIGKILL);
        }
        usleep(TURN_US);
    }
}

void processes_end(struct processes *all)
{
    end_program(all);
    /* With its id cleared, the server counts as part of the program, and is ended in the same
     * way. */
    all->server = 0;
    end_program(all);
}

[[noreturn]] void processes_fail(struct processes *all, const char *sentence)
{
    fprintf(stderr, "uibench: %s\n", sentence);
    processes_end(all);
    _exit(EXIT_FAILURE);
}

/* ---- what they use ---- */

static double own_cpu_s(pid_t pid)
{
    clockid_t clock;
    struct timespec used;
    if (clock_getcpuclockid(pid, &clock) != 0 || clock_gettime(clock, &used) != 0) {
        return 0;
    }
    return (double)used.tv_sec + (double)used.tv_nsec / 1e9;
}

double processes_server_cpu_s(const struct processes *all)
{
    return own_cpu_s(all->server);
}

double processes_cpu_s(struct processes *all)
{
    struct pids pids;
    reap(all);
    list_program(all, &pids);
    double sum = all->ended_cpu_s;
    for (size_t i = 0; i < pids.n; i++) {
        int64_t ticks = stat_field(pids.at[i], STAT_CHILDREN_USER) +
                        stat_field(pids.at[i], STAT_CHILDREN_SYSTEM);
        sum += own_cpu_s(pids.at[i]) + (double)ticks / (double)sysconf(_SC_CLK_TCK);
    }
    return sum;
}

double processes_pss_mb(const struct processes *all)
{
    struct pids pids;
    char path[PATH_SIZE];
    int64_t kb = 0;
    list_program(all, &pids);
    for (size_t i = 0; i < pids.n; i++) {
        snprintf(path, sizeof path, "/proc/%d/smaps_rollup", pids.at[i]);
        kb += labelled_number(path, "Pss:");
    }
    return (double)kb / 1024;
}

int64_t processes_wakeups(const struct processes *all)
{
    struct pids pids, threads;
    char path[PATH_SIZE];
    int64_t sum = 0;
    list_program(all, &pids);
    for (size_t i = 0; i < pids.n; i++) {
        snprintf(path, sizeof path, "/proc/%d/task", pids.at[i]);
        list_ids(path, &threads);
        for (size_t k = 0; k < threads.n; k++) {
            snprintf(path, sizeof path, "/proc/%d/task/%d/status", pids.at[i], threads.at[k]);
            sum += labelled_number(path, "voluntary_ctxt_switches:");
        }
    }
    return sum;
}
