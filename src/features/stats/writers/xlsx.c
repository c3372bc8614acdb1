/* A worksheet for each sheet, set up for A4. Amounts are numbers that can be added up: the sign of
 * a supplement and the word of a colour are part of their format. All else is written as a string,
 * which is never a formula. The library works through files, in TMPDIR or /tmp; the packaged hub
 * has a /tmp of its own. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <xlsxwriter.h>

#include "base/file.h"
#include "base/str.h"
#include "base/utf8.h"
#include "features/stats/writers/writers.h"

#define LOG_MODULE "xlsx"
#include "base/ascii.h"
#include "base/log.h"

enum { A4 = 9, TEXT_PT = 10, LINE_PT = 14, PAD_PT = 6, TAB_MOST = 31, FILE_MAX = 64 << 20 };
/* Widths are counted in digits; these are to a Chinese character with its room. */
#define DIGITS_TO_EM 2.1

struct style {
    const char *number; /* its format */
    double size_pt;
    uint32_t ground;
    uint8_t align;
    bool is_bold, has_border;
    lxw_format *made;
    struct style *next;
};

struct book {
    lxw_workbook *workbook;
    struct arena *arena;
    struct style *styles;
    bool has_failed;
    /* of the worksheet that is written */
    lxw_worksheet *worksheet;
    const struct paper_table *widest;
    lxw_col_t columns;
    lxw_row_t row;
};

static void check(struct book *book, lxw_error error)
{
    if (error != LXW_NO_ERROR && !book->has_failed) {
        LOG_ERR("%s", lxw_strerror(error));
        book->has_failed = true;
    }
}

static lxw_format *format_of(struct book *book, struct style want)
{
    for (const struct style *is = book->styles; is != NULL; is = is->next) {
        if (str_equal(is->number, want.number) && is->size_pt == want.size_pt &&
            is->ground == want.ground && is->align == want.align && is->is_bold == want.is_bold &&
            is->has_border == want.has_border) {
            return is->made;
        }
    }
    lxw_format *format = want.made = workbook_add_format(book->workbook);
    format_set_font_name(format, "SimSun");
    format_set_font_size(format, want.size_pt);
    format_set_num_format(format, want.number);
    format_set_align(format, want.align);
    format_set_align(format, LXW_ALIGN_VERTICAL_CENTER);
    format_set_text_wrap(format);
    format_set_border(format, want.has_border ? LXW_BORDER_THIN : LXW_BORDER_NONE);
    if (want.is_bold) {
        format_set_bold(format);
    }
    if (want.ground != PAPER_WHITE) {
        format_set_bg_color(format, want.ground);
    }
    want.next = book->styles;
    book->styles = arena_alloc(book->arena, sizeof want);
    *book->styles = want;
    return format;
}

static void put_string(struct book *book, size_t first, size_t last, const char *text,
                       struct style style)
{
    lxw_format *format = format_of(book, style);
    check(book, first < last ? worksheet_merge_range(book->worksheet, book->row, (lxw_col_t)first,
                                                     book->row, (lxw_col_t)last, text, format)
                             : worksheet_write_string(book->worksheet, book->row, (lxw_col_t)first,
                                                      text, format));
}

/* Spreadsheets do not fit the height of a row to merged cells, so it is estimated. */
static int count_lines(const char *text, double em)
{
    int lines = 1;
    double x = 0;
    for (const unsigned char *at = (const unsigned char *)text; *at != '\0'; at++) {
        double width = *at < 0x80 ? 0.55 : *at >= 0xC0 ? 1 : 0;
        x += width;
        if (*at == '\n' || x > em) {
            lines++;
            x = width;
        }
    }
    return lines;
}

static double em_between(const struct book *book, size_t first, size_t last)
{
    double em = 0;
    for (size_t i = first; book->widest != NULL && i <= last && i < book->columns; i++) {
        em += book->widest->columns[i].em;
    }
    return em;
}

static void end_row(struct book *book, double height_pt)
{
    check(book, worksheet_set_row(book->worksheet, book->row++, height_pt + PAD_PT, NULL));
}

static struct style plain(double size_pt, uint8_t align, bool is_bold)
{
    return (struct style){.number = "@",
                          .size_pt = size_pt,
                          .ground = PAPER_WHITE,
                          .align = align,
                          .is_bold = is_bold};
}

/* Over all columns. */
static void put_line(struct book *book, const char *text, struct style style)
{
    if (text != NULL && text[0] != '\0') {
        double scale = style.size_pt / TEXT_PT;
        put_string(book, 0, book->columns - 1U, text, style);
        end_row(book,
                count_lines(text, em_between(book, 0, book->columns) / scale) * LINE_PT * scale);
    }
}

