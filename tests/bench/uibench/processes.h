/* The processes of one run: an X server, and the measured program with everything that it starts.
 * This process adopts their orphans, so it can count and end all of them. */
#ifndef BENCH_UIBENCH_PROCESSES_H
#define BENCH_UIBENCH_PROCESSES_H

#include <stdint.h>
#include <sys/types.h>

struct processes {
    pid_t server, program; /* 0: not started, or ended */
    double ended_cpu_s;    /* of the program's processes that have ended */
};

/* From here on SIGINT and SIGTERM are only noticed by processes_sleep. */
void processes_init(struct processes *all);
/* Starts Xvfb and returns the number of its display. */
int processes_start_server(struct processes *all, int width, int height);
/* Starts a shell command on that display. Its output is discarded. */
void processes_start_program(struct processes *all, const char *command, int display);
bool processes_is_running(struct processes *all);
/* Ends the program and the server, each process by its id. */
void processes_end(struct processes *all);
/* Prints the sentence, ends the processes and exits. */
[[noreturn]] void processes_fail(struct processes *all, const char *sentence);

double processes_now_ms(void);
/* Fails if the run is interrupted meanwhile. */
void processes_sleep(struct processes *all, double ms);

double processes_server_cpu_s(const struct processes *all);
/* These three are sums over all processes of the program. */
double processes_cpu_s(struct processes *all);
double processes_pss_mb(const struct processes *all);
int64_t processes_wakeups(const struct processes *all);

#endif
