/* Converts a web page into one sheet. Its tables follow each other, including nested ones. Text
 * outside the cells gets a row of its own, because a title can say who is listed below it. */
#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <libxml/HTMLparser.h>

#include "base/str.h"
#include "base/utf8.h"
#include "hub/xls/readers.h"

constexpr int TABLES_MAX = 16;
constexpr int DEPTH_MAX = 256;
constexpr int SPAN_MAX = 65534;
constexpr int STYLE_SIZE = 1024;

/* The formatting that an element passes on to the elements within it. */
struct look {
    bool is_struck, is_hidden, is_unread;
    /* The cell's colspan only lets its text run into empty cells. This flag is not passed on. */
    bool overflows;
    uint8_t colour;
};

struct table {
    size_t row, column;
    bool is_in_row, is_row_hidden;
    struct tall_cell {
        struct cell cell;
        size_t width, rows_left; /* rows_left includes the current row */
        bool overflows;
    } tall[SPREADSHEET_COLUMNS_MAX];
};

struct page {
    struct gather *gather;
    struct sheet *sheet;
    struct look looks[DEPTH_MAX];
    struct table tables[TABLES_MAX];
    size_t depth, table, next_row;
    bool has_cells, is_in_cell;
    struct tall_cell own; /* the cell being read */
    const char *number;   /* the cell's x:num attribute, or NULL */
    struct buf text;
    unsigned runs;
    uint8_t colour;
};

static bool is_among(const char *name, const char *const *names)
{
    while (*names != nullptr && !str_equal(*names, name)) {
        names++;
    }
    return *names != nullptr;
}
#define IS_AMONG(name, ...) is_among((name), (const char *const[]){__VA_ARGS__, nullptr})

static const char *find_attribute(const xmlChar **attributes, const char *name)
{
    for (; attributes != nullptr && attributes[0] != nullptr; attributes += 2) {
        if (str_equal((const char *)attributes[0], name)) {
            return attributes[1] != nullptr ? (const char *)attributes[1] : "";
        }
    }
    return nullptr;
}

static const char *attribute(const xmlChar **attributes, const char *name)
{
    const char *value = find_attribute(attributes, name);
    return value != nullptr ? value : "";
}

static size_t span_of(const xmlChar **attributes, const char *name)
{
    long n = strtol(attribute(attributes, name), nullptr, 10);
    if (n < 1) {
        return 1;
    }
    if (n > SPAN_MAX) {
        return SPAN_MAX;
    }
    return (size_t)n;
}

static void add_colour(struct look *look, const char *value)
{
    for (; value != nullptr && *value != '\0' && *value != ';'; value++) {
        look->colour = (uint8_t)(1 + (look->colour * 31 + (unsigned char)*value) % UINT8_MAX);
    }
}

static struct look look_within(struct look look, const char *name, const xmlChar **attributes)
{
    char style[STYLE_SIZE] = ";";
    size_t len = 1;
    for (const char *at = attribute(attributes, "style"); *at && len + 1 < sizeof style; at++) {
        if (!isspace((unsigned char)*at)) {
            style[len++] = (char)tolower((unsigned char)*at);
        }
    }
    look.is_struck |=
        IS_AMONG(name, "s", "strike", "del") || strstr(style, "line-through") != nullptr;
    look.is_hidden |= strstr(style, "display:none") != nullptr;
    look.overflows = strstr(style, "mso-ignore:colspan") != nullptr;
    look.is_unread |= IS_AMONG(name, "title", "xml", "rt");
    add_colour(&look, attribute(attributes, "bgcolor"));
    add_colour(&look, attribute(attributes, "color"));
    add_colour(&look, strstr(style, "background"));
    add_colour(&look, strstr(style, ";color:") != nullptr ? strstr(style, ";color:") + 1 : nullptr);
    return look;
}

static struct look *look_now(struct page *page)
{
    return &page->looks[page->depth];
}

/* ---- rows and cells ---- */

static void put_wide(struct page *page, size_t column, struct tall_cell wide)
{
    size_t row = page->tables[page->table].row;
    gather_cell(page->gather, row, column, wide.cell);
    if (wide.width > 1 && !wide.overflows) {
        gather_merge(page->gather, (struct span){row, column, row, column + wide.width - 1});
    }
}

/* Applies a cell's x:num attribute, in which Excel writes the unrounded value of a numeric cell, or
 * "" if the cell's text already has it. The value replaces a text that rounds or hides it, but not
 * a date, a time or a percentage, which only the text makes clear. */
static void apply_number(struct cell *cell, const char *number, struct arena *arena)
{
    char digits[SPREADSHEET_TEXT_MAX] = "", *end = nullptr;
    const char *full = number[0] != '\0' ? number : cell->text;
    double value = strtod(full, &end);
    if (end == full || *end != '\0' || !isfinite(value) || strpbrk(cell->text, ":%") != nullptr) {
        return;
    }
    const char *at = cell->text + strcspn(cell->text, "0123456789");
    for (size_t len = 0; *at != '\0' && len + 1 < sizeof digits; at++) {
        if (*at != ',') {
            digits[len++] = *at;
        }
    }
    if (strtod(cell->text, &end) == value && *end == '\0') {
        cell->is_number = true;
    } else if (cell->text[0] == '#' || strstr(digits, "E+") != nullptr ||
               (digits[0] != '\0' && fabs(strtod(digits, nullptr) - fabs(value)) <= 0.5)) {
        cell->text = arena_printf(arena, "%.15G", value);
        cell->is_number = true;
    }
}

