#include "features/roster/named_texts.h"

#include <string.h>

#include "base/str.h"
#include "lib/db/db.h"

/* Names are looked up by their beginning, which is two Chinese characters. */
constexpr int BEGINNING_BYTES = 6;
constexpr int SLOT_BITS = 16;

struct names {
    const char *const *all;
    size_t n;
    bool has_short; /* Some name is shorter than BEGINNING_BYTES. */
    /* for each hash of a name's beginning: whether any name has it */
    bool has_slot[1 << SLOT_BITS];
};

/* Hashes the last BEGINNING_BYTES that were shifted into the window. */
static size_t hash_window(uint64_t window)
{
    window &= (UINT64_C(1) << (8 * BEGINNING_BYTES)) - 1;
    return (size_t)((window * UINT64_C(0x9E3779B97F4A7C15)) >> (64 - SLOT_BITS));
}

static bool has_any(const struct names *names, const char *text)
{
    uint64_t window = 0;
    for (size_t at = 0; text[at] != '\0'; at++) {
        window = window << 8 | (unsigned char)text[at];
        bool may_begin = names->has_slot[hash_window(window)] && at + 1 >= BEGINNING_BYTES;
        for (size_t i = 0; may_begin && i < names->n; i++) {
            if (str_starts(text + at + 1 - BEGINNING_BYTES, names->all[i])) {
                return true;
            }
        }
    }
    for (size_t i = 0; names->has_short && i < names->n; i++) {
        if (strlen(names->all[i]) < BEGINNING_BYTES && strstr(text, names->all[i]) != nullptr) {
            return true;
        }
    }
    return false;
}

const struct named_text *named_texts_find(struct store *store, const char *const *names, size_t n,
                                          struct arena *arena)
{
    const struct named_text *first = nullptr, **end = &first;
    if (n == 0) {
        return nullptr;
    }
    struct names *wanted = arena_alloc(arena, sizeof *wanted);
    wanted->all = names;
    wanted->n = n;
    for (size_t i = 0; i < n; i++) {
        uint64_t window = 0;
        for (size_t at = 0; at < BEGINNING_BYTES && names[i][at] != '\0'; at++) {
            window = window << 8 | (unsigned char)names[i][at];
        }
        wanted->has_slot[hash_window(window)] = true;
        wanted->has_short = wanted->has_short || strlen(names[i]) < BEGINNING_BYTES;
    }
    struct query *row =
        db_query(store_db(store), "SELECT kind, id, body FROM content ORDER BY kind, id", "");
    while (query_next(row)) {
        if (has_any(wanted, query_text(row, 2))) {
            struct named_text *one = arena_alloc(arena, sizeof *one);
            *one = (struct named_text){arena_strdup(arena, query_text(row, 0)),
                                       arena_strdup(arena, query_text(row, 1)),
                                       arena_strdup(arena, query_text(row, 2)), nullptr};
            *end = one;
            end = &one->next;
        }
    }
    return first;
}
