/* Works out what a publication makes of a copy of content when it begins or ends. With a store this
 * is the real turn, in which the guards apply. Without one it is a forecast. Private to this
 * folder. */
#ifndef FEATURES_PUBLISHING_TURN_H
#define FEATURES_PUBLISHING_TURN_H

#include "core/content/diff/edit.h"
#include "features/publishing/publication_row.h"

struct turning {
    const struct mechanism *const *features;
    struct store *store; /* or NULL */
    day_number today;
    bool has_dates; /* as guard_has_dates says */
};

/* Returns the new copy, which the caller owns. The row's edits become what they really did.
 * `others` has the rows in force. A programme that one of them has retired follows the edits too,
 * so that it returns as it should be by then. */
json_t *turn_begin(struct turning turning, struct publication_row *row,
                   struct publication_rows others, const json_t *in_force);
/* The same for the end. The others may take over some of the edits. */
json_t *turn_end(struct turning turning, struct publication_row *row,
                 struct publication_rows others, const json_t *in_force);

#endif
