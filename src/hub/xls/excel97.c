/* Parses the records of an Excel 97 workbook into sheets. FreeXL is not used, because it does not
 * report formula results, merged cells, hidden sheets or struck-through names, and each of these
 * changes which people are imported. */
#include <math.h>
#include <string.h>

#include "core/spreadsheet/shown.h"
#include "hub/xls/readers.h"
#include "hub/xls/records.h"

enum record_id {
    ID_FORMULA = 0x06,
    ID_END = 0x0A,
    ID_COMMENT = 0x1C,
    ID_1904 = 0x22,
    ID_PASSWORD = 0x2F,
    ID_FONT = 0x31,
    ID_OBJECT = 0x5D,
    ID_COLUMNS = 0x7D,
    ID_SHEET = 0x85,
    ID_SHORT_NUMBERS = 0xBD,
    ID_RICH_TEXT = 0xD6,
    ID_STYLE = 0xE0,
    ID_MERGED = 0xE5,
    ID_TEXTS = 0xFC,
    ID_SHARED_TEXT = 0xFD,
    ID_RULE_RANGE = 0x1B0,
    ID_RULE = 0x1B1,
    ID_NUMBER = 0x203,
    ID_TEXT = 0x204,
    ID_TRUTH_OR_ERROR = 0x205,
    ID_FORMULA_TEXT = 0x207,
    ID_ROW = 0x208,
    ID_SHORT_NUMBER = 0x27E,
    ID_FORMAT = 0x41E,
    ID_BEGIN = 0x809,
};

constexpr int INDEXES = UINT16_MAX + 1;
constexpr int VERSION_97 = 0x600;

struct place {
    uint32_t row, column, style;
};

struct excel {
    struct records in;
    struct gather *gather;
    struct workbook *book;
    size_t offsets[SPREADSHEET_SHEETS_MAX];
    bool struck_fonts[INDEXES];
    uint8_t font_colours[INDEXES], formats[INDEXES];
    struct style {
        uint16_t font, format;
        uint8_t fill;
    } styles[INDEXES];
    size_t fonts_len, styles_len;
    struct buf texts; /* the workbook's shared strings, as an array of struct record_text */
    /* The rest is about the sheet being read. */
    struct sheet *sheet;
    bool is_row_hidden[INDEXES];
    /* arrays of struct place; `zeros` are the formulas whose result is 0 */
    struct buf comments, zeros;
    struct place formula;
    bool awaits_text, has_result;
    struct span rule_range;
};

static uint16_t take16(struct excel *x)
{
    return (uint16_t)records_take(&x->in, 2);
}

static struct record_text take_text(struct excel *x)
{
    return records_take_text(&x->in, 2, x->struck_fonts);
}

/* ---- the workbook ---- */

static void read_font(struct excel *x)
{
    constexpr int STRUCK = 8;
    constexpr int BLACK = 8;
    constexpr int SYSTEM_COLOURS = 64;
    constexpr int UNUSED_INDEX = 4;
    records_skip(&x->in, 2);
    x->fonts_len += x->fonts_len == UNUSED_INDEX;
    x->struck_fonts[x->fonts_len] = (take16(x) & STRUCK) != 0;
    unsigned colour = take16(x);
    bool is_black = colour == 0 || colour == BLACK || colour >= SYSTEM_COLOURS;
    x->font_colours[x->fonts_len++] = (uint8_t)(is_black ? 0 : 1 + colour % 15);
}

static void read_style(struct excel *x)
{
    struct style *style = &x->styles[x->styles_len++];
    style->font = take16(x);
    style->format = take16(x);
    records_skip(&x->in, 10);
    bool has_pattern = records_take(&x->in, 4) >> 26 != 0;
    style->fill = (uint8_t)(has_pattern ? 1 + (take16(x) & 0x7F) % 15 : 0);
}

static void read_sheet_name(struct excel *x)
{
    if (x->book->n == SPREADSHEET_SHEETS_MAX) {
        gather_fail(x->gather, SPREADSHEET_TOO_LARGE);
        return;
    }
    struct sheet sheet = {};
    x->offsets[x->book->n] = records_take(&x->in, 4);
    sheet.is_hidden = (records_take(&x->in, 1) & 3) != 0;
    bool is_table = records_take(&x->in, 1) == 0;
    sheet.name = records_take_text(&x->in, 1, x->struck_fonts).text;
    if (is_table) {
        x->book->sheets[x->book->n++] = sheet;
    }
}

