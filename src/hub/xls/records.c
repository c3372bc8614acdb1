#include "hub/xls/records.h"

#include <gsf/gsf.h>

#include "base/utf8.h"

constexpr int CONTINUE = 0x3C;
constexpr int HEADER_SIZE = 4;
constexpr int TEXT_IS_WIDE = 1;
constexpr int HAS_PHONETICS = 4;
constexpr int HAS_RUNS = 8;

/* Returns the index of the workbook's stream. "Workbook" is preferred, because in a file saved for
 * two versions of Excel, "Book" is the Excel 95 one. */
static int find_workbook(GsfInfile *file)
{
    int book = -1;
    for (int i = 0; i < gsf_infile_num_children(file); i++) {
        const char *name = gsf_infile_name_by_index(file, i);
        if (name != nullptr && g_ascii_strcasecmp(name, "Workbook") == 0) {
            return i;
        }
        book = name != nullptr && g_ascii_strcasecmp(name, "Book") == 0 ? i : book;
    }
    return book;
}

struct records records_open(struct gather *gather, const void *bytes, size_t len)
{
    struct records in = {.gather = gather};
    g_autoptr(GObject) memory = G_OBJECT(gsf_input_memory_new(bytes, (gsf_off_t)len, FALSE));
    g_autoptr(GObject) file = G_OBJECT(gsf_infile_msole_new(GSF_INPUT(memory), nullptr));
    int index = file != nullptr ? find_workbook(GSF_INFILE(file)) : -1;
    if (index < 0) {
        gather_fail(gather, file != nullptr ? SPREADSHEET_OTHER_FORMAT : SPREADSHEET_DAMAGED);
        return in;
    }
    g_autoptr(GObject) stream = G_OBJECT(gsf_infile_child_by_index(GSF_INFILE(file), index));
    size_t size = stream != nullptr ? (size_t)gsf_input_size(GSF_INPUT(stream)) : 0;
    if (size > 0 && size <= len) {
        in.stream = gsf_input_read(GSF_INPUT(stream), size, arena_alloc(gather->arena, size));
    }
    in.len = in.stream != nullptr ? size : 0;
    return in;
}

static bool require(struct records *in, bool condition)
{
    if (!condition) {
        gather_fail(in->gather, SPREADSHEET_DAMAGED);
    }
    return condition && in->gather->result == SPREADSHEET_READ;
}

bool records_next(struct records *in)
{
    if (!require(in, in->end <= in->len && in->len - in->end >= HEADER_SIZE)) {
        return false;
    }
    const unsigned char *header = in->stream + in->end;
    in->id = header[0] | (uint32_t)header[1] << 8;
    in->at = in->end + HEADER_SIZE;
    in->end = in->at + (header[2] | (size_t)header[3] << 8);
    return require(in, in->end <= in->len);
}

bool records_has_more(const struct records *in)
{
    struct records next = *in;
    return in->gather->result == SPREADSHEET_READ &&
           (in->at < in->end || (records_next(&next) && next.id == CONTINUE));
}

/* Makes sure that there is a byte to read, moving on to a CONTINUE record if the current one is
 * used up. Returns false on failure. */
static bool find_byte(struct records *in)
{
    while (in->at == in->end && records_next(in)) {
        require(in, in->id == CONTINUE);
    }
    return in->gather->result == SPREADSHEET_READ;
}

uint32_t records_take(struct records *in, size_t bytes)
{
    uint32_t value = 0;
    for (size_t i = 0; i < bytes && find_byte(in); i++) {
        value |= (uint32_t)in->stream[in->at++] << (8 * i);
    }
    return value;
}

void records_skip(struct records *in, size_t bytes)
{
    for (size_t i = 0; i < bytes && find_byte(in); i++) {
        in->at++;
    }
}

static const char *decode(struct gather *gather, const uint16_t *units, size_t n)
{
    char text[4 * SPREADSHEET_LINES_MAX];
    size_t len = 0;
    for (size_t i = 0; i < n; i++) {
        uint32_t point = units[i];
        if ((point & 0xFC00) == 0xD800 && i + 1 < n && (units[i + 1] & 0xFC00) == 0xDC00) {
            point = 0x10000 + ((point & 0x3FF) << 10) + (units[++i] & 0x3FFU);
        } else if ((point & 0xF800) == 0xD800) {
            point = 0xFFFD;
        }
        len += utf8_put(point, text + len);
    }
    return gather_text(gather, &(struct buf){.data = text, .len = len});
}

struct record_text records_take_text(struct records *in, size_t length_bytes,
                                     const bool struck_fonts[UINT16_MAX + 1])
{
    uint16_t units[SPREADSHEET_LINES_MAX];
    size_t len = records_take(in, length_bytes), n = 0;
    /* Some writers end the record after the length of an empty text. */
    uint32_t flags = len > 0 || in->at < in->end ? records_take(in, 1) : 0;
    size_t runs = (flags & HAS_RUNS) != 0 ? records_take(in, 2) : 0;
    size_t phonetics = (flags & HAS_PHONETICS) != 0 ? records_take(in, 4) : 0;
    for (size_t i = 0; i < len; i++) {
        /* Each CONTINUE record begins with a new flags byte, which says whether its characters take
         * one byte or two. */
        flags = in->at == in->end ? records_take(in, 1) : flags;
        uint16_t unit = (uint16_t)records_take(in, (flags & TEXT_IS_WIDE) != 0 ? 2 : 1);
        if (n < SPREADSHEET_LINES_MAX) {
            units[n++] = unit;
        }
    }
    struct record_text out = {decode(in->gather, units, n), 0};
    unsigned run = RUN_AS_CELL;
    for (size_t i = 0, at = 0; i <= runs; i++) {
        for (size_t next = i < runs ? records_take(in, 2) : n; at < next && at < n; at++) {
            out.runs |= units[at] > ' ' ? run : 0;
        }
        run = i < runs && struck_fonts[records_take(in, 2)] ? RUN_STRUCK : RUN_PLAIN;
    }
    records_skip(in, phonetics);
    return out;
}
