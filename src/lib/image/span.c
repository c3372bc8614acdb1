#include "lib/image/span.h"

#include <stdint.h>

struct span span_make(int at, int to_px, int from_px)
{
    int64_t from = (int64_t)at * from_px * 256 / to_px;
    int64_t end = (int64_t)(at + 1) * from_px * 256 / to_px;
    struct span span = {.first = (int)(from / 256), .head = 256, .tail = 256};
    span.n = (int)((end + 255) / 256) - span.first;
    if (span.n <= 1) {
        span.n = 1;
        return span;
    }
    span.head = 256 - (unsigned)(from % 256);
    if (end % 256 != 0) {
        span.tail = (unsigned)(end % 256);
    }
    return span;
}

unsigned span_share(const struct span *span, int i)
{
    return i == 0 ? span->head : i == span->n - 1 ? span->tail : 256;
}
