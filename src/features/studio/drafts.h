/* Chooses which of a member's drafts a page of the staff web page works on. Each thing has a draft
 * of its own, which is the published content with the changes made on that thing's page. The review
 * publishes the open draft and nothing else. A kiosk's studio has one draft for all of its pages.
 *
 * Call these after studio_follow. They do nothing while an op is on its way. */
#ifndef FEATURES_STUDIO_DRAFTS_H
#define FEATURES_STUDIO_DRAFTS_H

#include "core/content/diff/copy.h"
#include "features/studio/objects.h"

/* Opens the draft that belongs to the editor page at this URL path. All pages about one content
 * object `thing` share a draft; if `thing` has no kind, the path identifies the draft. An
 * unpublished object belongs to the draft that creates it. A NULL `thing` means a new object, which
 * gets an empty draft. */
void studio_open_draft(struct studio *studio, const char *address, const struct thing *thing);
/* Like studio_open_draft, for the path of one of the content editor's own pages. */
void studio_open_draft_of_path(struct studio *studio, const char *path, bool is_changing);
/* Opens the draft that the member has worked on last. */
void studio_open_last_draft(struct studio *studio);
/* Shows all of the member's drafts together, for a page that only lists things. */
void studio_show_drafts(struct studio *studio);
/* Makes the editor page at this URL path use the currently open draft, for as long as that draft
 * has changes. */
void studio_extend_draft(struct studio *studio, const char *address);

/* Returns whether the page at this path is about whichever draft is open, as the review page is.
 * Its forms carry the draft's key, because another browser tab may open another draft meanwhile. */
bool studio_is_about_draft(const char *path);
const char *studio_draft_key(const struct studio *studio);
void studio_open_draft_by_key(struct studio *studio, const char *key);

/* Makes `content`, a result of objects_try, the draft's new state, as one step that can be undone.
 * Returns false while the draft is being published. */
bool objects_put_checked(struct studio *studio, const json_t *content, enum lang lang);
/* Starts publishing a draft that has only one change (one undo step), provided that the review page
 * would show no warning beyond those in `known`. Returns the op's body, or NULL if the staff member
 * must see the review first. */
const char *studio_publish_unless_warned(struct studio *studio, struct object_sentences known,
                                         enum lang lang);

#endif
