/* Links: core */
#include "fuzz.h"

#include <assert.h>
#include <string.h>

#include "base/utf8.h"
#include "core/crypto/env_real.h"
#include "core/spreadsheet/spreadsheet.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
    struct arena arena = {0};
    struct workbook book = {0};
    struct env env = {0};
    enum status status = env_real_init(&env);
    assert(status == OK);
    (void)spreadsheet_read(&env, data, len, &arena, &book);
    for (size_t s = 0; s < book.n; s++) {
        const struct sheet *sheet = &book.sheets[s];
        for (size_t i = 0; i < sheet->rows * sheet->columns; i++) {
            const char *text = sheet_cell(sheet, i / sheet->columns, i % sheet->columns).text;
            size_t zeros;
            day_number day;
            assert(utf8_is_valid(text, strlen(text)) && text[0] != ' ' && !strchr(text, '\n'));
            (void)spreadsheet_digits(text, &arena, &zeros);
            (void)workbook_day(&book, text, &day);
        }
    }
    arena_fini(&arena);
    return 0;
}
