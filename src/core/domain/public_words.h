/* Checks every text that staff type for visitors to read. A page must run the check before it
 * submits the op, because the log also keeps the body of an op that is refused. The functions are
 * pure. */
#ifndef CORE_DOMAIN_PUBLIC_WORDS_H
#define CORE_DOMAIN_PUBLIC_WORDS_H

#include <stddef.h>

/* Returns the number of digits in the text's longest number. A number may have half-width or
 * full-width digits, in groups of three or more with spaces or dashes between them. Dates and hours
 * have shorter groups. */
size_t public_words_count_digits(const char *words);
bool public_words_have_phone(const char *words);
/* Copies the text `words` to `out`, with "…" in place of all but the last four digits of each phone
 * number. `out` needs room for as many bytes as `words`. */
void public_words_shorten_phones(const char *words, char *out);

#endif
