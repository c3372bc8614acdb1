#include "sqlite_pool.h"

#include <stdlib.h>

#include <sqlite3.h>

#include "support/check.h"

constexpr int GRAIN = 16;
constexpr int POOLED_MAX = 8192;

struct block {
    struct block *next;
    size_t size;
};

/* The free lists, one for each size. SQLite holds its own mutex while it calls the functions
 * below. */
static struct block *unused[POOLED_MAX / GRAIN + 1];

static int round_up(int size)
{
    return (size + GRAIN - 1) / GRAIN * GRAIN;
}

static void *take(int wanted)
{
    size_t size = (size_t)round_up(wanted);
    struct block *block = size <= POOLED_MAX ? unused[size / GRAIN] : nullptr;
    if (block != nullptr) {
        unused[size / GRAIN] = block->next;
        return block + 1;
    }
    block = malloc(sizeof *block + size);
    if (block == nullptr) {
        return nullptr;
    }
    block->size = size;
    return block + 1;
}

static void give_back(void *bytes)
{
    struct block *block = (struct block *)bytes - 1;
    if (block->size > POOLED_MAX) {
        free(block);
        return;
    }
    block->next = unused[block->size / GRAIN];
    unused[block->size / GRAIN] = block;
}

static int size_of(void *bytes)
{
    return (int)((struct block *)bytes - 1)->size;
}

static void *resize(void *bytes, int size)
{
    void *moved = take(size);
    if (moved != nullptr) {
        memcpy(moved, bytes, (size_t)(size < size_of(bytes) ? size : size_of(bytes)));
        give_back(bytes);
    }
    return moved;
}

static int begin([[maybe_unused]] void *context)
{
    return SQLITE_OK;
}

void sqlite_pool_install(void)
{
    sqlite3_mem_methods methods = {take,     give_back, resize,  size_of,
                                   round_up, begin,     nullptr, nullptr};
    CHECK_INT(sqlite3_config(SQLITE_CONFIG_MALLOC, &methods), SQLITE_OK);
    /* With memory statistics on, SQLite takes a mutex around the allocator. */
    CHECK_INT(sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 1), SQLITE_OK);
}
