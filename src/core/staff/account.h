/* Adding, changing, renewing and ending staff accounts, for yizhanctl and the staff web page.
 *
 * A manager administers only accounts of their own station, and can neither end their own account
 * nor change its role or station. Every change therefore leaves a manager who can undo it. */
#ifndef CORE_STAFF_ACCOUNT_H
#define CORE_STAFF_ACCOUNT_H

#include "core/crypto/member.h"
#include "core/staff/administration.h"

enum account_action {
    ACCOUNT_ADD,    /* also gives an ended account a new badge */
    ACCOUNT_CHANGE, /* changes an account and keeps its badge */
    ACCOUNT_RENEW,
    ACCOUNT_END,
};

struct account_change {
    enum account_action action;
    const struct member *by;
    const struct member *wanted; /* the account as it is to be */
};

/* Makes a badge's code and a PIN, and gives `member` the keys that they unlock. `cost` sets how
 * slow the key derivation is. The caller wipes both secrets. */
enum status account_make_badge(const struct env *env, const struct contact_cost *cost,
                               struct member *member, char code[BADGE_CODE_SIZE],
                               char pin[PIN_SIZE]) MUST_CHECK;
/* Copies the badge's keys, as account_make_badge made them, from one member struct to another. */
void account_copy_badge(struct member *to, const struct member *from);

/* Sets whether the account may edit screens and events. If that equals the role's default, the
 * account goes back to following its role. Returns false if the role does not allow the choice. */
bool account_set_editing(struct member *account, bool may);

/* Counts of an account's open work, which other staff can take when the account ends. */
struct account_work {
    int64_t requests, charges;
};
struct account_work account_count_work(struct store *store, const char *id);

/* Finds the first grid (area of the community) in `change->wanted` that the account cannot be
 * given, and returns whether there is one. A grid that the account already has at this station
 * always passes, so that a badge can be renewed after that grid was removed from the content. */
bool account_find_bad_grid(struct store *store, const struct account_change *change,
                           char out[CONTENT_ID_SIZE]);
/* Returns whether the change is allowed, or why not. It writes nothing, and ignores the
 * cryptographic keys in `change->wanted`. */
enum admin_refusal account_check(struct store *store, const struct account_change *change);
/* Checks the change, and makes it if it is allowed. */
enum status account_submit(struct store *store, const struct account_change *change,
                           enum admin_refusal *refusal) MUST_CHECK;

#endif