static void end_text(struct page *page)
{
    struct table *table = &page->tables[page->table];
    struct cell cell = {.text =
                            gather_unguard(page->gather, gather_text(page->gather, &page->text)),
                        .colour = page->colour};
    gather_strike(page->sheet, &cell, page->runs, false);
    if (page->is_in_cell) {
        struct tall_cell own = page->own;
        own.cell = cell;
        if (page->number != nullptr) {
            apply_number(&own.cell, page->number, page->gather->arena);
        }
        if (table->column < SPREADSHEET_COLUMNS_MAX) {
            table->tall[table->column] = own;
        }
        gather_hide(page->sheet, &own.cell, &table->is_row_hidden);
        put_wide(page, table->column, own);
        table->column += own.width;
    } else if (cell.text[0] != '\0') {
        gather_cell(page->gather, page->next_row++, 0, cell);
    }
    buf_clear(&page->text);
    page->runs = 0;
    page->is_in_cell = false;
}

static void begin_row(struct page *page)
{
    struct table *table = &page->tables[page->table];
    table->row = page->next_row++;
    table->column = 0;
    table->is_in_row = true;
    table->is_row_hidden = look_now(page)->is_hidden;
    for (size_t i = 0; i < SPREADSHEET_COLUMNS_MAX; i++) {
        if (table->tall[i].rows_left > 0 && --table->tall[i].rows_left > 0) {
            table->tall[i].cell.is_merged = true;
            put_wide(page, i, table->tall[i]);
        }
    }
}

static void begin_cell(struct page *page, const xmlChar **attributes)
{
    struct table *table = &page->tables[page->table];
    if (!table->is_in_row) {
        begin_row(page);
    }
    while (table->column < SPREADSHEET_COLUMNS_MAX && table->tall[table->column].rows_left > 0) {
        table->column += table->tall[table->column].width;
    }
    page->has_cells = page->is_in_cell = true;
    page->own.width = span_of(attributes, "colspan");
    page->own.rows_left = span_of(attributes, "rowspan");
    page->own.overflows = look_now(page)->overflows;
    const char *number = find_attribute(attributes, "x:num");
    page->number = number != nullptr ? arena_strdup(page->gather->arena, number) : nullptr;
}

/* ---- the parser's events ---- */

static struct page *page_of(void *parser)
{
    return ((htmlParserCtxt *)parser)->_private;
}

static void break_text(struct page *page, const char *name)
{
    bool is_line = IS_AMONG(name, "br", "p", "div", "li", "caption", "h1", "h2", "h3", "h4");
    if (is_line && page->is_in_cell) {
        buf_putc(&page->text, '\n');
    } else if (is_line || IS_AMONG(name, "td", "th", "tr", "table")) {
        end_text(page);
    }
}

static void on_begin(void *parser, const xmlChar *element, const xmlChar **attributes)
{
    struct page *page = page_of(parser);
    const char *name = (const char *)element;
    if (page->depth + 1 == DEPTH_MAX || page->table + 1 == TABLES_MAX) {
        gather_fail(page->gather, SPREADSHEET_DAMAGED);
        return;
    }
    break_text(page, name);
    page->looks[page->depth + 1] = look_within(*look_now(page), name, attributes);
    page->depth++;
    if (IS_AMONG(name, "td", "th")) {
        begin_cell(page, attributes);
    } else if (str_equal(name, "tr")) {
        begin_row(page);
    } else if (str_equal(name, "table")) {
        page->tables[++page->table] = (struct table){};
    } else if (IS_AMONG(name, "img", "input")) {
        page->sheet->has_drawing |= !str_equal(attribute(attributes, "type"), "hidden");
    }
}

static void on_end(void *parser, const xmlChar *element)
{
    struct page *page = page_of(parser);
    const char *name = (const char *)element;
    break_text(page, name);
    page->depth -= page->depth > 0;
    page->tables[page->table].is_in_row &= !str_equal(name, "tr");
    page->table -= page->table > 0 && str_equal(name, "table");
}

static void on_text(void *parser, const xmlChar *text, int len)
{
    struct page *page = page_of(parser);
    const struct look *look = look_now(page);
    if (look->is_unread) {
        return;
    }
    buf_append(&page->text, text, (size_t)len);
    for (int i = 0; i < len; i++) {
        if (text[i] == 0xC2 && i + 1 < len && text[i + 1] == 0xA0) { /* &nbsp; */
            i++;
        } else if (text[i] > ' ') {
            page->runs |= look->is_struck ? RUN_STRUCK : RUN_PLAIN;
            page->colour = look->colour;
        }
    }
}

