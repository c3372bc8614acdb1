/* The ledger of papers. It keeps nothing. Its paths, where MONTHS is a word of
 * features/stats/indicators/months.h:
 *
 *   reports/MONTHS                      what there is
 *   reports/MONTHS/form/ID[/PART]       a form with its figures; a large one has parts
 *   reports/MONTHS/overview/ID
 *   reports/MONTHS/events, …/coming     what was noted; where the sign-in sheets are
 *   reports/MONTHS/event/EVENT
 *   reports/MONTHS/outcomes             how requests ended, and the outside parties
 *   reports/MONTHS/rows[/FIGURE] */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/timetable.h"
#include "core/store/mechanism.h"
#include "features/stats/indicators/content.h"
#include "features/stats/indicators/count.h"
#include "features/stats/indicators/outcomes.h"
#include "features/stats/indicators/pages.h"
#include "features/stats/reports/order.h"
#include "features/teams/recap.h"

enum { CELLS_MOST = 200 /* of one part of a form */ };
enum { HANDING_IN_DAYS = 10 /* at a month's start, when papers are of the one before */ };

static void lead(struct ledger_call *call, const struct paper_order *order, const char *tail,
                 struct outline_part row)
{
    char *id = LP(call, "paper.%s", tail);
    char *slash = strchr(id, '/');
    if (slash != NULL) {
        *slash = '.';
    }
    row.kind = OUTLINE_ROW;
    row.id = row.id != NULL ? row.id : id;
    row.go = LP(call, REPORTS_WORD "/%s/%s", months_word(order->months, call->arena), tail);
    ledger_add(call, row);
}

static const char *months_of(struct ledger_call *call, const struct paper_order *order)
{
    const char *words = months_words(order->months, call->lang, call->arena);
    return order->months.last >= day_of_instant(call->now) ? LF(call, MSG_FIGURES_SO_FAR, words)
                                                           : words;
}

static struct months months_asked(const struct ledger_call *call)
{
    if (call->args[0][0] != '\0') {
        return figures_months(call, call->args[0]);
    }
    /* A new station has no month before its first. */
    day_number day = day_of_instant(call->now) - HANDING_IN_DAYS;
    day_number first = count_first_day(
        count_begin(call->store, call->keys, call->station, call->now, call->arena));
    return months_around(day > first ? day : first, A_MONTH);
}

static void offer_months(struct ledger_call *call, const struct paper_order *order)
{
    const char *kind = call->args[1], *id = call->args[2];
    figures_offer_months(call, order->months, REPORTS_WORD,
                         LP(call, "%s%s%s%s", kind[0] ? "/" : "", kind, id[0] ? "/" : "", id));
}

static void offer_files(struct ledger_call *call)
{
    ledger_add(call, (struct outline_part){.id = REPORTS_AT_PC,
                                           .label = LT(call, MSG_PAPER_AT_PC),
                                           .line = LT(call, MSG_PAPER_AT_PC_LINE)});
}

/* ---- lists ---- */

/* An overview of residents has little but dashes until a register is loaded. */
static bool lacks_register(const struct ledger_call *call, const struct overview *overview)
{
    for (size_t t = 0; t < overview->tables_len; t++) {
        for (size_t i = 0; i < overview->tables[t].figures.len; i++) {
            const struct figure *figure = catalogue_find_figure(call->catalogue, call->station,
                                                                overview->tables[t].figures.ids[i]);
            if (figure != NULL && figure->measure == MEASURE_RESIDENTS) {
                return !count_has_register(call->store, call->station);
            }
        }
    }
    return false;
}

