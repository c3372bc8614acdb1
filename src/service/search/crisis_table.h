/* The tables that crisis_table.py compiles from assets/search/crisis.txt, which explains the terms.
 * Private to this folder. */
#ifndef SERVICE_SEARCH_CRISIS_TABLE_H
#define SERVICE_SEARCH_CRISIS_TABLE_H

#include <stdint.h>

#include "service/search/crisis.h"

/* A Chinese character, or a run of letters or digits. */
struct crisis_symbol {
    uint32_t point;   /* the character's code point; 0 for a run */
    uint16_t letters; /* an offset in crisis_letters */
    bool is_prefix;
};

/* One word of the table. The indexes of its symbols begin at crisis_numbers[first], and the indexes
 * of the word sets that it belongs to follow them. */
struct crisis_word {
    uint32_t first;
    uint8_t symbols_len, sets_len;
};

/* The first sets are the word classes of crisis.txt that the code treats specially. */
enum {
    SET_HARMLESS,
    SET_NEGATION,
    SET_FILLER,
    SET_TALK,
    SET_SETTLED,
    SET_NOW,
    SET_DONE,
    SET_WRITTEN,
    SET_THING,
    SET_PLAIN,
    SET_STANDING,
    SET_HAPPENING,
    SET_OCCASION,
    SET_SYMPTOM
};

/* How a slot of a rule, which matches any word of one set, is joined to the slot before it. The
 * first three values begin a new chain of slots. */
enum crisis_join { JOIN_AND, JOIN_UNLESS, JOIN_WHOLE, JOIN_NEXT, JOIN_NEAR };

struct crisis_slot {
    uint16_t set;
    enum crisis_join join;
};

struct crisis_rule {
    enum crisis crisis;
    uint16_t first, len; /* the rule's range in crisis_slots */
    bool is_sure, is_loose, is_of_people, may_be_standing;
};

extern const char crisis_letters[];
extern const uint16_t crisis_numbers[];
extern const struct crisis_symbol crisis_symbols[];
extern const struct crisis_word crisis_words[];
extern const struct crisis_slot crisis_slots[];
extern const struct crisis_rule crisis_rules[];
extern const size_t crisis_symbols_len, crisis_words_len, crisis_sets_len, crisis_rules_len;

#endif
