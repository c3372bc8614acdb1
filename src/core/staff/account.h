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
    ACCOUNT_CHANGE, /* the badge stays */
    ACCOUNT_RENEW,
    ACCOUNT_END,
};

struct account_change {
    enum account_action action;
    const struct member *by;
    const struct member *wanted; /* the account as it is to be */
};

/* Makes a badge's code and a PIN, and gives `member` the keys that they open. It is as slow as
 * `cost` says. The caller wipes both secrets. */
enum status account_make_badge(const struct env *env, const struct contact_cost *cost,
                               struct member *member, char code[BADGE_CODE_SIZE],
                               char pin[PIN_SIZE]) MUST_CHECK;
/* Copies what account_make_badge has made. */
void account_copy_badge(struct member *to, const struct member *from);

/* Sets the tick for changing screens and events. It returns to the role's default if it equals
 * that. Returns false if this role cannot have it so. */
bool account_set_editing(struct member *account, bool may);

/* What becomes anybody's to take when the account ends. */
struct account_work {
    int64_t requests, charges;
};
struct account_work account_count_work(struct store *store, const char *id);

/* Finds the first grid of `wanted` that it cannot have. A grid that the account has at this station
 * already is never one, so that a badge can be renewed after the content has lost a grid. */
bool account_find_bad_grid(struct store *store, const struct account_change *change,
                           char out[CONTENT_ID_SIZE]);
/* It writes nothing, and ignores the keys of `wanted`. */
enum admin_refusal account_check(struct store *store, const struct account_change *change);
/* Checks the change, and makes it if it is allowed. */
enum status account_submit(struct store *store, const struct account_change *change,
                           enum admin_refusal *refusal) MUST_CHECK;

#endif
