/* The search's index: every text as phrases of symbols. Private to this folder. */
#ifndef SERVICE_SEARCH_INDEX_H
#define SERVICE_SEARCH_INDEX_H

#include <stdint.h>

#include "base/arena.h"
#include "base/buf.h"
#include "lib/ime/tones.h"
#include "service/search/search.h"

enum { SYMBOL_SOUNDS_MAX = 5, SYMBOL_NONE = 0, INDEX_BUCKETS = 8192, PHRASE_MAX = 60 };

/* A Chinese character, or the stem of a Latin word. */
struct symbol {
    uint32_t point;                     /* 0 for a stem */
    uint16_t sounds[SYMBOL_SOUNDS_MAX]; /* indices into tone_names, the usual reading first */
    uint8_t sounds_n;
    bool is_filler;  /* the symbol means nothing by itself */
    bool is_skipped; /* a word such as "the", which is left out of all other phrases */
};

/* A character, a word as it is written, or a stem, with its symbol. */
struct spelling {
    const char *text;
    uint32_t symbol, next; /* `next` is the next spelling in the same hash bucket */
    uint8_t len;
    bool is_stem;
};

/* Where a phrase comes from. The phrases are sorted so that fillers come first, then items. */
enum source {
    SOURCE_SKIPPED,
    SOURCE_FILLER,
    SOURCE_NAME,
    SOURCE_FOUND_BY,
    SOURCE_LINE,
    SOURCE_CHOICE,
    SOURCE_MORE,
    SOURCE_WORD,
    SOURCE_HINT,
    SOURCE_OFFERED_AS,
    SOURCE_PAIR,
};

/* An entry of a list, or a text from one punctuation mark to the next. */
struct phrase {
    uint32_t first, len; /* a range in the index's `units` */
    /* What the phrase belongs to: the index of an item, or of a subject if `source` is SOURCE_WORD
     * or later. For SOURCE_PAIR it is 2 * the pair's index + its side (0 or 1). */
    uint32_t owner;
    enum source source;
};

/* Links a subject, a topic in the search vocabulary, to an item that serves it. `weight` is about 1
 * if the item is made for that subject. */
struct subject_link {
    uint32_t item;
    float weight;
};

struct index_subject {
    const char *id, *leads_to;
    const struct subject_link *links;
    size_t links_n;
};

struct search_index {
    struct arena arena;
    struct buf symbols;   /* struct symbol; SYMBOL_NONE is unused */
    struct buf spellings; /* struct spelling; the first is unused */
    struct buf phrases;   /* struct phrase */
    struct buf units;     /* uint32_t: the symbols of all phrases in a row */
    uint32_t buckets[INDEX_BUCKETS];
    struct search_hit *items;
    size_t items_n;
    uint32_t lacking; /* an item that stands for everything that the station does not offer */
    struct index_subject *subjects;
    size_t subjects_n;
    uint32_t *pairs; /* the subject of each pair */
    size_t pairs_n;
};

#define INDEX_ARRAY(name, type)                                                                    \
    static inline type *index_##name(const struct search_index *index)                             \
    {                                                                                              \
        return (type *)(void *)index->name.data;                                                   \
    }                                                                                              \
    static inline uint32_t index_##name##_n(const struct search_index *index)                      \
    {                                                                                              \
        return (uint32_t)(index->name.len / sizeof(type));                                         \
    }
INDEX_ARRAY(symbols, struct symbol)
INDEX_ARRAY(spellings, struct spelling)
INDEX_ARRAY(phrases, struct phrase)
INDEX_ARRAY(units, uint32_t)

/* Builds the index, which keeps no pointers into the catalogue. Its subjects are not yet linked to
 * items; links_make does that. */
struct search_index *search_index_build(const struct catalogue *catalogue, const char *station);
/* Frees the index, which may be NULL. */
void search_index_destroy(struct search_index *index);

/* Returns the symbol of a character, a written word or a stem; SYMBOL_NONE if no text has it. */
uint32_t index_find_symbol(const struct search_index *index, const char *text, bool is_stem);
/* Returns the pinyin readings of a Chinese character, or NULL if none is known. */
const struct tone_row *index_find_tones(uint32_t point);
/* Returns a character's symbol, with all the ways in which it is read. */
struct symbol index_read_character(uint32_t point);

/* Links each subject to the items that name it, or whose texts show that they serve it. A
 * subject that none serves is linked to `lacking`. */
void links_make(struct search_index *index, const struct catalogue *catalogue);

#endif