static void put_number(struct book *book, size_t column, const struct paper_cell *cell,
                       struct style style)
{
    const char *point = strchr(cell->text, '.'), *marks = cell_marks(cell, book->arena);
    bool is_percent = cell->kind == PAPER_PERCENT;
    int places = point != NULL ? (int)ascii_count_digits(point + 1) : 0;
    const char *digits = arena_strndup(book->arena, cell->text, strcspn(cell->text, "%"));
    style.number = arena_printf(book->arena, "0%s%.*s%s", places > 0 ? "." : "", places, "000000",
                                is_percent ? "%" : "");
    if (marks[0] != '\0') {
        style.number = arena_printf(book->arena, "%s\"%s\"", style.number, marks);
    }
    double value = strtod(is_percent ? arena_printf(book->arena, "%se-2", digits) : digits, NULL);
    check(book, worksheet_write_number(book->worksheet, book->row, (lxw_col_t)column, value,
                                       format_of(book, style)));
}

static void put_row(struct book *book, const struct paper_table *table, const struct paper_row *row,
                    bool is_head)
{
    int lines = row->lines > 0 ? row->lines : 1;
    for (size_t first = 0, last = 0; first < table->columns_len; first = ++last) {
        const struct paper_cell *cell = &row->cells[first];
        while (last + 1 < table->columns_len && row->cells[last + 1].is_joined) {
            last++;
        }
        bool is_left = !is_head && (table->columns[first].is_text || last > first);
        struct style style =
            plain(TEXT_PT, is_left ? LXW_ALIGN_LEFT : LXW_ALIGN_CENTER, cell->kind == PAPER_LABEL);
        style.has_border = true;
        style.ground = cell_ground(cell);
        if (cell->kind == PAPER_NUMBER || cell->kind == PAPER_PERCENT) {
            put_number(book, first, cell, style);
            continue;
        }
        const char *text = arena_printf(book->arena, "%s%s", cell->text != NULL ? cell->text : "",
                                        cell_marks(cell, book->arena));
        int needs = count_lines(text, em_between(book, first, last));
        lines = needs > lines ? needs : lines;
        style.number = text[0] != '\0' ? "@" : "General"; /* a number may be typed there */
        put_string(book, first, last, text, style);
    }
    end_row(book, lines * LINE_PT);
}

static void put_table(struct book *book, const struct paper_table *table, bool is_alone)
{
    size_t n = 0;
    if (is_alone && table->head_rows > 0) {
        lxw_row_t below = book->row + (lxw_row_t)table->head_rows;
        check(book, worksheet_repeat_rows(book->worksheet, book->row, below - 1));
        worksheet_freeze_panes(book->worksheet, below, 0);
    }
    for (const struct paper_row *row = table->first; row != NULL; row = row->next) {
        put_row(book, table, row, n++ < table->head_rows);
    }
}

static void put_signs(struct book *book, const struct paper_block *block)
{
    const char *line = "";
    for (size_t i = 0; i < block->words_len; i++) {
        line = arena_printf(book->arena, "%s%s__________  ", line, block->words[i]);
    }
    book->row++;
    put_line(book, line, plain(TEXT_PT, LXW_ALIGN_LEFT, false));
}

/* A name that Excel takes; NULL: the library's own. The library puts it twice into the 128 bytes of
 * the print titles, and without quotes even where it reads as a cell. */
