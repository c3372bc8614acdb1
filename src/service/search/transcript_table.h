/* The tables that transcript_table.py makes at build time. Private to this folder. */
#ifndef SERVICE_SEARCH_TRANSCRIPT_TABLE_H
#define SERVICE_SEARCH_TRANSCRIPT_TABLE_H

#include <stddef.h>
#include <stdint.h>

/* A traditional Chinese character and its simplified form, as code points. Both take three bytes in
 * UTF-8. */
struct transcript_variant {
    uint16_t traditional, simplified;
};

/* sorted by the traditional character */
extern const struct transcript_variant transcript_variants[];
extern const size_t transcript_variants_len;
/* The sentences that recognisers invent (assets/search/invented.txt), and greetings and thanks
 * (polite.txt). Both lists end with NULL. */
extern const char *const transcript_inventions[], *const transcript_courtesies[];

#endif
