/* For pipe2, nftw, environ and posix_spawn_file_actions_addclosefrom_np. */
#define _GNU_SOURCE // NOLINT(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)
#include "lib/speech/command.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <fcntl.h>
#include <ftw.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/ascii.h"
#include "base/bundled.h"
#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "lib/speech/wave.h"

constexpr int LOOK_EVERY_MS = 20;
constexpr int READ_BYTES = 64 * 1024;
constexpr int OUTPUT_MAX = 2 * WAVE_PACKED_MAX;

struct child {
    pid_t pid;
    int input, output; /* this process's ends of the child's pipes; -1 if closed */
    const char *unsent;
    struct buf written;
};

static char **split(struct arena *arena, const char *command)
{
    char **words = arena_array(arena, strlen(command) / 2 + 2, sizeof *words);
    char *rest = nullptr;
    size_t n = 0;
    words[0] = strtok_r(arena_strdup(arena, command), " ", &rest);
    while (words[n] != nullptr) {
        words[++n] = strtok_r(nullptr, " ", &rest);
    }
    return words;
}

uint64_t voice_command_stamp(const char *command)
{
    SCOPED_ARENA arena = {};
    uint64_t stamp = HASH_BEGIN;
    for (char **word = split(&arena, command); *word != nullptr; word++) {
        const char *equals = strchr(*word, '=');
        struct stat file;
        stamp = hash_part(stamp, *word);
        if (stat(equals ? equals + 1 : *word, &file) == 0 && S_ISREG(file.st_mode)) {
            stamp = hash_word(hash_word(stamp, (uint64_t)file.st_size), (uint64_t)file.st_mtime);
        }
    }
    return stamp;
}

bool voice_command_suits(const char *text)
{
    for (const char *at = text; *at != '\0'; at++) {
        if (ascii_count_digits(at) >= 3) {
            return false;
        }
    }
    return text[0] != '\0';
}

/* ---- starting and ending ---- */

/* Returns this process's environment, with another folder for temporary files. */
static char **environment_with(struct arena *arena, const char *folder)
{
    size_t n = 0;
    while (environ[n] != nullptr) {
        n++;
    }
    char **all = arena_array(arena, n + 2, sizeof *all), **next = all;
    for (size_t i = 0; i < n; i++) {
        if (!str_starts(environ[i], "TMPDIR=") && !bundled_owns_variable(environ[i])) {
            *next++ = environ[i];
        }
    }
    next[0] = arena_printf(arena, "TMPDIR=%s", folder);
    next[1] = nullptr;
    return all;
}

/* Starts the synthesiser with these descriptors as its standard input and output, and returns 0 or
 * an errno. Its error output is dropped, because synthesisers repeat their text there. */
static int spawn(char **words, char **environment, int input, int output, pid_t *pid)
{
    posix_spawn_file_actions_t files;
    posix_spawnattr_t settings;
    sigset_t none, all;
    sigemptyset(&none);
    sigfillset(&all);
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_adddup2(&files, input, STDIN_FILENO);
    posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
    posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
    posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
    posix_spawnattr_init(&settings);
    posix_spawnattr_setsigmask(&settings, &none);
    posix_spawnattr_setsigdefault(&settings, &all);
    posix_spawnattr_setflags(&settings, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK |
                                            POSIX_SPAWN_SETSIGDEF);
    int error =
        words[0] ? posix_spawnp(pid, words[0], &files, &settings, words, environment) : ENOENT;
    posix_spawnattr_destroy(&settings);
    posix_spawn_file_actions_destroy(&files);
    return error;
}

static void shut(int *fd)
{
    if (*fd >= 0) {
        close(*fd);
    }
    *fd = -1;
}

/* Starts the synthesiser with pipes for its input and output. Returns 0 or an errno. */
static int child_start(struct child *child, char **words, char **environment)
{
    int in[2] = {-1, -1}, out[2] = {-1, -1};
    bool has_pipes = pipe2(in, O_CLOEXEC) == 0 && pipe2(out, O_CLOEXEC) == 0 &&
                     fcntl(in[1], F_SETFL, O_NONBLOCK) == 0;
    int error = has_pipes ? spawn(words, environment, in[0], out[1], &child->pid) : errno;
    shut(&in[0]);
    shut(&out[1]);
    child->input = in[1];
    child->output = out[0];
    return error;
}

/* Returns whether the child has exited. It is not reaped, so that its id still names its process
 * group. */
static bool child_has_ended(const struct child *child)
{
    siginfo_t info = {};
    return waitid(P_PID, (id_t)child->pid, &info, WEXITED | WNOHANG | WNOWAIT) != 0 ||
           info.si_pid != 0;
}

/* Kills the child's process group, and returns the child's status from waitpid. */
static int child_end(const struct child *child)
{
    int status = 0;
    (void)kill(-child->pid, SIGKILL);
    while (waitpid(child->pid, &status, 0) < 0 && errno == EINTR) {
    }
    return status;
}

