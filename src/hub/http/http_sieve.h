/* Keeps the typed text of a form whose body the hub does not take, so that the refusal can offer to
 * send it again. The body passes through in pieces of any size. Long parts of a multipart form,
 * which are files, are left out, and the rest is still a valid form. Pure. */
#ifndef HUB_HTTP_HTTP_SIEVE_H
#define HUB_HTTP_HTTP_SIEVE_H

#include <stddef.h>

enum { SIEVE_TEXT_MAX = 16 * 1024, SIEVE_PART_MAX = 4 * 1024, SIEVE_BOUNDARY_MAX = 72 };

/* Zeroed before. */
struct http_sieve {
    char *text; /* NULL until something is fed */
    size_t len;
    bool lacks_files;
    bool is_overfull; /* The text did not fit, and is of no use. */

    char delimiter[SIEVE_BOUNDARY_MAX + 2];
    size_t delimiter_len, matched, part_at;
    bool is_skipping;
};

void http_sieve_feed(struct http_sieve *sieve, const char *data, size_t len);
/* Wipes the text. */
void http_sieve_fini(struct http_sieve *sieve);

#endif
