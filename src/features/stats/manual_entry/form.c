/* The form for an amount that passed no terminal:
 * supplement/new/FIGURE[/GRID/DATE/SOURCE/HALF/WAS[/STEP[/UNTIL]]]. SOURCE is a ready phrase's
 * number or "typed"; FIGURE "_" asks for it; a DATE to come is today; HALF is 1 for half an hour
 * more; WAS is the supplement that is corrected. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/store/typed.h"
#include "features/stats/indicators/content.h"
#include "features/stats/indicators/pages.h"
#include "features/stats/manual_entry/pages.h"
#include "features/teams/pages.h"

#define NONE "_" /* no grid, source or former supplement */
#define SOURCE_TYPED "typed"

enum { FIGURE = 1, GRID, DATE, SOURCE, HALF, WAS, STEP, UNTIL };
enum { AMOUNT_DIGITS = 5, AMOUNT_MOST = 99999, HOUR_MINUTES = 60 };

/* They are kept in Chinese. */
static const enum msg sources[] = {MSG_SUPPLEMENT_SOURCE_PAPER, MSG_SUPPLEMENT_SOURCE_PHONE,
                                   MSG_SUPPLEMENT_SOURCE_OUT, MSG_SUPPLEMENT_SOURCE_DOWN};
enum { SOURCES = sizeof sources / sizeof sources[0] };

struct form {
    const struct figure *figure;
    const char *grid; /* NULL: the member has none */
    day_number day;
    const char *source;
    bool has_half;
    struct supplement was; /* id NULL: it is new */
};

static const char *path_of(struct ledger_call *call, struct form form, const char *step)
{
    return LP(call, "supplement/new/%s/%s/%s/%s/%d/%s%s%s", form.figure->id,
              form.grid != NULL && form.grid[0] != '\0' ? form.grid : NONE,
              teams_date(call, form.day), form.source, form.has_half,
              form.was.id != NULL ? form.was.id : NONE, step[0] != '\0' ? "/" : "", step);
}

static bool is_of_hours(const struct form *form)
{
    return figure_unit(form->figure) == UNIT_MINUTES;
}

const char *supplement_form_path(struct ledger_call *call, const struct supplement *one)
{
    struct form form = {catalogue_find_figure(call->catalogue, call->station, one->figure),
                        one->grid,
                        one->first,
                        NONE,
                        false,
                        *one};
    form.has_half = is_of_hours(&form) && one->n % HOUR_MINUTES != 0;
    return path_of(call, form, "");
}

/* "" where the member may leave it open, else their first. */
static const char *grid_offered(struct ledger_call *call)
{
    if (ledger_may(call, RIGHT_CARE, "")) {
        return "";
    }
    for (size_t i = 0; i < call->catalogue->grids_len; i++) {
        const struct grid *grid = &call->catalogue->grids[i];
        if (str_equal(grid->station, call->station) && ledger_may(call, RIGHT_CARE, grid->id)) {
            return grid->id;
        }
    }
    return NULL;
}

static day_number day_asked(const struct ledger_call *call)
{
    day_number today = day_of_instant(call->now), day = today;
    return teams_day_parse(call->args[DATE], &day) && day <= today ? day : today;
}

static bool fill(struct ledger_call *call, struct form *form)
{
    const char *const *args = call->args;
    *form = (struct form){
        .figure = catalogue_find_figure(call->catalogue, call->station, args[FIGURE]),
        .grid = args[GRID],
        .day = day_asked(call),
        .source = args[SOURCE][0] != '\0' && strlen(args[SOURCE]) < sizeof SOURCE_TYPED
                      ? args[SOURCE]
                      : NONE};
    if (form->figure == NULL || !supplement_is_by_hand(form->figure)) {
        return false;
    }
    if (supplement_grid(call->catalogue, call->station, form->grid) == NULL ||
        !ledger_may(call, RIGHT_CARE, form->grid)) {
        form->grid = grid_offered(call);
    }
    form->has_half = is_of_hours(form) && str_equal(args[HALF], "1");
    return args[WAS][0] == '\0' || str_equal(args[WAS], NONE) ||
           (supplement_find(call->store, call->station, args[WAS], call->arena, &form->was) &&
            form->was.batch[0] == '\0' && str_equal(form->was.figure, form->figure->id) &&
            ledger_may(call, RIGHT_CARE, form->was.grid));
}

/* As it is typed: pieces, or whole hours. */
static int64_t number_of(struct ledger_call *call, const struct form *form)
{
    int64_t n = is_of_hours(form) ? form->was.n / HOUR_MINUTES : form->was.n;
    (void)str_to_int(ledger_typed(call, "amount"), 0, AMOUNT_MOST, &n);
    return n;
}

static const char *words_of(struct ledger_call *call, const struct form *form)
{
    int64_t n = 0;
    return str_to_int(form->source, 1, SOURCES, &n) ? text_get(LANG_ZH, sources[n - 1])
           : str_equal(form->source, SOURCE_TYPED)  ? ledger_typed(call, "source")
           : form->was.id != NULL
               ? typed_read(call->store, call->keys, form->was.words, call->arena).text
               : "";
}

