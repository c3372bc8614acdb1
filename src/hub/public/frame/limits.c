#include "hub/public/frame/limits.h"

#include <assert.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/scope.h"
#include "hub/route/rate.h"

constexpr int HOUR_MS = 3600 * 1000;

static const struct {
    int64_t burst, interval_ms;
} rules[LIMIT_KINDS] = {
#define X(kind, burst, hourly) {burst, HOUR_MS / (hourly)},
    PUBLIC_LIMIT_LIST(X)
#undef X
};

/* The counters of all rate limits. Each kind of limit has its own table, so that a flood of IP
 * addresses cannot evict the counter of a poster's QR code. */
struct public_limits {
    const struct env *env;
    unsigned char secret[HASH_SIZE];
    int64_t started_ms;
    pthread_mutex_t lock; /* protects the rates */
    struct rate rates[LIMIT_KINDS];
};

struct public_limits *public_limits_create(const struct env *env)
{
    struct public_limits *limits = xalloc(sizeof *limits);
    limits->env = env;
    limits->started_ms = env->mono_ms(env->ctx);
    env->random(env->ctx, limits->secret, sizeof limits->secret);
    pthread_mutex_init(&limits->lock, nullptr);
    return limits;
}

void public_limits_destroy(struct public_limits *limits)
{
    pthread_mutex_destroy(&limits->lock);
    free(limits);
}

static uint64_t make_tag(const struct public_limits *limits, const char *key)
{
    unsigned char hash[HASH_SIZE];
    SCOPED_SECRET_BUF text = {};
    uint64_t tag = 0;
    buf_reserve(&text, sizeof limits->secret + strlen(key));
    buf_append(&text, limits->secret, sizeof limits->secret);
    buf_puts(&text, key);
    limits->env->hash(limits->env->ctx, text.data, text.len, hash);
    memcpy(&tag, hash, sizeof tag);
    return tag;
}

static int weigh(struct public_limits *limits, const struct public_use *uses, size_t n,
                 bool is_counted)
{
    struct rate_use keyed[RATE_USES_MAX] = {};
    size_t count = 0;
    int64_t now_ms = limits->env->mono_ms(limits->env->ctx) - limits->started_ms;
    assert(n <= RATE_USES_MAX);
    for (size_t i = 0; i < n; i++) {
        enum public_limit kind = uses[i].kind;
        if (uses[i].key != nullptr && uses[i].key[0] != '\0') {
            keyed[count++] = (struct rate_use){&limits->rates[kind], make_tag(limits, uses[i].key),
                                               1, rules[kind].burst, rules[kind].interval_ms};
        }
    }
    pthread_mutex_lock(&limits->lock);
    int64_t wait_ms = rate_weigh(keyed, count, now_ms, is_counted);
    pthread_mutex_unlock(&limits->lock);
    return (int)((wait_ms + 999) / 1000);
}

int public_limits_take(struct public_limits *limits, const struct public_use *uses, size_t n)
{
    return weigh(limits, uses, n, true);
}

int public_limits_peek(struct public_limits *limits, struct public_use use)
{
    return weigh(limits, &use, 1, false);
}

static enum public_limit find_own_limit(enum own_use use)
{
    switch (use) {
    case OWN_USE_LIST:
        return LIMIT_PHONE_LOOKUPS;
    case OWN_USE_ADVICE:
        return LIMIT_PHONE_GUESSES;
    default:
        return LIMIT_PHONE_TRIES;
    }
}

int public_limits_weigh_own(void *limits, enum own_use use, const char *phone, const char *kiosk)
{
    const struct public_use text[] = {{LIMIT_PHONE_CODES, phone}, {LIMIT_ADDRESS_CODES, kiosk}};
    const struct public_use one = {find_own_limit(use), phone};
    return use == OWN_USE_TEXT ? weigh(limits, text, sizeof text / sizeof text[0], true)
                               : weigh(limits, &one, 1, use != OWN_USE_TRY);
}
