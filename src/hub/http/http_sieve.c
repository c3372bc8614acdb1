#include "hub/http/http_sieve.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/wipe.h"

/* Takes the delimiter between parts from the form's first line, which is its boundary. */
static void find_delimiter(struct http_sieve *sieve)
{
    size_t len = sieve->len - 1;
    if (sieve->text[len] == '\r' && len > 2 && len <= SIEVE_BOUNDARY_MAX && sieve->text[0] == '-') {
        sieve->delimiter[0] = '\r';
        sieve->delimiter[1] = '\n';
        memcpy(sieve->delimiter + 2, sieve->text, len);
        sieve->delimiter_len = len + 2;
        sieve->part_at = len;
    }
}

/* Matches one more byte against the delimiter between a multipart form's parts. Only the
 * delimiter's first byte is a CR, so a failed match can restart at this byte without
 * backtracking. */
static void follow_parts(struct http_sieve *sieve, char byte)
{
    size_t anew = byte == '\r' ? 1 : 0;
    sieve->matched = byte == sieve->delimiter[sieve->matched] ? sieve->matched + 1 : anew;
    if (sieve->matched == sieve->delimiter_len) {
        sieve->matched = 0;
        sieve->is_skipping = false;
        sieve->part_at = sieve->len;
    } else if (sieve->len - sieve->part_at > SIEVE_PART_MAX) {
        sieve->len = sieve->part_at;
        sieve->is_skipping = sieve->lacks_files = true;
    }
}

void http_sieve_feed(struct http_sieve *sieve, const char *data, size_t len)
{
    if (sieve->text == nullptr) {
        sieve->text = xalloc(SIEVE_TEXT_MAX + 1);
    }
    for (size_t i = 0; i < len && !sieve->is_overfull; i++) {
        if (sieve->is_skipping && sieve->matched == 0) {
            const char *line_end = memchr(data + i, '\r', len - i);
            if (line_end == nullptr) {
                break;
            }
            i = (size_t)(line_end - data);
        } else if (!sieve->is_skipping && sieve->len == SIEVE_TEXT_MAX) {
            sieve->is_overfull = true;
            break;
        } else if (!sieve->is_skipping) {
            sieve->text[sieve->len++] = data[i];
        }
        if (sieve->delimiter_len == 0) {
            find_delimiter(sieve);
        } else {
            follow_parts(sieve, data[i]);
        }
    }
    sieve->text[sieve->len] = '\0';
}

void http_sieve_fini(struct http_sieve *sieve)
{
    if (sieve->text != nullptr) {
        wipe_memory(sieve->text, SIEVE_TEXT_MAX + 1);
        free(sieve->text);
    }
    *sieve = (struct http_sieve){};
}
