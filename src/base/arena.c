#include "base/arena.h"

#include <assert.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/wipe.h"

enum { BLOCK_SIZE = 64 * 1024, ALIGNMENT = 16 };

/* Far more than any frame, request or revision takes: a loop that does not end, which is better
 * stopped here than when the machine has no memory left and something else is killed. */
static const size_t SIZE_MOST = 256u << 20;

/* Under a budget, the work that was already read from the database must be able to end. */
static const size_t BUDGETED_SIZE_MOST = 1536u << 20;

/* Arenas are made deep inside the code of a page, which knows nothing of the request. */
static _Thread_local struct arena_budget *budget_in_force;

struct arena_block {
    struct arena_block *next;
    size_t size;
    size_t used;
    size_t touched; /* the most that was used since it was made or wiped */
    _Alignas(ALIGNMENT) unsigned char data[];
};

void *xalloc(size_t size)
{
    void *p = calloc(1, size > 0 ? size : 1);
    if (p == NULL) {
        abort();
    }
    return p;
}

void *xrealloc(void *p, size_t size)
{
    void *grown = realloc(p, size > 0 ? size : 1);
    if (grown == NULL) {
        abort();
    }
    return grown;
}

char *xstrdup(const char *text)
{
    size_t size = strlen(text) + 1;
    return memcpy(xalloc(size), text, size);
}

void arena_budget_begin(struct arena_budget *budget, size_t most)
{
    *budget = (struct arena_budget){.most = most};
    budget_in_force = budget;
}

void arena_budget_end(void)
{
    budget_in_force = NULL;
}

bool arena_budget_is_spent(void)
{
    return budget_in_force != NULL && budget_in_force->is_spent;
}

static void budget_take(size_t size)
{
    struct arena_budget *budget = budget_in_force;
    if (budget != NULL) {
        budget->used += size;
        budget->is_spent = budget->is_spent || budget->used > budget->most;
    }
}

/* A block may be older than the budget. */
static void budget_give_back(size_t size)
{
    struct arena_budget *budget = budget_in_force;
    if (budget != NULL) {
        budget->used -= size < budget->used ? size : budget->used;
    }
}

static struct arena_block *block_new(size_t size)
{
    budget_take(size);
    struct arena_block *block = malloc(sizeof *block + size);
    if (block == NULL) {
        abort();
    }
    block->next = NULL;
    block->size = size;
    block->used = block->touched = 0;
    return block;
}

void arena_fini(struct arena *arena)
{
    struct arena_block *block = arena->first;
    while (block != NULL) {
        struct arena_block *next = block->next;
        budget_give_back(block->size);
        free(block);
        block = next;
    }
    arena->first = NULL;
    arena->current = NULL;
}

void arena_reset(struct arena *arena)
{
    for (struct arena_block *block = arena->first; block != NULL; block = block->next) {
        block->used = 0;
    }
    arena->current = arena->first;
}

struct arena_mark arena_mark(const struct arena *arena)
{
    return (struct arena_mark){arena->current, arena->current != NULL ? arena->current->used : 0};
}

void arena_rewind(struct arena *arena, struct arena_mark mark)
{
    if (mark.block == NULL) {
        arena_reset(arena);
        return;
    }
    for (struct arena_block *block = mark.block->next; block != NULL; block = block->next) {
        block->used = 0;
    }
    mark.block->used = mark.used;
    arena->current = mark.block;
}

void arena_wipe(struct arena *arena)
{
    for (struct arena_block *block = arena->first; block != NULL; block = block->next) {
        wipe_memory(block->data, block->touched);
        block->touched = 0;
    }
    arena_reset(arena);
}

const void *arena_block(const struct arena *arena, size_t i, size_t *touched)
{
    const struct arena_block *block = arena->first;
    while (block != NULL && i > 0) {
        block = block->next;
        i--;
    }
    if (block == NULL) {
        return NULL;
    }
    *touched = block->touched;
    return block->data;
}

static size_t arena_size(const struct arena *arena)
{
    size_t size = 0;
    for (const struct arena_block *block = arena->first; block != NULL; block = block->next) {
        size += block->size;
    }
    return size;
}

/* The current block, or a later one, with room for size bytes. */
static struct arena_block *block_with_room(struct arena *arena, size_t size)
{
    struct arena_block *block = arena->current;
    while (block != NULL && block->size - block->used < size) {
        if (block->next == NULL) {
            break;
        }
        block = block->next;
    }
    if (block != NULL && block->size - block->used >= size) {
        return block;
    }
    size_t most = budget_in_force != NULL ? BUDGETED_SIZE_MOST : SIZE_MOST;
    assert(size <= most && arena_size(arena) <= most - size);
    struct arena_block *fresh = block_new(size > BLOCK_SIZE ? size : BLOCK_SIZE);
    if (block == NULL) {
        arena->first = fresh;
    } else {
        fresh->next = block->next;
        block->next = fresh;
    }
    return fresh;
}

/* The bytes are not cleared. */
static void *take_bytes(struct arena *arena, size_t size)
{
    assert(size <= SIZE_MAX / 2);
    size_t rounded = (size + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    struct arena_block *block = block_with_room(arena, rounded);
    arena->current = block;
    void *p = block->data + block->used;
    block->used += rounded;
    if (block->used > block->touched) {
        block->touched = block->used;
    }
    return p;
}

void *arena_alloc(struct arena *arena, size_t size)
{
    void *p = take_bytes(arena, size);
    if (size > 0) {
        memset(p, 0, size);
    }
    return p;
}

void *arena_array(struct arena *arena, size_t n, size_t size)
{
    assert(size == 0 || n <= SIZE_MAX / 2 / size);
    return arena_alloc(arena, n * size);
}

char *arena_strndup(struct arena *arena, const char *text, size_t len)
{
    char *copy = take_bytes(arena, len + 1);
    if (len > 0) {
        memcpy(copy, text, len);
    }
    copy[len] = '\0';
    return copy;
}

char *arena_strdup(struct arena *arena, const char *text)
{
    return arena_strndup(arena, text, strlen(text));
}

char *arena_vprintf(struct arena *arena, const char *format, va_list args)
{
    va_list again;
    va_copy(again, args);
    char first[256]; /* Most texts fit here, and need not be formatted twice. */
    int len = vsnprintf(first, sizeof first, format, args);
    assert(len >= 0);
    size_t size = (size_t)len + 1;
    char *text = arena_alloc(arena, size);
    if (size <= sizeof first) {
        memcpy(text, first, size);
    } else {
        vsnprintf(text, size, format, again);
    }
    wipe_memory(first, size < sizeof first ? size : sizeof first);
    va_end(again);
    return text;
}

char *arena_printf(struct arena *arena, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    char *text = arena_vprintf(arena, format, args);
    va_end(args);
    return text;
}

void xfree_wiped(void *p, size_t size)
{
    if (p != NULL) {
        wipe_memory(p, size);
    }
    free(p);
}
