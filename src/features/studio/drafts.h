/* Chooses which of a member's drafts a page of the staff web page works on. Each thing has a draft
 * of its own, which is the published content with the changes made on that thing's page. The review
 * publishes the open draft and nothing else. A kiosk's studio has one draft for all of its pages.
 *
 * Call these after studio_follow. They do nothing while an op is on its way. */
#ifndef FEATURES_STUDIO_DRAFTS_H
#define FEATURES_STUDIO_DRAFTS_H

#include "core/content/diff/copy.h"
#include "features/studio/objects.h"

/* Opens the draft of the page with this address. All pages of one `thing` share a draft; a thing
 * without a kind leaves the naming to the address. A thing that is not published yet belongs to the
 * draft that creates it. NULL stands for a new thing, which gets an empty draft. */
void studio_open_draft(struct studio *studio, const char *address, const struct thing *thing);
/* The same for one of the studio's own pages. */
void studio_open_draft_of_path(struct studio *studio, const char *path, bool is_changing);
/* Opens the draft that the member has worked on last. */
void studio_open_last_draft(struct studio *studio);
/* Shows all of the member's drafts together, for a page that only lists things. */
void studio_show_drafts(struct studio *studio);
/* The page with this address continues the open draft, for as long as that draft has changes. */
void studio_extend_draft(struct studio *studio, const char *address);

/* Whether the page is about whichever draft is open, as the review is. Its forms carry the draft's
 * key, because another tab may open another draft meanwhile. */
bool studio_is_about_draft(const char *path);
const char *studio_draft_key(const struct studio *studio);
void studio_open_draft_by_key(struct studio *studio, const char *key);

/* Makes the content that objects_try has returned one step of the draft. Returns false while the
 * draft is being published. */
bool objects_put_checked(struct studio *studio, const json_t *content, enum lang lang);
/* Begins to publish a draft that has only its last step, if the review would add no warning to the
 * `known` sentences. Returns the op's body, or NULL if the member must see the review. */
const char *studio_publish_unless_warned(struct studio *studio, struct object_sentences known,
                                         enum lang lang);

#endif
