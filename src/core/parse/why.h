/* What the parser objects to, as the slip of the hand that it mostly is. Private to this folder. */
#ifndef CORE_PARSE_WHY_H
#define CORE_PARSE_WHY_H

#include <stddef.h>

#include "base/arena.h"
#include "base/lang.h"

struct objection {
    const char *text;    /* all that was parsed, with a NUL */
    const char *problem; /* in libyaml's words */
    size_t at, context;  /* bytes: where it noticed, and where that began which it was reading */
};

/* The sentence; *at: the byte that it is about. */
const char *why_not_yaml(struct arena *arena, enum lang lang, const struct objection *objection,
                         size_t *at);

#endif
