/* Exports the tables of a staff page (a ledger's page) as a spreadsheet. */
#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/domain/calendar.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/figures.h"
#include "core/pages/privacy.h"
#include "hub/web/forms/typed.h"
#include "hub/web/ledger/ledger_private.h"
#include "hub/web/outline/outline_drawing.h"

constexpr int UNAVAILABLE = 503;
constexpr int EM_LEAST = 4;
constexpr int EM_MOST = 30;
constexpr int NUMBER_DIGITS = 9;

/* Returns a cell's text. It is copied into the arena, because the file is written on another
 * thread. */
static const char *say_cell(struct arena *arena, const struct outline_part *part)
{
    const char *texts[] = {part->label, part->kind == OUTLINE_VALUE ? part->line : nullptr,
                           part->kind == OUTLINE_VALUE ? part->tag : nullptr};
    const char *all = "";
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        if (texts[i] != nullptr && texts[i][0] != '\0') {
            all = arena_printf(arena, "%s%s%s", all, all[0] != '\0' ? " " : "", texts[i]);
        }
    }
    return all;
}

static void add_row(struct arena *arena, struct paper_table *table)
{
    struct paper_row *row = arena_alloc(arena, sizeof *row);
    row->cells = arena_array(arena, table->columns_len, sizeof *row->cells);
    *(table->last != nullptr ? &table->last->next : &table->first) = row;
    table->last = row;
    table->rows_len++;
}

static void set_cell(struct arena *arena, struct paper_table *table, size_t column,
                     const struct outline_part *part)
{
    const char *text = say_cell(arena, part);
    size_t len = strlen(text), em = 1 + (len + utf8_count(text)) / 4 + (len == utf8_count(text));
    bool is_number = !table->columns[column].is_text && len > 0 && len <= NUMBER_DIGITS &&
                     ascii_count_digits(text) == len;
    struct paper_cell cell = {.text = text, .kind = PAPER_TEXT};
    if (part->kind == OUTLINE_COLUMN) {
        cell.kind = PAPER_LABEL;
    } else if (is_number) {
        cell.kind = PAPER_NUMBER;
    }
    table->last->cells[column] = cell;
    if ((double)em > table->columns[column].em) {
        table->columns[column].em = (double)(em < EM_MOST ? em : EM_MOST);
    }
}

static void fill_table(struct arena *arena, struct paper_table *table,
                       const struct outline_part *parts, size_t n)
{
    size_t columns = 0;
    while (columns < n && parts[columns].kind == OUTLINE_COLUMN) {
        columns++;
    }
    *table = (struct paper_table){.columns = arena_array(arena, columns, sizeof *table->columns),
                                  .columns_len = columns,
                                  .head_rows = 1,
                                  .head_columns = 1};
    add_row(arena, table);
    for (size_t i = 0; i < columns; i++) {
        table->columns[i] = (struct paper_column){EM_LEAST, !parts[i].is_number};
        set_cell(arena, table, i, &parts[i]);
    }
    for (size_t i = columns, own = 0, column = 0; i < n; i++) {
        if (parts[i].kind == OUTLINE_ROW) {
            own = (size_t)parts[i].column < columns ? (size_t)parts[i].column : 0;
            column = 0;
            add_row(arena, table);
            set_cell(arena, table, own, &parts[i]);
        } else if (parts[i].kind == OUTLINE_VALUE) {
            column += column == own;
            if (column < columns) {
                set_cell(arena, table, column++, &parts[i]);
            }
        }
    }
}

static struct paper_block *add_block(struct arena *arena, struct paper_sheet *sheet,
                                     enum paper_block_kind kind)
{
    struct paper_block *block = arena_alloc(arena, sizeof *block);
    block->kind = kind;
    *(sheet->last != nullptr ? &sheet->last->next : &sheet->first) = block;
    sheet->last = block;
    return block;
}

/* Describes the selected tab and filters for the file. The search words are left out. */
static const char *say_choices(struct arena *arena, const struct outline *page)
{
    const char *all = nullptr;
    for (size_t i = 0; i < page->n; i++) {
        const struct outline_part *part = &page->parts[i];
        const char *one =
            part->kind == OUTLINE_TAB && part->state == OUTLINE_CHOSEN ? part->label : nullptr;
        for (size_t k = 0; part->kind == OUTLINE_FILTER && k < part->field->options_len; k++) {
            const struct ledger_option *option = &part->field->options[k];
            one = str_equal(option->id, part->field->value) ? option->label : one;
        }
        if (one != nullptr) {
            all = all != nullptr ? arena_printf(arena, "%s · %s", all, one)
                                 : arena_strdup(arena, one);
        }
    }
    return all;
}

