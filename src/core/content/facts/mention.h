/* Recognises a phone number, an address or a time of day within a sentence, however it is spelt.
 * Each mention_read function starts at `at`, a pointer into `text`, and returns the number of bytes
 * that it matched, or 0. */
#ifndef CORE_CONTENT_FACTS_MENTION_H
#define CORE_CONTENT_FACTS_MENTION_H

#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "core/i18n/text.h"

/* Matches `words`, which may be NULL, at `at`. Spaces, dashes, the width of signs and brackets
 * around an area code make no difference. The match may not be part of a longer number. */
size_t mention_read_words(const char *text, const char *at, const char *words);

struct mentioned_hours {
    int32_t from_s, until_s; /* `until_s` is 0 for a single time. */
};
/* Reads a time such as 8点半, or a span such as 上午8:30到下午5:30. */
size_t mention_read_hours(const char *text, const char *at, struct mentioned_hours *out);

/* Returns the address without the floor, as texts often write it. */
const char *mention_cut_address(const char *address, enum lang lang, struct arena *arena);

#endif
