/* Builds the text of the time limit that a request form promises. Content states it in working days
 * or hours, but a station counts only those on which it is staffed, so the text says "staffed"
 * wherever the two differ. Only this module can read the content's own text, so that no page shows
 * it unadapted. */
#ifndef CORE_CONTENT_CATALOGUE_PROMISE_WORDS_H
#define CORE_CONTENT_CATALOGUE_PROMISE_WORDS_H

#include "core/content/catalogue/catalogue.h"

/* Returns the text of the time limit that is promised for a request of this urgency, filed at that
 * station and time. It is "" if the urgency is NULL or has no such text. The station is NULL only
 * if it is not known. */
const char *promise_words_say(const struct station *station, const struct urgency *urgency,
                              instant at, enum lang lang, struct arena *arena);
/* Adapts any other text that names a form's time limit, such as its description or an editor's
 * choice, to the station's staffed days. The text may be NULL. */
const char *promise_words_fit(const struct station *station, const char *text, instant at,
                              struct arena *arena);

/* Returns whether the urgency's promise tells the visitor to ring an emergency number. Such a
 * promise must not label a due time, which would read as the deadline for that call. The urgency
 * may be NULL. */
bool promise_words_ask_to_ring(const struct urgency *urgency);

/* Returns the urgency as it is promised to a resident with or without a phone number. Nobody can be
 * rung without one, so a promise of contact then says only that staff will follow up. The urgency
 * may be NULL. */
const struct urgency *promise_words_fit_number(const struct urgency *urgency, bool has_number,
                                               struct arena *arena);

const struct promise_words *promise_words_make(struct text written, struct arena *arena);
bool promise_words_equal(const struct urgency *a, const struct urgency *b);

#endif
