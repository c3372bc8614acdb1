/* Limits how often a provider calls or texts one phone, and reserves a part of each limit for new
 * alarms. These functions are pure, so a page can use them to simulate a night. */
#ifndef LIB_MESSAGING_PHONE_LIMIT_H
#define LIB_MESSAGING_PHONE_LIMIT_H

#include "lib/messaging/messaging.h"

enum phone_limit {
    PHONE_CALLS_MINUTE,
    PHONE_CALLS_10_MINUTES,
    PHONE_CALLS_HOUR,
    PHONE_CALLS_DAY,
    PHONE_CALLS_NIGHT, /* from 22:00 to 08:00 */
    PHONE_TEXTS_DAY,
    PHONE_LIMIT_COUNT
};
enum {
    PHONE_LIMIT_MAX = 1000,
    PHONE_LIMITS_TEXT_SIZE = 128,
    /* the longest that a call waits because the same phone has just been called */
    PHONE_TURN_S = 70,
};

/* The most calls or texts that one phone may get, indexed by enum phone_limit. A limit of 0 means
 * no limit. */
struct phone_limits {
    int most[PHONE_LIMIT_COUNT];
};

enum phone_share {
    PHONE_WHOLE,   /* an alarm's first call or text to this phone, which may use the whole limit */
    PHONE_SPARING, /* any other call or text, which must leave the reserve for alarms unused */
};

/* Returns the limit's name in the settings, such as "calls_hour". */
const char *phone_limit_name(enum phone_limit limit);
/* The limits of a new account. */
struct phone_limits phone_limits_usual(enum messaging_kind kind);
/* Applies settings such as "calls_hour=10,texts_day=0". If the text is invalid, it changes nothing
 * and returns false. */
bool phone_limits_parse(const char *text, struct phone_limits *limits);
void phone_limits_write(const struct phone_limits *limits, char out[PHONE_LIMITS_TEXT_SIZE]);
/* Returns the part of this limit that is reserved for an alarm's first call or text
 * (PHONE_WHOLE). */
int phone_limit_reserve(const struct phone_limits *limits, enum phone_limit limit);

/* Returns the earliest time, `now` or later, at which the pause between two calls allows the next
 * one. Here and in phone_limit_opens, `times` are the phone's earlier calls or texts, oldest
 * first. */
instant phone_limit_turn(const struct phone_limits *limits, enum phone_share share,
                         const instant *times, size_t n, instant now);
/* Returns when all limits allow the next call or text. The result is at least a day ahead if they
 * never do. */
instant phone_limit_opens(const struct phone_limits *limits, enum messaging_way way,
                          enum phone_share share, const instant *times, size_t n, instant now);

/* One call or text that is wanted. */
struct phone_wish {
    instant at;
    enum phone_share share;
    /* set by phone_limit_play to when it is sent; 0 if it is held back, or the provider would
     * refuse it */
    instant sent_at;
};
/* Simulates the calls or texts that are wanted for one phone, sorted by time, and returns how many
 * get through. Each waits for PHONE_TURN_S at most. */
size_t phone_limit_play(const struct phone_limits *limits, enum messaging_way way,
                        struct phone_wish *wishes, size_t n);

#endif
