/* Recognises the edits by which a station's objects follow its own version of a form (shared.h). */
#ifndef CORE_CONTENT_DIFF_REPOINTED_H
#define CORE_CONTENT_DIFF_REPOINTED_H

#include "core/content/diff/copy.h"

/* If `now` differs from `was` only by naming such a version that one of the edits creates, returns
 * that version's id. Otherwise returns NULL. */
const char *repointed_find(const json_t *edits, const json_t *was, const json_t *now);

#endif
