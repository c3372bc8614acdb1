#include "server.h"

#include <stdlib.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "bench.h"

struct server server_start(void)
{
    int ends[2];
    pid_t child = socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) == 0 ? fork() : -1;
    if (child == 0) {
        dup2(ends[1], STDIN_FILENO);
        dup2(ends[1], STDOUT_FILENO);
        execlp(BENCH_PYTHON, BENCH_PYTHON, "-B", BENCH_POSTGRES, BENCH_PROGRAMS "/yizhanctl",
               (char *)nullptr);
    }
    if (child <= 0) {
        bench_fail("%s cannot be run", BENCH_POSTGRES);
    }
    close(ends[1]);
    return (struct server){child, fdopen(ends[0], "r")};
}

static double ask(const struct server *server, const char *word, const char *path)
{
    char answer[64];
    if (dprintf(fileno(server->socket), "%s %s\n", word, path) < 0 ||
        fgets(answer, sizeof answer, server->socket) == nullptr) {
        bench_fail("PostgreSQL does not answer");
    }
    return strtod(answer, nullptr);
}

double server_take_hub(const struct server *server, const char *distance, const char *path)
{
    return ask(server, distance, path);
}

double server_run_pgbench(const struct server *server)
{
    return ask(server, "pgbench", "");
}

void server_stop(struct server *server)
{
    (void)fclose(server->socket);
    waitpid(server->script, nullptr, 0);
    *server = (struct server){};
}