/* Notes if a stylesheet or script mentions line-through. Stylesheets are not evaluated, so the user
 * is warned that a name may be struck through. */
static void on_style_or_script(void *parser, const xmlChar *text, int len)
{
    struct page *page = page_of(parser);
    if (strstr(arena_strndup(page->gather->arena, (const char *)text, (size_t)len),
               "line-through") != nullptr) {
        page->sheet->struck_by_rule = "";
    }
}

/* Returns whether the page ends inside a table. This is checked on the raw text, because the parser
 * closes all open elements and would hide an interrupted download. */
static bool is_cut_off(const char *text)
{
    bool is_open = false;
    for (const char *at = text; *at != '\0'; at++) {
        if (*at == '<') {
            is_open = (is_open || strncasecmp(at + 1, "td", strlen("td")) == 0) &&
                      strncasecmp(at + 1, "/table", strlen("/table")) != 0 &&
                      strncasecmp(at + 1, "/html", strlen("/html")) != 0;
        }
    }
    return is_open;
}

/* Moves past an entity such as &#55360; or &#xD840; and returns its number, or returns 0. */
static unsigned long take_entity(const char **at)
{
    char *end = nullptr;
    if (!str_starts(*at, "&#")) {
        return 0;
    }
    bool is_hex = (*at)[2] == 'x' || (*at)[2] == 'X';
    unsigned long number = strtoul(*at + strlen("&#") + is_hex, &end, is_hex ? 16 : 10);
    *at = end + (*end == ';');
    return number;
}

/* Java programs write a rare character as the two entities of its UTF-16 surrogates, which libxml2
 * would drop. Moves past such a pair and returns its character, or returns 0. Half a pair gives a
 * question mark, so that the loss is noticed. */
static uint32_t take_surrogates(const char **at)
{
    constexpr int HIGH = 0xD800;
    constexpr int LOW = 0xDC00;
    constexpr int SPAN = 0x400;
    constexpr int FIRST = 0x10000;
    const char *end = *at;
    unsigned long high = take_entity(&end) - HIGH;
    if (high >= SPAN + SPAN) {
        return 0;
    }
    *at = end;
    unsigned long low = take_entity(&end) - LOW;
    if (high >= SPAN || low >= SPAN) {
        return '?';
    }
    *at = end;
    return (uint32_t)(FIRST + high * SPAN + low);
}

/* Returns the text with two constructs fixed that libxml2 would keep as literal text: &nbsp without
 * a semicolon, and <![if …]> and <![endif]>, which browsers skip. */
static const char *mend(const char *text, size_t len, struct arena *arena)
{
    char *mended = arena_alloc(arena, len + 1), *to = mended;
    for (const char *at = text; *at != '\0';) {
        bool is_condition = *at == '<' && (str_starts(at, "<![if") || str_starts(at, "<![endif"));
        const char *end = is_condition ? at + 1 + strcspn(at + 1, "<]") : nullptr;
        uint32_t rare = *at == '&' ? take_surrogates(&at) : 0;
        if (rare != 0) {
            to += utf8_put(rare, to);
        } else if (end != nullptr && str_starts(end, "]>")) {
            at = end + strlen("]>");
        } else if (*at == '&' && str_starts(at, "&nbsp")) {
            at += strlen("&nbsp");
            at += *at == ';';
            to = stpcpy(to, "\xC2\xA0");
        } else {
            *to++ = *at++;
        }
    }
    return mended;
}

void web_page_read(struct gather *gather, const char *text, size_t len, struct workbook *book)
{
    struct page *page = arena_alloc(gather->arena, sizeof *page);
    htmlParserCtxt *parser = is_cut_off(text) ? nullptr : htmlNewParserCtxt();
    if (parser == nullptr) {
        gather_fail(gather, SPREADSHEET_DAMAGED);
        return;
    }
    page->gather = gather;
    page->sheet = &book->sheets[book->n++];
    page->sheet->name = "";
    parser->_private = page;
    *parser->sax = (htmlSAXHandler){.startElement = on_begin,
                                    .endElement = on_end,
                                    .characters = on_text,
                                    .ignorableWhitespace = on_text,
                                    .cdataBlock = on_style_or_script};
    text = mend(text, len, gather->arena);
    xmlFreeDoc(htmlCtxtReadMemory(parser, text, (int)strlen(text), nullptr, "UTF-8",
                                  HTML_PARSE_RECOVER | HTML_PARSE_NONET | HTML_PARSE_IGNORE_ENC |
                                      HTML_PARSE_NOERROR | HTML_PARSE_NOWARNING | XML_PARSE_HUGE));
    if (parser->disableSAX != 0) { /* The parser gave up before the end. */
        gather_fail(gather, SPREADSHEET_DAMAGED);
    }
    htmlFreeParserCtxt(parser);
    end_text(page);
    if (!page->has_cells) {
        gather_fail(gather, SPREADSHEET_OTHER_FORMAT);
    }
    gather_lay_out(gather, page->sheet);
    buf_fini(&page->text);
}
