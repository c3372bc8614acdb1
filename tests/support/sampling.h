/* `./yizhan test --long` tries fewer seeds or steps of some tests. Otherwise they run in full. */
#ifndef SUPPORT_SAMPLING_H
#define SUPPORT_SAMPLING_H

#include <stdlib.h>
#include <string.h>

static inline int sampling_choose(int in_sample, int in_full)
{
    const char *value = getenv("YIZHAN_SAMPLE");
    return value != nullptr && strcmp(value, "1") == 0 ? in_sample : in_full;
}

/* Returns a number that varies which sample is run. CI sets a different one for each commit, and
 * elsewhere it is 0. */
static inline unsigned long sampling_turn(void)
{
    const char *value = getenv("YIZHAN_TURN");
    return value != nullptr ? strtoul(value, nullptr, 10) : 0;
}

#endif
