/* Tells the format of a file and hands it to its reader. Only a program that calls spreadsheet_read
 * links this file, and with it libzip and expat. */
#include <string.h>

#include "core/parse/encoding.h"
#include "core/spreadsheet/gather.h"
#include "core/spreadsheet/spreadsheet.h"

/* Some systems hand out a web page under the name of a spreadsheet. */
static void read_text(struct gather *gather, const char *bytes, size_t len, struct workbook *book)
{
    struct encoding_text text;
    enum encoding_result result = encoding_read(gather->arena, bytes, len, &text);
    if (result != ENCODING_READ || memchr(text.text, '\0', text.len) != NULL) {
        gather_fail(gather,
                    result == ENCODING_DAMAGED ? SPREADSHEET_DAMAGED : SPREADSHEET_OTHER_FORMAT);
        return;
    }
    size_t mark = text.len >= 3 && memcmp(text.text, ENCODING_BOM, 3) == 0 ? 3 : 0;
    if (text.len > mark && text.text[mark] == '<') {
        gather_fail(gather, SPREADSHEET_OTHER_FORMAT);
        return;
    }
    csv_read(gather, text.text + mark, text.len - mark, book);
}

enum spreadsheet_result spreadsheet_read(const void *bytes, size_t len, struct arena *arena,
                                         struct workbook *out)
{
    struct gather gather = {.arena = arena};
    struct workbook book = {.sheets =
                                arena_array(arena, SPREADSHEET_SHEETS_MAX, sizeof *book.sheets)};
    if (len > SPREADSHEET_FILE_MAX) {
        return SPREADSHEET_TOO_LARGE;
    }
    if (len >= 4 && memcmp(bytes, "PK\3\4", 4) == 0) {
        xlsx_read(&gather, bytes, len, &book);
    } else {
        read_text(&gather, len > 0 ? arena_strndup(arena, bytes, len) : "", len, &book);
    }
    buf_fini(&gather.cells);
    if (gather.result == SPREADSHEET_READ) {
        *out = book;
    }
    return gather.result;
}