/* Reads the table of shared strings. It may end early, because some programs announce more strings
 * than they write, and Excel opens such files. */
static void read_texts(struct excel *x)
{
    records_skip(&x->in, 4);
    uint32_t n = records_take(&x->in, 4);
    for (uint32_t i = 0; i < n && records_has_more(&x->in); i++) {
        struct record_text text = take_text(x);
        buf_append(&x->texts, &text, sizeof text);
    }
}

static void read_book(struct excel *x)
{
    for (int id = 0; id < INDEXES; id++) {
        x->formats[id] = (uint8_t)shown_by_id(id);
    }
    if (!records_next(&x->in) || x->in.id != ID_BEGIN || take16(x) != VERSION_97) {
        gather_fail(x->gather, SPREADSHEET_OTHER_FORMAT);
    }
    while (records_next(&x->in) && x->in.id != ID_END) {
        if (x->in.id == ID_PASSWORD) {
            gather_fail(x->gather, SPREADSHEET_OTHER_FORMAT);
        } else if (x->in.id == ID_1904) {
            x->book->is_1904 = take16(x) != 0;
        } else if (x->in.id == ID_FONT && x->fonts_len < INDEXES) {
            read_font(x);
        } else if (x->in.id == ID_FORMAT) {
            uint16_t id = take16(x);
            x->formats[id] = (uint8_t)shown_by_code(take_text(x).text);
        } else if (x->in.id == ID_STYLE && x->styles_len < INDEXES) {
            read_style(x);
        } else if (x->in.id == ID_SHEET) {
            read_sheet_name(x);
        } else if (x->in.id == ID_TEXTS) {
            read_texts(x);
        }
    }
}

/* ---- cells ---- */

static struct place take_place(struct excel *x)
{
    struct place place = {.row = take16(x)};
    place.column = take16(x);
    place.style = take16(x);
    return place;
}

static void put_cell(struct excel *x, struct place place, struct record_text text, bool is_number)
{
    const struct style *style = &x->styles[place.style];
    struct cell cell = shown_cell((struct cell){.text = text.text, .is_number = is_number},
                                  (enum shown)x->formats[style->format], x->gather->arena);
    cell.colour = (uint8_t)(x->font_colours[style->font] + 16 * style->fill);
    gather_strike(x->sheet, &cell, text.runs, x->struck_fonts[style->font]);
    gather_hide(x->sheet, &cell, &x->is_row_hidden[place.row]);
    gather_cell(x->gather, place.row, place.column, cell);
}

static double number_of(uint32_t high, uint32_t low)
{
    uint64_t bits = (uint64_t)high << 32 | low;
    double number = 0;
    memcpy(&number, &bits, sizeof number);
    return number;
}

static void put_number(struct excel *x, struct place place, double number)
{
    const char *text = arena_printf(x->gather->arena, "%.15G", number);
    put_cell(x, place, (struct record_text){text, RUN_AS_CELL}, isfinite(number) != 0);
}

static double take_short_number(struct excel *x)
{
    constexpr int IS_HUNDREDTHS = 1;
    constexpr int IS_WHOLE = 2;
    uint32_t packed = records_take(&x->in, 4), value = packed & ~3U;
    double number = (packed & IS_WHOLE) != 0 ? (int32_t)value / 4.0 : number_of(value, 0);
    return (packed & IS_HUNDREDTHS) != 0 ? number / 100 : number;
}

static void put_truth_or_error(struct excel *x, struct place place, uint32_t value, bool is_error)
{
    /* The codes of these errors are 0, 7, 15, 23, 29, 36 and 42. */
    static const char *const errors[] = {"#NULL!", "#DIV/0!", "#VALUE!", "#REF!",
                                         "#NAME?", "#NUM!",   "#N/A"};
    const char *text;
    if (is_error) {
        text = errors[value < 42 ? value / 7 : 6];
    } else {
        text = value != 0 ? "1" : "0";
    }
    put_cell(x, place, (struct record_text){arena_strdup(x->gather->arena, text), RUN_AS_CELL},
             false);
}

/* Reports a formula whose text result is empty as having no saved result, because programs that
 * cannot calculate save an empty text. */
static void end_formula(struct excel *x)
{
    if (x->awaits_text) {
        gather_unsaved(x->gather, x->sheet, x->formula.row, x->formula.column);
    }
    x->awaits_text = false;
}

