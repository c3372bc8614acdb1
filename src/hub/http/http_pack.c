#include "hub/http/http_pack.h"

#include <stdlib.h>
#include <string.h>

#include <zlib.h>

#include "base/arena.h"

/* What fits into one packet is there as soon. */
enum { LEAST = 1024, GZIP_WINDOW = 15 + 16, MEMORY = 8 };

bool http_pack(const char *accepts, char **text, size_t *len)
{
    z_stream stream = {0};
    if (accepts == NULL || strstr(accepts, "gzip") == NULL || *len < LEAST ||
        deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, GZIP_WINDOW, MEMORY,
                     Z_DEFAULT_STRATEGY) != Z_OK) {
        return false;
    }
    char *packed = xalloc(*len);
    stream.next_in = (Bytef *)*text;
    stream.avail_in = (uInt)*len;
    stream.next_out = (Bytef *)packed;
    stream.avail_out = (uInt)*len;
    bool is_smaller = deflate(&stream, Z_FINISH) == Z_STREAM_END;
    size_t packed_len = stream.total_out;
    deflateEnd(&stream);
    free(is_smaller ? *text : packed);
    if (is_smaller) {
        *text = packed;
        *len = packed_len;
    }
    return is_smaller;
}
