/* For dl_iterate_phdr, sigaltstack and sigabbrev_np. */
#define _GNU_SOURCE // NOLINT(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)
#include "base/crash.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <link.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>
#include <unwind.h>

#include "base/str.h"
#include "base/version.h"

#define MARK_INFIX "-mark-"

constexpr int FRAMES_MAX = 32;
constexpr int STACK_SIZE = 64 << 10;
constexpr int PATIENCE_S = 10;
constexpr int FILE_MODE = 0600;

/* The state is global, because a signal handler has no argument for it. */
static struct {
    char path[PATH_MAX]; /* the report file, or "" if crashes are not watched */
    struct sigaction former[NSIG];
    pthread_key_t stack_key;
    atomic_bool is_reporting;
    atomic_int watched_thread; /* the id of the thread that the watchdog watches, or 0 */
    atomic_bool is_forwarded;
} watch;
static thread_local struct crash_place current_place;

/* ---- text without the heap or stdio, which a crash may have left locked ---- */

struct line {
    char text[PATH_MAX + 32];
    size_t len;
};

static void add_text(struct line *line, const char *text)
{
    for (; text != nullptr && *text != '\0' && line->len + 1 < sizeof line->text; text++) {
        line->text[line->len++] = *text;
    }
}

static void add_number(struct line *line, uint64_t number, unsigned base)
{
    char digits[24] = "", *at = &digits[sizeof digits - 1];
    do {
        *--at = "0123456789abcdef"[number % base];
        number /= base;
    } while (number != 0);
    add_text(line, at);
}

/* Writes one line to the report and to stderr. Nothing is buffered, because a corrupt stack can end
 * the report at any frame. */
static void write_line(int fd, struct line *line)
{
    add_text(line, "\n");
    (void)!write(fd, line->text, line->len);
    (void)!write(STDERR_FILENO, line->text, line->len);
}

/* ---- marker files of work that has crashed ---- */

static const char *name_mark(struct line *line, uint64_t mark)
{
    add_text(line, watch.path);
    add_text(line, MARK_INFIX);
    add_number(line, mark, 16);
    return line->text;
}

bool crash_has_mark(uint64_t mark)
{
    return watch.path[0] != '\0' && access(name_mark(&(struct line){}, mark), F_OK) == 0;
}

void crash_remove_mark(uint64_t mark)
{
    if (crash_has_mark(mark)) {
        (void)unlink(name_mark(&(struct line){}, mark));
    }
}

void crash_remove_all_marks(void)
{
    char folder[PATH_MAX] = "";
    memcpy(folder, watch.path, (size_t)(basename(watch.path) - watch.path));
    DIR *dir = opendir(folder[0] != '\0' ? folder : ".");
    if (dir == nullptr) {
        return;
    }
    for (const struct dirent *entry; (entry = readdir(dir)) != nullptr;) {
        if (strstr(entry->d_name, MARK_INFIX) != nullptr) {
            crash_remove_mark(strtoull(strrchr(entry->d_name, '-') + 1, nullptr, 16));
        }
    }
    closedir(dir);
}

/* ---- the stack ---- */

struct walk {
    int fd, frames;
    uintptr_t address;
};

static void add_build_id(struct line *line, uintptr_t base, const ElfW(Phdr) * notes)
{
    // NOLINTNEXTLINE(performance-no-int-to-ptr): the loader gives addresses as numbers.
    const unsigned char *bytes = (const unsigned char *)(base + notes->p_vaddr);
    size_t pad = notes->p_align == 8 ? 7 : 3;
    ElfW(Nhdr) note;
    for (size_t at = 0; at + sizeof note <= notes->p_memsz;) {
        memcpy(&note, bytes + at, sizeof note);
        at = (at + sizeof note + note.n_namesz + pad) & ~pad;
        for (size_t i = 0; note.n_type == NT_GNU_BUILD_ID && i < note.n_descsz; i++) {
            add_number(line, bytes[at + i] / 16U, 16);
            add_number(line, bytes[at + i] % 16U, 16);
        }
        at = (at + note.n_descsz + pad) & ~pad;
    }
}

/* A callback of dl_iterate_phdr. Writes the stack frame's line and returns 1 if its address is in
 * this program or library. */
static int write_frame(struct dl_phdr_info *module, [[maybe_unused]] size_t size, void *ctx)
{
    const struct walk *walk = ctx;
    struct line line = {"  ", 2};
    uintptr_t offset = walk->address - module->dlpi_addr;
    bool is_inside = false;
    for (size_t i = 0; i < module->dlpi_phnum; i++) {
        const ElfW(Phdr) *part = &module->dlpi_phdr[i];
        is_inside =
            is_inside || (part->p_type == PT_LOAD && offset - part->p_vaddr < part->p_memsz);
        if (part->p_type == PT_NOTE) {
            add_build_id(&line, module->dlpi_addr, part);
        }
    }
    if (is_inside) {
        add_text(&line, " 0x");
        add_number(&line, offset, 16);
        add_text(&line, " ");
        add_text(&line, module->dlpi_name[0] != '\0' ? basename(module->dlpi_name)
                                                     : program_invocation_short_name);
        write_line(walk->fd, &line);
    }
    return is_inside;
}

/* Reports one frame of the stack, skipping the signal handler's own frames. A return address is
 * moved back so that it points into the call instruction. */
static _Unwind_Reason_Code take_frame(struct _Unwind_Context *context, void *ctx)
{
    struct walk *walk = ctx;
    int is_interrupted = 0;
    walk->address = _Unwind_GetIPInfo(context, &is_interrupted);
    walk->address -= is_interrupted ? 0 : 1;
    if (is_interrupted || walk->frames > 0) {
        walk->frames++;
        (void)dl_iterate_phdr(write_frame, walk);
    }
    return walk->frames < FRAMES_MAX ? _URC_NO_REASON : _URC_END_OF_STACK;
}

