/* A digest is a short stand-in for a long old value in a content edit, so that the op that carries
 * the edit has room for the new value. The digest of an object keeps the few members that say which
 * object it is. */
#ifndef CORE_CONTENT_DIFF_DIGEST_H
#define CORE_CONTENT_DIFF_DIGEST_H

#include <jansson.h>

/* Returns the digest that stands in for a long value. The caller owns the result. */
json_t *digest_make(const json_t *value);
bool digest_is_one(const json_t *value);
/* Returns whether the digest was made from this value, which may be NULL. An object's position
 * among the other objects is ignored. */
bool digest_matches(const json_t *digest, const json_t *value);

#endif
