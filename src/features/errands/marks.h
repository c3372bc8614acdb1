/* Footnote marks, such as the star of "20*". Private to this folder. */
#ifndef FEATURES_ERRANDS_MARKS_H
#define FEATURES_ERRANDS_MARKS_H

#include "features/errands/header.h"

/* A footnote mark in a cell, or the footnote that explains such a mark. */
struct errand_mark {
    const char *sign;
    const char *text; /* the cell's name, or what the footnote tells residents */
    struct errand_mark *next;
};

struct errand_mark *errand_mark_add(struct errand_mark *marks, const char *sign, const char *text,
                                    struct arena *arena);
/* Removes a footnote mark from the cell's text and returns the mark, or NULL if there is none. */
const char *errand_mark_take(const char **text, bool is_name, struct arena *arena);
/* If the sentence in this row begins with a footnote mark that a cell of another row has, removes
 * the mark from the sentence and returns it. Otherwise returns NULL. */
const char *errand_mark_take_explained(const struct errand_header *header, size_t row,
                                       const char **sentence, struct arena *arena);
/* Adds to an errand's note the footnotes of its marks, and flags the errand as doubtful if a mark
 * has no footnote. */
void errand_mark_explain(const struct errand_list *list, struct errand_row *row,
                         const struct errand_mark *footnotes);

#endif
