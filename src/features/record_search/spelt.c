#include "features/record_search/spelt.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "lib/ime/tones.h"

/* A set of positions in the pinyin word is a uint64_t, in which bit i is the position before letter
 * i. */
constexpr int LETTERS_LEAST = 2;
constexpr int LETTERS_MOST = 63;
/* Pinyin is matched only for characters of three UTF-8 bytes. The few rarer ones are found only
 * when typed as characters. */
constexpr int POINTS = 0x10000;

/* For one pinyin syllable, the positions at which the search word has the whole syllable, its first
 * letter, or its initial zh, ch or sh. */
struct syllable {
    uint64_t whole, initial, long_initial;
    size_t len;
};

struct spelt {
    struct syllable *syllables; /* indexed like tone_names */
    uint64_t end;
    /* Whether syllables and initials may be mixed. A word of whole syllables is not read that way,
     * or "wang" would find wan-g and wa-n-g. */
    bool may_mix;
    unsigned char may_begin[POINTS / 8];
};

/* The positions in the pinyin word that the characters so far have reached, for each way of
 * spelling them. */
struct progress {
    uint64_t by_syllables, by_initials;
};

/* ---- the word ---- */

static struct syllable place_syllable(const char *word, const char *name)
{
    struct syllable syllable = {.len = strlen(name)};
    char with_u[TONE_NAME_SIZE]; /* lv is also typed as lu */
    (void)str_copy(with_u, sizeof with_u, name);
    if (with_u[1] == 'v') {
        with_u[1] = 'u';
    }
    for (size_t i = 0; word[i] != '\0'; i++) {
        if (word[i] == name[0]) {
            bool is_whole = str_starts(word + i, name) || str_starts(word + i, with_u);
            syllable.initial |= (uint64_t)1 << i;
            syllable.whole |= (uint64_t)is_whole << i;
            syllable.long_initial |= (uint64_t)(name[1] == 'h' && word[i + 1] == 'h') << i;
        }
    }
    return syllable;
}

static bool is_of_whole_syllables(const struct spelt *spelt)
{
    uint64_t reached = 1;
    for (uint64_t before = 0; reached != before;) {
        before = reached;
        for (size_t i = 0; i < tone_names_len; i++) {
            reached |= (reached & spelt->syllables[i].whole) << spelt->syllables[i].len;
        }
    }
    return (reached & spelt->end) != 0;
}

static void mark_beginnings(struct spelt *spelt)
{
    for (size_t i = 0; i < tone_rows_len && tone_rows[i].point < POINTS; i++) {
        const struct tone_row *row = &tone_rows[i];
        for (size_t k = 0; k < TONE_READINGS_MAX && row->readings[k] != 0; k++) {
            if ((spelt->syllables[row->readings[k] / 8].initial & 1) != 0) {
                spelt->may_begin[row->point / 8] |= (unsigned char)(1U << row->point % 8);
            }
        }
    }
}

const struct spelt *spelt_make(const char *word, struct arena *arena)
{
    size_t len = strspn(word, "abcdefghijklmnopqrstuvwxyz");
    if (word[len] != '\0' || len < LETTERS_LEAST || len > LETTERS_MOST) {
        return nullptr;
    }
    struct spelt *spelt = arena_alloc(arena, sizeof *spelt);
    *spelt =
        (struct spelt){.syllables = arena_array(arena, tone_names_len, sizeof(struct syllable)),
                       .end = (uint64_t)1 << len};
    for (size_t i = 0; i < tone_names_len; i++) {
        spelt->syllables[i] = place_syllable(word, tone_names[i]);
    }
    spelt->may_mix = !is_of_whole_syllables(spelt);
    mark_beginnings(spelt);
    return spelt;
}

/* ---- the text ---- */

/* Moves past one character. Returns its code point if it has three UTF-8 bytes, and otherwise 0. */
static uint32_t take_point(const char **text)
{
    const unsigned char *at = (const unsigned char *)*text;
    bool has_three = (at[0] & 0xF0) == 0xE0 && at[1] != 0 && at[2] != 0;
    *text += has_three ? 3 : 1;
    return has_three ? (at[0] & 0x0FU) << 12 | (at[1] & 0x3FU) << 6 | (at[2] & 0x3FU) : 0;
}

static int compare_point(const void *point, const void *row)
{
    uint32_t a = *(const uint32_t *)point, b = ((const struct tone_row *)row)->point;
    return (a > b) - (a < b);
}

static struct progress advance(const struct spelt *spelt, struct progress from, uint32_t point)
{
    struct progress to = {0, 0};
    const struct tone_row *row =
        bsearch(&point, tone_rows, tone_rows_len, sizeof *tone_rows, compare_point);
    for (size_t k = 0; row != nullptr && k < TONE_READINGS_MAX && row->readings[k] != 0; k++) {
        const struct syllable *syllable = &spelt->syllables[row->readings[k] / 8];
        to.by_syllables |= (from.by_syllables & syllable->whole) << syllable->len;
        to.by_initials |= (from.by_initials & syllable->initial) << 1 |
                          (from.by_initials & syllable->long_initial) << 2;
    }
    if (spelt->may_mix) {
        to.by_syllables = to.by_initials = to.by_syllables | to.by_initials;
    }
    return to;
}

static uint64_t any_way(struct progress progress)
{
    return progress.by_syllables | progress.by_initials;
}

bool spelt_is_in(const struct spelt *spelt, const char *text)
{
    struct progress progress = {0, 0};
    while (*text != '\0') {
        uint32_t point = take_point(&text);
        if ((spelt->may_begin[point / 8] >> point % 8 & 1) != 0) {
            progress.by_syllables |= 1;
            progress.by_initials |= 1;
        }
        if (any_way(progress) != 0) {
            progress = advance(spelt, progress, point);
            if ((any_way(progress) & spelt->end) != 0) {
                return true;
            }
        }
    }
    return false;
}

bool spelt_is_whole(const struct spelt *spelt, const char *text, char end)
{
    struct progress progress = {1, 1};
    while (*text != '\0' && *text != end && any_way(progress) != 0) {
        progress = advance(spelt, progress, take_point(&text));
    }
    return (any_way(progress) & spelt->end) != 0;
}
