/* The sentence that everybody reads about a closed concern (features/riders/concern.h).
 *
 *   concern_words  by ticket zh   It needs RIGHT_EDIT, and replaces an earlier sentence.
 *
 * It is published content, and is checked like the words on an anonymous wall. It leaves the board
 * when the request is reopened or erased. Its pages are made by the hub only:
 *
 *   concerns                the closed concerns that the board shows
 *   concerns/TICKET         asks for the sentence
 *   concerns/TICKET/look    shows it once more, with the button that publishes it */
#ifndef FEATURES_MODERATION_CONCERN_WORDS_H
#define FEATURES_MODERATION_CONCERN_WORDS_H

struct member;
struct store;

/* At the hub: returns whether this staff member may now write the text that the public board of
 * concerns shows for this request. */
bool concern_words_may_write(struct store *store, const struct member *member, const char *ticket);

#endif
