#include "lib/ui/segment.h"

#include <assert.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/utf8.h"
#include "base/wipe.h"

/* Lengths are in characters. A character that costs no more than COST_COMMON is a word of its own,
 * such as a particle or a pronoun. */
constexpr int WORD_MOST = 4;
constexpr int COST_UNKNOWN = 26;
constexpr int COST_COMMON = 9;

struct character {
    size_t end;   /* the offset just after the character's last byte */
    int cost;     /* the cost of the cheapest division into words up to this character */
    size_t word;  /* the length of the last word in the cheapest division */
    uint32_t own; /* the word table's entry for this single character */
};

/* Returns the word's entry in segment_table, or 0 if it has none. */
static uint32_t find_word(const char *word, size_t len)
{
    uint64_t hash = HASH_BEGIN;
    for (size_t i = 0; i < len; i++) {
        hash = hash_byte(hash, (unsigned char)word[i]);
    }
    uint32_t key = (uint32_t)(hash_word(hash, 0) >> 32) >> SEGMENT_HASH_SHIFT;
    size_t low = 0, high = segment_table_len;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        uint32_t found = segment_table[middle] >> SEGMENT_HASH_SHIFT;
        if (found == key) {
            return segment_table[middle];
        }
        if (found < key) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return 0;
}

bool segment_has_word(const char *word, size_t len)
{
    return find_word(word, len) != 0;
}

/* Finds the likeliest division into words of the characters run[1] to run[n]. run[0] only says
 * where they begin. */
static void divide_run(const char *text, struct character *run, size_t n)
{
    for (size_t i = 1; i <= n; i++) {
        run[i].own = find_word(text + run[i - 1].end, run[i].end - run[i - 1].end);
        run[i].cost =
            run[i - 1].cost + (run[i].own ? (int)(run[i].own & SEGMENT_COST_MASK) : COST_UNKNOWN);
        run[i].word = 1;
        for (size_t k = 2; k <= WORD_MOST && k <= i; k++) {
            uint32_t entry = find_word(text + run[i - k].end, run[i].end - run[i - k].end);
            int cost = run[i - k].cost + (int)(entry & SEGMENT_COST_MASK);
            if (entry != 0 && cost <= run[i].cost) {
                run[i].cost = cost;
                run[i].word = k;
            }
        }
    }
}

int segment_measure_cost(const uint32_t *points, size_t n)
{
    char text[4 * SEGMENT_ROW_MAX] = "";
    SCOPED_WIPE(text);
    struct character run[SEGMENT_ROW_MAX + 1] = {};
    assert(n <= SEGMENT_ROW_MAX);
    for (size_t i = 0; i < n; i++) {
        run[i + 1].end = run[i].end + utf8_put(points[i], text + run[i].end);
    }
    divide_run(text, run, n);
    return run[n].cost;
}

static bool is_common(const struct character *character)
{
    return character->own != 0 && (character->own & SEGMENT_COST_MASK) <= COST_COMMON;
}

/* Returns the length of the word that ends at character i. A word that the table lacks breaks into
 * single characters, so a single character joins the word before it if it is a suffix, or if both
 * are single and uncommon. */
static size_t last_word_length(const struct character *run, size_t i)
{
    if (run[i].word > 1 || i == 1) {
        return run[i].word;
    }
    size_t before = run[i - 1].word;
    bool is_suffix = (run[i].own & SEGMENT_SUFFIX_BIT) != 0 && before < WORD_MOST;
    bool is_pair = before == 1 && !is_common(&run[i]) && !is_common(&run[i - 1]);
    return is_suffix || is_pair ? before + 1 : 1;
}

static void mark_run(const char *text, struct character *run, size_t n, bool *is_joined)
{
    divide_run(text, run, n);
    for (size_t i = n; i > 0;) {
        size_t length = last_word_length(run, i);
        for (size_t k = 1; k < length; k++) {
            is_joined[run[i - k].end - 1] = true;
        }
        i -= length;
    }
}

const bool *segment_text(struct arena *arena, const char *utf8, size_t len)
{
    bool *is_joined = arena_array(arena, len + 1, sizeof *is_joined);
    /* A Chinese character has at least three bytes. */
    struct character *run = arena_array(arena, len / 3 + 1, sizeof *run);
    size_t n = 0;
    for (size_t at = 0, step; at < len; at += step) {
        if (utf8_is_chinese(utf8_next(utf8 + at, len - at, &step))) {
            run[++n].end = at + step;
            continue;
        }
        mark_run(utf8, run, n, is_joined);
        run[0].end = at + step;
        n = 0;
    }
    mark_run(utf8, run, n, is_joined);
    return is_joined;
}
