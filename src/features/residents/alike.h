/* Finds entries in the register of residents that may be the same person. */
#ifndef FEATURES_RESIDENTS_ALIKE_H
#define FEATURES_RESIDENTS_ALIKE_H

#include "features/residents/listing.h"

enum likeness_kind {
    ALIKE_NOT,
    ALIKE_NAME_AND_BIRTH,
    ALIKE_NAME_AND_PHONE,
    ALIKE_NAME_AND_DOOR,
    ALIKE_BUT_FOR_NAME, /* The address, the date of birth and the phone number agree. */
};
/* Returns how two entries of the register resemble each other. A resident who has moved away or
 * died resembles nobody. */
enum likeness_kind alike_compare(const struct listing_row *a, const struct listing_row *b);
const char *alike_say(enum likeness_kind kind, enum lang lang);

/* Returns for each row 1 + the index of an older entry that may be the same person, or 0. Pairs
 * that staff have marked as different people (merged.h) are left out. */
const uint32_t *alike_find_all(struct ledger_call *call, struct listing listing);
/* Returns the row that most resembles a resident who is about to be added, or NULL. */
const struct listing_row *alike_find(struct listing listing, const struct listing_row *row);

#endif