static bool show_all(struct ledger_call *call, const struct paper_order *order)
{
    const struct catalogue *catalogue = call->catalogue;
    ledger_title(call, LT(call, MSG_PAPER_TITLE), months_of(call, order));
    call->page.up = "";
    offer_months(call, order);
    for (size_t i = 0, n = 0; i < catalogue_len(catalogue, CONTENT_REPORT); i++) {
        const struct report *report = &catalogue_reports(catalogue)[i];
        if (catalogue_is_for(report->station, call->station)) {
            if (n++ == 0) {
                ledger_heading(call, LT(call, MSG_PAPER_FORMS));
            }
            lead(call, order, LP(call, "form/%s", report->id),
                 (struct outline_part){.icon = "doc",
                                       .label = text_in(report->name, call->lang),
                                       .line = text_in(report->line, call->lang)});
        }
    }
    ledger_heading(call, LT(call, MSG_PAPER_MORE));
    lead(call, order, "events",
         (struct outline_part){.icon = "stage",
                               .label = LT(call, MSG_PAPER_EVENTS),
                               .line = LT(call, MSG_PAPER_EVENTS_LINE)});
    lead(call, order, "coming",
         (struct outline_part){.icon = "calendar",
                               .label = LT(call, MSG_PAPER_COMING),
                               .line = LT(call, MSG_SESSIONS_SHEETS_LINE)});
    lead(call, order, OUTCOMES_WORD,
         (struct outline_part){.icon = "check",
                               .label = LT(call, MSG_OUTCOMES_TITLE),
                               .line = LT(call, MSG_OUTCOMES_LINE)});
    lead(call, order, "rows",
         (struct outline_part){.icon = "list",
                               .label = LT(call, MSG_PAPER_ROWS),
                               .line = LT(call, MSG_PAPER_ROWS_LINE)});
    for (size_t i = 0, n = 0; i < catalogue_len(catalogue, CONTENT_OVERVIEW); i++) {
        const struct overview *overview = &catalogue_overviews(catalogue)[i];
        if (catalogue_is_for(overview->station, call->station) && !lacks_register(call, overview)) {
            if (n++ == 0) {
                ledger_heading(call, LT(call, MSG_PAPER_OVERVIEWS));
            }
            lead(call, order, LP(call, "overview/%s", overview->id),
                 (struct outline_part){.icon = overview->icon,
                                       .label = text_in(overview->name, call->lang),
                                       .line = text_in(overview->line, call->lang)});
        }
    }
    return true;
}

static bool show_events(struct ledger_call *call, const struct paper_order *order)
{
    int64_t failures = store_failures(call->store);
    struct event_list list = events_noted(order, call->arena);
    offer_months(call, order);
    if (store_failures(call->store) != failures) {
        ledger_note(call, OUTLINE_WRONG, LT(call, MSG_PAPER_UNREAD), NULL);
        return true;
    }
    ledger_title(call, LT(call, MSG_PAPER_EVENTS),
                 LF(call, MSG_PAPER_EVENTS_COUNT, months_of(call, order),
                    LN(call, (int64_t)(list.n + list.untold))));
    if (list.n > 0) {
        offer_files(call);
    } else if (list.untold == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_PAPER_EVENTS_NONE),
                    LT(call, MSG_PAPER_EVENTS_NONE_DO));
    }
    if (list.unrecorded > 0) {
        ledger_note(call, OUTLINE_INFO,
                    LF(call, MSG_UNRECORDED_PAPER, LN(call, (int64_t)list.unrecorded)), NULL);
    }
    if (list.untold > 0) {
        ledger_note(call, OUTLINE_INFO,
                    LF(call, MSG_PAPER_EVENTS_UNTOLD, LN(call, (int64_t)list.untold)), NULL);
    }
    for (size_t i = list.n; i-- > 0;) {
        lead(call, order, LP(call, "event/%s", list.all[i].id),
             (struct outline_part){.id = LP(call, "paper.event.%zu", list.n - i),
                                   .label = list.all[i].name,
                                   .line = text_day(call->arena, call->lang, list.all[i].at)});
    }
    return true;
}

/* The list of sessions has the sign-in sheets, and a browser is sent there. */
static bool show_coming(struct ledger_call *call)
{
    ledger_title(call, LT(call, MSG_PAPER_COMING), NULL);
    ledger_note(call, OUTLINE_INFO, LT(call, MSG_SESSIONS_SHEETS_LINE), NULL);
    return true;
}

static bool show_figures(struct ledger_call *call, const struct paper_order *order)
{
    ledger_title(call, LT(call, MSG_PAPER_ROWS), months_of(call, order));
    offer_months(call, order);
    ledger_note(call, OUTLINE_INFO, LT(call, MSG_PAPER_ROWS_LINE),
                order->months.last < day_of_instant(call->now) ? LT(call, MSG_PAPER_ROWS_OVER)
                                                               : NULL);
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_FIGURE); i++) {
        const struct figure *figure = &catalogue_figures(call->catalogue)[i];
        if (catalogue_is_for(figure->station, call->station) && paper_has_rows(order, figure)) {
            lead(call, order, LP(call, "rows/%s", figure->id),
                 (struct outline_part){.label = text_in(figure->name, call->lang)});
        }
    }
    return true;
}

/* ---- one paper ---- */

