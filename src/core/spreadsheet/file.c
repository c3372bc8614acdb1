/* Tells the format of a file and hands it to its reader. Only a program that calls spreadsheet_read
 * links this file, and with it libzip and expat. */
#include <string.h>

#include "core/parse/encoding.h"
#include "core/spreadsheet/helper.h"
#include "core/spreadsheet/spreadsheet.h"

/* Reads a spreadsheet that is a text file. It may be a web page, because some systems export one
 * under the name of a spreadsheet. */
static void read_text(struct gather *gather, const struct env *env, const char *bytes, size_t len,
                      struct workbook *book)
{
    struct encoding_text text;
    enum encoding_result result = encoding_read(gather->arena, bytes, len, &text);
    if (result != ENCODING_READ || memchr(text.text, '\0', text.len) != nullptr) {
        gather_fail(gather,
                    result == ENCODING_DAMAGED ? SPREADSHEET_DAMAGED : SPREADSHEET_OTHER_FORMAT);
        return;
    }
    size_t mark = text.len >= 3 && memcmp(text.text, ENCODING_BOM, 3) == 0 ? 3 : 0;
    if (text.text[mark + strspn(text.text + mark, " \t\r\n")] == '<') {
        helper_read(gather, env, text.text + mark, text.len - mark, book);
        return;
    }
    csv_read(gather, text.text + mark, text.len - mark, book);
}

static enum spreadsheet_result read_file(struct gather gather, const struct env *env,
                                         const void *bytes, size_t len, struct workbook *out)
{
    struct arena *arena = gather.arena;
    struct workbook book = {.sheets =
                                arena_array(arena, SPREADSHEET_SHEETS_MAX, sizeof *book.sheets)};
    if (len > SPREADSHEET_FILE_MAX) {
        return SPREADSHEET_TOO_LARGE;
    }
    if (len >= 4 && memcmp(bytes, "PK\3\4", 4) == 0) {
        xlsx_read(&gather, bytes, len, &book);
    } else if (len >= 4 && memcmp(bytes, COMPOUND_FILE_MARK, 4) == 0) {
        helper_read(&gather, env, bytes, len, &book);
    } else {
        read_text(&gather, env, len > 0 ? arena_strndup(arena, bytes, len) : "", len, &book);
    }
    gather_fini(&gather);
    if (gather.result == SPREADSHEET_READ) {
        *out = book;
    }
    return gather.result;
}

enum spreadsheet_result spreadsheet_read(const struct env *env, const void *bytes, size_t len,
                                         struct arena *arena, struct workbook *out)
{
    return read_file((struct gather){.arena = arena}, env, bytes, len, out);
}

enum spreadsheet_result spreadsheet_read_lines(const struct env *env, const void *bytes, size_t len,
                                               struct arena *arena, struct workbook *out)
{
    return read_file((struct gather){.arena = arena, .keeps_lines = true}, env, bytes, len, out);
}
