/* 明细: the rows behind a figure, with names beside their ids. A file is passed on, so a row has no
 * place finer than a grid, and one that is confidential only its day and amount. */
#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/timetable.h"
#include "core/store/records/retired.h"
#include "features/stats/indicators/outcomes.h"
#include "features/stats/indicators/past_requests.h"
#include "features/stats/reports/making.h"
#include "features/teams/content.h"

/* What the rows of a measure are of. */
enum rows_of { OF_PEOPLE, OF_REQUESTS, OF_BOOKINGS, OF_EVENTS, OF_THINGS };

static enum rows_of rows_of(enum measure measure)
{
    static const enum rows_of all[MEASURE_COUNT + 1] = {
        [MEASURE_OPEN] = OF_REQUESTS,          [MEASURE_OVERDUE] = OF_REQUESTS,
        [MEASURE_UNANSWERED] = OF_REQUESTS,    [MEASURE_FILED] = OF_REQUESTS,
        [MEASURE_SETTLED] = OF_REQUESTS,       [MEASURE_SETTLED_IN_TIME] = OF_REQUESTS,
        [MEASURE_DUE] = OF_REQUESTS,           [MEASURE_LATE] = OF_REQUESTS,
        [MEASURE_DELAYED] = OF_REQUESTS,       [MEASURE_RATED] = OF_REQUESTS,
        [MEASURE_SATISFIED] = OF_REQUESTS,     [MEASURE_ORDERED] = OF_REQUESTS,
        [MEASURE_REFERRED] = OF_REQUESTS,      [MEASURE_REFUSED] = OF_REQUESTS,
        [MEASURE_BOOKED] = OF_BOOKINGS,        [MEASURE_ARRIVED] = OF_BOOKINGS,
        [MEASURE_EVENTS] = OF_EVENTS,          [MEASURE_ATTENDANCE] = OF_EVENTS,
        [MEASURE_VOLUNTEER_HOURS] = OF_EVENTS, [MEASURE_CHECK_INS] = OF_THINGS,
        [MEASURE_LOANS] = OF_THINGS,           [MEASURE_HAND_OUTS] = OF_THINGS,
        [MEASURE_POSTED] = OF_THINGS,          [MEASURE_FULFILLED] = OF_THINGS,
        [MEASURE_SERVICES] = OF_THINGS,        [MEASURE_ENTERED] = OF_THINGS,
        [MEASURE_SPECIAL_SERVICES] = OF_THINGS};
    return all[measure];
}

bool paper_has_rows(const struct paper_order *order, const struct figure *figure)
{
    return rows_of(figure->measure) != OF_PEOPLE &&
           !(measure_is_stock(figure->measure) && order->months.last < day_of_instant(order->now));
}

static bool is_confidential(const struct making *making, enum rows_of of, const char *subject)
{
    const struct catalogue *catalogue = making->catalogue;
    struct store *store = making->order->store;
    if (of == OF_THINGS || subject[0] == '\0') {
        return false;
    }
    if (of == OF_REQUESTS) {
        return retired_is_discreet(store, true, subject);
    }
    struct arena arena = {0};
    const struct series *series = retired_find_bookable(store, subject, &arena);
    const struct occasion *occasion = series != NULL
                                          ? catalogue_occasion_of(catalogue, subject)
                                          : catalogue_recall_occasion(catalogue, subject);
    bool is = (series != NULL && series->is_confidential) ||
              (occasion != NULL && occasion->is_confidential);
    arena_fini(&arena);
    return is;
}

static const struct paper_head heads[] = {
    {MSG_PAPER_DATE, {6.5, false}},          {MSG_PAPER_NUMBER, {8, false}},
    {MSG_PAPER_SUBJECT_ID, {8, true}},       {MSG_PAPER_SUBJECT, {EM_NAME, true}},
    {MSG_PAPER_GRID_ID, {EM_NUMBER, true}},  {MSG_PAPER_GRID, {7, true}},
    {MSG_PAPER_VALUE, {EM_NUMBER, false}},   {MSG_PAPER_SUPPLEMENT, {EM_NUMBER, false}},
    {MSG_PAPER_REMARK, {EM_NAME + 5, true}},
};
enum { DAY, NUMBER, SUBJECT_ID, SUBJECT, GRID_ID, GRID, VALUE, SUPPLEMENT, REMARK, COLUMNS };

