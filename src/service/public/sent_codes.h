/* The SMS confirmation codes that a phone number has been sent, and whether another one can reach
 * it. The outbox is the only record of them, so they stay valid when the hub restarts or fails
 * over. */
#ifndef SERVICE_PUBLIC_SENT_CODES_H
#define SERVICE_PUBLIC_SENT_CODES_H

#include "core/crypto/phone_mark.h"
#include "core/store/store.h"

enum { SENT_CODES_MAX = 8 };

enum code_supply {
    CODES_READY,
    CODES_NO_CHANNEL,
    CODES_USED_UP, /* today's allowance of SMS confirmation codes is used up */
    /* Every SMS channel that has the template for confirmation codes is failing, as happens when an
     * account has no credit. */
    CODES_FAILING,
};
enum code_supply sent_codes_find_supply(struct store *store, const char *station, instant now);
/* Returns whether a confirmation code may be sent although the SMS channels are failing. That is
 * allowed now and then, because a channel recovers only by delivering a text. */
bool sent_codes_may_probe(struct store *store, const char *station, instant now);

enum code_fate {
    /* The SMS with the confirmation code has failed, is overdue or is unknown, so the visitor
     * should not wait for it. */
    CODE_LOST,
    CODE_UNDER_WAY,
    CODE_ACCEPTED, /* accepted by the provider */
};

/* When each of the confirmation codes that are still valid for one phone number was sent, the
 * newest first. */
struct sent_codes {
    size_t n;
    instant at[SENT_CODES_MAX];
    /* The delivery state of the newest code. `mark` identifies that code without revealing the
     * phone number. */
    enum code_fate fate;
    char mark[PHONE_MARK_SIZE];
};

/* Finds the confirmation codes that are still valid for a mobile number. `phone` must already be
 * normalised to digits, as phone_dial does. */
void sent_codes_find(struct store *store, const struct hub_keys *keys, const char *phone,
                     instant now, struct sent_codes *out);
/* sent_codes_match returns whether `typed` is one of the valid confirmation codes, and
 * sent_codes_find_fate returns the delivery state of the code identified by `mark`. `typed` and
 * `mark` may be untrusted text. */
bool sent_codes_match(const struct sent_codes *codes, const struct hub_keys *keys,
                      const char *phone, const char *typed);
enum code_fate sent_codes_find_fate(struct store *store, const char *mark, instant now);
/* Queues an SMS with a new confirmation code. Call it in a batch. Returns false if no channel takes
 * the SMS. */
bool sent_codes_add(struct store *store, const struct hub_keys *keys, const char *station,
                    const char *phone, instant now);

#endif
