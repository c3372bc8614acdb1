/* Compares people's names, however they were typed. The normal form of a name has no dots, spaces
 * or invisible marks, lower-case ASCII for Latin letters of any width, and one code point for each
 * Chinese character that Unicode has twice. Simplified and traditional characters stay different.
 * Never store or show the normal form in place of a name. */
#ifndef CORE_PARSE_PERSON_NAME_H
#define CORE_PARSE_PERSON_NAME_H

#include <stdint.h>

#include "base/buf.h"

/* Returns the character's normal form, or 0 for a character that comparisons of names ignore. */
uint32_t person_name_fold_point(uint32_t point);
void person_name_put_folded(const char *name, struct buf *out);
uint64_t person_name_hash(const char *name);

bool person_name_equal(const char *a, const char *b);
/* These test whether a name starts with or contains `part`, in their normal forms. "" matches every
 * name, but a part of only dots and spaces matches none. */
bool person_name_starts(const char *name, const char *part);
bool person_name_contains(const char *name, const char *part);

#endif
