/* A digest takes the place of a long former value in an edit, so that the op has room for the new
 * one. The digest of an object keeps the few members that say which object it is. */
#ifndef CORE_CONTENT_DIFF_DIGEST_H
#define CORE_CONTENT_DIFF_DIGEST_H

#include <jansson.h>

/* The caller owns the result. */
json_t *digest_make(const json_t *value);
bool digest_is_one(const json_t *value);
/* The value may be NULL. An object's place among the others does not count. */
bool digest_matches(const json_t *digest, const json_t *value);

#endif
