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
    /* A staff copy without a token, printed by a member who may not read the door password. */
    COPY_PLAIN,
};

struct slip_issue {
    char number[TICKET_SIZE]; /* the number that is printed on the slip */
    bool is_request;
    bool has_old_code;
    instant made_at;   /* by the clock of the kiosk or hub that made the slip */
    instant voided_at; /* Copies that are dated earlier are void. 0: none is. */
};

/* Reads how the slip was issued. `ticket` is the number of any of its dates. Returns false if this
 * kiosk or hub does not have the slip. */
bool slip_issue_find(struct store *store, const char *ticket, struct slip_issue *out);
/* The time of issue that this copy bears. */
instant slip_issue_date(const struct slip_issue *issue, enum slip_copy copy);
/* The time of issue in a token, which is not checked; 0 if the text is no token. */
instant slip_read_token_date(const char *ticket, const char *token);
/* Whether the copy with this time of issue came from staff. */
bool slip_is_from_staff(struct store *store, const char *ticket, instant issued_at);
/* Returns whether the op with this body was made with a copy of the slip that came from staff. */
bool slip_is_reprint_used(struct store *store, const struct json_t *body);
/* Whether staff have voided the copy with this time of issue, as far as this node knows. */
bool slip_is_void(struct store *store, const char *ticket, instant issued_at);

/* The keys from which short codes are computed; either may be NULL. A hub can compute the codes of
 * all slips, and a kiosk those of its own. */
struct slip_keys {
    const struct hub_keys *hub;
    const struct kiosk_keys *own;
};

/* Writes the digits of this copy's code, or "" if this node cannot know them. */
void slip_code_write(struct store *store, struct slip_keys keys, const char *ticket,
                     enum slip_copy copy, char out[NUMBER_SHORT_SIZE]);
/* Like slip_code_write, for the copy that bears this token. The caller must have verified the
 * token. */
void slip_code_write_for_token(struct store *store, struct slip_keys keys, const char *ticket,
                               const char *token, char out[NUMBER_SHORT_SIZE]);

struct slip_match {
    struct slip_issue issue;
    enum slip_copy copy;
    bool opens_all; /* The code gives the same access as the token of its copy. */
};
/* Calls `consider` for each slip that has this code on a copy that is not void. With a station, it
 * may leave out the slips of other stations' kiosks. */
void slip_code_each(struct store *store, struct slip_keys keys, const char *station, uint32_t code,
                    void (*consider)(void *ctx, const struct slip_match *match), void *ctx);

#endif
