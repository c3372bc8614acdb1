/* Children who are signed in and out. Checking in signs them in. They leave with whoever booked, or
 * with somebody whom that person has named beforehand (OP_ENTRUST); staff sign them out and say
 * with whom (OP_COLLECT). A slip can be found in the street, so naming takes the phone number that
 * the booking was made with. Names are sealed, and count for all dates on the slip. */
#ifndef FEATURES_BOOKING_COLLECT_H
#define FEATURES_BOOKING_COLLECT_H

#include <stdbool.h>
#include <stddef.h>

#include "base/arena.h"
#include "core/store/store.h"

enum { NAMED_MAX = 8, NAMED_KEPT_DAYS = 7 /* after the last date */ };

/* `who` of OP_ENTRUST. */
#define NAMED_ADULT "adult"
#define NAMED_CHILD "child"
#define NAMED_NOBODY "nobody" /* all names so far count no more */

struct named_row {
    struct op_id op;
    bool is_child;
    const unsigned char *box; /* in the arena; NULL: erased */
    size_t box_len;
};
/* Hub: who is named on this ticket's slip, in order; returns how many. */
size_t collect_named(struct store *store, const char *ticket, struct arena *arena,
                     struct named_row out[NAMED_MAX]);
/* Hub: the same for the children whose names the holder has corrected since. */
size_t collect_list_replaced(struct store *store, const char *ticket, struct arena *arena,
                             struct named_row out[NAMED_MAX]);
struct application;
/* Hub: why the op may not name anybody on its ticket's slip, or REASON_NONE. */
enum reason collect_check_holder(struct application *application);
/* Hub: the op gives all children's names anew, so those that were added before no longer count. */
void collect_replace_children(struct application *application);
/* Hub: the contact key of the booking's phone number. False: it has none. */
bool collect_find_contact(struct store *store, const char *ticket, unsigned char out[HASH_SIZE]);
/* Whether they were signed out, if only at this terminal. */
bool collect_is_over(struct store *store, const char *ticket);

#endif
