/* A map in the colours of a figure, and below it the same as a list. */
#include <stdlib.h>

#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "features/residents/people.h"
#include "features/stats/map/pages.h"

struct coloured {
    const struct map_pin *pin;
    const struct grid *grid; /* NULL: its estate lies in none */
    struct amount amount;
};

struct colours {
    const struct map_view *view;
    struct coloured *all;
    size_t n;
    bool is_by_building, has_rules;
    int64_t step; /* from one shade to the next, in the figure's unit */
};

static const struct grid *grid_of(const struct catalogue *catalogue, const struct estate *estate)
{
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        if (str_equal(catalogue->grids[i].id, estate->grid)) {
            return &catalogue->grids[i];
        }
    }
    return NULL;
}

/* That a grid has too few of something says nothing of one of its buildings. */
static bool has_rule(const struct colours *colours, int attention)
{
    const struct figure *figure = colours->view->figure;
    return figure->thresholds[attention].kind == THRESHOLD_FROM ||
           (figure->thresholds[attention].kind == THRESHOLD_BELOW &&
            (figure_unit(figure) == UNIT_PERMILLE || !colours->is_by_building));
}

/* One in need in a building is nearly a name. */
static bool goes_by_building(const struct map_view *view)
{
    bool may = figure_knows_buildings(view->figure);
    for (size_t i = 0; may && figure_counts_people(view->figure) && i < view->pins.n; i++) {
        may = people_may(view->call, view->pins.all[i].thing.estate->grid);
    }
    return may;
}

static struct colours colours_of(const struct map_view *view)
{
    struct ledger_call *call = view->call;
    struct count *count =
        count_begin(call->store, call->keys, call->station, call->now, call->arena);
    struct colours colours = {.view = view,
                              .all = arena_array(call->arena, view->pins.n, sizeof *colours.all),
                              .is_by_building = goes_by_building(view)};
    int64_t most = 0;
    for (size_t i = 0; i < view->pins.n && view->pins.all[i].thing.gate == NULL; i++) {
        struct map_thing thing = view->pins.all[i].thing;
        struct coloured *one = &colours.all[colours.n++];
        struct region region = IN_GRID(thing.estate->grid);
        if (colours.is_by_building) {
            region = (struct region){.estate = thing.estate->id, .building = thing.building};
        }
        *one = (struct coloured){&view->pins.all[i], grid_of(call->catalogue, thing.estate),
                                 count_amount(count, view->figure, view->months, region)};
        if (figure_unit(view->figure) == UNIT_MINUTES) {
            one->amount.n = minutes_as_shown(one->amount.n);
        }
        most = one->amount.is_known && one->amount.n > most ? one->amount.n : most;
    }
    for (int i = ATTENTION_BLUE; i < ATTENTION_COUNT; i++) {
        colours.has_rules = colours.has_rules || has_rule(&colours, i);
    }
    /* Whole hours and percents. */
    enum figure_unit unit = figure_unit(view->figure);
    int64_t whole = unit == UNIT_MINUTES ? 60 : unit == UNIT_PERMILLE ? 10 : 1;
    colours.step = (most + whole * OUTLINE_SHADES - 1) / (whole * OUTLINE_SHADES) * whole;
    return colours;
}

static const char *number_of(const struct map_view *view, int64_t n)
{
    return amount_number(view->figure, (struct amount){.is_known = true, .n = n},
                         view->call->arena);
}

static const char *with_unit(const struct map_view *view, struct amount amount)
{
    struct ledger_call *call = view->call;
    const char *words = amount_words(view->figure, amount, call->lang, call->arena);
    return amount.is_supplemented ? LF(call, MSG_FIGURES_WITH_SUPPLEMENT, words) : words;
}

/* Its colour and where it leads. */
static struct outline_part part_of(const struct colours *colours, const struct coloured *one)
{
    struct ledger_call *call = colours->view->call;
    struct outline_part part = {.mark = (enum outline_mark)one->amount.attention};
    if (part.mark != OUTLINE_UNMARKED) {
        part.tag = attention_words(one->amount.attention, call->lang);
    }
    if (!colours->has_rules && colours->step > 0 && one->amount.is_known && one->amount.n > 0) {
        part.shade = (int)((one->amount.n + colours->step - 1) / colours->step);
    }
    if (one->grid != NULL) {
        part.go = LP(call, "figures/%s/grid/%s", months_word(colours->view->months, call->arena),
                     one->grid->id);
    }
    return part;
}

/* ---- on the picture ---- */

static void add_pins(const struct colours *colours)
{
    const struct map_view *view = colours->view;
    struct ledger_call *call = view->call;
    for (size_t i = 0; i < colours->n; i++) {
        const struct coloured *one = &colours->all[i];
        struct outline_part part = part_of(colours, one);
        part.kind = OUTLINE_PIN;
        part.id = LP(call, "pin.%s", map_thing_key(one->pin->thing, call->arena));
        part.label = view->map->estates.len > 1 ? map_thing_name(view, one->pin->thing)
                                                : map_thing_label(view, one->pin->thing);
        /* On each of its buildings a grid's one matter would read as twelve. */
        part.line = part.tag != NULL ? part.tag : "\u00b7";
        if (!colours->is_by_building && one->pin->thing.building != 0) {
            part.tag = NULL;
        } else {
            part.line = LP(call, "%s%s", amount_number(view->figure, one->amount, call->arena),
                           one->amount.is_supplemented ? "*" : "");
        }
        part.x = one->pin->at.x;
        part.y = one->pin->at.y;
        ledger_add(call, part);
    }
}

