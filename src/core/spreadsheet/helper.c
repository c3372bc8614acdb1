#include "core/spreadsheet/helper.h"

#include <limits.h>
#include <string.h>

#include "base/child.h"
#include "base/file.h"
#include "base/scope.h"

enum {
    OUTPUT_MAX =
        SPREADSHEET_KEPT_MAX + SPREADSHEET_CELLS_MAX * (sizeof(struct cell) + sizeof(uint32_t))
};

struct reply {
    struct gather *gather;
    char *at;
    size_t left;
    struct buf texts; /* an array of const char * */
};

static bool require(struct reply *reply, bool condition)
{
    if (!condition) {
        gather_fail(reply->gather, SPREADSHEET_DAMAGED);
    }
    return reply->gather->result == SPREADSHEET_READ;
}

static void take(struct reply *reply, void *to, size_t len)
{
    if (require(reply, len <= reply->left)) {
        memcpy(to, reply->at, len);
        reply->at += len;
        reply->left -= len;
    }
}

static const char *take_text(struct reply *reply)
{
    const char *text = nullptr;
    uint32_t number = 0;
    size_t known = reply->texts.len / sizeof text;
    take(reply, &number, sizeof number);
    if (number > known) {
        size_t len = strnlen(reply->at, reply->left);
        if (require(reply, number == known + 1 && len < reply->left)) {
            text = gather_text(reply->gather, &(struct buf){.data = reply->at, .len = len});
            buf_append(&reply->texts, (const void *)&text, sizeof text);
            reply->at += len + 1;
            reply->left -= len + 1;
        }
    } else if (number > 0) {
        memcpy((void *)&text, reply->texts.data + (number - 1) * sizeof text, sizeof text);
    }
    return text;
}

static void take_sheet(struct reply *reply, struct sheet *sheet)
{
    struct gather *gather = reply->gather;
    take(reply, sheet, sizeof *sheet);
    sheet->name = take_text(reply);
    sheet->struck_by_rule = take_text(reply);
    sheet->unsaved_at = take_text(reply);
    size_t n = sheet->rows * sheet->columns;
    gather->laid += n;
    if (!require(reply, sheet->name != nullptr && sheet->rows <= SPREADSHEET_ROWS_MAX &&
                            sheet->columns <= SPREADSHEET_COLUMNS_MAX &&
                            gather->laid <= SPREADSHEET_CELLS_MAX)) {
        return;
    }
    sheet->cells = arena_array(gather->arena, n, sizeof *sheet->cells);
    for (size_t i = 0; i < n; i++) {
        take(reply, &sheet->cells[i], sizeof sheet->cells[i]);
        sheet->cells[i].text = take_text(reply);
    }
}

static void take_book(struct reply *reply, struct workbook *book)
{
    struct helper_answer answer = {};
    take(reply, &answer, sizeof answer);
    gather_fail(reply->gather,
                answer.layout == HELPER_LAYOUT && answer.result < SPREADSHEET_NO_HELPER
                    ? (enum spreadsheet_result)answer.result
                    : SPREADSHEET_NO_HELPER);
    book->is_1904 = answer.is_1904 != 0;
    while (book->n < answer.sheets && require(reply, book->n < SPREADSHEET_SHEETS_MAX)) {
        take_sheet(reply, &book->sheets[book->n++]);
    }
}

void helper_read(struct gather *gather, const struct env *env, const char *bytes, size_t len,
                 struct workbook *book)
{
    char path[PATH_MAX];
    SCOPED_SECRET_BUF output = {};
    file_beside_program("yizhan-xls", "/usr/lib/yizhan-hub", path);
    /* Enough for a usual spreadsheet is reserved at once, because a buffer that grows leaves copies
     * of personal data in freed memory. */
    buf_reserve(&output, 3 * len);
    enum status status = child_run(
        env, (struct child_task){(const char *[]){path, nullptr}, bytes, len, OUTPUT_MAX}, &output);
    if (status == OK) {
        struct reply reply = {.gather = gather, .at = output.data, .left = output.len};
        take_book(&reply, book);
        buf_fini(&reply.texts);
    } else {
        gather_fail(gather, status == ERR_NOT_FOUND || status == ERR_IO ? SPREADSHEET_NO_HELPER
                                                                        : SPREADSHEET_DAMAGED);
    }
}
