/* Lets a staff page publish a change of its station's content at once, apart from the member's
 * draft. */
#ifndef FEATURES_PUBLISHING_PAGE_EDIT_H
#define FEATURES_PUBLISHING_PAGE_EDIT_H

#include "core/content/diff/edit.h"
#include "core/pages/ledger.h"

/* The caller changes `after` with copy_set. */
struct page_edit {
    struct ledger_call *call;
    json_t *before, *after;
};
struct page_edit page_edit_begin(struct ledger_call *call);
/* Frees the copies and returns the edits, which the caller owns. */
json_t *page_edit_end(struct page_edit *edit);
/* Takes over the edits. */
struct ledger_deed *page_edit_publish(struct ledger_call *call, json_t *edits, const char *then,
                                      const char *said);

#endif
