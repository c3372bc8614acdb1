/* The checkboxes and radio buttons that a page of the content editor (studio) submits together with
 * its typed text. */
#ifndef HUB_WEB_OUTLINE_INPUT_CHOICES_H
#define HUB_WEB_OUTLINE_INPUT_CHOICES_H

#include "hub/web/page_studio.h"

/* Returns the page's main button if the page has checkboxes or radio buttons that are submitted
 * with its text, and NULL otherwise. */
const struct outline_part *input_choices_find_button(const struct outline *page);
/* Writes the page's checkboxes and radio buttons, grouped by heading, into the open form. `kept`
 * has the fields of the form's saved draft, or is NULL. */
void input_choices_put(struct html *html, const struct outline *page, const char *kept);
/* Returns the ids of the page parts that are selected in the posted `form`, allocated in the arena,
 * and sets *n to their number. */
const char *const *input_choices_read(const char *form, struct arena *arena, size_t *n);

struct studio_page;
/* Returns the value of the hidden field CHANGED_SEEN, which records the values that this page's
 * form began with. */
const char *input_choices_write_seen(const struct studio_page *page, struct arena *arena);
/* Merges the posted text and choices with the page's current ones, which a colleague may have
 * changed, and replaces *form with the result. Returns false if there is a conflict. */
bool input_choices_catch_up(const struct studio_page *page, const char **form, struct arena *arena);

#endif
