/* Changing several objects of a member's draft in one step, as a ready-made programme does. As with
 * features/studio/objects.h, the caller keeps the draft afterwards. */
#ifndef FEATURES_STUDIO_OBJECT_BATCH_H
#define FEATURES_STUDIO_OBJECT_BATCH_H

#include "features/studio/objects.h"

/* The content with the draft (core/content/diff/copy.h). It is valid until the draft changes. */
const json_t *objects_content(const struct studio *studio);
bool objects_has_draft(const struct studio *studio);
/* The same after the ends of all dated publications. The caller owns it. */
json_t *objects_read_lasting_content(const struct studio *studio);
/* Returns the content with the draft, less up to so many ended tiles on each home screen that is
 * full in the copy `crowded`. The caller owns it. */
json_t *objects_make_room(const struct studio *studio, const json_t *crowded, size_t tiles);
/* The content without the draft. */
const json_t *objects_published_content(const struct studio *studio);
/* Says what objects_affected would say if this copy were the draft, and changes nothing. */
struct object_sentences objects_foresee_batch(const struct studio *studio, struct store *store,
                                              const json_t *after, enum lang lang,
                                              struct arena *arena);
/* Says why the member cannot make this copy the draft, and changes nothing. */
struct object_sentences objects_try_batch(const struct studio *studio, const json_t *after,
                                          enum lang lang, struct arena *arena);
/* Makes the copy one step of the draft. Returns false if there is such a reason. */
bool objects_put_batch(struct studio *studio, const json_t *after, enum lang lang,
                       struct arena *arena);

#endif
