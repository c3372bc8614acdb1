/* The staff page with the statistics of how requests ended, and a row for each outside party that
 * was given jobs. */
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/work_orders.h"
#include "core/i18n/say.h"
#include "features/stats/indicators/outcomes.h"
#include "features/stats/indicators/sources.h"
#include "features/stats/indicators/view.h"

static void put_endings(const struct figures_view *view)
{
    struct ledger_call *call = view->call;
    ledger_heading(call, say(call, MSG_OUTCOMES_ENDINGS));
    for (enum ending ending = 0; ending < ENDINGS; ending++) {
        const struct figure *figure = ending_figure(view->count, ending);
        struct amount amount = count_amount(view->count, figure, view->months, WHOLE_STATION);
        ledger_add(call,
                   (struct outline_part){
                       .kind = OUTLINE_ROW,
                       .id = LP(call, "ending.%s", measure_word(figure->measure)),
                       .label = say(call, MSG_FIGURES_NAMED, text_in(figure->name, call->lang),
                                    view_amount(view, figure, amount)),
                       .go = view_figure_path(view, figure, STEP_ALL, OUTCOMES_WORD)});
    }
}

static void put_cell(struct ledger_call *call, int column, const char *label)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_CELL,
                                           .column = column,
                                           .label = label != nullptr ? label : "\u2014"});
}

static void put_parties(struct ledger_call *call, struct parties parties)
{
    put_cell(call, 0, say(call, MSG_OUTCOMES_PARTY));
    for (enum party_column column = 0; column < PARTY_COLUMNS; column++) {
        put_cell(call, (int)column + 1, say(call, party_column_name(column)));
    }
    for (size_t i = 0; i < parties.n; i++) {
        put_cell(call, 0, text_in(parties.all[i].name, call->lang));
        for (enum party_column column = 0; column < PARTY_COLUMNS; column++) {
            put_cell(call, (int)column + 1, party_number(&parties.all[i], column, call->arena));
        }
    }
    ledger_note(call, OUTLINE_INFO, say(call, MSG_OUTCOMES_NOTE_JOBS),
                say(call, MSG_OUTCOMES_NOTE_ON_TIME));
}

static void put_sources(const struct figures_view *view)
{
    struct ledger_call *call = view->call;
    struct sources sources = sources_count(view->count, view->months);
    if (sources.n == 0) {
        return;
    }
    ledger_heading(call, say(call, MSG_WORK_ORDER_BY_SOURCE));
    put_cell(call, 0, say(call, MSG_WORK_ORDER_FROM));
    for (enum source_column column = 0; column < SOURCE_COLUMNS; column++) {
        put_cell(call, (int)column + 1, say(call, source_column_name(column)));
    }
    for (size_t i = 0; i < sources.n; i++) {
        put_cell(call, 0, work_order_say_source(call->lang, sources.all[i].id));
        for (enum source_column column = 0; column < SOURCE_COLUMNS; column++) {
            put_cell(call, (int)column + 1, source_number(&sources.all[i], column, call->arena));
        }
    }
    ledger_note(call, OUTLINE_INFO, say(call, MSG_WORK_ORDER_FIGURES_NOTE), nullptr);
}

void view_put_outcomes(const struct figures_view *view)
{
    struct ledger_call *call = view->call;
    struct parties parties = parties_count(view->count, view->months);
    put_endings(view);
    put_sources(view);
    ledger_heading(call, say(call, MSG_OUTCOMES_PARTIES));
    if (parties.n > 0) {
        put_parties(call, parties);
    } else {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_OUTCOMES_NONE), nullptr);
    }
}

void figures_put_outcomes(struct ledger_call *call, struct months months)
{
    int64_t failures = store_failures(call->store);
    view_put_outcomes(&(struct figures_view){
        .call = call,
        .count = count_begin(call->store, call->keys, call->station, call->now, call->arena),
        .months = months,
        .base = LP(call, "figures/%s", months_word(months, call->arena))});
    figures_check_read(call, failures);
}
