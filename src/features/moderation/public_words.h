/* The words that staff type for a wall or for the board of concerns can be erased, because they may
 * name somebody. They travel in the op's envelope like any typed text
 * (core/store/envelopes/typed.h), but that envelope has no secret key, so rules and rebuilds read
 * the words as if the body had them. The envelope is erased once they are no longer on their board.
 * Words from releases before 0.9 are in the body, and stay in the log. */
#ifndef FEATURES_MODERATION_PUBLIC_WORDS_H
#define FEATURES_MODERATION_PUBLIC_WORDS_H

#include "core/store/envelopes/typed.h"

/* The mechanism's `typed` and `heard`. */
extern const struct typed_row public_words_rows[];
void public_words_hear(struct application *a);

#endif