static void make_document(const struct turn *turn, const struct outline *page)
{
    struct arena *arena = &turn->job->paper_arena;
    instant now = turn->counter->env->wall(turn->counter->env->ctx);
    char today[DATE_TEXT_SIZE];
    struct paper_sheet *sheet = arena_alloc(arena, sizeof *sheet);
    sheet->title = sheet->name = arena_strdup(arena, page->title);
    sheet->line = say_choices(arena, page);
    for (size_t at = 0, len = 0; at < page->n; at += len) {
        const struct outline_part *part = &page->parts[at];
        len = parts_run(&(struct studio_view){.root = COUNTER_LEDGER}, part, page->n - at);
        if (part->kind == OUTLINE_COLUMN && at > 0 && part[-1].kind == OUTLINE_HEADING) {
            const char **words = arena_array(arena, 2, sizeof *words);
            struct paper_block *heading = add_block(arena, sheet, BLOCK_HEADING);
            words[0] = say_cell(arena, &part[-1]);
            heading->words = words;
            heading->words_len = 2;
        }
        if (part->kind == OUTLINE_COLUMN) {
            fill_table(arena, &add_block(arena, sheet, BLOCK_TABLE)->table, part, len);
        }
    }
    date_write(day_of_instant(now), today);
    const char *made = text_fmt(arena, turn->lang, MSG_PAPER_MADE,
                                arena_printf(arena, "%s %s", today, text_clock(arena, now)));
    turn->job->paper =
        (struct document){.lang = turn->lang,
                          .title = arena_printf(arena, "%s %s", page->title, today),
                          .author = arena_strdup(arena, turn->member.name),
                          .made = arena_printf(arena, "%s · %s · %s", made, turn->member.name,
                                               text_get(turn->lang, MSG_RESPONSE_DESTROY)),
                          .made_at = now,
                          .first = sheet,
                          .last = sheet};
    turn->job->format = FORMAT_XLSX;
}

/* ---- logging the export ---- */

static void record(struct counter_job *job, struct store *store)
{
    struct access access = {.kind = OP_READ};
    (void)str_copy(access.body, sizeof access.body, job->said.data);
    job->status = access_record(store, &access);
}

static void ask_again(struct counter_job *job, bool is_stored, struct arena *arena,
                      struct counter_answer *answer)
{
    if (is_stored && job->status == OK) {
        counter_redirect(answer, arena_strdup(arena, job->heard.data));
    } else {
        counter_answer_failure(arena, answer, UNAVAILABLE, job->lang, MSG_COUNTER_NOT_RECORDED);
    }
}

bool export_begin_recording(struct turn *turn, const struct access *access, const char *link)
{
    static const struct job_steps steps = {.change = record, .finish = ask_again};
    if (!access_is_new(turn->store, access)) {
        return false;
    }
    turn->job->steps = &steps;
    buf_puts(&turn->job->said, access->body);
    buf_puts(&turn->job->heard, link);
    return true;
}

enum counter_next ledger_export(struct turn *turn)
{
    const char *path = turn->request->path + strlen(COUNTER_LEDGER "/");
    struct ledger_address asked = ledger_address_read(turn, path);
    struct ledger_address address = ledger_address_closed(&asked);
    address.ticks = asked.ticks;
    struct ledger_page page = ledger_page_for(turn, &address, LEDGER_FOR_EXPORT);
    /* Refuse the export if the encrypted search text in the URL cannot be decrypted, as after a new
     * login. Without the search, the file would hold more than was asked for. */
    if (address.find[0] != '\0' && typed_decrypt(turn, address.find) == nullptr) {
        counter_refuse(turn, 400, MSG_COUNTER_OLD_PAGE);
        return COUNTER_ANSWERS;
    }
    if (page.export_label == nullptr || !str_equal(page.path, path)) {
        counter_refuse(turn, 403, MSG_PAPER_NONE);
        return COUNTER_ANSWERS;
    }
    /* The access log gets only enough of the encrypted search words to tell two searches apart. */
    struct access access = {};
    struct ledger_page recorded = page;
    recorded.has_opened = true;
    recorded.path = arena_printf(turn->arena, LEDGER_EXPORTED "%s%s%.8s", page.path,
                                 address.find[0] != '\0' ? "?words=" : "", address.find);
    privacy_describe_reading(&recorded, &turn->member, &access);
    const char *query = ledger_query(turn, &page, false);
    if (export_begin_recording(turn, &access,
                               ledger_address_link(turn->arena, &address, query, EXPORT_QUERY))) {
        return COUNTER_CHANGES;
    }
    make_document(turn, &page.outline);
    return COUNTER_WRITES;
}
