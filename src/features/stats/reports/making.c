#include "features/stats/reports/making.h"

#include <assert.h>

#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "features/stats/indicators/silence.h"

struct making making_begin(const struct paper_order *order, struct arena *arena,
                           struct document *document)
{
    char made[MINUTE_TEXT_SIZE];
    minute_write(order->now, made);
    *document = (struct document){.lang = order->lang,
                                  .made = text_fmt(arena, order->lang, MSG_PAPER_MADE, made),
                                  .made_at = order->now};
    return (struct making){.order = order,
                           .catalogue = store_catalogue(order->store),
                           .lang = order->lang,
                           .arena = arena,
                           .document = document};
}

const char *making_copy(struct making *making, struct text text)
{
    return arena_strdup(making->arena, text_in(text, making->lang));
}

const char *making_date(struct making *making, day_number day)
{
    char *text = arena_alloc(making->arena, DATE_TEXT_SIZE);
    date_write(day, text);
    return text;
}

const struct grid *making_grid(const struct making *making, const char *id)
{
    for (size_t i = 0; i < making->catalogue->grids_len; i++) {
        if (str_equal(making->catalogue->grids[i].id, id)) {
            return &making->catalogue->grids[i];
        }
    }
    return NULL;
}

const char *making_grid_name(struct making *making, const char *id)
{
    const struct grid *grid = making_grid(making, id);
    return grid != NULL ? making_copy(making, grid->name) : "";
}

void making_title(struct making *making, const char *what, const char *when)
{
    making->document->title =
        arena_printf(making->arena, "%s %s %s", making->document->author, what, when);
}

/* ---- sheets and blocks ---- */

struct paper_sheet *making_sheet(struct making *making, const char *title)
{
    struct document *document = making->document;
    struct paper_sheet *sheet = arena_alloc(making->arena, sizeof *sheet);
    sheet->title = sheet->name = title;
    *(document->last != NULL ? &document->last->next : &document->first) = sheet;
    document->last = sheet;
    return sheet;
}

struct paper_sheet *making_sheet_of_months(struct making *making, const char *title)
{
    const struct paper_order *order = making->order;
    const char *months = months_words(order->months, making->lang, making->arena);
    struct paper_sheet *sheet = making_sheet(making, title);
    making_title(making, title, months);
    sheet->left = MF(making, MSG_PAPER_STATION, making->document->author);
    sheet->right = order->months.last < day_of_instant(order->now)
                       ? MF(making, MSG_PAPER_PERIOD, months)
                       : MF(making, MSG_PAPER_PERIOD_OPEN, months,
                            text_date(making->arena, making->lang, order->now));
    return sheet;
}

static struct paper_block *add_block(struct making *making, enum paper_block_kind kind)
{
    struct paper_sheet *sheet = making->document->last;
    struct paper_block *block = arena_alloc(making->arena, sizeof *block);
    block->kind = kind;
    *(sheet->last != NULL ? &sheet->last->next : &sheet->first) = block;
    sheet->last = block;
    return block;
}

void making_words(struct making *making, enum paper_block_kind kind, const char *const *words,
                  size_t n)
{
    struct paper_block *block = add_block(making, kind);
    const char **kept = arena_array(making->arena, n, sizeof *kept);
    for (size_t i = 0; i < n; i++) {
        kept[i] = words[i];
    }
    block->words = kept;
    block->words_len = n;
}

void making_note(struct making *making, const char *text)
{
    making_words(making, BLOCK_NOTE, &text, 1);
}

void making_heading(struct making *making, const char *text, const char *remark)
{
    making_words(making, BLOCK_HEADING, (const char *const[]){text, remark}, 2);
}

void making_note_silence(struct making *making, const char *station)
{
    const struct paper_order *order = making->order;
    const char *words = silence_say(
        (struct silence_question){order->store, station, order->months, order->now, making->lang},
        making->arena);
    if (words != NULL) {
        making_note(making, words);
    }
}

void making_legend(struct making *making)
{
    if (making->order->station[0] != '\0') {
        making_note_silence(making, making->order->station);
    }
    if (making->has_attention) {
        making_note(making, MT(making, MSG_PAPER_NOTE_ATTENTION));
    }
    if (making->has_supplement) {
        making_note(making, MT(making, MSG_PAPER_NOTE_SUPPLEMENT));
    }
    if (making->has_unknown) {
        making_note(making, MT(making, MSG_PAPER_NOTE_UNKNOWN));
    }
}

/* ---- tables ---- */

struct paper_table *making_table(struct making *making, size_t columns)
{
    struct paper_table *table = &add_block(making, BLOCK_TABLE)->table;
    table->columns = arena_array(making->arena, columns, sizeof *table->columns);
    table->columns_len = columns;
    for (size_t i = 0; i < columns; i++) {
        table->columns[i].em = EM_NUMBER;
    }
    return table;
}

struct paper_cell *making_row(struct making *making, struct paper_table *table)
{
    struct paper_row *row = arena_alloc(making->arena, sizeof *row);
    row->cells = arena_array(making->arena, table->columns_len, sizeof *row->cells);
    *(table->last != NULL ? &table->last->next : &table->first) = row;
    table->last = row;
    table->rows_len++;
    return row->cells;
}

void making_heads(struct making *making, struct paper_table *table, const struct paper_head *heads,
                  size_t n)
{
    assert(table->rows_len == 0);
    table->columns = arena_array(making->arena, n, sizeof *table->columns);
    table->columns_len = n;
    table->head_rows = 1;
    struct paper_cell *cells = making_row(making, table);
    for (size_t i = 0; i < n; i++) {
        table->columns[i] = heads[i].column;
        cells[i] = making_label(MT(making, heads[i].name));
    }
}

struct paper_cell making_label(const char *text)
{
    return (struct paper_cell){.text = text, .kind = PAPER_LABEL};
}

struct paper_cell making_number(struct making *making, int64_t n)
{
    return (struct paper_cell){.text = MN(making, n), .kind = PAPER_NUMBER};
}

struct paper_cell making_amount(struct making *making, const struct figure *figure,
                                struct amount amount)
{
    bool has_attention = amount.attention != ATTENTION_NONE;
    making->has_supplement = making->has_supplement || amount.is_supplemented;
    making->has_unknown = making->has_unknown || !amount.is_known;
    making->has_attention = making->has_attention || has_attention;
    return (struct paper_cell){
        .text = amount_number(figure, amount, making->arena),
        .kind = !amount.is_known                       ? PAPER_UNKNOWN
                : figure_unit(figure) == UNIT_PERMILLE ? PAPER_PERCENT
                                                       : PAPER_NUMBER,
        .is_supplemented = amount.is_supplemented,
        .attention = amount.attention,
        .attention_word = has_attention ? attention_words(amount.attention, making->lang) : NULL};
}

void making_join(struct paper_cell *cells, size_t n)
{
    for (size_t i = 1; i < n; i++) {
        cells[i] = cells[0];
        cells[i].is_joined = true;
    }
}
