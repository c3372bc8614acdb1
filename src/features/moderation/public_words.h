/* The texts that staff type for a public wall or for the board of concerns can be erased, because
 * they may name somebody. They travel in the op's envelope like any free text
 * (core/store/envelopes/typed.h), but that envelope needs no secret key, so rules and rebuilds read
 * them as if they were in the op's body. The envelope is erased once the text is no longer on its
 * board. Texts from releases before 0.9 are in the body, and stay in the log. */
#ifndef FEATURES_MODERATION_PUBLIC_WORDS_H
#define FEATURES_MODERATION_PUBLIC_WORDS_H

#include "core/store/envelopes/typed.h"

/* The feature's hooks `typed` and `heard`. */
extern const struct typed_row public_words_rows[];
void public_words_hear(struct application *a);

#endif
