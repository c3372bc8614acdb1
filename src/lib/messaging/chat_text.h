/* Makes text safe for a group chat. */
#ifndef LIB_MESSAGING_CHAT_TEXT_H
#define LIB_MESSAGING_CHAT_TEXT_H

#include <stddef.h>

#include "base/arena.h"

/* Returns valid UTF-8 without control characters, except for line breaks. */
char *chat_text_clean(struct arena *arena, const char *text);

/* Replaces the punctuation by which a chat recognises a web address with its full-width forms, so
 * that no link appears. The sender applies this to text that users wrote, before it appends its own
 * link. */
const char *chat_text_disarm_links(struct arena *arena, const char *text);

/* Cleans the text, and replaces the characters that a chat uses for mentions or formatting with
 * their full-width forms. A text of more than size_max bytes is cut between two characters; if its
 * last line holds a link, the cut is made before that line. size_max must be at least 16. */
const char *chat_text_make(struct arena *arena, const char *text, size_t size_max);

#endif
