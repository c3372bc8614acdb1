/* Decides how much a person may see and do at a kiosk with a ticket's number, but without the
 * secret token on its slip. The number is no secret: it is on staff lists, on order slips and in
 * the group chat. So by itself it changes nothing.
 *
 *                        the number alone   with a plain code    staff who could reprint its slip
 *   ordinary booking     details            details and moves    details and moves
 *   ordinary request     the state          the state, moves     details and moves
 *   discreet ticket      the state          the state            details and moves
 *
 * A plain code is a short code that is worth less than a scan, because it comes from a member who
 * may not read the door password (core/staff/slip_code.h). A phone number that a texted code has
 * confirmed is worth the same for a booking, and a card checks its holder in.
 *
 * An old code, which release 0.8 printed, follows from the number. It is worth the number alone,
 * except that it checks in for an ordinary booking. A kiosk of release 0.9 calls it a plain code,
 * and its ops count as such, because it may have told the visitor so while it was offline.
 *
 * Discreet is a confidential ticket or its twin (core/content/catalogue/discreet.h), or a complaint
 * about staff. Typed replies and the password for a visit always need the token. */
#ifndef CORE_STAFF_BARE_NUMBER_H
#define CORE_STAFF_BARE_NUMBER_H

#include "base/buf.h"
#include "core/store/store.h"

struct application;
struct json_t;

/* What the kiosk has seen besides the number. In a body or question, these are "proof" and
 * "issued_at". */
struct number_claim {
    enum number_proof {
        NUMBER_UNSTATED, /* The op has a token, or comes from the hub or a kiosk of release 0.8. */
        NUMBER_ALONE,
        NUMBER_WITH_OLD_CODE, /* Only the proofs after this one are a secret of the holder's. */
        NUMBER_WITH_CODE,
        NUMBER_WITH_PHONE,
        NUMBER_WITH_CARD,
    } proof;
    instant issued_at; /* of the slip's copy whose code was used, or 0 */
};

/* Appends the members to an object that has others already. */
void bare_number_put_claim(const struct number_claim *claim, struct buf *out);
struct number_claim bare_number_read_claim(const struct json_t *object);

struct number_rights {
    bool shows_details; /* its title, times and history */
    bool may_move;
    bool may_check_in; /* also without `may_move` */
};

/* `staff` is the id of the member who is signed in, or "". False: this node has no such request or
 * booking. */
bool bare_number_find_rights(struct store *store, const char *ticket, const char *staff,
                             struct number_claim claim, struct number_rights *out);

/* Whether this kind of op needs more than the number. Adding words and renaming need the token. */
bool bare_number_is_holders_move(enum op_kind kind);
/* The hook `vet` (struct mechanism): refuses a move that the number does not allow. */
void bare_number_vet(struct application *a);
/* In an effect: whether a member made this move in her own name, without the resident's slip. */
bool bare_number_is_members_move(const struct application *a);

#endif
