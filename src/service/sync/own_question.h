/* The questions `code` and `bookings` (assets/manual/protocol.md), by which a visitor at a kiosk
 * finds the bookings of her phone number. The number and the code travel sealed to the hub. */
#ifndef SERVICE_SYNC_OWN_QUESTION_H
#define SERVICE_SYNC_OWN_QUESTION_H

#include "base/buf.h"
#include "core/crypto/personal.h"
#include "core/crypto/phone_code.h"
#include "core/domain/phone.h"
#include "core/store/store.h"

enum { OWN_BOOKINGS_MAX = 32 };

/* The encrypted part of a question. The code is empty in the question `code`. */
struct own_secret {
    char phone[PHONE_DIGITS + 1], code[PHONE_CODE_SIZE];
};

enum own_ask {
    OWN_ASK_CODE,
    OWN_ASK_ANOTHER_CODE, /* although one is still valid */
    OWN_ASK_BOOKINGS,
};

/* Appends the question. False: the kiosk does not have the hub's key. */
bool own_question_put(struct store *store, enum own_ask ask, const struct own_secret *secret,
                      struct buf *out);

enum own_use {
    OWN_USE_TEXT,       /* counts a text to the number, from the kiosk */
    OWN_USE_TRY,        /* asks whether a code may be tried, and counts nothing */
    OWN_USE_WRONG_CODE, /* counts one */
    OWN_USE_LIST,       /* counts a list of the number's bookings */
};

/* The hub's side. The limits are those of the pages for phones, so that both share one count. */
struct own_setup {
    const struct contact_cost *cost;
    /* Returns the seconds until the use is allowed; 0: now. */
    int (*weigh)(void *ctx, enum own_use use, const char *phone, const char *kiosk);
    void *ctx;
};

#endif
