/* Tells the copies of a slip apart, and makes and looks up their short codes. One slip covers all
 * dates of a booking.
 *
 * The resident's own copy is made with the ticket. Staff never see its codes: a slip that they
 * print or read out is another copy, with a token and a short code of its own. A token's time of
 * issue tells the copies apart. Voiding a slip ends all copies so far
 * (features/corrections/void_slip.h).
 *
 * A short code is the slip's number, encrypted with a key that only the hub and the issuing kiosk
 * can compute (core/crypto/code_cipher.h). Release 0.8 printed the number's last digits instead.
 * Such an old code still finds its ticket, but it is no secret (core/staff/bare_number.h). */
#ifndef CORE_STAFF_SLIP_CODE_H
#define CORE_STAFF_SLIP_CODE_H

#include <stdint.h>

#include "core/crypto/keys.h"
#include "core/domain/number.h"
#include "core/store/store.h"

struct json_t;

/* The JSON key that a kiosk's `book` or `file` op has if its slip bears an encrypted short code,
 * unlike those of release 0.8. */
#define SLIP_CODE_MARK "coded"

/* The kinds of copy of a slip. The values must not change, because printed codes are computed from
 * them. */
enum slip_copy {
    COPY_OWN,
    COPY_STAFF,
    /* A copy reprinted by a staff member who may not read the password for the home visit. It has
     * no signed token in a QR code. */
    COPY_PLAIN,
};

struct slip_issue {
    char number[TICKET_SIZE]; /* the number that is printed on the slip */
    bool is_request;
    bool has_old_code;
    instant made_at; /* When the slip was made, by the clock of the kiosk or hub that made it. */
    /* Copies of the slip that are dated before this time are void. It is 0 if none is. */
    instant voided_at;
};

/* Reads how a ticket's slip was issued. For a booking with several dates, `ticket` may be the
 * ticket number of any of them. Returns false if this kiosk or hub does not have the slip. */
bool slip_issue_find(struct store *store, const char *ticket, struct slip_issue *out);
/* Returns the time of issue that this kind of copy of the slip carries. */
instant slip_issue_date(const struct slip_issue *issue, enum slip_copy copy);
/* Returns the time of issue in the token from a slip's QR code, without verifying its signature, or
 * 0 if the text is not a token. */
instant slip_read_token_date(const char *ticket, const char *token);
/* Returns whether the copy of the ticket's slip that has this time of issue was reprinted by
 * staff. */
bool slip_is_from_staff(struct store *store, const char *ticket, instant issued_at);
/* Returns whether the op with this body was made with a copy of the slip that came from staff. */
bool slip_is_reprint_used(struct store *store, const struct json_t *body);
/* Returns whether staff have voided the copy of the ticket's slip that has this time of issue, as
 * far as this kiosk or hub knows. */
bool slip_is_void(struct store *store, const char *ticket, instant issued_at);

/* The keys from which the short codes printed on slips are computed; either may be NULL. A hub can
 * compute the short codes of all slips, and a kiosk those of its own. */
struct slip_keys {
    const struct hub_keys *hub;
    const struct kiosk_keys *own;
};

/* Writes the digits of the short code that is printed on this copy of the ticket's slip, or "" if
 * this kiosk or hub cannot compute them. */
void slip_code_write(struct store *store, struct slip_keys keys, const char *ticket,
                     enum slip_copy copy, char out[NUMBER_SHORT_SIZE]);
/* Like slip_code_write, for the copy of the slip whose QR code holds this token. The caller must
 * have verified the token. */
void slip_code_write_for_token(struct store *store, struct slip_keys keys, const char *ticket,
                               const char *token, char out[NUMBER_SHORT_SIZE]);

struct slip_match {
    struct slip_issue issue;
    enum slip_copy copy;
    /* True if the short code gives the same access as scanning the QR code on that copy of the
     * slip. */
    bool opens_all;
};
/* Calls `consider` for each slip that has this short code on a copy that staff have not voided. If
 * a station is given, it may leave out the slips of other stations' kiosks. */
void slip_code_each(struct store *store, struct slip_keys keys, const char *station, uint32_t code,
                    void (*consider)(void *ctx, const struct slip_match *match), void *ctx);

#endif
