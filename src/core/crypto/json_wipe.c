#include "core/crypto/json_wipe.h"

#include <malloc.h>
#include <stdlib.h>

#include <jansson.h>

#include "base/wipe.h"

static void wipe_and_free(void *block)
{
    wipe_memory(block, malloc_usable_size(block));
    free(block);
}

void json_wipe_install(void)
{
    json_set_alloc_funcs(malloc, wipe_and_free);
}
