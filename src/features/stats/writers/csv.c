/* CSV as Excel and WPS open it by a double click: UTF-8 with its mark, CRLF. They make a number, a
 * date or a formula of whatever looks like one, in quotes or not: 01, 12E45, 2026-11-24, mar-1,
 * =A1. A tab before it keeps it text and does not show; a program strips it. */
#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "base/utf8.h"
#include "features/stats/writers/writers.h"

static bool begins_as_value(const char *text)
{
    static const char *const words[] = {"jan", "feb", "mar", "apr", "may", "jun",  "jul",
                                        "aug", "sep", "oct", "nov", "dec", "true", "false"};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (strncasecmp(text, words[i], strlen(words[i])) == 0) {
            return true;
        }
    }
    return false;
}

static bool stays_text(const char *text)
{
    size_t bytes = 0;
    uint32_t first = utf8_next(text, strlen(text), &bytes);
    return utf8_is_chinese(first) ||
           (first < 0x80 && isalpha((int)first) && !begins_as_value(text));
}

static void put_cell(const struct paper_cell *cell, struct buf *out)
{
    if (cell->text == NULL || cell->text[0] == '\0') {
        return;
    }
    if (cell->kind == PAPER_NUMBER) {
        buf_puts(out, cell->text);
        return;
    }
    buf_puts(out, stays_text(cell->text) ? "\"" : "\"\t");
    for (const char *at = cell->text; *at != '\0'; at++) {
        if (*at == '"') {
            buf_putc(out, '"');
        }
        buf_putc(out, *at);
    }
    buf_putc(out, '"');
}

void csv_write(const struct paper_table *table, struct buf *out)
{
    buf_puts(out, "\xEF\xBB\xBF");
    for (const struct paper_row *row = table->first; row != NULL; row = row->next) {
        for (size_t i = 0; i < table->columns_len; i++) {
            put_cell(&row->cells[i], out);
            buf_puts(out, i + 1 < table->columns_len ? "," : "\r\n");
        }
    }
}