static void put_choice(struct ledger_call *call, const char *id, const char *label, bool is_chosen,
                       const char *go)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_CHOICE,
                                           .id = id,
                                           .label = label,
                                           .state = is_chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                           .go = go});
}

/* ---- its steps ---- */

const char *supplement_new_path(struct ledger_call *call, day_number day)
{
    return LP(call, "supplement/new/" NONE "/" NONE "/%s", teams_date(call, day));
}

static bool show_figures(struct ledger_call *call)
{
    day_number day = day_asked(call);
    ledger_title(call, LT(call, MSG_SUPPLEMENT_WHAT), NULL);
    call->page.up =
        LP(call, "supplement/%s", months_word(months_around(day, A_MONTH), call->arena));
    for (size_t i = 0, n = 0; i < catalogue_len(call->catalogue, CONTENT_FIGURE); i++) {
        const struct figure *figure = &catalogue_figures(call->catalogue)[i];
        if (catalogue_find_figure(call->catalogue, call->station, figure->id) == figure &&
            supplement_is_by_hand(figure)) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                                   .id = strlen(figure->id) <
                                                                 CONTENT_ID_SIZE - sizeof "add."
                                                             ? LP(call, "add.%s", figure->id)
                                                             : LP(call, "add_%zu", ++n),
                                                   .label = text_in(figure->name, call->lang),
                                                   .go = LP(call, "supplement/new/%s/" NONE "/%s",
                                                            figure->id, teams_date(call, day))});
        }
    }
    return true;
}

static void show_grids(struct ledger_call *call, const struct form *form)
{
    struct form next = *form;
    ledger_title(call, LT(call, MSG_SUPPLEMENT_GRID), NULL);
    for (size_t i = 0, n = 0; i < call->catalogue->grids_len; i++) {
        const struct grid *grid = &call->catalogue->grids[i];
        next.grid = grid->id;
        if (str_equal(grid->station, call->station) && ledger_may(call, RIGHT_CARE, grid->id)) {
            put_choice(call, LP(call, "grid.%zu", ++n), text_in(grid->name, call->lang),
                       str_equal(form->grid, grid->id), path_of(call, next, ""));
        }
    }
    next.grid = "";
    if (ledger_may(call, RIGHT_CARE, "")) {
        put_choice(call, "grid.none", LT(call, MSG_SUPPLEMENT_NO_GRID), form->grid[0] == '\0',
                   path_of(call, next, ""));
    }
}

static const char *to_day(struct ledger_call *call, day_number day)
{
    struct form form;
    bool is_filled = fill(call, &form);
    form.day = day;
    return is_filled && date_of_day(day).year >= SUPPLEMENT_FIRST_YEAR ? path_of(call, form, "")
                                                                       : NULL;
}

static void ask_amount(struct ledger_call *call, const struct form *form)
{
    int64_t n = number_of(call, form);
    const char *unit = figure_unit_words(form->figure, call->lang);
    ledger_title(call, text_in(form->figure->name, call->lang),
                 unit[0] != '\0' ? LF(call, MSG_SUPPLEMENT_HOW_MANY_IN, unit) : NULL);
    ledger_ask(call, (struct ledger_input){.kind = LEDGER_NUMBER,
                                           .name = "amount",
                                           .text = n > 0 ? LN(call, n) : NULL,
                                           .most = AMOUNT_DIGITS,
                                           .then = path_of(call, *form, "")});
}

static void ask_source(struct ledger_call *call, struct form form)
{
    form.source = SOURCE_TYPED;
    ledger_title(call, LT(call, MSG_SUPPLEMENT_SOURCE), LT(call, MSG_SUPPLEMENT_SOURCE_HINT));
    ledger_ask(call, (struct ledger_input){.kind = LEDGER_TEXT,
                                           .name = "source",
                                           .most = SUPPLEMENT_WORDS_MOST,
                                           .then = path_of(call, form, "")});
}

/* ---- the form ---- */

/* So that nobody adds what the terminals have counted. */
static void put_counted(struct ledger_call *call, const struct form *form)
{
    struct months month = months_around(form->day, A_MONTH);
    bool is_of_grid = form->grid[0] != '\0' && figure_knows_grids(form->figure);
    struct amount amount =
        count_amount(count_begin(call->store, call->keys, call->station, call->now, call->arena),
                     form->figure, month, is_of_grid ? IN_GRID(form->grid) : WHOLE_STATION);
    if (amount.is_known && amount.n > 0 && form->was.id == NULL) {
        ledger_note(call, OUTLINE_INFO,
                    LF(call, MSG_SUPPLEMENT_COUNTED, months_words(month, call->lang, call->arena),
                       supplement_amount_words(form->figure, amount.n, call->lang, call->arena)),
                    LT(call, MSG_SUPPLEMENT_COUNTED_LINE));
    }
}

static void put_answer(struct ledger_call *call, const struct form *form, const char *step,
                       enum msg label, const char *answer)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = LP(call, "supplement.%s", step),
                                           .label = LT(call, label),
                                           .line = answer,
                                           .go = path_of(call, *form, step)});
}

