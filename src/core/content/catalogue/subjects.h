/* The search's vocabulary: troubles and needs, each with the words that people use for it. */
#ifndef CORE_CONTENT_CATALOGUE_SUBJECTS_H
#define CORE_CONTENT_CATALOGUE_SUBJECTS_H

#include "core/content/catalogue/catalogue.h"

/* One trouble or need that visitors search for. Each text is a list with spaces between its
 * entries, and a hyphen joins the words of one entry. */
struct subject {
    const char *id;
    const char *offered_as; /* words in the names of offers that meet this need, the best first */
    /* the id of offers that meet this need whatever their names are, or "" */
    const char *leads_to;
    struct text words; /* words that certainly mean this subject */
    const char *hints; /* words that may mean this subject, in any language */
    /* Each entry is two lists of words, joined by +. A text that has a word of each list, anywhere,
     * means the subject. */
    const char *const *pairs;
    size_t pairs_len;
};

/* Parses the search subjects that apply at this station, into the arena. An unreadable subject is
 * left out. */
struct subject *subjects_read(const struct catalogue *catalogue, const char *station,
                              struct arena *arena, size_t *n);

#endif
