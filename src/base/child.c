/* For memfd_create, pipe2 and posix_spawn_file_actions_addclosefrom_np. */
#define _GNU_SOURCE // NOLINT(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)
#include "base/child.h"

#include <errno.h>
#include <string.h>

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/log.h"
#include "base/wipe.h"

#define LOG_MODULE "child"

constexpr int LOOK_EVERY_MS = 100;
constexpr int READ_BYTES = 64 * 1024;

/* A running child process. Its input and error output are files in memory, so only its standard
 * output needs to be watched. */
struct child {
    pid_t pid;
    int input, errors, output[2];
    int status; /* as returned by waitpid */
};

/* Opens the child's input, output and error files. Returns 0 or an errno. */
static int open_files(struct child *child, const char *input, size_t len)
{
    child->input = memfd_create("child-input", MFD_CLOEXEC);
    child->errors = memfd_create("child-errors", MFD_CLOEXEC);
    if (child->input < 0 || child->errors < 0 || pipe2(child->output, O_CLOEXEC) != 0) {
        return errno;
    }
    for (size_t at = 0; at < len;) {
        ssize_t written = pwrite(child->input, input + at, len - at, (off_t)at);
        if (written < 0 && errno != EINTR) {
            return errno;
        }
        at += written > 0 ? (size_t)written : 0;
    }
    return 0;
}

static void close_file(int *fd)
{
    if (*fd >= 0) {
        (void)close(*fd);
    }
    *fd = -1;
}

/* Starts the child process. Returns 0 or an errno. */
static int start(struct child *child, const char *const *words)
{
    char *const environment[] = {nullptr};
    posix_spawn_file_actions_t files;
    posix_spawnattr_t settings;
    sigset_t none, all;
    sigemptyset(&none);
    sigfillset(&all);
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_adddup2(&files, child->input, STDIN_FILENO);
    posix_spawn_file_actions_adddup2(&files, child->output[1], STDOUT_FILENO);
    posix_spawn_file_actions_adddup2(&files, child->errors, STDERR_FILENO);
    posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
    posix_spawnattr_init(&settings);
    posix_spawnattr_setsigmask(&settings, &none);
    posix_spawnattr_setsigdefault(&settings, &all);
    posix_spawnattr_setflags(&settings, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
    int error =
        posix_spawn(&child->pid, words[0], &files, &settings, (char *const *)words, environment);
    posix_spawnattr_destroy(&settings);
    posix_spawn_file_actions_destroy(&files);
    close_file(&child->output[1]);
    return error;
}

static void read_output(struct child *child, struct buf *out)
{
    struct pollfd watched = {.fd = child->output[0], .events = POLLIN};
    char bytes[READ_BYTES];
    if (poll(&watched, 1, watched.fd >= 0 ? LOOK_EVERY_MS : 1) <= 0) {
        return;
    }
    ssize_t got = read(watched.fd, bytes, sizeof bytes);
    if (got > 0) {
        buf_append(out, bytes, (size_t)got);
        wipe_memory(bytes, (size_t)got);
    } else if (got == 0 || errno != EINTR) {
        close_file(&child->output[0]);
    }
}

/* Collects the child's output until it ends. Returns NULL, or the reason why the child was
 * killed. */
static const char *follow(struct child *child, const struct env *env, size_t most, struct buf *out)
{
    int64_t until_ms = env->mono_ms(env->ctx) + CHILD_LIMIT_MS;
    while (out->len <= most && env->mono_ms(env->ctx) < until_ms) {
        read_output(child, out);
        if (child->output[0] < 0 && waitpid(child->pid, &child->status, WNOHANG) != 0) {
            return nullptr;
        }
    }
    (void)kill(child->pid, SIGKILL);
    while (waitpid(child->pid, &child->status, 0) < 0 && errno == EINTR) {
    }
    return out->len > most ? "its output is too long" : "it took too long";
}

static void log_failure(const struct child *child, const char *path)
{
    char said[400] = "";
    if (pread(child->errors, said, sizeof said - 1, 0) < 0) {
        said[0] = '\0';
    }
    said[strcspn(said, "\n")] = '\0';
    bool has_exited = WIFEXITED(child->status);
    LOG_ERR("%s ended with %s %d: %s", path, has_exited ? "status" : "signal",
            has_exited ? WEXITSTATUS(child->status) : WTERMSIG(child->status), said);
}

enum status child_run(const struct env *env, struct child_task task, struct buf *out)
{
    const char *const *words = task.words;
    struct child child = {.input = -1, .errors = -1, .output = {-1, -1}, .status = -1};
    enum status status = OK;
    int error = open_files(&child, task.input, task.input_len);
    error = error != 0 ? error : start(&child, words);
    const char *killed = error == 0 ? follow(&child, env, task.output_max, out) : nullptr;
    if (error != 0) {
        LOG_ERR("%s cannot be started: %s", words[0], strerror(error));
        status = error == ENOENT ? ERR_NOT_FOUND : ERR_IO;
    } else if (killed != nullptr) {
        LOG_ERR("%s was stopped, because %s", words[0], killed);
        status = ERR_LIMIT;
    } else if (child.status != 0) {
        log_failure(&child, words[0]);
        status = ERR_PARSE;
    }
    close_file(&child.input);
    close_file(&child.errors);
    close_file(&child.output[0]);
    close_file(&child.output[1]);
    return status;
}
