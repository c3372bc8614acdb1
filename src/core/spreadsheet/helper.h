/* Excel 97 files and web pages are read by the program yizhan-xls (src/hub/xls), so that a file
 * that crashes or stalls a library ends only that process.
 *
 * It writes a struct helper_answer, and then for each sheet its struct sheet, the texts `name`,
 * `struck_by_rule` and `unsaved_at`, and each struct cell followed by its text. A text is a
 * uint32_t: 0 is NULL, and any other numbers the texts. Its first use is followed by its bytes and
 * a NUL. Cells that shared a pointer therefore still do, which is how merged cells are compared. */
#ifndef CORE_SPREADSHEET_HELPER_H
#define CORE_SPREADSHEET_HELPER_H

#include "core/spreadsheet/gather.h"

#define COMPOUND_FILE_MARK "\xd0\xcf\x11\xe0"

/* A version number for the structs that the helper program yizhan-xls sends, because during an
 * upgrade it may be of another version than the hub. Raise the 1 in `1 << 24` if a struct changes
 * and keeps its size. */
enum { HELPER_LAYOUT = 1 << 24 | sizeof(struct sheet) << 8 | sizeof(struct cell) };

struct helper_answer {
    uint32_t layout, result, sheets, is_1904;
};

/* Reads a workbook through the separate program yizhan-xls. The bytes are an Excel 97 compound
 * file, or a web page in UTF-8. */
void helper_read(struct gather *gather, const struct env *env, const char *bytes, size_t len,
                 struct workbook *book);

#endif
