/* CSV, parted by commas, semicolons or tabs, with any ends of lines. */
#include <string.h>

#include "core/spreadsheet/gather.h"

/* The one that stands most often outside quotes in the first lines. */
static char find_separator(const char *text, size_t len)
{
    static const char all[] = ",\t;";
    size_t counts[sizeof all] = {0}, best = 0;
    bool is_quoted = false;
    for (size_t i = 0; i < len && i < 4096; i++) {
        const char *which = strchr(all, text[i]);
        is_quoted = is_quoted != (text[i] == '"');
        if (which != NULL && !is_quoted) {
            counts[which - all]++;
        }
    }
    for (size_t i = 1; all[i] != '\0'; i++) {
        best = counts[i] > counts[best] ? i : best;
    }
    return all[best];
}

/* From behind its first quote to behind its last; NULL: that is missing. */
static const char *take_quoted(const char *at, const char *end, struct buf *field)
{
    for (; at < end; at++) {
        if (*at == '"' && (at + 1 == end || at[1] != '"')) {
            return at + 1;
        }
        at += *at == '"';
        buf_putc(field, *at);
    }
    return NULL;
}

/* ="0123" and '0123 are how exports keep a spreadsheet from making a number of it. */
static const char *take_field(const char *at, const char *end, char separator, struct buf *field)
{
    while (at < end && *at == ' ') {
        at++;
    }
    at += end - at >= 2 &&
          ((at[0] == '=' && at[1] == '"') || (at[0] == '\'' && at[1] >= '0' && at[1] <= '9'));
    if (at < end && *at == '"') {
        at = take_quoted(at + 1, end, field);
    }
    for (; at != NULL && at < end && *at != separator && *at != '\n' && *at != '\r'; at++) {
        buf_putc(field, *at);
    }
    return at;
}

void csv_read(struct gather *gather, const char *text, size_t len, struct workbook *book)
{
    const char *at = text, *end = text + len;
    char separator = find_separator(text, len);
    struct buf field = {0};
    size_t row = 0, column = 0;
    while (at < end && gather->result == SPREADSHEET_READ) {
        buf_clear(&field);
        at = take_field(at, end, separator, &field);
        if (at == NULL) {
            gather_fail(gather, SPREADSHEET_DAMAGED);
            break;
        }
        struct cell cell = {.text = gather_unguard(gather, gather_text(gather, &field))};
        gather_cell(gather, row, column++, cell);
        if (at < end && *at != separator) {
            at += *at == '\r' && at + 1 < end && at[1] == '\n';
            row++;
            column = 0;
        }
        at += at < end;
    }
    buf_wipe(&field);
    book->sheets[book->n++].name = "";
    gather_lay_out(gather, &book->sheets[0]);
}
