/* yizhan-xls reads a table from standard input, and writes its cells for the hub or yizhanctl in
 * the form that core/spreadsheet/helper.h describes. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <glib.h>
#include <sys/resource.h>
#include <unistd.h>

#include "base/child.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/spreadsheet/helper.h"
#include "hub/xls/readers.h"

constexpr int MEMORY_MAX = 512 << 20;

/* Limits this process. The alarm ends it even if its caller has died, and core dumps are off
 * because they would hold personal data. */
static void limit_self(void)
{
    alarm(2 * CHILD_LIMIT_MS / 1000);
    (void)setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
    /* No memory limit under AddressSanitizer, which reserves terabytes of address space. */
    if (!YIZHAN_IS_SANITIZED) {
        (void)setrlimit(RLIMIT_DATA, &(struct rlimit){MEMORY_MAX, MEMORY_MAX});
    }
}

static void put(const void *bytes, size_t len)
{
    (void)fwrite(bytes, 1, len, stdout);
}

static void put_text(GHashTable *numbers, const char *text)
{
    uint32_t number = GPOINTER_TO_UINT(g_hash_table_lookup(numbers, text));
    bool is_new = text != nullptr && number == 0;
    number = is_new ? g_hash_table_size(numbers) + 1 : number;
    put(&number, sizeof number);
    if (is_new) {
        // NOLINTNEXTLINE(performance-no-int-to-ptr)
        g_hash_table_insert(numbers, (void *)text, GUINT_TO_POINTER(number));
        put(text, strlen(text) + 1);
    }
}

static void put_book(enum spreadsheet_result result, const struct workbook *book)
{
    GHashTable *numbers = g_hash_table_new(nullptr, nullptr);
    struct helper_answer answer = {
        HELPER_LAYOUT, result, result == SPREADSHEET_READ ? (uint32_t)book->n : 0, book->is_1904};
    put(&answer, sizeof answer);
    for (const struct sheet *sheet = book->sheets; sheet < book->sheets + answer.sheets; sheet++) {
        put(sheet, sizeof *sheet);
        put_text(numbers, sheet->name);
        put_text(numbers, sheet->struck_by_rule);
        put_text(numbers, sheet->unsaved_at);
        for (size_t i = 0; i < sheet->rows * sheet->columns; i++) {
            put(&sheet->cells[i], sizeof sheet->cells[i]);
            put_text(numbers, sheet->cells[i].text);
        }
    }
    g_hash_table_destroy(numbers);
}

int main(int argc, char **argv)
{
    if (argc > 1 || isatty(STDIN_FILENO)) {
        (void)fprintf(stderr, "%s is run by the hub. To import a table, use yizhanctl import.\n",
                      argv[0]);
        return EXIT_FAILURE;
    }
    limit_self();
    char chunk[BUFSIZ];
    SCOPED_BUF input = {};
    SCOPED_ARENA arena = {};
    /* Keep line breaks within cells. The hub joins the lines later if its caller wants that. */
    struct gather gather = {.arena = &arena, .keeps_lines = true};
    struct workbook book = {.sheets =
                                arena_array(&arena, SPREADSHEET_SHEETS_MAX, sizeof *book.sheets)};
    for (size_t len; (len = fread(chunk, 1, sizeof chunk, stdin)) > 0;) {
        buf_append(&input, chunk, len);
    }
    if (input.len == 0 || ferror(stdin)) {
        gather_fail(&gather, SPREADSHEET_DAMAGED);
    } else if (str_starts(input.data, COMPOUND_FILE_MARK)) {
        excel97_read(&gather, input.data, input.len, &book);
    } else {
        web_page_read(&gather, input.data, input.len, &book);
    }
    put_book(gather.result, &book);
    gather_fini(&gather);
    return fflush(stdout) == 0 && !ferror(stdout) ? EXIT_SUCCESS : EXIT_FAILURE;
}
