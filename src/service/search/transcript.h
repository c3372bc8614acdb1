/* Tidies the text that a speech recogniser wrote, and looks in it for items and for a crisis.
 * Recognisers often write the wrong one of two characters that sound alike, so both searches go by
 * sound too. */
#ifndef SERVICE_SEARCH_TRANSCRIPT_H
#define SERVICE_SEARCH_TRANSCRIPT_H

#include "base/arena.h"
#include "service/search/crisis.h"
#include "service/search/search.h"

/* Returns one line of valid UTF-8 in simplified characters, without the emoji, repeats and
 * sentences that recognisers invent, or "" if no word is left. The raw text may be any bytes. The
 * caller must wipe the arena. Any thread may call this function. */
const char *transcript_clean(struct arena *arena, const char *raw);
/* Returns the transcript without its greetings and thanks, unless it has no other words. */
const char *transcript_drop_courtesies(struct arena *arena, const char *transcript);

/* Like search_ask, for a cleaned transcript. The first 150 characters count. */
struct search_hit *search_ask_heard(struct search *search, const struct search_question *question,
                                    struct arena *arena, size_t *n);
/* Like crisis_find, for a cleaned transcript. The first 1,000 characters count. */
enum crisis crisis_find_heard(const char *transcript);

#endif
