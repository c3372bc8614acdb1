#include "base/wipe.h"

#include <sodium/utils.h>

void wipe_memory(void *p, size_t size)
{
    if (size > 0) {
        sodium_memzero(p, size);
    }
}
