/* Compares people's names, however they were typed. The normal form of a name has no dots, spaces
 * or invisible marks, only small ASCII letters for Latin ones of any width, and one code for each
 * Chinese character. Simplified and traditional characters stay different. Never store or show the
 * normal form in place of a name. */
#ifndef CORE_PARSE_PERSON_NAME_H
#define CORE_PARSE_PERSON_NAME_H

#include <stdint.h>

#include "base/buf.h"

/* Returns the character's normal form, or 0 if names are compared without it. */
uint32_t person_name_fold_point(uint32_t point);
void person_name_put_folded(const char *name, struct buf *out);
uint64_t person_name_hash(const char *name);

bool person_name_equal(const char *a, const char *b);
/* Every name has the part "", and none has a part of only dots and spaces. */
bool person_name_starts(const char *name, const char *part);
bool person_name_contains(const char *name, const char *part);

#endif
