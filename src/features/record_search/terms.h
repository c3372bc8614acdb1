/* How typed words are compared with a record. Both are first folded into one form:
 *
 * - Letters are lower case, wide forms are ASCII, and punctuation is a space.
 * - A number is written as <3>, so that it matches only as a whole.
 * - So is the name of a building, such as <a> or <1-3>. It is followed by ##, a unit by % and a
 *   village's group by @, in whatever words or numerals the address said so. A record's text with
 *   such a part is also kept as written, because 王一栋 may be a name.
 * - A word of letters also matches the Chinese that it spells (spelt.h).
 * - A phone number is written as =DIGITS; and matches only by its last four digits or as a whole.
 *   If each further digit narrowed the search, ten tries a digit would reveal a number. */
#ifndef FEATURES_RECORD_SEARCH_TERMS_H
#define FEATURES_RECORD_SEARCH_TERMS_H

#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "base/buf.h"
#include "features/record_search/spelt.h"

#define TERMS_TEXT_END '|'
#define TERMS_BUILDING "##"

/* Appends one text of a record, normalised for searching ("folded"), and TERMS_TEXT_END. */
void terms_fold_text(const char *text, struct buf *out);
/* Overwrites the first text in `folded` with spaces. */
void terms_blank_first(char *folded);
/* The same as terms_fold_text, for the Chinese names of an estate and of one of its buildings. */
void terms_fold_label(const char *estate, const char *label, struct arena *arena, struct buf *out);
/* Appends a phone number for searching, or nothing if it has no digits. */
void terms_fold_phone(const char *phone, struct buf *out);
/* Returns a number that changes whenever texts would be normalised differently than before. */
int64_t terms_version(void);

struct terms {
    struct sought_term {
        const char *text;
        /* the term as it is compared with phone numbers; NULL if it is too short for one */
        const char *phone;
        const struct spelt *spelt; /* NULL if the term is not pinyin */
    } *all;
    size_t n;
    const char *first_word; /* the first word of the search, as typed and not normalised */
    const char *needle;     /* Every record that matches contains this string. It may be empty. */
};

/* Splits a typed search into terms. The result's `n` is 0 if nothing but punctuation was typed. */
struct terms terms_parse(const char *typed, struct arena *arena);
/* Whether the folded text has all terms. Numbers must come in the order in which they were typed.
 */
bool terms_match(const struct terms *terms, const char *folded);
bool terms_match_any(const struct terms *terms, const char *folded);
/* Whether the first text in `folded` is exactly the first term. */
bool terms_begin(const struct terms *terms, const char *folded);

#endif
