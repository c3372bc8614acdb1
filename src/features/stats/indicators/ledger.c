/* The ledger of figures (features/stats/indicators/pages.h): its first page, and that of each grid.
 */
#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "core/store/mechanism.h"
#include "features/stats/indicators/content.h"
#include "features/stats/indicators/history.h"
#include "features/stats/indicators/outcomes.h"
#include "features/stats/indicators/view.h"

enum { ARG_MONTHS, ARG_PAGE, ARG_GRID, ARG_OVERVIEW };

static bool is_here(const struct ledger_call *call, const struct overview *overview)
{
    return catalogue_is_for(overview->station, call->station);
}

static void show_first(struct figures_view *view)
{
    struct ledger_call *call = view->call;
    struct count_grids grids = count_grids(view->count);
    view_begin(view, LT(call, MSG_FIGURES_TITLE), "");
    call->page.up = "";
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_OVERVIEW); i++) {
        const struct overview *overview = &catalogue_overviews(call->catalogue)[i];
        if (is_here(call, overview)) {
            ledger_add(call,
                       (struct outline_part){.kind = OUTLINE_ROW,
                                             .id = LP(call, "overview.%s", overview->id),
                                             .icon = overview->icon,
                                             .label = text_in(overview->name, call->lang),
                                             .line = text_in(overview->line, call->lang),
                                             .go = LP(call, "%s/in/%s", view->base, overview->id)});
        }
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = "figures." OUTCOMES_WORD,
                                           .icon = "check",
                                           .label = LT(call, MSG_OUTCOMES_TITLE),
                                           .line = LT(call, MSG_OUTCOMES_LINE),
                                           .go = LP(call, "%s/" OUTCOMES_WORD, view->base)});
    if (grids.n > 0) {
        ledger_heading(call, LT(call, MSG_FIGURES_GRIDS));
    }
    for (size_t i = 0; i < grids.n; i++) {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .id = LP(call, "grid.%s", grids.all[i]->id),
                             .icon = "steward",
                             .label = text_in(grids.all[i]->name, call->lang),
                             .line = text_in(grids.all[i]->steward, call->lang),
                             .go = LP(call, "%s/grid/%s", view->base, grids.all[i]->id)});
    }
}

/* ---- a grid ---- */

static void put_figure(struct figures_view *view, const struct figure *figure,
                       const struct grid *grid, const char *id, const char *back)
{
    struct ledger_call *call = view->call;
    struct amount amount = count_amount(view->count, figure, view->months, IN_GRID(grid->id));
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_ROW,
                         .id = id,
                         .label = LF(call, MSG_FIGURES_NAMED, text_in(figure->name, call->lang),
                                     view_amount(view, figure, amount)),
                         .mark = (enum outline_mark)amount.attention,
                         .tag = amount.attention != ATTENTION_NONE
                                    ? attention_words(amount.attention, call->lang)
                                    : NULL,
                         .go = view_figure_path(view, figure, grid->id, back)});
}

static void put_tables(struct figures_view *view, const struct overview *overview,
                       const struct grid *grid, const char *back)
{
    struct ledger_call *call = view->call;
    for (size_t t = 0; t < overview->tables_len; t++) {
        const struct figure_table *table = &overview->tables[t];
        bool has_heading = false;
        for (size_t i = 0; i < table->figures.len; i++) {
            const struct figure *figure =
                catalogue_find_figure(call->catalogue, call->station, table->figures.ids[i]);
            if (figure == NULL || !figure_knows_grids(figure)) {
                continue;
            }
            if (!has_heading) {
                ledger_heading(call, text_in(table->name, call->lang));
                has_heading = true;
            }
            put_figure(view, figure, grid, LP(call, "figure.%s.%zu", figure->id, t + 1), back);
        }
    }
}

/* The gravest first. */
static void put_attention(struct figures_view *view, const struct grid *grid, const char *back)
{
    struct ledger_call *call = view->call;
    size_t n = 0;
    ledger_heading(call, LT(call, MSG_FIGURES_ATTENTION));
    for (int attention = ATTENTION_RED; attention > ATTENTION_NONE; attention--) {
        for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_FIGURE); i++) {
            const struct figure *figure = &catalogue_figures(call->catalogue)[i];
            if (catalogue_is_for(figure->station, call->station) &&
                figure->thresholds[attention].kind != THRESHOLD_NONE &&
                (int)count_amount(view->count, figure, view->months, IN_GRID(grid->id)).attention ==
                    attention) {
                put_figure(view, figure, grid, LP(call, "figure.%s", figure->id), back);
                n++;
            }
        }
    }
    if (n == 0) {
        ledger_note(call, OUTLINE_GOOD, LT(call, MSG_FIGURES_CALM), NULL);
    }
}

