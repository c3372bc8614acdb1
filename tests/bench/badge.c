/* What the folder of a stolen terminal is worth: how fast this machine, all of it, tries PINs for a
 * badge that was found, and badges against their hash, and how long until a matter is open. */
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "core/crypto/env_real.h"
#include "core/crypto/member.h"

#include "bench.h"

enum { CORES_MAX = 64, PINS = 1000000, BADGE_BITS = 80 };
static const double round_s = 2;

struct thief {
    pthread_t thread;
    struct member member; /* as the folder has it */
    char code[BADGE_CODE_SIZE];
    double until;
    double cpu_s; /* so that whatever else runs here does not help */
    long tries;
};

static double cpu_now(void)
{
    struct timespec now;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

static void put_pin(long n, char out[PIN_SIZE])
{
    for (int i = PIN_SIZE - 2; i >= 0; i--, n /= 10) {
        out[i] = (char)('0' + n % 10);
    }
    out[PIN_SIZE - 1] = '\0';
}

static void *try_pins(void *arg)
{
    struct thief *thief = arg;
    char pin[PIN_SIZE];
    struct member_keys keys;
    for (; seconds_now() < thief->until; thief->tries++) {
        put_pin(thief->tries, pin);
        if (member_unlock(&thief->member, thief->code, pin, &member_cost_real, &keys) ==
            ERR_LIMIT) {
            bench_fail("no memory to try a PIN");
        }
    }
    thief->cpu_s = cpu_now();
    return NULL;
}

static void *try_badges(void *arg)
{
    enum { AT_ONCE = 1000 };
    struct thief *thief = arg;
    char hash[BADGE_HASH_SIZE];
    while (seconds_now() < thief->until) {
        for (int i = 0; i < AT_ONCE; i++, thief->tries++) {
            thief->code[BADGE_CODE_SIZE - 2] = (char)('A' + thief->tries % 8);
            badge_hash(thief->code, hash);
        }
    }
    thief->cpu_s = cpu_now();
    return NULL;
}

/* Tries a second, of all cores together. */
static double rate(void *(*run)(void *), int cores, const struct member *member, const char *code)
{
    static struct thief thieves[CORES_MAX];
    double begin = seconds_now();
    double together = 0;
    for (int i = 0; i < cores; i++) {
        thieves[i] = (struct thief){.member = *member, .until = begin + round_s};
        memcpy(thieves[i].code, code, sizeof thieves[i].code);
        if (pthread_create(&thieves[i].thread, NULL, run, &thieves[i]) != 0) {
            bench_fail("no thread to try with");
        }
    }
    for (int i = 0; i < cores; i++) {
        pthread_join(thieves[i].thread, NULL);
        together += (double)thieves[i].tries / thieves[i].cpu_s;
    }
    return together;
}

/* Those that anybody can have. */
static int count_pins(void)
{
    char pin[PIN_SIZE];
    int n = 0;
    for (int i = 0; i < PINS; i++) {
        put_pin(i, pin);
        n += pin_is_usable(pin);
    }
    return n;
}

json_t *bench_badge(void)
{
    struct env env;
    struct member member = {.is_active = true};
    char code[BADGE_CODE_SIZE];
    struct rounds pins = {.len = 0}, badges = {.len = 0};
    long online = sysconf(_SC_NPROCESSORS_ONLN);
    int cores = online < 1 ? 1 : online > CORES_MAX ? CORES_MAX : (int)online;
    if (env_real_init(&env) != OK) {
        bench_fail("there is no randomness");
    }
    badge_make(&env, code);
    if (member_lock(&env, code, "190283", &member_cost_real, &member) != OK) {
        bench_fail("no memory to make a badge");
    }
    for (int round = 0; round < ROUNDS; round++) {
        bench_say("badge: round %d of %d", round + 1, ROUNDS);
        rounds_add(&pins, rate(try_pins, cores, &member, code));
        rounds_add(&badges, rate(try_badges, cores, &member, code));
    }
    /* Half of them, on average. */
    double pin_h = count_pins() / 2.0 / rounds_median(&pins) / 3600;
    double badge_h = (double)(UINT64_C(1) << (BADGE_BITS / 2)) *
                     (double)(UINT64_C(1) << (BADGE_BITS / 2 - 1)) / rounds_median(&badges) / 3600;
    printf("\n## A stolen terminal's folder, tried with %d cores\n\n"
           "| the thief has | tries a second | hours until a matter is open, on average |\n"
           "|---|---|---|\n"
           "| a badge without its PIN | %.1f PINs | %.1f |\n"
           "| a PIN without its badge | %.3g badges | %.2g |\n"
           "| neither | %.3g badges, then %.1f PINs | %.2g |\n",
           cores, rounds_median(&pins), pin_h, rounds_median(&badges), badge_h,
           rounds_median(&badges), rounds_median(&pins), badge_h + pin_h);
    return json_pack("{s:i, s:o, s:o, s:{s:f, s:f, s:f}}", "cores", cores, "pins_s",
                     rounds_json(&pins), "badges_s", rounds_json(&badges), "hours", "badge", pin_h,
                     "pin", badge_h, "neither", badge_h + pin_h);
}
