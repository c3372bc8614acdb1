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

/* The proof of ownership that a visitor has given the kiosk besides a ticket's number. In an op's
 * body or a request to the hub, the JSON members are "proof" and "issued_at". */
struct number_claim {
    enum number_proof {
        /* No proof is stated: the op has the signed token from a slip's QR code, or comes from the
         * hub or a kiosk of release 0.8. */
        NUMBER_UNSTATED,
        NUMBER_ALONE,
        /* A slip's old-style short code, which is no secret of the holder's. Only the proofs below
         * are: the slip's short code, the phone number, or the card. */
        NUMBER_WITH_OLD_CODE,
        NUMBER_WITH_CODE,
        NUMBER_WITH_PHONE,
        NUMBER_WITH_CARD,
    } proof;
    instant issued_at; /* the issue time of the printed slip whose short code was entered, or 0 */
};

/* Appends the members "proof" and "issued_at" to a JSON object that already has other members. */
void bare_number_put_claim(const struct number_claim *claim, struct buf *out);
struct number_claim bare_number_read_claim(const struct json_t *object);

struct number_rights {
    bool shows_details; /* whether the ticket's title, times and history are shown */
    bool may_move;
    /* whether the visitor may check in; can be true even if `may_move`, the right to other actions
     * on the ticket, is false */
    bool may_check_in;
};

/* Finds what a visitor may see and do with a typed ticket number and this proof. `staff` is the id
 * of the member who is signed in, or "". Returns false if this kiosk or hub has no such request or
 * booking. */
bool bare_number_find_rights(struct store *store, const char *ticket, const char *staff,
                             struct number_claim claim, struct number_rights *out);

/* Returns whether this kind of op needs more proof than the ticket's number. Adding a message to
 * the ticket and changing its name need even more: the signed token from the slip's QR code. */
bool bare_number_is_holders_move(enum op_kind kind);
/* Refuses an op that the visitor's proof for a typed ticket number does not allow. This is the hook
 * `vet` of struct mechanism. */
void bare_number_vet(struct application *a);
/* Returns whether a staff member made this op under their own name, without the resident's slip.
 * Call it from an op's effect. */
bool bare_number_is_members_move(const struct application *a);

#endif
