#include "core/crypto/env_real.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/timex.h>
#include <time.h>

#include <sodium.h>

static instant wall(void *ctx)
{
    (void)ctx;
    struct timespec now;
    int failed = clock_gettime(CLOCK_REALTIME, &now);
    assert(failed == 0);
    return (instant)now.tv_sec;
}

static int64_t mono_ms(void *ctx)
{
    (void)ctx;
    struct timespec now;
    int failed = clock_gettime(CLOCK_MONOTONIC, &now);
    assert(failed == 0);
    return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

/* What the kernel says in a file; "" when it has none. */
static void read_line(const char *path, char out[64])
{
    FILE *file = fopen(path, "re");
    out[0] = '\0';
    if (file != NULL) {
        if (fgets(out, 64, file) == NULL) {
            out[0] = '\0';
        }
        (void)fclose(file);
    }
}

/* A UUID, of which the first digits are enough. */
static int64_t boot(void *ctx)
{
    char id[64];
    (void)ctx;
    read_line("/proc/sys/kernel/random/boot_id", id);
    return (int64_t)strtoll(id, NULL, 16);
}

static instant battery(void *ctx)
{
    char seconds[64];
    (void)ctx;
    read_line("/sys/class/rtc/rtc0/since_epoch", seconds);
    return (instant)strtoll(seconds, NULL, 10);
}

/* Every time daemon tells the kernel how wrong the clock may be. The kernel resets that estimate to
 * its limit whenever the clock is set, so a lower one is later than any leap. It is about the
 * kernel's own clock, and says nothing of one that a preloaded library has shifted. */
static bool kernel_has_network_time(instant now)
{
    enum { UNSYNCHRONISED_US = 16 * 1000 * 1000 };
    struct timex kernel = {0};
    return adjtimex(&kernel) >= 0 && kernel.maxerror < UNSYNCHRONISED_US &&
           llabs((instant)kernel.time.tv_sec - now) < MINUTE_S;
}

/* The kiosk's unit may not ask the kernel. But systemd-timesyncd touches this file at each answer
 * of its server, about twice an hour. */
static bool has_network_time(void *ctx, instant since)
{
    struct stat file;
    return kernel_has_network_time(wall(ctx)) ||
           (stat("/run/systemd/timesync/synchronized", &file) == 0 &&
            file.st_mtime > since - HOUR_S && file.st_mtime < wall(ctx) + HOUR_S);
}

static void kernel_random(void *ctx, void *out, size_t len)
{
    (void)ctx;
    randombytes_buf(out, len);
}

void env_hash_blake2b(void *ctx, const void *data, size_t len, unsigned char out[HASH_SIZE])
{
    (void)ctx;
    int failed = crypto_generichash(out, HASH_SIZE, data, len, NULL, 0);
    assert(failed == 0);
}

enum status env_real_init(struct env *out)
{
    if (sodium_init() < 0) {
        return ERR_IO;
    }
    *out = (struct env){.wall = wall,
                        .mono_ms = mono_ms,
                        .boot = boot,
                        .battery = battery,
                        .has_network_time = has_network_time,
                        .random = kernel_random,
                        .hash = env_hash_blake2b};
    return OK;
}