static void put_sources(struct ledger_call *call, const struct form *form, const char *words)
{
    struct form next = *form;
    bool is_own = words[0] != '\0';
    ledger_heading(call, LT(call, MSG_SUPPLEMENT_SOURCE));
    for (size_t i = 0; i < SOURCES; i++) {
        bool is_chosen = str_equal(text_get(LANG_ZH, sources[i]), words);
        is_own = is_own && !is_chosen;
        next.source = LP(call, "%zu", i + 1);
        put_choice(call, LP(call, "source.%zu", i + 1), LT(call, sources[i]), is_chosen,
                   path_of(call, next, ""));
    }
    put_choice(call, "source.own", is_own ? words : LT(call, MSG_RECAP_WORDS_OWN), is_own,
               path_of(call, *form, "source"));
}

static void put_deed(struct ledger_call *call, const struct form *form, int64_t n,
                     const char *words)
{
    struct outline_part save = {
        .kind = OUTLINE_MAIN, .id = "supplement.save", .label = LT(call, MSG_RECAP_SAVE)};
    if (n == 0) {
        teams_lead(call, OUTLINE_MAIN, "supplement.enter", MSG_SUPPLEMENT_ENTER,
                   path_of(call, *form, "amount"));
        return;
    }
    if (words[0] == '\0') {
        save.state = OUTLINE_DISABLED;
        save.label = LT(call, MSG_SUPPLEMENT_SOURCE_FIRST);
    } else {
        json_t *body =
            supplement_body(call->station, &(struct supplement){.figure = form->figure->id,
                                                                .grid = form->grid,
                                                                .first = form->day,
                                                                .last = form->day,
                                                                .n = n,
                                                                .words = words,
                                                                .batch = ""});
        if (form->was.id != NULL) {
            json_object_set_new(body, "op", json_string(form->was.id));
        }
        save.deed = ledger_deed(call, OP_SUPPLEMENT, body, NULL, "supplement/one/" LEDGER_OP,
                                LT(call, MSG_SUPPLEMENT_SAVED));
    }
    ledger_add(call, save);
}

static void show_form(struct ledger_call *call, const struct form *form)
{
    int64_t n = number_of(call, form);
    n = is_of_hours(form) ? n * HOUR_MINUTES + (form->has_half ? HOUR_MINUTES / 2 : 0) : n;
    ledger_title(call, text_in(form->figure->name, call->lang), LT(call, MSG_SUPPLEMENT_TITLE));
    call->page.up = form->was.id != NULL ? LP(call, "supplement/one/%s", form->was.id)
                                         : supplement_new_path(call, form->day);
    put_counted(call, form);
    put_answer(call, form, "amount", MSG_SUPPLEMENT_HOW_MANY,
               n > 0 ? supplement_amount_words(form->figure, n, call->lang, call->arena)
                     : LT(call, MSG_SUPPLEMENT_NOT_YET));
    if (is_of_hours(form)) {
        struct form next = *form;
        next.has_half = !form->has_half;
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_TOOL,
                                         .id = "supplement.half",
                                         .label = LT(call, MSG_SUPPLEMENT_HALF),
                                         .state = form->has_half ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                         .go = path_of(call, next, "")});
    }
    put_answer(call, form, "day", MSG_RECAP_WHEN, teams_day(call, form->day));
    put_answer(call, form, "grid", MSG_SUPPLEMENT_GRID,
               form->grid[0] != '\0' ? teams_grid_name(call, form->grid)
                                     : LT(call, MSG_SUPPLEMENT_NO_GRID));
    put_sources(call, form, words_of(call, form));
    put_deed(call, form, n, words_of(call, form));
}

bool supplement_form_show(struct ledger_call *call)
{
    struct form form;
    const char *step = call->args[STEP];
    if (grid_offered(call) == NULL) {
        ledger_title(call, LT(call, MSG_SUPPLEMENT_TITLE), NULL);
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_SUPPLEMENT_OWN_GRIDS), NULL);
        call->page.up = "supplement";
        return true;
    }
    if (call->args[FIGURE][0] == '\0' || str_equal(call->args[FIGURE], NONE)) {
        return show_figures(call);
    }
    bool is_new = call->args[WAS][0] == '\0' || str_equal(call->args[WAS], NONE);
    ledger_form(call, MSG_SUPPLEMENT_TITLE,
                is_new ? NULL : LP(call, "supplement/%s", call->args[WAS]));
    if (!fill(call, &form)) {
        return false;
    }
    ledger_keep(call);
    call->page.up = path_of(call, form, "");
    if (str_equal(step, "amount")) {
        ask_amount(call, &form);
    } else if (str_equal(step, "source")) {
        ask_source(call, form);
    } else if (str_equal(step, "grid")) {
        show_grids(call, &form);
    } else if (str_equal(step, "day")) {
        ledger_title(call, LT(call, MSG_RECAP_WHEN), NULL);
        teams_put_days(call, path_of(call, form, "day"), call->args[UNTIL], to_day);
    } else {
        show_form(call, &form);
    }
    return true;
}
