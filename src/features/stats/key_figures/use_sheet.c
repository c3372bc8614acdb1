#include "features/stats/key_figures/use_sheet.h"

#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/use.h"
#include "core/i18n/say.h"
#include "features/kiosk_use/totals.h"

/* Begins a table and writes its heading row: "station", then the `n` headings in `heads`. The first
 * `names` columns hold text, and the others hold numbers. */
static struct paper_table *begin_table(struct making *making, const enum msg *heads, size_t n,
                                       size_t names)
{
    struct paper_table *table = making_table(making, 1 + n);
    struct paper_cell *cells = making_row(making, table);
    table->head_rows = 1;
    table->head_columns = names;
    for (size_t i = 0; i <= n; i++) {
        cells[i] = making_label(say(making, i == 0 ? MSG_TREND_STATION : heads[i - 1]));
        table->columns[i] = (struct paper_column){i < names ? EM_NAME : EM_NUMBER, i < names};
    }
    return table;
}

/* Adds a table row with the station's name, then `name` unless it is NULL, then `numbers` in the
 * remaining columns. A negative number is shown as unknown. */
static void put_row(struct making *making, struct paper_table *table, const struct use_station *use,
                    const char *name, const int64_t *numbers)
{
    const struct figure figure = {.share_of = ""};
    struct paper_cell *cell = making_row(making, table), *end = cell + table->columns_len;
    (cell++)->text = making_copy(making, use->station->name);
    if (name != nullptr) {
        (cell++)->text = name;
    }
    for (; cell < end; cell++, numbers++) {
        *cell = making_amount(making, &figure,
                              (struct amount){.is_known = *numbers >= 0, .n = *numbers});
    }
}

static void put_kiosks(struct making *making, const struct use_station *all, size_t n)
{
    static const enum msg heads[] = {MSG_USE_KIOSK, MSG_USE_DAYS,   MSG_USE_VISITS,
                                     MSG_USE_HOURS, MSG_USE_PRINTS, MSG_USE_MISSED};
    struct paper_table *table = begin_table(making, heads, sizeof heads / sizeof heads[0], 2);
    for (const struct use_station *use = all; use < all + n; use++) {
        for (const struct use_kiosk *one = use->kiosks; one < use->kiosks + use->kiosks_n; one++) {
            const int64_t known[] = {one->days, one->totals[USE_VISITS], use_count_hours(one),
                                     one->totals[USE_PRINTS], one->totals[USE_MISSED]};
            const int64_t unknown[] = {0, -1, -1, -1, -1};
            put_row(making, table, use, one->name, one->days > 0 ? known : unknown);
        }
    }
    making_note(making, say(making, MSG_USE_NOTE));
}

/* Adds a table of usage counts for each station: with `are_forms`, how often each form was begun
 * and sent, and otherwise how often each item was opened. An empty table is left out. */
static void put_things(struct making *making, const struct use_station *all, size_t n,
                       bool are_forms)
{
    static const enum msg opened[] = {MSG_USE_OPENED, MSG_USE_OPENED_N};
    static const enum msg forms[] = {MSG_USE_FORM, MSG_USE_BEGUN, MSG_USE_SENT};
    struct paper_table *table = nullptr;
    for (const struct use_station *use = all; use < all + n; use++) {
        const struct use_thing *things = are_forms ? use->forms : use->opened;
        for (size_t i = 0; i < (are_forms ? use->forms_n : use->opened_n); i++) {
            if (table == nullptr) {
                table = begin_table(making, are_forms ? forms : opened, are_forms ? 3 : 2, 2);
            }
            put_row(making, table, use, things[i].name,
                    (const int64_t[]){things[i].n, things[i].sent});
        }
    }
    if (table != nullptr && !are_forms) {
        making_note(making, say(making, MSG_USE_ERRANDS_NOTE, USE_ERRAND_LEAST));
    }
}

void use_sheet_add(struct making *making)
{
    static const enum msg ways[] = {MSG_USE_WAY_KIOSK, MSG_USE_WAY_PHONE, MSG_USE_WAY_DESK};
    const struct paper_order *order = making->order;
    const struct use_question question = {order->store, order->station, order->months.first,
                                          order->months.last, making->lang};
    size_t n = 0;
    const struct use_station *all = use_read(&question, making->arena, &n);
    (void)making_sheet_of_months(making, say(making, MSG_USE_SHEET));
    put_kiosks(making, all, n);
    making_heading(making, say(making, MSG_USE_WAYS), nullptr);
    struct paper_table *table = begin_table(making, ways, USE_WAYS, 1);
    for (size_t i = 0; i < n; i++) {
        put_row(making, table, &all[i], nullptr, all[i].ways);
    }
    put_things(making, all, n, false);
    put_things(making, all, n, true);
}
