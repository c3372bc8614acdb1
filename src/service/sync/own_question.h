/* The questions by which a visitor at a kiosk gets a texted code and proves her phone number with
 * it (assets/manual/protocol.md). The number and the code travel sealed to the hub. */
#ifndef SERVICE_SYNC_OWN_QUESTION_H
#define SERVICE_SYNC_OWN_QUESTION_H

#include "base/buf.h"
#include "core/crypto/personal.h"
#include "core/crypto/phone_code.h"
#include "core/domain/phone.h"
#include "core/store/store.h"

enum { OWN_BOOKINGS_MAX = 32, OWN_REQUESTS_MAX = 8 };

/* The encrypted part of a question. The code is empty in the question `code`. */
struct own_secret {
    char phone[PHONE_DIGITS + 1], code[PHONE_CODE_SIZE];
};

enum own_ask {
    OWN_ASK_CODE,
    OWN_ASK_ANOTHER_CODE, /* although one is still valid */
    /* The others carry the code. */
    OWN_ASK_BOOKINGS, /* and the open requests */
    OWN_ASK_CARD,     /* confirms the number of a rider's card */
    OWN_ASK_COUNT
};

/* Returns the question's name on the wire. */
const char *own_ask_word(enum own_ask ask);
/* Appends the question. Only OWN_ASK_CARD uses `card`, the card's id. False: the kiosk does not
 * have the hub's key. */
bool own_question_put(struct store *store, enum own_ask ask, const struct own_secret *secret,
                      const char *card, struct buf *out);

enum own_use {
    OWN_USE_TEXT,       /* counts a text to the number, from the kiosk */
    OWN_USE_TRY,        /* asks whether a code may be tried, and counts nothing */
    OWN_USE_WRONG_CODE, /* counts one */
    OWN_USE_LIST,       /* counts a use of the right code */
    OWN_USE_ADVICE,     /* counts a question whether a contact key has booked a session */
};

/* The hub's side. The limits are those of the pages for phones, so that both share one count. */
struct own_setup {
    const struct contact_cost *cost;
    /* Returns the seconds until the use is allowed; 0: now. */
    int (*weigh)(void *ctx, enum own_use use, const char *phone, const char *kiosk);
    void *ctx;
};

#endif
