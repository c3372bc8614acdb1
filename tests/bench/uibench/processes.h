/* The processes of one run: an X server, and the measured program with everything that it starts.
 * This process adopts their orphans, so it can count and end all of them. */
#ifndef BENCH_UIBENCH_PROCESSES_H
#define BENCH_UIBENCH_PROCESSES_H

#include <stdint.h>
#include <sys/types.h>

struct processes {
    pid_t server, program; /* each is 0 if that process has not been started, or has ended */
    double ended_cpu_s;    /* the CPU time of the program's processes that have ended */
};

/* Initialises *all and blocks SIGINT and SIGTERM, so that from then on only processes_sleep notices
 * them. */
void processes_init(struct processes *all);
/* Starts Xvfb and returns the number of its display. */
int processes_start_server(struct processes *all, int width, int height);
/* Starts a shell command on that display. Its output is discarded. */
void processes_start_program(struct processes *all, const char *command, int display);
bool processes_is_running(struct processes *all);
/* Ends the program and the server, each process by its id. */
void processes_end(struct processes *all);
/* Prints `sentence` as an error, ends the X server and the measured program, and exits with a
 * failure. */
[[noreturn]] void processes_fail(struct processes *all, const char *sentence);

double processes_now_ms(void);
/* Sleeps for `ms`. If SIGINT or SIGTERM arrives meanwhile, the benchmark ends with a failure. */
void processes_sleep(struct processes *all, double ms);

double processes_server_cpu_s(const struct processes *all);
/* These three are sums over all processes of the program. */
double processes_cpu_s(struct processes *all);
double processes_pss_mb(const struct processes *all);
int64_t processes_wakeups(const struct processes *all);

#endif
