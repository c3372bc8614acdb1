/* A notice's words name its day and hours, so the end of a publication that changed both undoes
 * both or neither. Otherwise a notice that staff have corrected since would keep naming the new
 * day, and be taken down after the old one. */
#ifndef FEATURES_PUBLISHING_NOTICE_END_H
#define FEATURES_PUBLISHING_NOTICE_END_H

#include "features/publishing/publication_row.h"

/* Takes those edits out of `edits` that must stay in `in_force` for that reason, and returns them.
 * The caller owns the result. */
struct json_t *notice_end_hold(struct json_t *edits, const struct json_t *in_force);
/* Adds the held edits to the leftovers of the row, whose end has led to `after`. */
void notice_end_report(struct publication_row *row, const struct json_t *held,
                       const struct json_t *after);

#endif
