/* Picks the later of two instants, or of two other numbers that grow with time. */
#ifndef BASE_LATER_H
#define BASE_LATER_H

#include <stdint.h>

static inline int64_t later_of(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

#endif
