#include "hub/web/requests/sheet.h"

#include "core/domain/calendar.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/text.h"

static void add_row(struct arena *arena, struct paper_table *table, const char *const *texts,
                    enum paper_cell_kind kind)
{
    struct paper_row *row = arena_array(arena, 1, sizeof *row);
    row->cells = arena_array(arena, table->columns_len, sizeof *row->cells);
    for (size_t i = 0; i < table->columns_len; i++) {
        row->cells[i] = (struct paper_cell){.text = arena_strdup(arena, texts[i]), .kind = kind};
    }
    *(table->last != nullptr ? &table->last->next : &table->first) = row;
    table->last = row;
    table->rows_len++;
}

void request_sheet_add_row(struct counter_job *job, struct paper_table *table,
                           const char *const *texts)
{
    add_row(&job->paper_arena, table, texts, PAPER_TEXT);
}

const char *request_sheet_say_time(struct arena *arena, instant at)
{
    char date[DATE_TEXT_SIZE];
    int32_t second = second_of_instant(at);
    if (at == 0) {
        return "";
    }
    date_write(day_of_instant(at), date);
    return arena_printf(arena, "%s %02d:%02d", date, second / HOUR_S, second % HOUR_S / MINUTE_S);
}

struct paper_table *request_sheet_begin(struct counter_job *job,
                                        const struct request_reader *reader, const char *title,
                                        const char *line, const struct request_column *columns,
                                        size_t n)
{
    struct arena *arena = &job->paper_arena;
    char today[DATE_TEXT_SIZE];
    const char **heads = (const char **)arena_array(arena, n, sizeof *heads);
    struct paper_sheet *sheet = arena_array(arena, 1, sizeof *sheet);
    struct paper_block *block = arena_array(arena, 1, sizeof *block);
    title = arena_strdup(arena, title);
    *sheet = (struct paper_sheet){.title = title,
                                  .name = title,
                                  .line = arena_strdup(arena, line),
                                  .first = block,
                                  .last = block};
    *block = (struct paper_block){
        .kind = BLOCK_TABLE,
        .table = {.columns = arena_array(arena, n, sizeof(struct paper_column)),
                  .columns_len = n,
                  .head_rows = 1,
                  .head_columns = 1}};
    for (size_t i = 0; i < n; i++) {
        block->table.columns[i] = (struct paper_column){columns[i].em, true};
        heads[i] = text_get(reader->lang, columns[i].head);
    }
    add_row(arena, &block->table, heads, PAPER_LABEL);
    if (job->paper.last != nullptr) {
        job->paper.last->next = sheet;
        job->paper.last = sheet;
        return &block->table;
    }
    date_write(day_of_instant(reader->now), today);
    job->paper = (struct document){.lang = reader->lang,
                                   .title = arena_printf(arena, "%s %s %s", title, line, today),
                                   .author = arena_strdup(arena, reader->member->name),
                                   .made = text_fmt(arena, reader->lang, MSG_REQUESTS_EXPORTED,
                                                    reader->member->name,
                                                    request_sheet_say_time(arena, reader->now)),
                                   .made_at = reader->now,
                                   .first = sheet,
                                   .last = sheet};
    return &block->table;
}
