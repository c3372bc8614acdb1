/* Rate limits for requests from residents' phones. The counts are kept in a fixed amount of memory,
 * under a keyed hash, and are reset when the hub starts. Any thread may call these functions. */
#ifndef HUB_PUBLIC_FRAME_LIMITS_H
#define HUB_PUBLIC_FRAME_LIMITS_H

#include <stddef.h>

#include "base/env.h"
#include "service/sync/own_question.h"

/* The rate limits, as X(kind, burst size, uses per hour after the burst). A mobile carrier puts
 * many phones behind one IP address, so the limits per IP address are generous. */
#define PUBLIC_LIMIT_LIST(X)                                                                       \
    X(ADDRESS_PAGES, 300, 18000) /* every request */                                               \
    X(ADDRESS_POSTS, 240, 1200)  /* every form, also one with mistakes */                          \
    X(ADDRESS_CHECKS, 120, 3600) /* of free text, while it is typed */                             \
    X(ADDRESS_GUESSES, 10, 600)  /* unknown numbers and forged codes */                            \
    X(ADDRESS_SEARCHES, 40, 600)                                                                   \
    X(SEARCHES, 120, 3600)       /* of the whole hub */                                            \
    X(ADDRESS_UPLOADS, 120, 240) /* forms with photos; one that needs a code comes twice */        \
    X(ADDRESS_ENTRIES, 60, 120)  /* new requests and bookings, as are the next four */             \
    X(POSTER, 300, 200)          /* A storm makes a whole estate use one link. */                  \
    X(CARD, 30, 20)                                                                                \
    X(PHONE, 10, 2)                                                                                \
    X(STATION, 600, 400)                                                                           \
    X(ADDRESS_DANGERS, 60, 120) /* reports of danger to life, which count only here */             \
    X(DANGERS, 300, 300)        /* and here, for each station */                                   \
    X(TICKET, 20, 10)           /* actions on one ticket */                                        \
    X(ADDRESS_CODES, 60, 120)   /* confirmation codes that are sent */                             \
    X(PHONE_CODES, 5, 5)                                                                           \
    X(PHONE_TRIES, 6, 6)     /* wrong codes */                                                     \
    X(SHORT_CODES, 6, 6)     /* wrong short codes beside one phone or receipt number */            \
    X(PHONE_GUESSES, 5, 1)   /* whether a number has booked a session */                           \
    X(PHONE_LOOKUPS, 30, 60) /* lookups of the bookings of a confirmed phone number */

enum public_limit {
#define X(kind, burst, hourly) LIMIT_##kind,
    PUBLIC_LIMIT_LIST(X)
#undef X
        LIMIT_KINDS
};

struct public_use {
    enum public_limit kind;
    /* whom the use is counted against, such as an IP address; NULL or "" means that it is not
     * counted */
    const char *key;
};

struct public_limits;
struct public_limits *public_limits_create(const struct env *env);
void public_limits_destroy(struct public_limits *limits);

/* Counts all the uses and returns 0. If one of them is over its limit, it counts none and returns
 * the seconds until all would be allowed. */
int public_limits_take(struct public_limits *limits, const struct public_use *uses, size_t n);
/* Returns what public_limits_take would return for one use, without counting it. */
int public_limits_peek(struct public_limits *limits, struct public_use use);
/* Applies these rate limits to a use at a kiosk, treating the kiosk like an IP address. It is the
 * `weigh` callback of struct own_setup, and `limits` is that callback's context. */
int public_limits_weigh_own(void *limits, enum own_use use, const char *phone, const char *kiosk);

#endif