/* As content has them: of one month, whatever months are shown. */
static void add_rules(const struct colours *colours)
{
    const struct map_view *view = colours->view;
    struct ledger_call *call = view->call;
    const struct figure *figure = view->figure;
    bool is_share = figure_unit(figure) == UNIT_PERMILLE;
    bool is_by_month =
        !is_share && !measure_is_stock(figure->measure) && months_count(view->months) > 1;
    for (int i = ATTENTION_RED; i > ATTENTION_NONE; i--) {
        struct threshold rule = figure->thresholds[i];
        if (has_rule(colours, i)) {
            const char *label =
                LF(call, rule.kind == THRESHOLD_FROM ? MSG_FIGURES_FROM : MSG_FIGURES_BELOW,
                   attention_words((enum attention)i, call->lang),
                   LP(call, "%d%s", (int)rule.n, is_share ? "%" : ""));
            ledger_add(call, (struct outline_part){
                                 .kind = OUTLINE_LEGEND,
                                 .mark = (enum outline_mark)i,
                                 .label = is_by_month ? LF(call, MSG_MAP_A_MONTH, label) : label});
        }
    }
}

static void add_shades(const struct colours *colours)
{
    struct ledger_call *call = colours->view->call;
    for (int i = 1; colours->step > 0 && i <= OUTLINE_SHADES; i++) {
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_LEGEND,
                                         .shade = i,
                                         .label = LF(call, MSG_MAP_AT_MOST,
                                                     number_of(colours->view, i * colours->step))});
    }
}

/* ---- the list ---- */

static int gravest_first(const void *a, const void *b)
{
    const struct coloured *one = a, *other = b;
    if (one->amount.attention != other->amount.attention) {
        return one->amount.attention > other->amount.attention ? -1 : 1;
    }
    if (one->amount.n != other->amount.n) {
        return one->amount.n > other->amount.n ? -1 : 1;
    }
    return one->pin < other->pin ? -1 : one->pin > other->pin;
}

static bool is_listed(const struct colours *colours, size_t at)
{
    for (size_t i = 0; !colours->is_by_building && i < at; i++) {
        if (colours->all[i].grid == colours->all[at].grid) {
            return false;
        }
    }
    return true;
}

static void add_row(const struct colours *colours, const struct coloured *one)
{
    const struct map_view *view = colours->view;
    struct ledger_call *call = view->call;
    struct outline_part part = part_of(colours, one);
    const char *grid = one->grid != NULL ? map_words(view, one->grid->name) : NULL;
    bool is_grid = !colours->is_by_building && grid != NULL;
    const char *amount = with_unit(view, one->amount);
    part.kind = OUTLINE_ROW;
    part.id =
        LP(call, "row.%s", is_grid ? one->grid->id : map_thing_key(one->pin->thing, call->arena));
    part.label = is_grid ? grid : map_thing_name(view, one->pin->thing);
    part.line = is_grid ? NULL : grid;
    part.tag = part.tag != NULL ? LP(call, "%s %s", part.tag, amount) : amount;
    ledger_add(call, part);
}

static void add_list(const struct colours *colours)
{
    struct ledger_call *call = colours->view->call;
    qsort(colours->all, colours->n, sizeof *colours->all, gravest_first);
    ledger_heading(call, LT(call, colours->has_rules ? MSG_MAP_LIST : MSG_MAP_LIST_BY_NUMBER));
    for (size_t i = 0; i < colours->n; i++) {
        if (!is_listed(colours, i)) {
            continue;
        }
        add_row(colours, &colours->all[i]);
    }
}

void map_show_colours(const struct map_view *view, void (*between)(const struct map_view *view))
{
    struct ledger_call *call = view->call;
    struct colours colours = colours_of(view);
    bool knows_grids = figure_knows_grids(view->figure);
    const char *line = LP(call, "%s \xc2\xb7 %s", map_words(view, view->map->name),
                          months_words(view->months, call->lang, call->arena));
    if (knows_grids && !colours.is_by_building) {
        line = LP(call, "%s \xc2\xb7 %s", line, LT(call, MSG_MAP_BY_GRID));
    }
    const char *figure = map_words(view, view->figure->name);
    if (call->is_browser) {
        ledger_title(call, LT(call, MSG_MAP_TITLE), LP(call, "%s · %s", figure, line));
    } else {
        ledger_title(call, figure, line);
    }
    if (!knows_grids) {
        struct count *count =
            count_begin(call->store, call->keys, call->station, call->now, call->arena);
        struct amount whole = count_amount(count, view->figure, view->months, WHOLE_STATION);
        ledger_note(call, OUTLINE_INFO, LF(call, MSG_MAP_NO_GRIDS, with_unit(view, whole)), NULL);
    }
    map_add_picture(view, NULL);
    add_pins(&colours);
    map_add_gates(view, NULL);
    if (colours.has_rules) {
        add_rules(&colours);
    } else {
        add_shades(&colours);
    }
    between(view);
    if (knows_grids && colours.n > 0) {
        add_list(&colours);
    }
}
