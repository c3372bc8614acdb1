/* Who of staff has taken which requests. */
#ifndef CORE_STAFF_OWNER_H
#define CORE_STAFF_OWNER_H

#include <stdbool.h>
#include <stdint.h>

struct application;
struct member;
struct store;

/* What the member is in charge of beside requests (struct charge_row): care files. */
int64_t owner_count_charges(struct store *store, const char *member);
bool owner_may_pass_charges(struct store *store, const char *from, const struct member *to);

/* Hub: all that this member has taken and not settled is another's, or, with "", anybody's to take.
 * The history of each says so; who else has it is for staff alone (core/store/records/ticket.c).
 * Their charges go the same way. */
void owner_hand_over(struct application *a, const char *from, const char *to);
/* Hub: the charges that the member's earlier role and grids covered, and her new ones do not,
 * become nobody's. She keeps those that she was given from other grids. */
void owner_narrow(struct application *a, const struct member *before, const struct member *now);

#endif
