/* Recognises the texts in an imported sheet of residents that can be ignored without a remark,
 * because they consist of known words. Each function returns true only if it can account for every
 * character, so a word that is missing from a list costs a remark and never hides anything. A
 * `word` is a text normalised by sheet_word. */
#ifndef FEATURES_RESIDENTS_IMPORT_GRAMMAR_H
#define FEATURES_RESIDENTS_IMPORT_GRAMMAR_H

#include "features/residents/import/sheet.h"

/* What may stand between the words of the lists, besides punctuation. */
enum grammar_part {
    GRAMMAR_NUMBERS = 1,
    GRAMMAR_CLASSES = 2, /* the station's classes of need */
    GRAMMAR_PLACES = 4,  /* the station's estates, and names such as 梧桐街道 */
};

bool grammar_covers(struct import *import, const char *word, unsigned parts, const enum msg *lists,
                    size_t n);
#define WORD_IS_MADE_OF(import, word, parts, ...)                                                  \
    grammar_covers((import), (word), (parts), (const enum msg[]){__VA_ARGS__},                     \
                   sizeof((const enum msg[]){__VA_ARGS__}) / sizeof(enum msg))

/* Returns whether the text is a person's name: a Chinese surname and given name, a name with a
 * middle dot, or a name in Latin letters. */
bool grammar_is_name(const char *word);
/* Returns whether the text is a name, a word of kinship, or both, as in 赵立冬（儿子） (a name and
 * "son"). */
bool grammar_is_contact(struct import *import, const char *word);
/* Returns whether the text is an address, or the part of one that comes before the housing
 * estate. */
bool grammar_is_place(struct import *import, const char *word);
bool grammar_is_employer(const char *word);
/* Returns whether the text is a title, a subtotal, a page number or a line such as 填表人：周晓风
 * (filled in by …). */
bool grammar_is_title(struct import *import, const char *word);

#endif
