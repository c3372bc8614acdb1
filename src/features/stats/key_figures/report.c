#include "features/stats/key_figures/report.h"

#include "features/stats/reports/making.h"

enum { HEAD_COLUMNS = 2, EM_STATION = 8 };

static const struct {
    enum msg heading; /* above this line; MSG_COUNT: none */
    enum key_figure key;
    enum msg unit;
} lines[] = {
    {MSG_TREND_PART_SERVICES, KEY_SERVICES, MSG_TREND_UNIT_TIMES},
    {MSG_COUNT, KEY_CHECK_INS, MSG_TREND_UNIT_TIMES},
    {MSG_COUNT, KEY_LOANS, MSG_TREND_UNIT_ITEMS},
    {MSG_COUNT, KEY_HAND_OUTS, MSG_TREND_UNIT_PORTIONS},
    {MSG_TREND_PART_EVENTS, KEY_EVENTS, MSG_TREND_UNIT_EVENTS},
    {MSG_COUNT, KEY_ATTENDANCE, MSG_TREND_UNIT_TIMES},
    {MSG_TREND_PART_REQUESTS, KEY_FILED, MSG_TREND_UNIT_ITEMS},
    {MSG_COUNT, KEY_SETTLED, MSG_TREND_UNIT_ITEMS},
    {MSG_COUNT, KEY_ON_TIME_RATE, MSG_COUNT},
    {MSG_COUNT, KEY_RATED, MSG_TREND_UNIT_ITEMS},
    {MSG_COUNT, KEY_SATISFACTION, MSG_COUNT},
};

static struct paper_cell make_cell(struct making *making, const struct key_row *row,
                                   enum key_figure key)
{
    struct figure figure = {.share_of = key >= KEY_SUMS ? "sum" : ""};
    return making_amount(making, &figure, key_amount(NULL, &row->sums, key));
}

static void put_booked(struct making *making, struct paper_table *table,
                       const struct key_summary *summary, size_t stations)
{
    const struct figure figure = {.share_of = ""};
    struct paper_cell *cells = making_row(making, table);
    struct amount total = {0};
    cells[0].text = MT(making, MSG_TREND_BOOKED);
    cells[1].text = MT(making, MSG_TREND_UNIT_TIMES);
    if (summary->chosen.station != NULL) {
        total = key_station_count_booked(summary->chosen.station, making->order->months,
                                         summary->chosen.region);
    }
    for (size_t i = 0; i < stations; i++) {
        struct amount own = key_station_count_booked(summary->rows[i].station,
                                                     making->order->months, WHOLE_STATION);
        cells[HEAD_COLUMNS + 1 + i] = making_amount(making, &figure, own);
        key_amount_add(&total, own);
    }
    cells[HEAD_COLUMNS] = making_amount(making, &figure, total);
}

/* The first column of numbers is what was asked for, and `stations` more follow. */
static void put_table(struct making *making, const struct key_summary *summary, size_t stations)
{
    struct paper_table *table = making_table(making, HEAD_COLUMNS + 1 + stations);
    struct paper_cell *cells = making_row(making, table);
    table->head_rows = 1;
    table->head_columns = HEAD_COLUMNS;
    table->columns[0] = (struct paper_column){EM_NAME, true};
    cells[0] = making_label(MT(making, MSG_PAPER_FIGURE));
    cells[1] = making_label(MT(making, MSG_PAPER_UNIT));
    cells[HEAD_COLUMNS] = making_label(MT(making, MSG_PAPER_TOTAL));
    table->columns[HEAD_COLUMNS].em = stations > 0 ? EM_STATION : 2 * EM_STATION;
    for (size_t i = 0; i < stations; i++) {
        table->columns[HEAD_COLUMNS + 1 + i].em = EM_STATION;
        cells[HEAD_COLUMNS + 1 + i] = making_label(making_copy(making, summary->rows[i].name));
    }
    for (size_t n = 0; n < sizeof lines / sizeof lines[0]; n++) {
        if (lines[n].heading != MSG_COUNT) {
            cells = making_row(making, table);
            cells[0] = making_label(MT(making, lines[n].heading));
            making_join(cells, table->columns_len);
        }
        cells = making_row(making, table);
        cells[0].text = MT(making, key_name(lines[n].key));
        cells[1].text = lines[n].unit != MSG_COUNT ? MT(making, lines[n].unit) : "%";
        cells[HEAD_COLUMNS] = make_cell(making, &summary->chosen, lines[n].key);
        for (size_t i = 0; i < stations; i++) {
            cells[HEAD_COLUMNS + 1 + i] = make_cell(making, &summary->rows[i], lines[n].key);
        }
        if (lines[n].key == KEY_EVENTS) {
            put_booked(making, table, summary, stations);
        }
    }
}

static const char *name_author(struct making *making, const struct key_row *chosen)
{
    const struct station *station =
        chosen->station != NULL ? catalogue_find_station(making->catalogue, chosen->station->id)
                                : NULL;
    if (station == NULL) {
        return MT(making, MSG_TREND_STREET);
    }
    const char *name = making_copy(making, station->name);
    return chosen->region.grid != NULL
               ? arena_printf(making->arena, "%s %s", name, text_in(chosen->name, making->lang))
               : name;
}

void key_report_make(const struct key_question *question, const struct key_summary *summary,
                     enum lang lang, struct arena *arena, struct document *out)
{
    char made[MINUTE_TEXT_SIZE];
    struct paper_order order = {.now = question->now, .months = question->months};
    struct making making = {.order = &order,
                            .catalogue = store_catalogue(question->store),
                            .lang = lang,
                            .arena = arena,
                            .document = out};
    const struct key_sums *sums = &summary->chosen.sums;
    size_t stations = summary->chosen.station == NULL ? summary->rows_len : 0;
    minute_write(question->now, made);
    *out = (struct document){.lang = lang,
                             .author = name_author(&making, &summary->chosen),
                             .made = MF(&making, MSG_PAPER_MADE, made),
                             .made_at = question->now};
    (void)making_sheet_of_months(&making, MT(&making, MSG_TREND_REPORT));
    put_table(&making, summary, stations);
    making_note(&making, MT(&making, MSG_TREND_SERVICES_SUM));
    making_note(&making, MT(&making, MSG_TREND_SERVICES_NOTE));
    making_note(&making, MT(&making, MSG_TREND_BOOKED_NOTE));
    if (months_is_week(question->months)) {
        making_note(&making, MT(&making, MSG_TREND_WEEK_NOTE));
    }
    const char *apart =
        ratings_say_apart(sums->of[KEY_RATED], sums->of[KEY_SATISFIED], lang, arena);
    if (apart != NULL) {
        making_note(&making, apart);
    }
    if (stations > 0) {
        making_note(&making, MT(&making, MSG_TREND_TOTAL_NOTE));
    }
    making_legend(&making);
}
