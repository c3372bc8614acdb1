#include "core/migrations/migrations.h"

/* Hub: the public words of a concern (features/riders/concern.h). The boards showed closing replies
 * in their place, so they are made again. */
const char format_27_concern_words[] =
    "ALTER TABLE concern ADD COLUMN words TEXT NOT NULL DEFAULT '';"
    "INSERT INTO due(kind, key, at) SELECT 'concern_board', station, 1 FROM concern"
    " GROUP BY station;";
