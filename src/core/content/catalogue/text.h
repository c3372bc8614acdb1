/* Words of the content, in both languages. */
#ifndef CORE_CONTENT_CATALOGUE_TEXT_H
#define CORE_CONTENT_CATALOGUE_TEXT_H

#include <stdbool.h>

#include "base/lang.h"

struct text {
    const char *zh;
    const char *en; /* "": none yet */
};
/* The one place where English falls back to Chinese. Never NULL; a zeroed text is an empty one. */
const char *text_in(struct text text, enum lang lang);
bool text_is_empty(struct text text);

#endif
