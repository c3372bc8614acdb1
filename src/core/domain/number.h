/* A ticket's number: ten Crockford base32 characters, shown XXX-XXXX-XXX: 3 for the kiosk's
 * enrolment, 6 random, 1 check. No kiosk has enrolment 0: that is the hub, for what staff note
 * there.
 *
 * The check character makes the sum of digit × x^(9 - position) zero in the field of 32 elements
 * (x^5 + x^2 + 1). Ten different weights, none of them zero: every single wrong character and every
 * two characters swapped, adjacent or not, are noticed. */
#ifndef CORE_DOMAIN_NUMBER_H
#define CORE_DOMAIN_NUMBER_H

#include <stdbool.h>
#include <stdint.h>

#include "core/domain/verdict.h"

enum { NUMBER_SHOWN_SIZE = 13, NUMBER_ENROLMENTS = 32768, NUMBER_OF_HUB = 0 };

/* What the token beside a number proves (core/crypto/ticket.h). */
enum token_proof {
    PROOF_NONE, /* no token (core/staff/bare_number.h) */
    PROOF_GENUINE,
    PROOF_KEY_UNKNOWN, /* this node cannot judge: only the hub's answer is final */
    PROOF_FORGED,
};

/* enrolment below NUMBER_ENROLMENTS, random30 uses 30 bits. */
void number_make(uint32_t enrolment, uint32_t random30, char out[TICKET_SIZE]);
/* Forgives case, spaces, dashes, O for 0, I and L for 1; false on a wrong length, a foreign
 * character or a wrong check character. */
bool number_parse(const char *text, char out[TICKET_SIZE]);
void number_show(const char ticket[TICKET_SIZE], char out[NUMBER_SHOWN_SIZE]);
uint32_t number_enrolment(const char ticket[TICKET_SIZE]);

/* The last eight decimal digits of the random part, from which a slip's short code is made
 * (core/staff/slip_code.h). Up to eleven numbers of an enrolment share them. */
enum { NUMBER_SHORT_DIGITS = 8, NUMBER_SHORT_SIZE = 9, NUMBER_SHORT_MATCHES = 11 };
uint32_t number_short(const char ticket[TICKET_SIZE]);
/* Exactly so many digits and nothing else. */
bool number_parse_short(const char *text, uint32_t *out);
/* The i-th number of this enrolment that has this short one; false past the last. */
bool number_of_short(uint32_t enrolment, uint32_t short_number, uint32_t i, char out[TICKET_SIZE]);

#endif
