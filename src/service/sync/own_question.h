/* The queries by which a visitor at a kiosk gets a confirmation code by SMS and proves ownership of
 * a phone number with it (assets/manual/protocol.md). The phone number and the confirmation code
 * travel to the hub encrypted. */
#ifndef SERVICE_SYNC_OWN_QUESTION_H
#define SERVICE_SYNC_OWN_QUESTION_H

#include "base/buf.h"
#include "core/crypto/personal.h"
#include "core/crypto/phone_code.h"
#include "core/domain/phone.h"
#include "core/store/store.h"

enum { OWN_BOOKINGS_MAX = 32, OWN_REQUESTS_MAX = 8 };

/* The encrypted part of a query: the phone number and the SMS confirmation code. The code is empty
 * in a query that asks for one to be sent. */
struct own_secret {
    char phone[PHONE_DIGITS + 1], code[PHONE_CODE_SIZE];
};

enum own_ask {
    OWN_ASK_CODE,
    OWN_ASK_ANOTHER_CODE, /* asks for a new SMS confirmation code although one is still valid */
    /* The following queries carry the SMS confirmation code. */
    OWN_ASK_BOOKINGS, /* asks for the bookings and the open requests */
    OWN_ASK_CARD,     /* confirms the phone number of a rider's card */
    OWN_ASK_COUNT
};

/* Returns the query's name in the sync protocol. */
const char *own_ask_word(enum own_ask ask);
/* Appends the query to `out`, with `secret` encrypted for the hub. Only OWN_ASK_CARD uses `card`,
 * the card's id. Returns false if the kiosk does not have the hub's key. */
bool own_question_put(struct store *store, enum own_ask ask, const struct own_secret *secret,
                      const char *card, struct buf *out);

enum own_use {
    OWN_USE_TEXT,       /* counts one SMS that this kiosk has had sent to the phone number */
    OWN_USE_TRY,        /* asks whether a confirmation code may be tried, and counts nothing */
    OWN_USE_WRONG_CODE, /* counts one wrong confirmation code */
    OWN_USE_LIST,       /* counts one use of the right confirmation code */
    /* counts one query whether a phone number (its contact key) has booked a session */
    OWN_USE_ADVICE,
};

/* What the hub needs to answer these queries. The rate limits are those of the pages for phones, so
 * that kiosks and phones share one count. */
struct own_setup {
    const struct contact_cost *cost;
    /* Applies the rate limit for this `use`. Returns the seconds until it is allowed, or 0 if it is
     * allowed now. */
    int (*weigh)(void *ctx, enum own_use use, const char *phone, const char *kiosk);
    void *ctx;
};

#endif
