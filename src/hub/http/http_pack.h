/* Answers that go gzipped to whoever takes them so (RFC 9110, 8.4). */
#ifndef HUB_HTTP_HTTP_PACK_H
#define HUB_HTTP_HTTP_PACK_H

#include <stdbool.h>
#include <stddef.h>

/* accepts: the client's Accept-Encoding, or NULL. True: the text was worth it, and *text (from
 * malloc) and *len are the gzipped ones now. From any thread. */
bool http_pack(const char *accepts, char **text, size_t *len);

#endif