static const char *tab_name(struct book *book, const char *wanted)
{
    enum { TAB_BYTES_MOST = 51 };
    size_t letters = strspn(wanted, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz");
    bool is_like_cell = wanted[letters] >= '0' && wanted[letters] <= '9' &&
                        strlen(wanted) < TAB_MOST && utf8_count(wanted) == strlen(wanted) &&
                        !strchr(wanted, ' ');
    char *name = arena_printf(book->arena, "%s%s", wanted, is_like_cell ? " ." : "");
    for (char *at = name; (at = strpbrk(at, "[]:*?/\\'")) != NULL;) {
        *at = ' ';
    }
    while (utf8_count(name) > TAB_MOST || strlen(name) > TAB_BYTES_MOST) {
        utf8_drop_last(name);
    }
    return name[0] != '\0' && workbook_validate_sheet_name(book->workbook, name) == LXW_NO_ERROR
               ? name
               : NULL;
}

/* Returns over how many pages it goes across. */
static int set_up(struct book *book, const struct paper_sheet *sheet)
{
    enum { PAGE_EM = 90 }; /* wider than this is not shrunk onto one page */
    lxw_worksheet *worksheet = book->worksheet;
    book->widest = sheet_widest(sheet);
    book->columns = book->widest != NULL ? (lxw_col_t)book->widest->columns_len : 1;
    book->row = 0;
    for (lxw_col_t i = 0; book->widest != NULL && i < book->columns; i++) {
        check(book,
              worksheet_set_column(worksheet, i, i, em_between(book, i, i) * DIGITS_TO_EM, NULL));
    }
    uint16_t across = (uint16_t)(em_between(book, 0, book->columns) / PAGE_EM + 1);
    if (across > 1 && book->widest != NULL && book->widest->head_columns > 0) {
        check(book,
              worksheet_repeat_columns(worksheet, 0, (lxw_col_t)(book->widest->head_columns - 1)));
    }
    worksheet_set_paper(worksheet, A4);
    (sheet_is_wide(sheet) ? worksheet_set_landscape : worksheet_set_portrait)(worksheet);
    worksheet_fit_to_pages(worksheet, across, 0);
    worksheet_center_horizontally(worksheet);
    check(book, worksheet_set_footer(worksheet, "&C&P / &N"));
    return across;
}

static void put_sheet(struct book *book, const struct paper_sheet *sheet, const char *made)
{
    size_t tables = 0;
    for (const struct paper_block *block = sheet->first; block != NULL; block = block->next) {
        tables += block->kind == BLOCK_TABLE;
    }
    /* The middle of a very wide sheet is out of sight, and where its pages are cut. */
    uint8_t align = set_up(book, sheet) > 1 ? LXW_ALIGN_LEFT : LXW_ALIGN_CENTER;
    put_line(book, sheet->title, plain(16, align, true));
    put_line(book, sheet->line, plain(TEXT_PT, align, false));
    if (sheet->left != NULL && sheet->right != NULL) {
        put_line(book, arena_printf(book->arena, "%s    %s", sheet->left, sheet->right),
                 plain(TEXT_PT, LXW_ALIGN_LEFT, false));
    }
    for (const struct paper_block *block = sheet->first; block != NULL; block = block->next) {
        if (block->kind == BLOCK_TABLE) {
            put_table(book, &block->table, tables == 1);
        } else if (block->kind == BLOCK_HEADING) {
            book->row += block != sheet->first;
            put_line(book, block->words[0], plain(12, LXW_ALIGN_LEFT, true));
            put_line(book, block->words[1], plain(9, LXW_ALIGN_LEFT, false));
        } else if (block->kind == BLOCK_NOTE) {
            put_line(book, block->words[0], plain(9, LXW_ALIGN_LEFT, false));
        } else if (block->kind == BLOCK_SIGNS) {
            put_signs(book, block);
        }
    }
    put_line(book, made, plain(9, LXW_ALIGN_RIGHT, false));
}

static bool write_file(const struct document *document, char *folder, const char *path,
                       struct arena *arena)
{
    struct book book = {.workbook =
                            workbook_new_opt(path, &(lxw_workbook_options){.tmpdir = folder}),
                        .arena = arena};
    if (book.workbook == NULL) {
        return false;
    }
    check(&book,
          workbook_set_properties(
              book.workbook, &(lxw_doc_properties){.title = arena_strdup(arena, document->title),
                                                   .author = arena_strdup(arena, document->author),
                                                   .created = (time_t)document->made_at}));
    for (const struct paper_sheet *sheet = document->first; sheet != NULL; sheet = sheet->next) {
        book.worksheet = workbook_add_worksheet(book.workbook, tab_name(&book, sheet->name));
        if (book.worksheet == NULL) {
            check(&book, LXW_ERROR_MEMORY_MALLOC_FAILED);
            break;
        }
        put_sheet(&book, sheet, document->made);
    }
    check(&book, workbook_close(book.workbook));
    return !book.has_failed;
}

enum status xlsx_write(const struct document *document, struct buf *out)
{
    struct arena arena = {0};
    const char *named = getenv("TMPDIR");
    char *folder = arena_strdup(&arena, named != NULL && named[0] != '\0' ? named : "/tmp");
    char *path = arena_printf(&arena, "%s/yizhan-xlsx-XXXXXX", folder), *bytes = NULL;
    size_t len = 0;
    enum status status = ERR_IO;
    int fd = mkstemp(path);
    if (fd < 0) {
        LOG_ERR("cannot create a temporary xlsx file in %s: %s", folder, strerror(errno));
    } else {
        close(fd);
        if (write_file(document, folder, path, &arena) &&
            file_read(&arena, path, FILE_MAX, &bytes, &len) == OK) {
            buf_append(out, bytes, len);
            status = OK;
        }
        unlink(path);
    }
    arena_fini(&arena);
    return status;
}
