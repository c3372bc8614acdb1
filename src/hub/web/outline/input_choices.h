/* The ticks and radio buttons that a page of the studio sends together with its typed text. */
#ifndef HUB_WEB_OUTLINE_INPUT_CHOICES_H
#define HUB_WEB_OUTLINE_INPUT_CHOICES_H

#include "hub/web/page_studio.h"

/* Returns the page's main button if the page has such choices, and NULL otherwise. */
const struct outline_part *input_choices_find_button(const struct outline *page);
/* Writes each heading's choices into the open form. `kept` is an unfinished form, or NULL. */
void input_choices_put(struct html *html, const struct outline *page, const char *kept);
/* Returns the ids of the parts that a form has chosen, in the arena. */
const char *const *input_choices_read(const char *form, struct arena *arena, size_t *n);

struct studio_page;
/* Returns what the form of this page says about the values that it began with (CHANGED_SEEN). */
const char *input_choices_write_seen(const struct studio_page *page, struct arena *arena);
/* Replaces the form's text and choices by their merge with the page's current ones. Returns false
 * at a conflict. */
bool input_choices_catch_up(const struct studio_page *page, const char **form, struct arena *arena);

#endif
