/* Finds the words in Chinese text, so that a line is not broken inside one. It needs no set-up: the
 * table of words is a constant that segment_table.py makes at build time. */
#ifndef LIB_UI_SEGMENT_H
#define LIB_UI_SEGMENT_H

#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"

/* Returns one flag for each byte of the text, which must be valid UTF-8. The flag of a character's
 * last byte is set if the next character belongs to the same word. */
const bool *segment_text(struct arena *arena, const char *utf8, size_t len);
/* segment_measure_cost returns how unlikely a sequence of at most SEGMENT_ROW_MAX characters is as
 * Chinese words, in bits. */
enum { SEGMENT_ROW_MAX = 24 };
int segment_measure_cost(const uint32_t *points, size_t n);
/* Whether the table has this word. */
bool segment_has_word(const char *word, size_t len);

/* The table is sorted. An entry is the upper 26 bits of its word's hash, a bit that marks a
 * character that usually ends a longer word, and 5 bits of cost, which is lower for commoner words.
 */
enum { SEGMENT_HASH_SHIFT = 6, SEGMENT_SUFFIX_BIT = 0x20, SEGMENT_COST_MASK = 0x1F };
extern const uint32_t *const segment_table;
extern const size_t segment_table_len;

#endif