static void put_row(struct making *making, const struct figure *counted, const struct counted *row,
                    struct paper_cell *cells)
{
    enum rows_of of = rows_of(counted->measure);
    char ticket[TICKET_SIZE], shown[NUMBER_SHOWN_SIZE];
    cells[DAY].text = row->day != 0 ? making_date(making, row->day) : NULL;
    cells[VALUE] = making_amount(making, counted, (struct amount){.is_known = true, .n = row->n});
    /* Tenths of hours would not add up to the figure. */
    if (figure_unit(counted) == UNIT_MINUTES && row->n != minutes_as_shown(row->n)) {
        cells[VALUE].text =
            arena_printf(making->arena, "%.*f", row->n % 3 == 0 ? 2 : 4, (double)row->n / 60);
    }
    cells[SUPPLEMENT].text = counted_is_by_hand(row) ? MT(making, MSG_PAPER_YES) : NULL;
    cells[REMARK].text = counted_is_noted(counted, row) ? MT(making, MSG_CALLER_NOTED) : NULL;
    if (is_confidential(making, of, row->subject)) {
        cells[SUBJECT].text = MT(making, MSG_PAPER_UNTOLD);
        return;
    }
    if ((of == OF_REQUESTS || of == OF_BOOKINGS) && number_parse(row->ref, ticket)) {
        number_show(ticket, shown);
        cells[NUMBER].text = arena_strdup(making->arena, shown);
    }
    cells[SUBJECT].text = arena_strdup(
        making->arena, counted_subject_words(making->count, counted, row, making->lang));
    /* What content has no more may have been confidential, and its id would tell. */
    if (of == OF_THINGS || cells[SUBJECT].text[0] != '\0') {
        cells[SUBJECT_ID].text = arena_strdup(making->arena, row->subject);
    }
    cells[GRID_ID].text = arena_strdup(making->arena, row->grid);
    cells[GRID].text = making_grid_name(making, row->grid);
    if ((row->traits & COUNTED_BY_CHECK_INS) != 0) {
        cells[REMARK].text = MT(making, MSG_UNRECORDED_TAG);
    } else if (row->is_supplement || of == OF_EVENTS) {
        cells[REMARK].text = arena_strdup(making->arena, row->words);
    }
}

/* The report has the numbers that were saved at the month's end, or entered by hand. Where the rows
 * add up to another number, a further row says so. */
static void put_differences(struct making *making, const struct figure *figure, const char *name,
                            struct counted_rows rows, struct paper_table *table)
{
    struct count_grids grids = count_grids(making->count);
    int64_t added = 0;
    for (size_t i = 0; i <= grids.n; i++) {
        const char *grid = i < grids.n ? grids.all[i]->id : NULL;
        struct amount rest =
            count_amount(making->count, figure, making->order->months, IN_GRID(grid));
        rest.n -= grid == NULL ? added : 0;
        for (size_t k = 0; k < rows.n; k++) {
            rest.n -= grid == NULL || str_equal(rows.all[k]->grid, grid);
        }
        if (rest.is_known && rest.n != 0) {
            struct paper_cell *cells = making_row(making, table);
            struct counted row = {.n = rest.n,
                                  .grid = grid != NULL ? grid : "",
                                  .subject = "",
                                  .ref = "",
                                  .words = "",
                                  .is_supplement = rest.is_supplemented};
            cells[0].text = name;
            put_row(making, figure, &row, cells + 1);
            cells[1 + REMARK].text =
                rest.is_supplemented ? NULL : MT(making, MSG_RECOUNT_DIFFERENCE);
            added += rest.n;
        }
    }
}

/* The figure's name stands in a first column, by which a spreadsheet can filter. */
static void put_figure(struct making *making, const struct figure *figure, const char *name,
                       struct paper_table *table)
{
    struct months months = making->order->months;
    bool is_past = !paper_has_rows(making->order, figure);
    struct counted_rows rows = is_past ? past_requests_list(making->count, figure, months)
                                       : count_rows(making->count, figure, months, WHOLE_STATION);
    struct figure counted = *figure;
    counted.share_of = "";
    for (size_t i = rows.n; i-- > 0 && table->rows_len <= PAPER_ROWS_MAX;) {
        struct paper_cell *cells = making_row(making, table);
        cells[0].text = name;
        put_row(making, &counted, rows.all[i], cells + 1);
    }
    if (is_past) {
        put_differences(making, &counted, name, rows, table);
    }
}

