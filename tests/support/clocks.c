/* A library to be loaded before a real program (LD_PRELOAD), which then lives by clocks that a test
 * sets: YIZHAN_CLOCKS names a file with two numbers, nanoseconds to add to the wall clock and to
 * the clocks that only rise. Debian's libfaketime moves all of them together; a machine whose time
 * is corrected does not.
 *
 * Who waits for a time is woken when that time has come by these clocks: waits are cut into slices.
 * A third number that is not 0 leaves waits whole, so that an idle program stays asleep.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

enum { SLICE_MS = 20, NS_A_MS = 1000000, MS_A_SECOND = 1000 };

static const int64_t ns_a_second = 1000000000;
/* No machine has been up for so long, and no wall clock shows so little. */
static const time_t wall_from_s = 1000000000;

struct offsets {
    _Atomic int64_t wall_ns;
    _Atomic int64_t rising_ns;
    _Atomic int64_t keeps_waits_whole;
};

static const struct offsets *offsets(void)
{
    static _Atomic(const struct offsets *) known;
    static const struct offsets none;
    const struct offsets *found = atomic_load(&known);
    if (found == NULL) {
        const char *path = getenv("YIZHAN_CLOCKS");
        int fd = path != NULL ? open(path, O_RDONLY | O_CLOEXEC) : -1;
        void *at = fd < 0 ? MAP_FAILED : mmap(NULL, sizeof none, PROT_READ, MAP_SHARED, fd, 0);
        found = at == MAP_FAILED ? &none : at;
        if (fd >= 0) {
            close(fd);
        }
        atomic_store(&known, found);
    }
    return found;
}

static int64_t offset_ns(clockid_t clock)
{
    switch (clock) {
    case CLOCK_REALTIME:
    case CLOCK_REALTIME_COARSE:
        return atomic_load(&offsets()->wall_ns);
    case CLOCK_MONOTONIC:
    case CLOCK_MONOTONIC_RAW:
    case CLOCK_MONOTONIC_COARSE:
    case CLOCK_BOOTTIME:
        return atomic_load(&offsets()->rising_ns);
    default:
        return 0;
    }
}

static void add_ns(struct timespec *time, int64_t ns)
{
    int64_t sum = (int64_t)time->tv_sec * ns_a_second + time->tv_nsec + ns;
    time->tv_sec = (time_t)(sum / ns_a_second);
    time->tv_nsec = (long)(sum % ns_a_second);
}

/* The C library reads the clock without a system call. It is not looked up at the first use,
 * because that may be inside an allocator, which dlsym would call again. */
static _Atomic(__typeof__(&clock_gettime)) read_clock;

__attribute__((constructor)) static void find_clock(void)
{
    read_clock = (__typeof__(&clock_gettime))dlsym(RTLD_NEXT, "clock_gettime");
}

int clock_gettime(clockid_t clock, struct timespec *out)
{
    int result =
        read_clock != NULL ? read_clock(clock, out) : (int)syscall(SYS_clock_gettime, clock, out);
    if (result == 0) {
        add_ns(out, offset_ns(clock));
    }
    return result;
}

int gettimeofday(struct timeval *restrict out, void *restrict zone)
{
    struct timespec now;
    (void)zone;
    clock_gettime(CLOCK_REALTIME, &now);
    *out = (struct timeval){.tv_sec = now.tv_sec, .tv_usec = now.tv_nsec / 1000};
    return 0;
}

time_t time(time_t *out)
{
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (out != NULL) {
        *out = now.tv_sec;
    }
    return now.tv_sec;
}

static int64_t now_ms(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (int64_t)now.tv_sec * MS_A_SECOND + now.tv_nsec / NS_A_MS;
}

/* The next function of that name after this library. */
#define NEXT(name)                                                                                 \
    static __typeof__(&(name)) next;                                                               \
    if (next == NULL) {                                                                            \
        *(void **)&next = dlsym(RTLD_NEXT, #name);                                                 \
    }

static bool keeps_waits_whole(void)
{
    return atomic_load(&offsets()->keeps_waits_whole) != 0;
}

/* How long to wait at once; 0 when the time has come. */
static int slice_ms(int64_t until)
{
    int64_t left = until - now_ms();
    return left <= 0 ? 0 : left < SLICE_MS ? (int)left : SLICE_MS;
}

int poll(struct pollfd *files, nfds_t count, int most_ms)
{
    NEXT(poll);
    int64_t until = now_ms() + most_ms;
    int result = 0;
    if (most_ms <= 0 || keeps_waits_whole()) {
        return next(files, count, most_ms);
    }
    for (int slice; result == 0 && (slice = slice_ms(until)) > 0;) {
        result = next(files, count, slice);
    }
    return result;
}

int epoll_wait(int fd, struct epoll_event *events, int room, int most_ms)
{
    NEXT(epoll_wait);
    int64_t until = now_ms() + most_ms;
    int result = 0;
    if (most_ms <= 0 || keeps_waits_whole()) {
        return next(fd, events, room, most_ms);
    }
    for (int slice; result == 0 && (slice = slice_ms(until)) > 0;) {
        result = next(fd, events, room, slice);
    }
    return result;
}

/* How often it was signalled. A signal that comes just as a slice ends wakes nobody, so it is told
 * by this; conditions that share a count wake each other for no reason, as they may. */
static atomic_uint *signals_of(const pthread_cond_t *condition)
{
    static atomic_uint counts[1021];
    return &counts[(uintptr_t)condition % (sizeof counts / sizeof counts[0])];
}

int pthread_cond_signal(pthread_cond_t *condition)
{
    NEXT(pthread_cond_signal);
    atomic_fetch_add(signals_of(condition), 1);
    return next(condition);
}

int pthread_cond_broadcast(pthread_cond_t *condition)
{
    NEXT(pthread_cond_broadcast);
    atomic_fetch_add(signals_of(condition), 1);
    return next(condition);
}

int pthread_cond_timedwait(pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex,
                           const struct timespec *restrict until)
{
    NEXT(pthread_cond_timedwait);
    clockid_t clock = until->tv_sec >= wall_from_s ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    if (keeps_waits_whole()) {
        struct timespec real = *until;
        add_ns(&real, -offset_ns(clock));
        return next(condition, mutex, &real);
    }
    unsigned signals = atomic_load(signals_of(condition));
    int result = ETIMEDOUT;
    while (result == ETIMEDOUT) {
        struct timespec now, slice;
        clock_gettime(clock, &now);
        int64_t left =
            (int64_t)(until->tv_sec - now.tv_sec) * ns_a_second + (until->tv_nsec - now.tv_nsec);
        if (left <= 0) {
            return ETIMEDOUT;
        }
        slice = now;
        add_ns(&slice, (left < SLICE_MS * (int64_t)NS_A_MS ? left : SLICE_MS * (int64_t)NS_A_MS) -
                           offset_ns(clock));
        result = next(condition, mutex, &slice);
        if (result == ETIMEDOUT && atomic_load(signals_of(condition)) != signals) {
            return 0;
        }
    }
    return result;
}
