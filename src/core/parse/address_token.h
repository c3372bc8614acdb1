/* The numbers and words of an address. The catalogue, the import and the record search all read
 * them here, and each says which kinds of word it accepts. Case and width do not matter. */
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
    ADDRESS_BEFORE = 1 << 9,  /* 第, Block */
    ADDRESS_MARK = 1 << 10,   /* 甲 */
    ADDRESS_WITHIN = 1 << 11, /* 之 */
    /* The rest are options. */
    ADDRESS_ONLY_ZH = 1 << 12,
    ADDRESS_ONLY_EN = 1 << 13,
    ADDRESS_SPACED = 1 << 14, /* A word may have spaces within it. */
};

/* Returns the next character in its plain form, or 0 at the end. */
uint32_t address_peek(const char *at, size_t *bytes);
const char *address_skip_spaces(const char *at);
/* Moves past 12 or 十二. Returns -1 if there is no number. */
int32_t address_take_number(const char **at);
/* Moves past spaces and the longest word of these kinds. Returns its kind, or 0 without moving. */
unsigned address_take_word(const char **at, unsigned kinds);
/* Adds all the words to a hash, so that an index can notice a change of them. */
uint64_t address_hash_words(uint64_t hash);

#endif
