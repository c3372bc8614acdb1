/* Keeps the typed text of a form whose body the hub rejects, so that the error page can offer to
 * send it again. The body is fed in chunks of any size. Long parts of a multipart form, which are
 * files, are left out, and the rest is still a valid form. The functions are pure. */
#ifndef HUB_HTTP_HTTP_SIEVE_H
#define HUB_HTTP_HTTP_SIEVE_H

#include <stddef.h>

enum { SIEVE_TEXT_MAX = 16 * 1024, SIEVE_PART_MAX = 4 * 1024, SIEVE_BOUNDARY_MAX = 72 };

/* The state of the filter. Zero it before its first use. */
struct http_sieve {
    char *text; /* NULL until something is fed */
    size_t len;
    bool lacks_files;
    /* The form's text exceeded SIEVE_TEXT_MAX, so `text` is incomplete and must not be used. */
    bool is_overfull;

    char delimiter[SIEVE_BOUNDARY_MAX + 2];
    size_t delimiter_len, matched, part_at;
    bool is_skipping;
};

void http_sieve_feed(struct http_sieve *sieve, const char *data, size_t len);
/* Wipes and frees the form text that the sieve has kept. */
void http_sieve_fini(struct http_sieve *sieve);

#endif
