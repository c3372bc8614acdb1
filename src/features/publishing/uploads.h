/* The pictures that staff have uploaded for information pages. They are too large for a
 * publication's op, so the hub stores them apart and an edit names one by its hash. Kiosks and
 * `export` read them like the pictures of a load (core/store/ops/parts.h).
 *
 * The hub looks at them once a day while there are any. It deletes a picture that is not in the
 * content, in a draft, in a planned publication, or in what a take-back would restore. */
#ifndef FEATURES_PUBLISHING_UPLOADS_H
#define FEATURES_PUBLISHING_UPLOADS_H

#include "base/hash.h"
#include "core/store/store.h"

enum {
    /* How long an unused upload is kept. A form that is still being filled in is encrypted, so age
     * is the only way to tell that its picture may be needed. */
    UPLOAD_KEPT_S = 7 * DAY_S,
    /* Pictures are kept this long after their publication has ended or was taken back, because
     * staff can edit it again. */
    UPLOAD_KEPT_AFTER_END_S = 31 * DAY_S,
};

struct uploaded_picture {
    char hash[HASH_NAME_SIZE];
    int width_px, height_px;
};

/* Stores the bytes, whose hash `picture` has. Call it within a batch. */
void uploads_put(struct store *store, const struct uploaded_picture *picture, const void *bytes,
                 size_t len, instant now);
bool uploads_find(struct store *store, const char *hash, struct uploaded_picture *out);

#endif
