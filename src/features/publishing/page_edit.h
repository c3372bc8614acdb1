/* Lets a staff page publish a change of its station's content at once, without touching the staff
 * member's draft in the content editor. */
#ifndef FEATURES_PUBLISHING_PAGE_EDIT_H
#define FEATURES_PUBLISHING_PAGE_EDIT_H

#include "core/content/diff/edit.h"
#include "core/pages/ledger.h"

/* A station's content before and after a staff page's change. The caller changes `after` with
 * copy_set. */
struct page_edit {
    struct ledger_call *call;
    json_t *before, *after;
};
struct page_edit page_edit_begin(struct ledger_call *call);
/* Frees the copies and returns the edits, which the caller owns. */
json_t *page_edit_end(struct page_edit *edit);
/* Returns the page action whose op publishes the edits, and takes ownership of them. */
struct ledger_deed *page_edit_publish(struct ledger_call *call, json_t *edits, const char *then,
                                      const char *said);

#endif
