/* Publishes a change at once and by itself. The member's draft keeps its edits, dates and stations.
 * `after` is the published content with the change. */
#ifndef FEATURES_STUDIO_APART_H
#define FEATURES_STUDIO_APART_H

#include "core/content/diff/copy.h"
#include "features/studio/objects.h"

struct apart_review {
    struct outline warnings; /* those that the review page would show */
    const char *body;        /* of the OP_EDIT; NULL: the warnings hold an error */
};

/* Changes nothing. The result is in the arena. */
struct apart_review apart_review_change(const struct studio *studio, struct store *store,
                                        const json_t *after, enum lang lang, struct arena *arena);
/* Call this before sending the body, and studio_answered afterwards. Returns false if another op is
 * on its way. */
bool apart_begin_sending(struct studio *studio, const char *body);
/* Begins to send the change if the review has nothing to say against it but the `known` sentences,
 * each of which is a warning or the line below one. Returns the body, or NULL if the change must go
 * through the draft and its review. */
const char *apart_send_unless_warned(struct studio *studio, struct store *store,
                                     const json_t *after, struct object_sentences known,
                                     enum lang lang, struct arena *arena);

#endif
