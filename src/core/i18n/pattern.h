/* Fills the placeholders of a text that has the form of a message but is not in the present set of
 * messages. */
#ifndef CORE_I18N_PATTERN_H
#define CORE_I18N_PATTERN_H

#include "base/arena.h"
#include "base/lang.h"

/* As text_fill. `args` has an entry, which may be NULL, for each placeholder. */
const char *pattern_fill(struct arena *arena, enum lang lang, const char *pattern,
                         const char *const *args);

#endif
