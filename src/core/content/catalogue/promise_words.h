/* Puts into words the time limit that a request form promises. Content writes a promise in working
 * days or hours, but a station counts it in staffed ones, and says so wherever the two differ. The
 * written text is hidden here, so that no page can show it without its station. */
#ifndef CORE_CONTENT_CATALOGUE_PROMISE_WORDS_H
#define CORE_CONTENT_CATALOGUE_PROMISE_WORDS_H

#include "core/content/catalogue/catalogue.h"

/* Returns the promise for a request of this urgency that is filed at that station and time. It is
 * "" if the urgency is NULL or has no words. The station is NULL only if it is not known. */
const char *promise_words_say(const struct station *station, const struct urgency *urgency,
                              instant at, enum lang lang, struct arena *arena);
/* The same for any other text that names a form's time limit, such as its line or an editor's
 * choice. The text may be NULL. */
const char *promise_words_fit(const struct station *station, const char *text, instant at,
                              struct arena *arena);

/* Whether the words tell the visitor to ring an emergency number. They must then not label a due
 * time, which would read as the deadline for that call. The urgency may be NULL. */
bool promise_words_ask_to_ring(const struct urgency *urgency);

const struct promise_words *promise_words_make(struct text written, struct arena *arena);
bool promise_words_equal(const struct urgency *a, const struct urgency *b);

#endif
