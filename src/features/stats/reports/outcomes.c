/* Builds the tables of how requests ended, how many work orders each source sent, and how each
 * outside party performed. They form a document of their own, and also the second sheet of a report
 * form that counts requests. */
#include "features/stats/indicators/outcomes.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/work_orders.h"
#include "core/i18n/say.h"
#include "features/stats/indicators/sources.h"
#include "features/stats/reports/making.h"

static struct amount count_ending(const struct making *making, const struct figure *figure)
{
    return count_amount(making->count, figure, making->order->months, WHOLE_STATION);
}

static void put_endings(struct making *making)
{
    static const struct paper_head heads[] = {{MSG_PAPER_FIGURE, {EM_NAME, true}},
                                              {MSG_PAPER_VALUE, {EM_NUMBER, false}},
                                              {MSG_PAPER_DEFINITION, {3 * EM_NAME, true}}};
    making_heading(making, say(making, MSG_OUTCOMES_ENDINGS), nullptr);
    struct paper_table *table = making_table(making, 0);
    making_heads(making, table, heads, sizeof heads / sizeof heads[0]);
    for (enum ending ending = 0; ending < ENDINGS; ending++) {
        const struct figure *figure = ending_figure(making->count, ending);
        struct paper_cell *cells = making_row(making, table);
        cells[0].text = making_copy(making, figure->name);
        cells[1] = making_amount(making, figure, count_ending(making, figure));
        cells[2].text = text_word(making->lang, "measure", measure_word(figure->measure));
    }
}

static struct paper_cell make_cell(struct making *making, const char *number, bool is_percent)
{
    making->has_unknown = making->has_unknown || number == nullptr;
    if (number == nullptr) {
        return (struct paper_cell){.text = "\u2014", .kind = PAPER_UNKNOWN};
    }
    return (struct paper_cell){.text = number, .kind = is_percent ? PAPER_PERCENT : PAPER_NUMBER};
}

static void fill_parties(struct making *making, struct paper_table *table, struct parties parties)
{
    /* The column widths let each English heading fit without breaking a word, and the table fit a
     * portrait page. */
    static const double ems[PARTY_COLUMNS] = {5, 5.4, 5.4, 5, 5, 6.2, 5, 5};
    struct paper_head heads[1 + PARTY_COLUMNS] = {{MSG_OUTCOMES_PARTY, {EM_NAME - 1.5, true}}};
    for (enum party_column column = 0; column < PARTY_COLUMNS; column++) {
        heads[1 + column] = (struct paper_head){party_column_name(column), {ems[column], false}};
    }
    making_heads(making, table, heads, 1 + PARTY_COLUMNS);
    table->head_columns = 1;
    for (size_t i = 0; i < parties.n; i++) {
        struct paper_cell *cells = making_row(making, table);
        cells[0].text = making_copy(making, parties.all[i].name);
        for (enum party_column column = 0; column < PARTY_COLUMNS; column++) {
            cells[1 + column] =
                make_cell(making, party_number(&parties.all[i], column, making->arena),
                          column == PARTY_ON_TIME);
        }
    }
}

static void put_sources(struct making *making, const struct sources *sources)
{
    struct paper_head heads[1 + SOURCE_COLUMNS] = {{MSG_WORK_ORDER_FROM, {EM_NAME, true}}};
    for (enum source_column column = 0; column < SOURCE_COLUMNS; column++) {
        heads[1 + column] = (struct paper_head){source_column_name(column), {EM_NUMBER + 1, false}};
    }
    making_heading(making, say(making, MSG_WORK_ORDER_BY_SOURCE), nullptr);
    struct paper_table *table = making_table(making, 0);
    making_heads(making, table, heads, 1 + SOURCE_COLUMNS);
    table->head_columns = 1;
    for (const struct source_figures *one = sources->all; one < sources->all + sources->n; one++) {
        struct paper_cell *cells = making_row(making, table);
        cells[0].text = work_order_say_source(making->lang, one->id);
        for (enum source_column column = 0; column < SOURCE_COLUMNS; column++) {
            cells[1 + column] =
                make_cell(making, source_number(one, column, making->arena), column == SOURCE_RATE);
        }
    }
    making_note(making, say(making, MSG_WORK_ORDER_FIGURES_NOTE));
}

static void fill_sheet(struct making *making, struct parties parties, const struct sources *sources)
{
    making->has_supplement = making->has_unknown = making->has_attention = false;
    put_endings(making);
    if (sources->n > 0) {
        put_sources(making, sources);
    }
    making_heading(making, say(making, MSG_OUTCOMES_PARTIES), nullptr);
    if (parties.n > 0) {
        fill_parties(making, making_table(making, 0), parties);
        making_note(making, say(making, MSG_OUTCOMES_NOTE_JOBS));
        making_note(making, say(making, MSG_OUTCOMES_NOTE_ON_TIME));
    } else {
        making_note(making, say(making, MSG_OUTCOMES_NONE));
    }
    making_legend(making);
}

enum status outcomes_make(struct making *making)
{
    struct parties parties = parties_count(making->count, making->order->months);
    making_sheet_of_months(making, say(making, MSG_OUTCOMES_TITLE));
    struct sources sources = sources_count(making->count, making->order->months);
    fill_sheet(making, parties, &sources);
    fill_parties(making, &making->document->list, parties);
    return OK;
}

void outcomes_append(struct making *making)
{
    const struct paper_sheet *form = making->document->last;
    struct parties parties = parties_count(making->count, making->order->months);
    struct sources sources = sources_count(making->count, making->order->months);
    if (parties.n == 0 && sources.n == 0 &&
        count_ending(making, ending_figure(making->count, ENDING_REFERRED)).n == 0) {
        return;
    }
    struct paper_sheet *sheet = making_sheet(making, say(making, MSG_OUTCOMES_TITLE));
    sheet->left = form->left;
    sheet->right = form->right;
    fill_sheet(making, parties, &sources);
}
