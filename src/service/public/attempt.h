/* Decides whether a form that is sent again with the same answers repeats the last attempt or asks
 * for a new ticket.
 *
 * While the ticket of its last attempt holds, the form leads to that ticket. If that attempt was
 * refused or its ticket has ended, the visitor wants a new one. Each attempt has its own seed,
 * which follows from the form's, so the new attempt also counts once however often it is sent. */
#ifndef SERVICE_PUBLIC_ATTEMPT_H
#define SERVICE_PUBLIC_ATTEMPT_H

#include "service/intent/outside.h"

enum public_attempt {
    ATTEMPT_NEW,
    /* The hub already has this op. The repeat needs no SMS confirmation code, and does not count as
     * another submission. */
    ATTEMPT_REPEATED,
    ATTEMPT_TOO_MANY, /* This form has been submitted too many times. */
};

/* Decides whether a form posted from a phone is a new submission or a repeat, and replaces the
 * source's seed, from which the op id is derived, with the one for that attempt. The new seed is
 * allocated in the arena. */
enum public_attempt public_attempt_choose(struct outside_source *source,
                                          const struct intent *intent, instant now,
                                          struct arena *arena);

#endif
