#include "base/base64.h"

#include <sodium.h>

size_t base64_len(size_t bytes)
{
    return sodium_base64_encoded_len(bytes, sodium_base64_VARIANT_ORIGINAL) - 1;
}

void base64_put(const void *data, size_t len, struct buf *out)
{
    size_t n = base64_len(len);
    buf_reserve(out, n);
    sodium_bin2base64(out->data + out->len, n + 1, data, len, sodium_base64_VARIANT_ORIGINAL);
    out->len += n;
}
