/* What a visitor has said of themselves in what they sent, so that the next form of the same visit
 * need not ask again. It is only ever offered: somebody else may stand there by now. Plain bytes,
 * wiped with the visit, never stored. */
#ifndef SERVICE_INTENT_MEMO_H
#define SERVICE_INTENT_MEMO_H

#include "service/intent/draft.h"

struct memo {
    struct draft_contact contact; /* has_agreed: to what follows */
    struct contact_policy terms;  /* under which that was given */
    struct draft_place door;
    int32_t door_days; /* for how long they agreed to its being kept */
};

/* The draft is sent. What it does not say stays as it was, unless it is another person's.
 * Of a confidential matter nothing is kept: whoever comes next would read who had been there. */
void memo_note(struct memo *memo, const struct draft *draft, const struct catalogue *catalogue);
/* What of it these terms ask for; false: nothing. A consent goes along where they take no more, and
 * keep it no longer, than what it was given for. */
bool memo_contact(const struct memo *memo, const struct contact_policy *terms,
                  struct draft_contact *out);
/* NULL: the field does not ask where somebody lives, or that is not known. */
const struct draft_place *memo_door(const struct memo *memo, const struct field *field);
/* The field that asks for that, where it is all that this kind needs a consent for, and the one
 * that was given covers it; else -1. */
int memo_door_field(const struct memo *memo, const struct request_kind *kind);
bool memo_is_empty(const struct memo *memo);

#endif
