/* Tokens of tickets, wherever their slip was printed. A terminal signs for the tickets that it made
 * (core/crypto/ticket.h). Who has lost a slip gets another one at any terminal: for a ticket from
 * elsewhere the hub signs, whose key every terminal has known since it was enrolled. */
#ifndef SERVICE_STAFF_API_TOKEN_H
#define SERVICE_STAFF_API_TOKEN_H

#include "core/crypto/ticket.h"
#include "service/staff_api/desk.h"

/* ticket_verify with the keys that this node knows. A token that staff have voided is forged. */
enum token_proof token_check(struct store *store, const char number[TICKET_SIZE], const char *token,
                             struct ticket *out);
/* The same for the token in an op's body, if it has one. With "of", the token is for that other
 * date of the same slip. */
enum token_proof token_check_body(struct store *store, const char *body);

/* A new token for a ticket; false: it was made elsewhere, and this is not the hub. */
bool token_make(const struct desk *desk, const struct ticket *said, char token[TOKEN_TEXT_SIZE]);

/* What a slip's code says, with the address that the hub has given; size QR_TEXT_MAX + 1. */
void token_qr_text(struct store *store, const char ticket[TICKET_SIZE], const char *token,
                   char qr[QR_TEXT_MAX + 1]);

#endif
