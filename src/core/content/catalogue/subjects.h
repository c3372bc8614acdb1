/* The search's vocabulary: troubles and needs, each with the words that people use for it. */
#ifndef CORE_CONTENT_CATALOGUE_SUBJECTS_H
#define CORE_CONTENT_CATALOGUE_SUBJECTS_H

#include "core/content/catalogue/catalogue.h"

/* Each text is a list with spaces between its entries. A hyphen joins the words of one entry. */
struct subject {
    const char *id;
    const char *offered_as; /* words in the names of items that serve it, the best first */
    const char *leads_to;   /* the id of items that serve it whatever their names are, or "" */
    struct text words;      /* what people say who mean it */
    const char *hints;      /* what people say who may mean it, in any language */
    /* Two lists with + between them. A word of each, anywhere in the text, means the subject. */
    const char *const *pairs;
    size_t pairs_len;
};

/* Parses the subjects that count at this station, into the arena. An unreadable one is left out. */
struct subject *subjects_read(const struct catalogue *catalogue, const char *station,
                              struct arena *arena, size_t *n);

#endif