/* Its heads of rows are one cell here. A heading has only that. `number` 0: the head. */
static void put_cells(struct ledger_call *call, const struct paper_table *table,
                      const struct paper_row *row, size_t number)
{
    bool is_head = number == 0;
    size_t heads = table->head_columns;
    const struct paper_cell *name = &row->cells[heads > 1 ? heads - 2 : 0];
    const char *code = heads > 2 && !name->is_joined && !is_head ? row->cells[0].text : "";
    bool has_unit = heads > 1 && !is_head && !row->cells[heads - 1].is_joined;
    const char *unit = has_unit && row->cells[heads - 1].text ? row->cells[heads - 1].text : "";
    const char *line = code[0] == '\0' ? unit
                                       : LP(call, "%s%s%s %s", unit, unit[0] != '\0' ? " · " : "",
                                            LT(call, MSG_PAPER_CODE), code);
    ledger_add(call, (struct outline_part){.kind = OUTLINE_CELL,
                                           .label = name->text,
                                           .line = line[0] != '\0' ? line : NULL});
    for (size_t i = heads; i < table->columns_len && i - heads + 1 < OUTLINE_COLUMNS_MAX; i++) {
        const struct paper_cell *cell = &row->cells[i];
        char *text = arena_strdup(call->arena, cell->text && !cell->is_joined ? cell->text : "");
        char *below = strchr(text, '\n');
        if (below != NULL) {
            *below++ = '\0';
        }
        const char *go = cell->opens != NULL
                             ? LP(call, "%s/%s/form/%s", cell->opens, call->page.up, call->args[2])
                             : NULL;
        go = go != NULL && strlen(go) >= LEDGER_PATH_SIZE ? cell->opens : go;
        ledger_add(call,
                   (struct outline_part){
                       .kind = OUTLINE_CELL,
                       .column = (int)(i - heads + 1),
                       .id = go != NULL ? LP(call, "cell.%zu.%zu", number, i - heads + 1) : NULL,
                       .go = go,
                       .label = text,
                       .line = cell->is_supplemented ? LT(call, MSG_FIGURES_SUPPLEMENTED) : below});
    }
}

static void put_form(struct ledger_call *call, const struct paper_order *order,
                     const struct paper_table *table)
{
    size_t wide = table->columns_len - table->head_columns + 1;
    size_t each = CELLS_MOST / (wide < OUTLINE_COLUMNS_MAX ? wide : OUTLINE_COLUMNS_MAX) - 1;
    size_t parts = (table->rows_len - table->head_rows + each - 1) / each, n = 0;
    int64_t part = 1;
    (void)str_to_int(call->args[3], 1, (int64_t)parts, &part);
    for (size_t i = 1; parts > 1 && i <= parts; i++) {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_CHOICE,
                             .id = LP(call, "paper.part.%zu", i),
                             .label = LF(call, MSG_PAPER_PART, LN(call, (int64_t)i)),
                             .state = i == (size_t)part ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                             .go = LP(call, "%s/form/%s/%zu", call->page.up, order->id, i)});
    }
    for (const struct paper_row *row = table->first; row != NULL; row = row->next, n++) {
        if (n + 1 == table->head_rows ||
            (n >= table->head_rows && (n - table->head_rows) / each + 1 == (size_t)part)) {
            put_cells(call, table, row, n + 1 - table->head_rows);
        }
    }
    if (wide > OUTLINE_COLUMNS_MAX) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_PAPER_TOO_WIDE), NULL);
    }
}

/* Of the notes on paper that about totals: the others explain signs which stand here as words. */
static void put_notes(struct ledger_call *call, const struct paper_sheet *sheet)
{
    const char *note = LT(call, MSG_PAPER_NOTE_TOTAL);
    for (const struct paper_block *block = sheet->first; block != NULL; block = block->next) {
        if (block->kind == BLOCK_NOTE && str_equal(block->words[0], note)) {
            ledger_note(call, OUTLINE_INFO, note, NULL);
        }
    }
}

static void put_facts(struct ledger_call *call, const struct paper_table *table)
{
    for (const struct paper_row *row = table->first; row != NULL; row = row->next) {
        for (size_t i = 0; i + 1 < table->columns_len && !row->cells[i].is_joined; i += 2) {
            ledger_fact(call, row->cells[i].text, row->cells[i + 1].text);
        }
    }
}