/* ---- the signal ---- */

static void write_report(int number, struct crash_place place)
{
    struct walk walk = {.fd = open(watch.path, O_WRONLY | O_CREAT | O_APPEND, FILE_MODE)};
    struct line line = {};
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    add_text(&line, "crash ");
    add_number(&line, (uint64_t)now.tv_sec, 10);
    const char *words[] = {" SIG",
                           sigabbrev_np(number),
                           " ",
                           version_text,
                           " ",
                           place.prefix,
                           place.name != nullptr ? place.name : "-"};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        add_text(&line, words[i]);
    }
    write_line(walk.fd, &line);
    (void)_Unwind_Backtrace(take_frame, &walk);
}

void crash_note_watched_thread(void)
{
    atomic_store(&watch.watched_thread, gettid());
}

/* Passes the watchdog's SIGABRT on to the watched thread, which then writes the report and ends the
 * process. Returns if that thread cannot take a signal, for example while it waits for a broken
 * disk. */
static void forward_abort(void)
{
    constexpr int WAIT_MS = 5000;
    pid_t thread = atomic_load(&watch.watched_thread);
    if (thread != 0 && thread != gettid() && !atomic_exchange(&watch.is_forwarded, true) &&
        tgkill(getpid(), thread, SIGABRT) == 0) {
        (void)poll(nullptr, 0, WAIT_MS);
    }
}

static void handle_signal(int number, siginfo_t *info, [[maybe_unused]] void *context)
{
    /* The thread's current work is reported only if this process caused the signal. A signal from
     * another process, such as the watchdog, hits a thread that is not to blame. */
    bool is_fault = info->si_code > 0;
    struct crash_place place =
        is_fault || info->si_pid == getpid() ? current_place : (struct crash_place){};
    if (number == SIGABRT && info->si_pid != getpid()) {
        forward_abort();
    }
    /* If a sanitizer had installed a signal handler, the fault is passed on to it: that handler is
     * restored below, and the faulting instruction runs again when this one returns. */
    bool is_passed_on = is_fault && (watch.former[number].sa_flags & SA_SIGINFO) != 0;
    if (!is_passed_on) {
        /* Core dumps are turned off here too, because the kernel ignores LimitCORE=0 if it pipes
         * them to a program. */
        (void)prctl(PR_SET_DUMPABLE, 0L, 0L, 0L, 0L);
    }
    alarm(PATIENCE_S); /* The alarm ends the process if the report gets stuck. */
    /* Leaves a marker file, so that the next process stops serving the web page that crashed. A
     * hang that the watchdog found leaves none, because it need not be that page's fault. */
    if (place.mark != 0 && !atomic_load(&watch.is_forwarded)) {
        (void)creat(name_mark(&(struct line){}, place.mark), FILE_MODE);
    }
    while (atomic_exchange(&watch.is_reporting, true)) {
        pause();
    }
    write_report(number, place);
    alarm(0);
    sigaction(number,
              is_passed_on ? &watch.former[number] : &(struct sigaction){.sa_handler = SIG_DFL},
              nullptr);
    atomic_store(&watch.is_reporting, !is_passed_on);
    if (!is_passed_on) {
        (void)raise(number);
    }
}

static void free_signal_stack(void *memory)
{
    stack_t stack;
    if (sigaltstack(nullptr, &stack) == 0 && stack.ss_sp == memory) {
        (void)sigaltstack(&(stack_t){.ss_flags = SS_DISABLE}, nullptr);
    }
    free(memory);
}

/* Gives the thread a separate stack for signal handlers, unless it has one. A sanitizer installs
 * its own, and expects to find it again. */
static void add_signal_stack(void)
{
    stack_t former, stack = {.ss_sp = malloc(STACK_SIZE), .ss_size = STACK_SIZE};
    (void)pthread_setspecific(watch.stack_key, stack.ss_sp);
    if (stack.ss_sp != nullptr && sigaltstack(nullptr, &former) == 0 &&
        former.ss_flags == SS_DISABLE) {
        (void)sigaltstack(&stack, nullptr);
    }
}

void crash_set_place(struct crash_place place)
{
    current_place = place;
    if (watch.path[0] != '\0' && pthread_getspecific(watch.stack_key) == nullptr) {
        add_signal_stack();
    }
}

struct crash_place crash_get_place(void)
{
    return current_place;
}

struct start {
    void *(*run)(void *ctx);
    void *ctx;
};

static void *run_thread(void *memory)
{
    struct start start = *(struct start *)memory;
    free(memory);
    crash_set_place((struct crash_place){});
    return start.run(start.ctx);
}

int crash_start_thread(pthread_t *id, void *(*run)(void *ctx), void *ctx)
{
    struct start *start = malloc(sizeof *start);
    if (start == nullptr) {
        return ENOMEM;
    }
    *start = (struct start){run, ctx};
    int error = pthread_create(id, nullptr, run_thread, start);
    if (error != 0) {
        free(start);
    }
    return error;
}

void crash_watch(const char *path)
{
    static const int numbers[] = {SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGABRT, SIGTRAP, SIGSYS};
    struct sigaction action = {.sa_sigaction = handle_signal, .sa_flags = SA_SIGINFO | SA_ONSTACK};
    sigfillset(&action.sa_mask);
    sigdelset(&action.sa_mask, SIGALRM);
    (void)pthread_key_create(&watch.stack_key, free_signal_stack);
    (void)str_copy(watch.path, sizeof watch.path, path);
    add_signal_stack();
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        sigaction(numbers[i], &action, &watch.former[numbers[i]]);
    }
}
