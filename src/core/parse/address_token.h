/* Splits an address into its numbers and its words, such as 号楼. The catalogue, the spreadsheet
 * import and the record search all use these functions, and each passes the kinds of word that it
 * accepts. Case and character width do not matter. */
#ifndef CORE_PARSE_ADDRESS_TOKEN_H
#define CORE_PARSE_ADDRESS_TOKEN_H

#include <stddef.h>
#include <stdint.h>

enum {
    ADDRESS_BUILDING = 1 << 0,
    ADDRESS_UNIT = 1 << 1,
    ADDRESS_FLOOR = 1 << 2,
    ADDRESS_ROOM = 1 << 3,
    ADDRESS_NUMBER = 1 << 4,
    ADDRESS_PHASE = 1 << 5,
    ADDRESS_YARD = 1 << 6,    /* 号院 can be one building or several. */
    ADDRESS_VAGUE = 1 << 7,   /* 楼 and 号 name a building only where one is expected. */
    ADDRESS_GROUP = 1 << 8,   /* 组 */
    ADDRESS_BEFORE = 1 << 9,  /* a word that comes before its number, such as 第 or Block */
    ADDRESS_MARK = 1 << 10,   /* 甲 */
    ADDRESS_WITHIN = 1 << 11, /* 之 */
    /* The remaining bits are options for matching, and not kinds of word. */
    ADDRESS_ONLY_ZH = 1 << 12,
    ADDRESS_ONLY_EN = 1 << 13,
    ADDRESS_SPACED = 1 << 14, /* A word may have spaces within it. */
};

/* Returns the next character in its normalised form without moving on, or 0 at the end. */
uint32_t address_peek(const char *at, size_t *bytes);
const char *address_skip_spaces(const char *at);
/* Reads a number such as 12 or 十二, and moves `*at` past it. Returns -1 if there is no number. */
int32_t address_take_number(const char **at);
/* Moves past spaces and the longest word of these kinds. Returns its kind, or 0 without moving. */
unsigned address_take_word(const char **at, unsigned kinds);
/* Returns `hash` extended by all the address words that the parser knows, so that a search index
 * can notice when that vocabulary changes. */
uint64_t address_hash_words(uint64_t hash);

#endif