/* A row for each column of the report's table of parties to which this job adds. */
static void put_job(struct making *making, const struct counted_job *job, struct paper_table *table)
{
    const struct party_figures *party = &job->party;
    const char *rate = MT(making, party_column_name(PARTY_ON_TIME));
    const struct {
        const char *name;
        int64_t n;
        const char *value, *remark;
    } parts[] = {
        {MT(making, party_column_name(PARTY_JOBS)), .n = party->jobs},
        {MT(making, party_column_name(PARTY_DECLINED)), .n = party->declined},
        {MT(making, party_column_name(PARTY_MINUTES)), party->accepted,
         arena_printf(making->arena, "%.2f", (double)party->accept_s / MINUTE_S),
         MT(making, MSG_RECOUNT_MEDIAN)},
        {MT(making, party_column_name(PARTY_DONE)), .n = party->done},
        {MF(making, MSG_RECOUNT_PART, rate, MT(making, MSG_RECOUNT_NUMERATOR)),
         .n = party->on_time},
        {MF(making, MSG_RECOUNT_PART, rate, MT(making, MSG_RECOUNT_DENOMINATOR)), .n = party->due},
        {MT(making, party_column_name(PARTY_REOPENED)), .n = party->reopened},
        {MT(making, party_column_name(PARTY_RATED)), .n = party->rated},
        {MT(making, party_column_name(PARTY_RATING)), party->rated, MN(making, party->stars),
         MT(making, MSG_RECOUNT_MEAN)},
    };
    const struct figure *requests = ending_figure(making->count, ENDING_SETTLED);
    struct counted row = job->request;
    /* The day would tie the party's name to a confidential request. */
    row.day = is_confidential(making, OF_REQUESTS, row.subject) ? 0 : row.day;
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (parts[i].n != 0 && table->rows_len <= PAPER_ROWS_MAX) {
            struct paper_cell *cells = making_row(making, table);
            cells[0].text = arena_printf(making->arena, "%s · %s",
                                         text_in(party->name, making->lang), parts[i].name);
            put_row(making, requests, &row, cells + 1);
            cells[1 + VALUE].text = parts[i].value != NULL ? parts[i].value : "1";
            cells[1 + REMARK].text = parts[i].remark;
        }
    }
}

static void put_with_parts(struct making *making, const struct figure *figure,
                           struct paper_table *table)
{
    const char *name = making_copy(making, figure->name);
    put_figure(making, figure,
               figure->share_of[0] != '\0'
                   ? MF(making, MSG_RECOUNT_PART, name, MT(making, MSG_RECOUNT_NUMERATOR))
                   : name,
               table);
    for (enum on_time_part i = 0; count_is_on_time_rate(making->count, figure) && i < ON_TIME_PARTS;
         i++) {
        const struct figure *part = count_on_time_part(making->count, figure, i);
        put_figure(making, part,
                   MF(making, MSG_RECOUNT_PART, name, text_in(part->name, making->lang)), table);
    }
}

static enum status make_rows_of_requests(struct making *making)
{
    const char *station = making->order->station;
    struct paper_head all[COLUMNS + 1] = {{MSG_PAPER_FIGURE, {EM_NAME + 3, true}}};
    for (size_t i = 0; i < COLUMNS; i++) {
        all[i + 1] = heads[i];
    }
    making_sheet_of_months(making, MT(making, MSG_RECOUNT_TITLE))->line =
        MT(making, MSG_RECOUNT_LINE);
    struct paper_table *table = making_table(making, 0);
    making_heads(making, table, all, COLUMNS + 1);
    for (size_t i = 0; i < catalogue_len(making->catalogue, CONTENT_FIGURE); i++) {
        const struct figure *figure = &catalogue_figures(making->catalogue)[i];
        if (catalogue_is_for(figure->station, station) && rows_of(figure->measure) == OF_REQUESTS) {
            put_with_parts(making, figure, table);
        }
    }
    for (enum ending ending = 0; ending < ENDINGS; ending++) {
        const struct figure *figure = ending_figure(making->count, ending);
        if (catalogue_find_figure(making->catalogue, station, figure->id) == NULL) {
            put_with_parts(making, figure, table);
        }
    }
    for (const struct counted_job *job = parties_list_jobs(making->count, making->order->months);
         job != NULL; job = job->next) {
        put_job(making, job, table);
    }
    making->document->list = *table;
    return table->rows_len > PAPER_ROWS_MAX ? ERR_LIMIT : OK;
}

enum status rows_make(struct making *making)
{
    const struct paper_order *order = making->order;
    if (str_equal(order->id, PAPER_ROWS_OF_REQUESTS)) {
        return make_rows_of_requests(making);
    }
    const struct figure *figure =
        catalogue_find_figure(making->catalogue, order->station, order->id);
    if (figure == NULL || !paper_has_rows(order, figure)) {
        return ERR_NOT_FOUND;
    }
    struct counted_rows rows = count_rows(making->count, figure, order->months, WHOLE_STATION);
    if (rows.n > PAPER_ROWS_MAX) {
        return ERR_LIMIT;
    }
    struct figure counted = *figure; /* of a share, the rows are what is divided */
    counted.share_of = "";
    making_sheet_of_months(making,
                           MF(making, MSG_PAPER_ROWS_OF, text_in(figure->name, making->lang)))
        ->line = arena_strdup(
        making->arena, figure_definition(making->catalogue, figure, making->lang, making->arena));
    struct paper_table *table = making_table(making, 0);
    making_heads(making, table, heads, COLUMNS);
    for (size_t i = rows.n; i-- > 0;) {
        put_row(making, &counted, rows.all[i], making_row(making, table));
    }
    making->document->list = *table;
    return OK;
}
