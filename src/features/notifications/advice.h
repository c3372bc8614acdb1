/* What a failure's code means, and what a person can do about it. */
#ifndef FEATURES_NOTIFICATIONS_ADVICE_H
#define FEATURES_NOTIFICATIONS_ADVICE_H

#include "base/lang.h"

struct advice {
    const char *problem; /* a few words */
    const char *remedy;  /* whole sentences */
};

/* `code` is a service's, the transport's or the outbox's own. The texts are static. */
struct advice advice_for(enum lang lang, const char *code);

#endif
