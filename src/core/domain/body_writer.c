#include "core/domain/body_writer.h"

#include <inttypes.h>

void body_put_name(struct buf *out, const char *name)
{
    bool is_first = out->data[out->len - 1] == '{';
    buf_printf(out, "%s\"%s\":", is_first ? "" : ",", name);
}

void body_add_text(struct buf *out, const char *name, const char *text)
{
    body_put_name(out, name);
    buf_put_json(out, text);
}

void body_add_if_there(struct buf *out, const char *name, const char *text)
{
    if (text[0]) {
        body_add_text(out, name, text);
    }
}

void body_add_int(struct buf *out, const char *name, int32_t value)
{
    body_put_name(out, name);
    buf_printf(out, "%" PRId32, value);
}