static bool show_overview(struct ledger_call *call, const struct paper_order *order)
{
    const struct overview *overview =
        catalogue_find_overview(call->catalogue, call->station, order->id);
    if (overview == NULL) {
        return false;
    }
    ledger_title(call, text_in(overview->name, call->lang), months_of(call, order));
    offer_months(call, order);
    offer_files(call);
    for (size_t i = 0; i < overview->tables_len; i++) {
        const struct figure_table *table = &overview->tables[i];
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = LP(call, "paper.table.%zu", i + 1),
                                               .label = text_in(table->name, call->lang),
                                               .line = LT(call, MSG_PAPER_LOOK),
                                               .go = LP(call, "figures/%s/in/%s/%s",
                                                        months_word(order->months, call->arena),
                                                        overview->id, table->id)});
    }
    return true;
}

static bool show_outcomes(struct ledger_call *call, const struct paper_order *order)
{
    ledger_title(call, LT(call, MSG_OUTCOMES_TITLE), months_of(call, order));
    offer_months(call, order);
    offer_files(call);
    figures_note_silence(call, order->months);
    figures_put_outcomes(call, order->months);
    return true;
}

static bool show_paper(struct ledger_call *call, struct paper_order *order)
{
    struct document document;
    order->format = order->kind == PAPER_ROWS ? FORMAT_CSV : FORMAT_PDF;
    enum status status = paper_make(order, call->arena, &document);
    if (status == ERR_NOT_FOUND) {
        return false;
    }
    if (order->kind != PAPER_EVENT) {
        offer_months(call, order);
    }
    if (status != OK) {
        ledger_note(call, OUTLINE_WRONG, paper_why_not(order, status, call->arena), NULL);
        return true;
    }
    const struct paper_sheet *sheet = document.first;
    size_t rows = sheet->first->table.rows_len - 1;
    ledger_title(call, sheet->title, order->kind == PAPER_EVENT ? NULL : months_of(call, order));
    if (order->kind == PAPER_ROWS) {
        call->page.up = LP(call, "%s/rows", call->page.up);
        ledger_note(call, OUTLINE_INFO,
                    rows > 0 ? LF(call, MSG_PAPER_ROWS_COUNT, LN(call, (int64_t)rows))
                             : LT(call, MSG_PAPER_ROWS_NONE),
                    sheet->line);
    }
    if (order->kind != PAPER_ROWS || rows > 0) {
        offer_files(call);
    }
    if (order->kind == PAPER_FORM) {
        figures_note_silence(call, order->months);
        put_form(call, order, &sheet->first->table);
        put_notes(call, sheet);
    } else if (order->kind == PAPER_EVENT) {
        struct recap recap;
        bool is_noted =
            recap_find(call->store, order->id, call->arena, &recap) && recap.minutes > 0;
        call->page.up = LP(call, "%s/%s", call->page.up, is_noted ? "events" : "coming");
        put_facts(call, &sheet->first->table);
    }
    return true;
}

static bool show(struct ledger_call *call)
{
    const char *page = call->args[1], *id = call->args[2];
    if (!figures_may(call)) {
        return false;
    }
    ledger_title(call, LT(call, MSG_PAPER_TITLE), NULL);
    if (!figures_are_here(call)) {
        call->page.up = "";
        return true;
    }
    struct paper_order order = {.store = call->store,
                                .keys = call->keys,
                                .station = call->station,
                                .now = call->now,
                                .lang = call->lang,
                                .months = months_asked(call)};
    call->page.up = LP(call, REPORTS_WORD "/%s", months_word(order.months, call->arena));
    if (id[0] == '\0') {
        return page[0] == '\0'                  ? show_all(call, &order)
               : str_equal(page, "events")      ? show_events(call, &order)
               : str_equal(page, OUTCOMES_WORD) ? show_outcomes(call, &order)
               : str_equal(page, "coming")      ? show_coming(call)
                                           : str_equal(page, "rows") && show_figures(call, &order);
    }
    return paper_order_parse(LP(call, "%s/%s", page, id), &order) &&
           (order.kind == PAPER_OVERVIEW ? show_overview(call, &order) : show_paper(call, &order));
}

static void offer(struct ledger_call *call)
{
    if (figures_may(call)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = REPORTS_WORD,
                                               .icon = "print",
                                               .label = LT(call, MSG_PAPER_TITLE),
                                               .line = LT(call, MSG_PAPER_LINE),
                                               .go = REPORTS_WORD});
    }
}

static const struct ledger ledger = {REPORTS_WORD, offer, NULL, show};

const struct mechanism mechanism_reports = {.ledger = &ledger};
