/* How staff forms save their drafts (hub/web/drafts/drafts.h). A form has a hidden field `draft`
 * with a permit, signed by the hub, that names the author, the draft and its page. For a day the
 * permit allows writing that one draft, but never reading it. The hub can therefore keep text that
 * arrives after the login has ended, and still knows whose it is. */
#ifndef HUB_WEB_DRAFTS_DRAFT_FORMS_H
#define HUB_WEB_DRAFTS_DRAFT_FORMS_H

#include "core/content/catalogue/text.h"
#include "hub/html/markup.h"
#include "hub/web/drafts/drafts.h"

/* The paths after COUNTER_ROOT to which a form is sent to save or discard its draft without
 * submitting it. The second is for the studio's forms, which may be larger. */
#define COUNTER_DRAFT "/draft"
#define COUNTER_STUDIO_DRAFT "/studio.draft"

enum { DRAFT_TAB_SIZE = 17 };

/* Returns `given` if it is a valid browser tab id, and a new random one otherwise. `given` may be
 * NULL. A form for a new record has no record id yet, so the tab id in its URL tells the drafts of
 * several tabs apart. */
const char *draft_tab_id(const struct draft_author *author, const char *given);
/* Returns whether `link` is safe to append to COUNTER_ROOT in a link or a redirect. */
bool draft_link_is_good(const char *link);

/* Returns the author's saved draft `key` for a form on the page at `link`. Fields that were typed
 * on another page are left out. A draft with an empty title does not appear in the list of
 * unfinished forms. */
struct web_draft draft_for_page(const struct draft_author *author, const char *key,
                                const char *link, struct text title);
/* Returns a message in both languages, for use as a draft's title. */
struct text draft_title_of(enum msg msg);
const char *draft_permit(const struct draft_author *author, const struct web_draft *draft);
/* Writes the draft's signed permit into the open form, as a hidden field. */
void draft_put_permit(struct html *html, const struct web_draft *draft);
/* Returns the text of one of the draft's fields, or "" if it has none. */
const char *draft_field(const struct web_draft *draft, const char *name, struct arena *arena);
/* Writes a notice that the form is not yet submitted, with a button to discard it. Writes nothing
 * for an empty draft. */
void draft_put_notice(struct html *html, const struct web_draft *draft);
/* Lists the author's unfinished forms. */
void draft_put_list(struct html *html);

/* Checks the signed permit in a posted form's `draft` field, sets author->member from it, and fills
 * *out with the draft and the form's current fields. Returns false if the form has no valid
 * permit. */
bool draft_take(struct draft_author *author, const char *form, struct web_draft *out);

#endif