static void read_formula(struct excel *x, struct place place)
{
    constexpr int NO_NUMBER = 0xFFFF;
    constexpr int TRUTH = 1;
    constexpr int ERROR = 2;
    uint32_t low = records_take(&x->in, 4), high = records_take(&x->in, 4), kind = low & 0xFF;
    end_formula(x);
    if (low == 0 && high == 0) {
        buf_append(&x->zeros, &place, sizeof place);
    } else if (high >> 16 != NO_NUMBER) {
        x->has_result = true;
        put_number(x, place, number_of(high, low));
    } else if (kind == TRUTH || kind == ERROR) {
        put_truth_or_error(x, place, low >> 16 & 0xFF, kind == ERROR);
    } else {
        x->formula = place;
        x->awaits_text = true;
    }
}

static void read_formula_text(struct excel *x)
{
    struct record_text text = take_text(x);
    if (x->awaits_text && text.text[0] != '\0') {
        x->awaits_text = false;
        x->has_result = true;
        put_cell(x, x->formula, text, false);
    }
}

static void read_cell(struct excel *x)
{
    uint32_t id = x->in.id;
    struct place place = take_place(x);
    if (id == ID_SHARED_TEXT) {
        size_t index = records_take(&x->in, 4);
        struct record_text text = {};
        if (index >= x->texts.len / sizeof text) {
            gather_fail(x->gather, SPREADSHEET_DAMAGED);
            return;
        }
        memcpy(&text, x->texts.data + index * sizeof text, sizeof text);
        put_cell(x, place, text, false);
    } else if (id == ID_NUMBER) {
        uint32_t low = records_take(&x->in, 4);
        put_number(x, place, number_of(records_take(&x->in, 4), low));
    } else if (id == ID_SHORT_NUMBER || id == ID_SHORT_NUMBERS) {
        put_number(x, place, take_short_number(x));
        while (x->in.end - x->in.at > 2 && x->gather->result == SPREADSHEET_READ) {
            place.column++;
            place.style = take16(x);
            put_number(x, place, take_short_number(x));
        }
    } else if (id == ID_TRUTH_OR_ERROR) {
        uint32_t value = take16(x);
        put_truth_or_error(x, place, value & 0xFF, value >> 8 != 0);
    } else if (id == ID_FORMULA) {
        read_formula(x, place);
    } else {
        put_cell(x, place, take_text(x), false);
    }
}

/* ---- a sheet ---- */

static struct span take_span(struct excel *x)
{
    struct span span = {.top = take16(x)};
    span.bottom = take16(x);
    span.left = take16(x) & 0xFFU;
    span.right = take16(x);
    span.right = span.right < 0xFF ? span.right : 0xFF;
    return span;
}

static void read_rule(struct excel *x)
{
    constexpr int HAS_FORMAT = 1 << 25;
    constexpr int HAS_FONT = 1 << 26;
    constexpr int FONT_FLAGS_AT = 68;
    constexpr int STRUCK = 0x80;
    struct arena *arena = x->gather->arena;
    records_skip(&x->in, 6);
    uint32_t parts = records_take(&x->in, 4);
    bool is_format_long = (take16(x) & 1) != 0;
    if ((parts & HAS_FONT) == 0 || x->sheet->struck_by_rule != nullptr) {
        return;
    }
    size_t format_size = (parts & HAS_FORMAT) != 0 ? take16(x) : 0;
    records_skip(&x->in, FONT_FLAGS_AT + (is_format_long && format_size > 2 ? format_size - 2 : 0));
    if ((take16(x) & STRUCK) != 0) {
        struct span range = x->rule_range;
        const char *first = sheet_cell_name(range.top, range.left, arena);
        const char *last = sheet_cell_name(range.bottom, range.right, arena);
        x->sheet->struck_by_rule =
            strcmp(first, last) == 0 ? first : arena_printf(arena, "%s:%s", first, last);
    }
}

