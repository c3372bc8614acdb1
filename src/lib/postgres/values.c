#include "lib/postgres/values.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/utf8.h"

static void put_text(struct buf *out, const char *text)
{
    size_t len = strlen(text);
    if (utf8_is_valid(text, len)) {
        buf_append(out, text, len);
        return;
    }
    for (size_t at = 0, taken = 0; at < len; at += taken) {
        char character[4];
        buf_append(out, character, utf8_put(utf8_next(text + at, len - at, &taken), character));
    }
}

static Oid type_of(const struct db_value *value)
{
    switch (value->type) {
    case 'i':
        return TYPE_INT8;
    case 's':
        return TYPE_TEXT;
    case 'b':
        return TYPE_BYTEA;
    default:
        return InvalidOid;
    }
}

void parameters_encode(const struct db_value *values, int n, struct parameters *out)
{
    size_t starts[DB_VALUES_MAX];
    *out = (struct parameters){.n = n};
    for (int i = 0; i < n; i++) {
        const struct db_value *value = &values[i];
        starts[i] = out->bytes.len;
        if (!value->is_null && value->type == 'i') {
            buf_put_u64(&out->bytes, (uint64_t)value->number);
        } else if (!value->is_null && value->type == 's') {
            put_text(&out->bytes, value->bytes);
        } else if (!value->is_null) {
            buf_append(&out->bytes, value->bytes, value->len);
        }
        out->types[i] = type_of(value);
        out->formats[i] = 1;
        out->lengths[i] = (int)(out->bytes.len - starts[i]);
        buf_put_u32(&out->bytes, value->is_null ? UINT32_MAX : (uint32_t)out->lengths[i]);
    }
    for (int i = 0; i < n; i++) {
        out->values[i] = values[i].is_null ? nullptr : out->bytes.data + starts[i];
    }
}

static bool is_number(struct cell cell)
{
    Oid type = cell.pq->ftype(cell.result, cell.column);
    bool is_integer = type == TYPE_INT8 || type == TYPE_INT4 || type == TYPE_BOOL;
    assert(is_integer || type == TYPE_TEXT || type == TYPE_BYTEA);
    return is_integer && !cell.pq->getisnull(cell.result, cell.row, cell.column);
}

int64_t cell_int(struct cell cell)
{
    const char *bytes = cell.pq->getvalue(cell.result, cell.row, cell.column);
    if (!is_number(cell)) {
        return strtoll(bytes, nullptr, 10);
    }
    int len = cell.pq->getlength(cell.result, cell.row, cell.column);
    uint64_t number = (unsigned char)bytes[0] > INT8_MAX ? UINT64_MAX : 0;
    for (int i = 0; i < len; i++) {
        number = number << 8 | (unsigned char)bytes[i];
    }
    return (int64_t)number;
}

const char *cell_text(struct cell cell, char digits[CELL_DIGITS_SIZE])
{
    if (!is_number(cell)) {
        return cell.pq->getvalue(cell.result, cell.row, cell.column);
    }
    snprintf(digits, CELL_DIGITS_SIZE, "%" PRId64, cell_int(cell));
    return digits;
}
