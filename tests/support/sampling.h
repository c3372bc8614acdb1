/* `./yizhan test --long` tries fewer seeds or steps of some tests. Otherwise they run in full. */
#ifndef SUPPORT_SAMPLING_H
#define SUPPORT_SAMPLING_H

#include <stdlib.h>
#include <string.h>

static inline int sampling_choose(int in_sample, int in_full)
{
    const char *value = getenv("YIZHAN_SAMPLE");
    return value != NULL && strcmp(value, "1") == 0 ? in_sample : in_full;
}

#endif
