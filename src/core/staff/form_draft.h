/* The hub's table of unfinished web forms. A row belongs to one staff member and one form, is
 * encrypted by the caller, and is erased a day after it was last changed. Drafts are not ops, so
 * they reach neither the kiosks nor the journal. */
#ifndef CORE_STAFF_FORM_DRAFT_H
#define CORE_STAFF_FORM_DRAFT_H

#include "base/arena.h"
#include "base/instant.h"
#include "core/store/store.h"

enum {
    FORM_DRAFT_KEPT_S = DAY_S,
    FORM_DRAFTS_MAX = 500, /* for each staff member; the oldest drafts are dropped to make room */
};

struct form_draft {
    const char *member, *form;
    const unsigned char *box;
    size_t box_len;   /* 0 if the form has no draft */
    instant saved_at; /* need not be set when erasing a draft */
};

/* Stores the draft, or erases it if `box_len` is 0. Call it within a batch. */
void form_draft_put(struct store *store, const struct form_draft *draft);
/* Lists the member's drafts in the arena, newest first, and returns their number. If `form` is not
 * NULL, lists only that form's. */
size_t form_draft_list(struct store *store, const char *member, const char *form, instant now,
                       struct arena *arena, struct form_draft **out);

#endif
