/* What a ticket's number gives at a kiosk without the code on its slip. The number is no secret:
 * staff see it in their lists, and it is printed on order slips.
 *
 *                         anybody                        staff who could reprint its slip
 *   ordinary booking      details and moves              details and moves
 *   ordinary request      the state, and moves           details and moves
 *   discreet ticket       the state                      details and moves
 *
 * Discreet is a confidential ticket or its twin (core/content/catalogue/discreet.h). Typed replies
 * and the password for a visit always need the code. */
#ifndef CORE_STAFF_BARE_NUMBER_H
#define CORE_STAFF_BARE_NUMBER_H

#include <stdbool.h>

#include "core/store/store.h"

struct application;

struct number_rights {
    bool shows_details; /* its title, times and history */
    bool may_move;
};

/* `staff` is the id of the member who is signed in, or "". False: this node has no such request or
 * booking. */
bool bare_number_find_rights(struct store *store, const char *ticket, const char *staff,
                             struct number_rights *out);

/* The hook `vet` (struct mechanism): the hub refuses a move that the number does not allow. */
void bare_number_vet(struct application *a);

#endif
