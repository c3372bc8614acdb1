/* A notice's text names its day and hours, so the end of a publication that changed both the text
 * and the dates undoes both or neither. Otherwise a notice that staff have corrected since would
 * keep naming the new day, and be taken down after the old one. */
#ifndef FEATURES_PUBLISHING_NOTICE_END_H
#define FEATURES_PUBLISHING_NOTICE_END_H

#include "features/publishing/publication_row.h"

/* When a publication ends, removes from its `edits` and returns those that must not be undone in
 * the current content `in_force`, so that a notice's text and dates stay consistent. The caller
 * owns the result. */
struct json_t *notice_end_hold(struct json_t *edits, const struct json_t *in_force);
/* Reports the edits from notice_end_hold as leftovers (changes not made) of the publication, whose
 * end has produced `after`. */
void notice_end_report(struct publication_row *row, const struct json_t *held,
                       const struct json_t *after);

#endif
