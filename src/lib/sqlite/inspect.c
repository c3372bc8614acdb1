#include "lib/sqlite/inspect.h"

#include <stdio.h>

#include <sqlite3.h>

#include "base/utf8.h"
#include "lib/sqlite/checkpoint.h"
#include "lib/sqlite/checksum.h"

/* SQLite never writes the page that holds its lock bytes. */
#define LOCK_PAGE_OFFSET (INT64_C(1) << 30)

/* A text that was cut to fit a buffer may end in a partial character. */
constexpr int BAD_BYTES_ALLOWED = 8;

/* Returns the number of the first page that cannot be read, or 0. */
static int64_t find_bad_page(sqlite3_file *file)
{
    unsigned char page[CHECKSUM_PAGE_SIZE];
    sqlite3_int64 size = 0;
    if (file->pMethods->xFileSize(file, &size) != SQLITE_OK) {
        return 1;
    }
    for (sqlite3_int64 offset = 0; offset < size; offset += CHECKSUM_PAGE_SIZE) {
        if (offset != LOCK_PAGE_OFFSET &&
            file->pMethods->xRead(file, page, sizeof page, offset) != SQLITE_OK) {
            return offset / CHECKSUM_PAGE_SIZE + 1;
        }
    }
    return 0;
}

enum status inspect_pages(struct db *db, char *why, size_t why_size)
{
    sqlite3 *handle = db_handle(db);
    sqlite3_file *file = nullptr;
    sqlite3_file_control(handle, "main", SQLITE_FCNTL_FILE_POINTER, &file);
    if (find_bad_page(file) == 0) {
        return OK;
    }
    /* Run a checkpoint and check again. A power cut during a checkpoint can tear pages of which the
     * log still has whole copies. */
    int code = checkpoint_run(handle, "main", SQLITE_CHECKPOINT_FULL);
    int64_t page = find_bad_page(file);
    if (page == 0) {
        return OK;
    }
    (void)snprintf(why, why_size, "page %lld does not match its checksum", (long long)page);
    return code == SQLITE_FULL ? ERR_FULL : ERR_PARSE;
}

static bool is_plausible(const char *text, size_t len)
{
    int bad = 0;
    for (size_t at = 0, bytes = 1; at < len; at += bytes) {
        bytes = 1;
        if (text[at] == '\0') {
            return false;
        }
        if ((unsigned char)text[at] >= 0x80) {
            (void)utf8_next(text + at, len - at, &bytes);
            bad += bytes == 1;
        }
    }
    return bad <= BAD_BYTES_ALLOWED;
}

static int inspect_table(sqlite3 *handle, const char *table)
{
    sqlite3_stmt *rows = nullptr;
    char *sql = sqlite3_mprintf("SELECT * FROM \"%w\"", table);
    int code = sqlite3_prepare_v2(handle, sql, -1, &rows, nullptr);
    sqlite3_free(sql);
    while (code == SQLITE_OK && (code = sqlite3_step(rows)) == SQLITE_ROW) {
        code = SQLITE_OK;
        for (int i = 0; i < sqlite3_column_count(rows); i++) {
            if (sqlite3_column_type(rows, i) != SQLITE_TEXT) {
                continue;
            }
            const char *text = (const char *)sqlite3_column_text(rows, i);
            if (!is_plausible(text, (size_t)sqlite3_column_bytes(rows, i))) {
                code = SQLITE_CORRUPT;
            }
        }
    }
    sqlite3_finalize(rows);
    return code;
}

enum status inspect_texts(struct db *db, char *why, size_t why_size)
{
    int code = SQLITE_DONE;
    struct query *tables = db_query(db, "SELECT name FROM sqlite_schema WHERE type = 'table'", "");
    while (code == SQLITE_DONE && query_next(tables)) {
        code = inspect_table(db_handle(db), query_text(tables, 0));
        if (code != SQLITE_DONE) {
            (void)snprintf(why, why_size, "the table %s has an unreadable row",
                           query_text(tables, 0));
        }
    }
    query_end(tables);
    if (code != SQLITE_DONE) {
        return (code & 0xff) == SQLITE_CORRUPT ? ERR_PARSE : ERR_IO;
    }
    return db_status(db);
}
