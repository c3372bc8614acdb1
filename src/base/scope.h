/* Locals that are released, and secrets that are wiped, when their scope ends, also by an early
 * return. Each needs an initialiser. Jansson's json_auto_t does the same for JSON.
 *
 *     SCOPED_ARENA arena = {};
 *     SCOPED_FREE char *text = json_dumps(body, 0);
 *     unsigned char key[KEY_BYTES];
 *     SCOPED_WIPE(key);
 *
 * A function must not return such a local, or hand its memory to another owner. */
#ifndef BASE_SCOPE_H
#define BASE_SCOPE_H

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/wipe.h"

#define SCOPED_ARENA [[gnu::cleanup(arena_fini)]] struct arena
#define SCOPED_SECRET_ARENA [[gnu::cleanup(scope_wipe_arena)]] struct arena
#define SCOPED_BUF [[gnu::cleanup(buf_fini)]] struct buf
#define SCOPED_SECRET_BUF [[gnu::cleanup(buf_wipe)]] struct buf
#define SCOPED_FREE [[gnu::cleanup(scope_free)]]
#define SCOPED_WIPE(local)                                                                         \
    [[gnu::cleanup(scope_wipe_secret)]] struct scope_secret local##_wiper = {&(local),             \
                                                                             sizeof(local)}

struct scope_secret {
    void *bytes;
    size_t size;
};

static inline void scope_wipe_secret(const struct scope_secret *secret)
{
    wipe_memory(secret->bytes, secret->size);
}

static inline void scope_wipe_arena(struct arena *local)
{
    arena_wipe(local);
    arena_fini(local);
}

/* Frees the memory of a local pointer variable when its scope ends. `local` is the address of that
 * pointer, which may have any type. */
static inline void scope_free(const void *local)
{
    void *memory = nullptr;
    memcpy((void *)&memory, local, sizeof memory);
    free(memory);
}

#endif
