/* Finds the sentences that an edit may have made untrue: they are unchanged, and still name a day,
 * time, place, price, name or number that their subject no longer has. A sentence's subject is its
 * own object, one that the object is linked with, or one that the sentence names. */
#ifndef CORE_CONTENT_FACTS_STALE_H
#define CORE_CONTENT_FACTS_STALE_H

#include "core/content/diff/copy.h"

enum { STALE_MAX = 24 };

/* The members point into `after` or the arena. */
struct stale_sentence {
    struct thing object;   /* that has the sentence */
    const json_t *subject; /* the changed object */
    const char *text;      /* in the language that has the old fact */
};

/* A text that is stale in both languages is given in `lang`. Returns how many there are. */
size_t stale_find_sentences(const json_t *before, const json_t *after, enum lang lang,
                            struct arena *arena, struct stale_sentence out[STALE_MAX]);

/* ---- stale_details.c: the station's own numbers, address and hours ---- */

/* A text that still has a detail which the station has given up. */
struct stale_detail {
    struct thing object; /* that has the text */
    const char *text;
    const char
        *mended; /* with the new details; NULL if no new one clearly takes the old one's place */
    const struct stale_detail *next;
};

/* Returns a list in the arena, in which an object's texts follow each other. Notices that have
 * ended are left out, and so are duties, of which the review has a warning of its own. */
const struct stale_detail *stale_find_details(const json_t *before, const json_t *after,
                                              const char *station, day_number today,
                                              struct arena *arena);
/* Puts the new details into all texts of this object of `after`. */
void stale_replace_details(const json_t *before, json_t *after, const char *station,
                           const struct thing *object, struct arena *arena);

#endif