static void read_layout(struct excel *x)
{
    constexpr int ROW_IS_HIDDEN = 0x20;
    constexpr int OBJECT_DROP_DOWN = 0x14;
    constexpr int OBJECT_COMMENT = 0x19;
    if (x->in.id == ID_ROW) {
        uint16_t row = take16(x);
        records_skip(&x->in, 10);
        x->is_row_hidden[row] = (take16(x) & ROW_IS_HIDDEN) != 0;
    } else if (x->in.id == ID_COLUMNS) {
        size_t first = take16(x), last = take16(x);
        records_skip(&x->in, 4);
        bool is_hidden = (take16(x) & 1) != 0;
        for (size_t i = first; i <= last && i < SPREADSHEET_COLUMNS_MAX; i++) {
            x->sheet->is_column_hidden[i] = is_hidden;
        }
    } else if (x->in.id == ID_MERGED) {
        for (size_t left = take16(x); left > 0; left--) {
            gather_merge(x->gather, take_span(x));
        }
    } else if (x->in.id == ID_COMMENT) {
        struct place place = take_place(x);
        buf_append(&x->comments, &place, sizeof place);
    } else if (x->in.id == ID_OBJECT) {
        records_skip(&x->in, 4);
        uint16_t kind = take16(x);
        x->sheet->has_drawing |= kind != OBJECT_DROP_DOWN && kind != OBJECT_COMMENT;
    } else if (x->in.id == ID_RULE_RANGE) {
        records_skip(&x->in, 4);
        x->rule_range = take_span(x);
    } else if (x->in.id == ID_RULE) {
        read_rule(x);
    }
}

/* Handles the current record of a sheet. Each version of Excel gave its cell records new type ids,
 * which differ in only two bits. Some programs write an Excel 97 formula under an older id, which
 * is accepted; no other cell with an older id can be read. The rule CELL of [MS-XLS] 2.1.7.20.6
 * lists all cell records. All those with a value are read here, so a skipped record holds no
 * value. */
static void read_sheet_record(struct excel *x)
{
    constexpr int VERSION_BITS = 0x600;
    constexpr int FIRST_CELL = 0x02;
    uint32_t kind = x->in.id & ~(uint32_t)VERSION_BITS;
    x->in.id = kind == ID_FORMULA ? kind : x->in.id;
    switch (x->in.id) {
    case ID_SHARED_TEXT:
    case ID_TEXT:
    case ID_RICH_TEXT:
    case ID_NUMBER:
    case ID_SHORT_NUMBER:
    case ID_SHORT_NUMBERS:
    case ID_TRUTH_OR_ERROR:
    case ID_FORMULA:
        read_cell(x);
        break;
    case ID_FORMULA_TEXT:
        read_formula_text(x);
        break;
    default:
        if ((kind >= FIRST_CELL && kind < ID_FORMULA) ||
            kind == (ID_SHORT_NUMBER & ~VERSION_BITS)) {
            gather_fail(x->gather, SPREADSHEET_OTHER_FORMAT);
        }
        read_layout(x);
    }
}

/* Resolves the formulas whose saved result is 0. Some programs save 0 for every formula, so the
 * zeros are trusted only if some formula has another result. */
static void end_sheet(struct excel *x)
{
    struct place place = {};
    end_formula(x);
    for (size_t at = 0; at < x->zeros.len; at += sizeof place) {
        memcpy(&place, x->zeros.data + at, sizeof place);
        if (x->has_result) {
            put_number(x, place, 0);
        } else {
            gather_unsaved(x->gather, x->sheet, place.row, place.column);
        }
    }
    gather_lay_out(x->gather, x->sheet);
    for (size_t at = 0; at < x->comments.len; at += sizeof place) {
        memcpy(&place, x->comments.data + at, sizeof place);
        gather_comment(x->sheet, place.row, place.column);
    }
    buf_clear(&x->zeros);
    buf_clear(&x->comments);
    memset(x->is_row_hidden, 0, sizeof x->is_row_hidden);
    x->has_result = false;
}

/* Reads one sheet. An embedded chart has its own begin and end records, and the cells between them
 * are not the sheet's. */
static void read_sheet(struct excel *x, size_t index)
{
    x->sheet = &x->book->sheets[index];
    x->in.end = x->offsets[index];
    if (x->in.end == 0 || !records_next(&x->in) || x->in.id != ID_BEGIN) {
        gather_fail(x->gather, SPREADSHEET_DAMAGED);
    }
    for (int depth = 1; depth > 0 && records_next(&x->in);) {
        depth += (x->in.id == ID_BEGIN) - (x->in.id == ID_END);
        if (depth == 1) {
            read_sheet_record(x);
        }
    }
    end_sheet(x);
}

void excel97_read(struct gather *gather, const void *bytes, size_t len, struct workbook *book)
{
    struct excel *x = arena_alloc(gather->arena, sizeof *x);
    x->gather = gather;
    x->book = book;
    x->in = records_open(gather, bytes, len);
    read_book(x);
    for (size_t i = 0; i < book->n; i++) {
        if (!book->sheets[i].is_hidden) {
            read_sheet(x, i);
        }
    }
    buf_fini(&x->texts);
    buf_fini(&x->comments);
    buf_fini(&x->zeros);
}