static bool show_grid(struct figures_view *view)
{
    struct ledger_call *call = view->call;
    struct count_grids grids = count_grids(view->count);
    size_t index = count_grid_index(view->count, call->args[ARG_GRID]);
    if (index == grids.n) {
        return false;
    }
    const struct grid *grid = grids.all[index];
    const struct overview *chosen =
        catalogue_find_overview(call->catalogue, call->station, call->args[ARG_OVERVIEW]);
    const char *home = LP(call, "grid/%s", grid->id),
               *path = chosen != NULL ? LP(call, "%s/%s", home, chosen->id) : home;
    const char *name = text_in(grid->name, call->lang);
    view_begin(view,
               chosen != NULL ? LF(call, MSG_FIGURES_NAMED, name, text_in(chosen->name, call->lang))
                              : name,
               LP(call, "/%s", path));
    if (chosen != NULL) {
        put_tables(view, chosen, grid, path);
        return true;
    }
    call->page.up = view->base;
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_FACT,
                                     .label = LT(call, MSG_FIGURES_STEWARD),
                                     .line = LP(call, "%s %s", text_in(grid->steward, call->lang),
                                                grid->steward_phone)});
    if (!text_is_empty(grid->plan)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_FACT,
                                               .label = LT(call, MSG_FIGURES_PLAN),
                                               .line = text_in(grid->plan, call->lang)});
    }
    put_attention(view, grid, path);
    ledger_heading(call, LT(call, MSG_FIGURES_TITLE));
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_OVERVIEW); i++) {
        const struct overview *overview = &catalogue_overviews(call->catalogue)[i];
        if (is_here(call, overview)) {
            ledger_add(call, (struct outline_part){
                                 .kind = OUTLINE_ROW,
                                 .id = LP(call, "overview.%s", overview->id),
                                 .icon = overview->icon,
                                 .label = text_in(overview->name, call->lang),
                                 .go = LP(call, "%s/%s/%s", view->base, home, overview->id)});
        }
    }
    return true;
}

/* ---- the ledger ---- */

static bool show_page(struct figures_view *view)
{
    const char *page = view->call->args[ARG_PAGE];
    if (page[0] == '\0') {
        show_first(view);
        return true;
    }
    if (str_equal(page, OUTCOMES_WORD)) {
        view_begin(view, LT(view->call, MSG_OUTCOMES_TITLE), "/" OUTCOMES_WORD);
        view->call->page.up = view->base;
        view_put_outcomes(view);
        return true;
    }
    if (str_equal(page, "in")) {
        return view_show_overview(view);
    }
    return str_equal(page, "one") ? view_show_figure(view)
                                  : str_equal(page, "grid") && show_grid(view);
}

static bool show(struct ledger_call *call)
{
    if (!figures_may(call)) {
        return false;
    }
    ledger_title(call, LT(call, MSG_FIGURES_TITLE), NULL);
    if (!figures_are_here(call)) {
        call->page.up = "";
        return true;
    }
    int64_t failures = store_failures(call->store);
    struct figures_view view = {
        .call = call,
        .count = count_begin(call->store, call->keys, call->station, call->now, call->arena),
        .months = figures_months(call, call->args[ARG_MONTHS])};
    view.base = LP(call, "figures/%s", months_word(view.months, call->arena));
    bool is_there = show_page(&view);
    figures_check_read(call, failures);
    return is_there;
}

static void offer(struct ledger_call *call)
{
    if (figures_may(call)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "ledger.figures",
                                               .icon = "chart",
                                               .label = LT(call, MSG_FIGURES_TITLE),
                                               .line = LT(call, MSG_FIGURES_LINE),
                                               .go = "figures"});
    }
}

static const struct ledger figures_ledger = {.word = "figures", .offer = offer, .show = show};
const struct mechanism mechanism_figures = {.schema = &indicators_schema,
                                            .catalogue = &indicators_catalogue,
                                            .ledger = &figures_ledger,
                                            .derived = history_tables,
                                            .attend = history_record};
