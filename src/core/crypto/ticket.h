/* Tickets' tokens: what the QR on a slip proves without a network. The QR's text is
 * PUBLIC/T/NUMBER.TOKEN in QR's alphanumeric set, at most 221 characters (version 8, level M).
 * TOKEN is base32 of: version 1, kind, issue time (u32, seconds since 2020-01-01 UTC), verdict
 * code, Ed25519 signature over all of these and the number: by the kiosk that made the ticket, or
 * by the hub where a slip was printed again elsewhere (service/staff_api/token.h).
 *
 * A slip outlives the terminal that printed it. Retiring a terminal ends what it may send, not what
 * it has promised: its key stays with all others, and its slips are genuine, also where there is no
 * network. Who has a stolen terminal's key can sign more of them, with any time on them; that wins
 * nothing, as a slip only lets somebody ask for a move, and the hub accepts none of a ticket that
 * it does not have. */
#ifndef CORE_CRYPTO_TICKET_H
#define CORE_CRYPTO_TICKET_H

#include <stdbool.h>
#include <stddef.h>

#include "base/instant.h"
#include "core/crypto/keys.h"
#include "core/domain/number.h"
#include "core/domain/verdict.h"

enum ticket_kind { TICKET_BOOKING, TICKET_REQUEST };

enum {
    TOKEN_BYTES = 7 + SIGNATURE_SIZE,
    TOKEN_TEXT_SIZE = (TOKEN_BYTES * 8 + 4) / 5 + 1,
    QR_TEXT_MAX = 221,
    PUBLIC_URL_MAX = 80,
};

struct ticket {
    char number[TICKET_SIZE];
    enum ticket_kind kind;
    instant issued_at;
    enum verdict_code verdict; /* as printed */
};

/* The nearest time that a token can bear. A clock at 1970 is no bug here. */
instant ticket_clamp_time(instant at);
/* The token's text for this ticket. */
void ticket_sign(const struct ticket *ticket, const struct kiosk_keys *keys,
                 char token[TOKEN_TEXT_SIZE]);

/* key: of the kiosk that issued it (query_ticket_key), NULL where this node does not know it (yet).
 * Never PROOF_NONE. On GENUINE and KEY_UNKNOWN *out is what
 * the token says. */
enum token_proof ticket_verify(const char number[TICKET_SIZE], const char *token,
                               const unsigned char *key, struct ticket *out);

/* PUBLIC/T/NUMBER.TOKEN; size at least QR_TEXT_MAX + 1. */
void ticket_qr_text(const char *public_url, const char number[TICKET_SIZE], const char *token,
                    char *out, size_t size);
/* Finds number and token in what a scanner or a person gave: a whole URL of any host, NUMBER.TOKEN,
 * or a bare number (token ""). Hostile input welcome; false when it is none of them. */
bool ticket_parse_scan(const char *text, char number[TICKET_SIZE], char token[TOKEN_TEXT_SIZE]);

/* What stands in the code where the operator named no public URL: scanners read it like any other,
 * a phone finds nothing there, so nobody is told to try. */
extern const char public_url_none[];
bool ticket_qr_has_page(const char *qr);

/* Capitalises and drops slashes at the end; false when it has a character outside QR's alphanumeric
 * set, is no http(s) URL, or is longer than PUBLIC_URL_MAX. */
bool public_url_normalise(const char *url, char out[PUBLIC_URL_MAX + 1]);

#endif
