/* The check of every text that staff type for visitors to read. A page must make it before it
 * offers the op, because the log also keeps the body of an op that is refused. Pure. */
#ifndef CORE_DOMAIN_PUBLIC_WORDS_H
#define CORE_DOMAIN_PUBLIC_WORDS_H

#include <stddef.h>

/* The most digits that are written as one number: in either width, in groups of three or more with
 * spaces or dashes between them. Dates and hours have shorter groups. */
size_t public_words_count_digits(const char *words);
bool public_words_have_phone(const char *words);
/* Copies the words with "…" for all but the last four digits of each phone number in them. `out`
 * has room for as many bytes as the words. */
void public_words_shorten_phones(const char *words, char *out);

#endif
