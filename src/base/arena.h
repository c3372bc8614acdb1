/* Memory that is freed all at once: one arena per frame, per request, per loaded revision.
 * Blocks are kept on reset, so a steady state allocates nothing. Aborts when memory is exhausted,
 * or when one arena holds 256 MB without a budget (below).
 * Not thread-safe: one owner. */
#ifndef BASE_ARENA_H
#define BASE_ARENA_H

#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>

struct arena_block;

struct arena {
    struct arena_block *first; /* every block, in order of use */
    struct arena_block *current;
};

/* A zeroed struct arena is an empty arena. */
void arena_fini(struct arena *arena);
void arena_reset(struct arena *arena);
/* Resets it and overwrites all it ever gave out with zeros. */
void arena_wipe(struct arena *arena);
/* Remembers how full the arena is. arena_rewind takes back all that was given out since then. */
struct arena_mark {
    struct arena_block *block;
    size_t used;
};
struct arena_mark arena_mark(const struct arena *arena);
void arena_rewind(struct arena *arena, struct arena_mark mark);
/* The i-th block and how much of it may have been given out since it was wiped; NULL: there is
 * none. For whoever looks for what should be forgotten. */
const void *arena_block(const struct arena *arena, size_t i, size_t *touched);

/* Zeroed, aligned for any type; size 0 gives a valid pointer. */
void *arena_alloc(struct arena *arena, size_t size);
/* n elements of size bytes; aborts on overflow. */
void *arena_array(struct arena *arena, size_t n, size_t size);
char *arena_strdup(struct arena *arena, const char *text);
/* Copies len bytes and adds a NUL. */
char *arena_strndup(struct arena *arena, const char *text, size_t len);
char *arena_printf(struct arena *arena, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
char *arena_vprintf(struct arena *arena, const char *format, va_list args)
    __attribute__((format(printf, 2, 0)));

/* A limit for all arenas that one thread fills for one request, whose size depends on the data.
 * Allocations beyond it still succeed, but the database cuts every list short from then on
 * (lib/sqlite/db.h), so the work soon ends, and its result must be thrown away. */
struct arena_budget {
    size_t most, used;
    bool is_spent;
};
enum { ARENA_BUDGET_USUAL = 384 << 20 };
/* For the calling thread, until arena_budget_end. */
void arena_budget_begin(struct arena_budget *budget, size_t most);
void arena_budget_end(void);
/* False if the calling thread has no budget. */
bool arena_budget_is_spent(void);

/* malloc, calloc and realloc that abort when memory is exhausted. */
void *xalloc(size_t size);
void *xrealloc(void *p, size_t size);
char *xstrdup(const char *text);
/* free for what says something about a person: overwritten first, in a way the compiler keeps. NULL
 * is fine. */
void xfree_wiped(void *p, size_t size);

#endif
