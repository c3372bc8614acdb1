/* The notes that staff write on a request's page. Each move has its own draft. */
#ifndef HUB_WEB_MATTER_NOTES_H
#define HUB_WEB_MATTER_NOTES_H

#include "core/store/body.h"
#include "hub/web/draft_forms.h"

struct json_t;

enum { NOTE_CHARACTERS = 600 };

struct web_draft matter_draft(struct html *html, const struct json_t *matter, const char *move);
/* The ready sentences and the field for one's own words, filled in from the draft. */
void matter_put_note_field(struct html *html, const char *move, const struct web_draft *draft);
/* Shows the draft of a move that is no longer possible, so that its text can be copied. */
void matter_put_unused_note(struct html *html, const struct json_t *matter, const char *move);

#endif
