#include "features/stats/snapshots/ledger.h"

#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "features/stats/indicators/pages.h"
#include "features/stats/snapshots/census.h"
#include "features/stats/snapshots/portrait.h"

static bool is_offered(struct ledger_call *call)
{
    return figures_may(call) &&
           (portrait_figures(call->catalogue, call->station, true, call->arena).n > 0 ||
            portrait_figures(call->catalogue, call->station, false, call->arena).n > 0);
}

static void offer(struct ledger_call *call)
{
    if (is_offered(call)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "portrait",
                                               .icon = "users",
                                               .label = LT(call, MSG_PORTRAIT_LEDGER),
                                               .line = LT(call, MSG_PORTRAIT_LEDGER_LINE),
                                               .go = "portrait"});
    }
}

/* Returns the one that the path names, or without a name the first; NULL: there is none. */
static const struct grid *offer_grids(struct ledger_call *call)
{
    const struct grid *chosen = NULL;
    for (size_t i = 0; i < call->catalogue->grids_len; i++) {
        const struct grid *grid = &call->catalogue->grids[i];
        if (!catalogue_is_for(grid->station, call->station)) {
            continue;
        }
        if (chosen == NULL && (call->args[0][0] == '\0' || str_equal(call->args[0], grid->id))) {
            chosen = grid;
        }
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_TAB,
                                         .state = grid == chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                         .id = LP(call, "grid.%s", grid->id),
                                         .label = text_in(grid->name, call->lang),
                                         .go = LP(call, "portrait/%s", grid->id)});
    }
    return chosen;
}

static void put_never(struct ledger_call *call)
{
    struct figure_list never = portrait_figures(call->catalogue, call->station, false, call->arena);
    const char **names = arena_array(call->arena, never.n, sizeof *names);
    for (size_t i = 0; i < never.n; i++) {
        names[i] = text_in(never.all[i]->name, call->lang);
    }
    if (never.n > 0) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_PORTRAIT_NEVER),
                    text_join(call->arena, call->lang, names, never.n));
    }
}

static bool show(struct ledger_call *call)
{
    const struct grid *grid =
        is_offered(call) && call->args[1][0] == '\0' ? offer_grids(call) : NULL;
    if (grid == NULL) {
        return false;
    }
    const struct portrait *portrait =
        portrait_read(call->store, call->catalogue, call->station, grid->id, call->arena);
    call->page.up = "";
    ledger_title(call, LT(call, MSG_PORTRAIT_LEDGER),
                 portrait->n > 0 ? portrait_as_of(portrait, call->lang, call->arena) : NULL);
    put_never(call);
    if (portrait->n == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_PORTRAIT_NONE),
                    LF(call, MSG_PORTRAIT_NONE_LINE, LN(call, CENSUS_NEWCOMERS),
                       LN(call, CENSUS_QUIET_S / MINUTE_S)));
    }
    for (size_t i = 0; i < portrait->n; i++) {
        const struct portrait_table *table = &portrait->tables[i];
        ledger_heading(call, text_in(table->table->name, call->lang));
        for (size_t k = 0; k < table->n; k++) {
            ledger_fact(call, portrait_label(portrait, &table->lines[k], call->lang, call->arena),
                        portrait_value(&table->lines[k], call->lang, call->arena));
        }
    }
    if (portrait->has_hidden) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_PORTRAIT_WHY), NULL);
    }
    return true;
}

const struct ledger portrait_ledger = {.word = "portrait", .offer = offer, .show = show};
