/* Spells the name of an estate or a road in pinyin. The setup wizard asks only for the Chinese
 * name, but a visitor who cannot read it knows the address by its sound. It does no I/O. */
#ifndef SERVICE_DESCRIBE_ROMANISED_H
#define SERVICE_DESCRIBE_ROMANISED_H

#include "base/arena.h"
#include "core/content/catalogue/text.h"

/* Returns the name in the visitor's language if there is one, or else in the form "Beiyuan Xiaoqu
 * (北苑小区)". Each character gets its most frequent reading, which may be wrong in a name, so the
 * Chinese stays beside it. */
const char *romanised_say_name(struct arena *arena, struct text name, enum lang lang);

#endif
