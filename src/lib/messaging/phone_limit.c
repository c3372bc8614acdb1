#include "lib/messaging/phone_limit.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/later.h"
#include "base/scope.h"
#include "base/str.h"

enum {
    /* The slack allows for a request reaching the provider some time after it was counted here. */
    SLACK_S = 5,
    GAP_S = 15, /* the least pause between two calls, whatever the account allows */
    RESERVE_PERCENT = 30,
    NIGHT_BEGINS_UTC_S = 22 * HOUR_S - STATION_OFFSET_S,
    NIGHT_LASTS_S = 10 * HOUR_S,
};

static const struct {
    const char *name;
    int window_s, aliyun, tencent;
} rules[PHONE_LIMIT_COUNT] = {
    [PHONE_CALLS_MINUTE] = {"calls_minute", MINUTE_S, 1, 1},
    [PHONE_CALLS_10_MINUTES] = {"calls_10_minutes", 10 * MINUTE_S, 0, 2},
    [PHONE_CALLS_HOUR] = {"calls_hour", HOUR_S, 5, 0},
    [PHONE_CALLS_DAY] = {"calls_day", DAY_S, 20, 5},
    [PHONE_CALLS_NIGHT] = {"calls_night", NIGHT_LASTS_S, 0, 1},
    [PHONE_TEXTS_DAY] = {"texts_day", DAY_S, 50, 2},
};

const char *phone_limit_name(enum phone_limit limit)
{
    assert(limit < PHONE_LIMIT_COUNT);
    return rules[limit].name;
}

struct phone_limits phone_limits_usual(enum messaging_kind kind)
{
    struct phone_limits limits;
    for (int i = 0; i < PHONE_LIMIT_COUNT; i++) {
        limits.most[i] = kind == MESSAGING_TENCENT ? rules[i].tencent : rules[i].aliyun;
    }
    return limits;
}

static bool parse_one(const char *text, size_t len, struct phone_limits *limits)
{
    char pair[PHONE_LIMITS_TEXT_SIZE] = "";
    int64_t most = 0;
    memcpy(pair, text, len < sizeof pair ? len : 0);
    char *value = strchr(pair, '=');
    if (value == nullptr || !str_to_int(value + 1, 0, PHONE_LIMIT_MAX, &most)) {
        return false;
    }
    *value = '\0';
    for (int i = 0; i < PHONE_LIMIT_COUNT; i++) {
        if (str_equal(pair, rules[i].name)) {
            limits->most[i] = (int)most;
            return true;
        }
    }
    return false;
}

bool phone_limits_parse(const char *text, struct phone_limits *limits)
{
    struct phone_limits changed = *limits;
    for (const char *at = text + strspn(text, ", "); *at != '\0'; at += strspn(at, ", ")) {
        size_t len = strcspn(at, ", ");
        if (!parse_one(at, len, &changed)) {
            return false;
        }
        at += len;
    }
    *limits = changed;
    return true;
}

void phone_limits_write(const struct phone_limits *limits, char out[PHONE_LIMITS_TEXT_SIZE])
{
    size_t len = 0;
    for (int i = 0; i < PHONE_LIMIT_COUNT; i++) {
        len += (size_t)snprintf(out + len, PHONE_LIMITS_TEXT_SIZE - len, "%s%s=%d",
                                i > 0 ? "," : "", rules[i].name, limits->most[i]);
        assert(len < PHONE_LIMITS_TEXT_SIZE);
    }
}

int phone_limit_reserve(const struct phone_limits *limits, enum phone_limit limit)
{
    return limit == PHONE_CALLS_MINUTE ? 0 : (limits->most[limit] * RESERVE_PERCENT + 99) / 100;
}

instant phone_limit_turn(const struct phone_limits *limits, enum phone_share share,
                         const instant *times, size_t n, instant now)
{
    size_t most = (size_t)limits->most[PHONE_CALLS_MINUTE];
    /* An alarm's first call waits a little less, so that it goes before other calls that are
     * waiting. */
    int minute_s = share == PHONE_WHOLE ? MINUTE_S + SLACK_S : PHONE_TURN_S;
    instant at = n > 0 ? later_of(now, times[n - 1] + GAP_S) : now;
    return most > 0 && n >= most ? later_of(at, times[n - most] + minute_s) : at;
}

static instant night_opens(size_t room, const instant *times, size_t n, instant at)
{
    instant began_at = at - (at - NIGHT_BEGINS_UTC_S + DAY_S) % DAY_S;
    bool is_full = room == 0 || (n >= room && times[n - room] >= began_at - SLACK_S);
    return is_full ? later_of(at, began_at + NIGHT_LASTS_S) : at;
}

static size_t room_of(const struct phone_limits *limits, enum phone_limit limit,
                      enum phone_share share)
{
    return (size_t)(limits->most[limit] -
                    (share == PHONE_WHOLE ? 0 : phone_limit_reserve(limits, limit)));
}

instant phone_limit_opens(const struct phone_limits *limits, enum messaging_way way,
                          enum phone_share share, const instant *times, size_t n, instant now)
{
    bool is_call = way == MESSAGING_CALL;
    instant at = is_call ? phone_limit_turn(limits, share, times, n, now) : now;
    for (enum phone_limit i = PHONE_CALLS_10_MINUTES; i < PHONE_LIMIT_COUNT; i++) {
        size_t room = room_of(limits, i, share);
        if (limits->most[i] == 0 || is_call == (i == PHONE_TEXTS_DAY)) {
            continue;
        }
        if (i == PHONE_CALLS_NIGHT) {
            /* The night limit is applied last of the limits for calls. */
            at = night_opens(room, times, n, at);
        } else if (room == 0) {
            at = later_of(at, now + DAY_S);
        } else if (n >= room) {
            at = later_of(at, times[n - room] + rules[i].window_s + SLACK_S);
        }
    }
    return at;
}

size_t phone_limit_play(const struct phone_limits *limits, enum messaging_way way,
                        struct phone_wish *wishes, size_t n)
{
    SCOPED_ARENA arena = {};
    instant *times = arena_array(&arena, n + 1, sizeof *times);
    size_t sent = 0;
    for (struct phone_wish *wish = wishes; wish < wishes + n; wish++) {
        instant at = phone_limit_opens(limits, way, wish->share, times, sent, wish->at);
        wish->sent_at = at <= wish->at + PHONE_TURN_S ? at : 0;
        if (wish->sent_at != 0) {
            times[sent++] = at;
        }
    }
    return sent;
}