static int remove_entry(const char *path, [[maybe_unused]] const struct stat *info,
                        [[maybe_unused]] int kind, [[maybe_unused]] struct FTW *place)
{
    (void)remove(path);
    return 0;
}

/* ---- talking to it ---- */

/* Waits a moment for either pipe to be ready, and then sends more of the text or reads more of the
 * sound. The process must ignore SIGPIPE. */
static void child_exchange(struct child *child)
{
    struct pollfd fds[] = {{.fd = child->input, .events = POLLOUT},
                           {.fd = child->output, .events = POLLIN}};
    if (poll(fds, 2, child->output >= 0 ? LOOK_EVERY_MS : 1) <= 0) {
        return;
    }
    if (fds[0].revents != 0) {
        ssize_t sent = write(child->input, child->unsent, strlen(child->unsent));
        child->unsent += sent > 0 ? sent : 0;
        if (*child->unsent == '\0' || (sent < 0 && errno != EAGAIN && errno != EINTR)) {
            shut(&child->input);
        }
    }
    if (fds[1].revents != 0) {
        struct buf *written = &child->written;
        buf_reserve(written, READ_BYTES);
        ssize_t got = read(child->output, written->data + written->len, READ_BYTES);
        written->len += got > 0 ? (size_t)got : 0;
        if (got == 0 || (got < 0 && errno != EINTR)) {
            shut(&child->output);
        }
    }
}

static enum voice_outcome child_follow(struct child *child, const struct voice_call *call,
                                       char *why, size_t why_size)
{
    int64_t until_ms = call->env->mono_ms(call->env->ctx) + call->limit_ms;
    while (child->output >= 0 || !child_has_ended(child)) {
        if (!call->is_wanted(call->ctx)) {
            return VOICE_UNWANTED;
        }
        if (call->env->mono_ms(call->env->ctx) >= until_ms) {
            snprintf(why, why_size, "it did not finish within %d ms", (int)call->limit_ms);
            return VOICE_LATE;
        }
        if (child->written.len > OUTPUT_MAX) {
            snprintf(why, why_size, "it wrote more than %d MB", OUTPUT_MAX / WAVE_MB);
            return VOICE_FAILED;
        }
        child_exchange(child);
    }
    return VOICE_SPOKEN;
}

static enum voice_outcome take_sound(const struct buf *written, int status, struct buf *out,
                                     char *why, size_t why_size)
{
    struct wave wave;
    if (WIFSIGNALED(status)) {
        snprintf(why, why_size, "it was ended by signal %d", WTERMSIG(status));
    } else if (WEXITSTATUS(status) != 0) {
        snprintf(why, why_size, "it ended with status %d", WEXITSTATUS(status));
    } else if (written->len == 0 || wave_read(written->data, written->len, &wave) != OK) {
        snprintf(why, why_size, "its output is not a 16-bit WAV file of 8 to 48 kHz");
    } else if (wave.is_cut || wave_is_silent(&wave)) {
        snprintf(why, why_size, "its sound is %s", wave.is_cut ? "cut short" : "silent");
    } else {
        wave_pack(&wave, out);
        return VOICE_SPOKEN;
    }
    return VOICE_FAILED;
}

enum voice_outcome voice_command_run(const struct voice_call *call, struct buf *out, char *why,
                                     size_t why_size)
{
    constexpr int OPEN_FOLDERS = 8;
    SCOPED_ARENA arena = {};
    SCOPED_SECRET_BUF line = {};
    enum voice_outcome outcome = VOICE_FAILED;
    /* The runtime folder is in memory, so a temporary copy of the speech reaches no disk. */
    const char *runtime = getenv("XDG_RUNTIME_DIR");
    char *folder = arena_printf(&arena, "%s/yizhan-voice-XXXXXX", runtime ? runtime : "/tmp");
    buf_reserve(&line, strlen(call->text) + 1);
    buf_puts(&line, call->text);
    buf_putc(&line, '\n');
    struct child child = {.input = -1, .output = -1, .unsent = line.data};
    /* Reserve the whole buffer now, because growing it would leave copies that are not wiped. */
    buf_reserve(&child.written, WAVE_MB);
    bool has_folder = mkdtemp(folder) != nullptr;
    int error = has_folder ? child_start(&child, split(&arena, call->command),
                                         environment_with(&arena, folder))
                           : errno;
    if (error != 0 || child.pid == 0) {
        snprintf(why, why_size, "%s (%s)",
                 has_folder ? "it cannot be started" : "its temporary folder cannot be made",
                 strerror(error));
    } else {
        outcome = child_follow(&child, call, why, why_size);
        int status = child_end(&child);
        if (outcome == VOICE_SPOKEN) {
            outcome = take_sound(&child.written, status, out, why, why_size);
        }
    }
    if (has_folder) {
        (void)nftw(folder, remove_entry, OPEN_FOLDERS, FTW_DEPTH | FTW_PHYS);
    }
    shut(&child.input);
    shut(&child.output);
    buf_wipe(&child.written);
    return outcome;
}
