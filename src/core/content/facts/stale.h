/* Finds the sentences that a content edit may have made untrue: they are unchanged, and still give
 * a day, time, place, price, name or count that the object they are about no longer has. A sentence
 * is about the object that contains it, one linked with that object, or one that the sentence
 * names. */
#ifndef CORE_CONTENT_FACTS_STALE_H
#define CORE_CONTENT_FACTS_STALE_H

#include "core/content/diff/copy.h"

enum { STALE_MAX = 24 };

/* A sentence that an edit may have made untrue. The members point into `after` or the arena. */
struct stale_sentence {
    struct thing object;   /* the object that contains the sentence */
    const json_t *subject; /* the changed object */
    const char *text;      /* the sentence, in the language that has the old fact */
};

/* Lists in `out` the sentences that the changes may have made untrue, and returns their number. A
 * text that is stale in both languages is given in `lang`. */
size_t stale_find_sentences(const json_t *before, const json_t *after, enum lang lang,
                            struct arena *arena, struct stale_sentence out[STALE_MAX]);

/* ---- stale_details.c: the station's own numbers, address and hours ---- */

/* A text that still has a former phone number, address or hours of the station. */
struct stale_detail {
    struct thing object; /* the object that contains the text */
    const char *text;
    const char
        /* The text with the new details, or NULL if no new detail clearly replaces the old one. */
        *mended;
    const struct stale_detail *next;
};

/* Lists the texts that still have the station's former details, grouped by object, in the arena.
 * Notices that have ended are left out, and so are duties, for which the review page has a separate
 * warning. */
const struct stale_detail *stale_find_details(const json_t *before, const json_t *after,
                                              const char *station, day_number today,
                                              struct arena *arena);
/* Replaces the station's former phone numbers, address and hours by the new ones in all texts of
 * this object of `after`. */
void stale_replace_details(const json_t *before, json_t *after, const char *station,
                           const struct thing *object, struct arena *arena);

#endif
