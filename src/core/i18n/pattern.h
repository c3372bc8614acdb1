/* Fills the placeholders of a text that is written like a translated message, but is not among the
 * messages compiled into this program. */
#ifndef CORE_I18N_PATTERN_H
#define CORE_I18N_PATTERN_H

#include "base/arena.h"
#include "base/lang.h"

/* Like text_fill, but fills `pattern` instead of a message. `args` has an entry, which may be NULL,
 * for each placeholder. */
const char *pattern_fill(struct arena *arena, enum lang lang, const char *pattern,
                         const char *const *args);

#endif
