/* Entries of the register that may be the same person. */
#ifndef FEATURES_RESIDENTS_ALIKE_H
#define FEATURES_RESIDENTS_ALIKE_H

#include "features/residents/listing.h"

enum likeness_kind {
    ALIKE_NOT,
    ALIKE_NAME_AND_BIRTH,
    ALIKE_NAME_AND_PHONE,
    ALIKE_NAME_AND_DOOR,
    ALIKE_BUT_FOR_NAME, /* the door, the day of birth and the phone number */
};
/* Somebody who has moved away or died is like nobody. */
enum likeness_kind alike_compare(const struct listing_row *a, const struct listing_row *b);
const char *alike_say(enum likeness_kind kind, enum lang lang);

/* For each row, 1 + the index of an older entry that it is like, or 0. It leaves out the pairs that
 * staff have told apart (merged.h). */
const uint32_t *alike_find_all(struct ledger_call *call, struct listing listing);
/* The row that is most like somebody new, or NULL. */
const struct listing_row *alike_find(struct listing listing, const struct listing_row *row);

#endif
