/* The form for an amount that passed no terminal: supplement/new/FIGURE[/GRID/DATE[/_/0/WAS]].
 * FIGURE "_" asks for it. GRID and DATE are suggestions, and a DATE to come is today. WAS is the
 * supplement that is corrected. Earlier releases had two answers in the steps before it. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/phrase.h"
#include "core/pages/form.h"
#include "core/store/envelopes/typed.h"
#include "features/stats/indicators/content.h"
#include "features/stats/indicators/pages.h"
#include "features/stats/manual_entry/pages.h"
#include "features/stats/manual_entry/session_total.h"
#include "features/teams/pages.h"

#define NONE "_" /* no figure, grid or former supplement */
#define SOURCE_OWN "own"

enum { FIGURE = 1, GRID, DATE, WAS = 6, SESSION };
enum { AMOUNT_DIGITS = 5, AMOUNT_MOST = 99999, HOUR_MINUTES = 60 };

/* They are kept in Chinese. */
static const enum msg sources[] = {MSG_SUPPLEMENT_SOURCE_PAPER, MSG_SUPPLEMENT_SOURCE_PHONE,
                                   MSG_SUPPLEMENT_SOURCE_OUT, MSG_SUPPLEMENT_SOURCE_DOWN};
enum { SOURCES = sizeof sources / sizeof sources[0] };

struct form {
    const struct figure *figure;
    const char *grid; /* NULL: the member has none */
    day_number day;
    struct supplement was; /* id NULL: it is new */
};

static bool is_of_hours(const struct form *form)
{
    return figure_unit(form->figure) == UNIT_MINUTES;
}

static bool is_of_sessions(const struct form *form)
{
    return form->figure->measure == MEASURE_ATTENDANCE || form->figure->measure == MEASURE_EVENTS;
}

const char *supplement_form_path(struct ledger_call *call, const struct supplement *one)
{
    return LP(call, "supplement/new/%s/%s/%s/" NONE "/0/%s", one->figure,
              one->grid[0] != '\0' ? one->grid : NONE, teams_date(call, one->first), one->id);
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
    *form =
        (struct form){.figure = catalogue_find_figure(call->catalogue, call->station, args[FIGURE]),
                      .grid = args[GRID],
                      .day = day_asked(call)};
    if (form->figure == NULL || !supplement_is_by_hand(form->figure)) {
        return false;
    }
    if (supplement_grid(call->catalogue, call->station, form->grid) == NULL ||
        !ledger_may(call, RIGHT_CARE, form->grid)) {
        form->grid = grid_offered(call);
    }
    return args[WAS][0] == '\0' || str_equal(args[WAS], NONE) ||
           (supplement_find(call->store, call->station, args[WAS], call->arena, &form->was) &&
            form->was.batch[0] == '\0' && str_equal(form->was.figure, form->figure->id) &&
            ledger_may(call, RIGHT_CARE, form->was.grid));
}

/* ---- which figure ---- */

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

/* It is typed as pieces, or as whole hours with a tick for a half. */
static int64_t ask_amount(struct ledger_call *call, const struct form *form)
{
    const char *unit = figure_unit_words(form->figure, call->lang);
    int64_t each = is_of_hours(form) ? HOUR_MINUTES : 1, n = 0;
    const char *typed = ledger_field(
        call, (struct ledger_field){
                  .kind = LEDGER_FIELD_NUMBER,
                  .name = "amount",
                  .label = LT(call, MSG_SUPPLEMENT_HOW_MANY),
                  .hint = unit[0] != '\0' ? LF(call, MSG_SUPPLEMENT_HOW_MANY_IN, unit) : NULL,
                  .stored = form->was.id != NULL ? LP(call, "%d", (int)(form->was.n / each)) : NULL,
                  .most = AMOUNT_DIGITS});
    (void)str_to_int(typed + strspn(typed, "0"), 0, AMOUNT_MOST, &n);
    n *= each;
    if (is_of_hours(form)) {
        const struct ledger_option half = {.id = "yes", .label = LT(call, MSG_SUPPLEMENT_HALF)};
        const char *ticked = ledger_field(
            call, (struct ledger_field){.kind = LEDGER_FIELD_SEVERAL,
                                        .name = "half",
                                        .label = half.label,
                                        .stored = form->was.n % each != 0 ? half.id : NULL,
                                        .is_optional = true,
                                        .options = &half,
                                        .options_len = 1});
        n += ticked[0] != '\0' ? HOUR_MINUTES / 2 : 0;
    }
    if (n == 0) {
        ledger_field_error(call, "amount", LT(call, MSG_SUPPLEMENT_NEEDS_AMOUNT));
    }
    return n;
}

static void ask_day(struct ledger_call *call, struct form *form)
{
    day_number day = form->day;
    const char *date =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_DATE,
                                                 .is_past = true,
                                                 .name = "day",
                                                 .refreshes = is_of_sessions(form),
                                                 .label = LT(call, MSG_RECAP_WHEN),
                                                 .stored = teams_date(call, day),
                                                 .is_default = form->was.id == NULL});
    if (teams_day_parse(date, &day) && day <= day_of_instant(call->now) &&
        date_of_day(day).year >= SUPPLEMENT_FIRST_YEAR) {
        form->day = day;
    } else {
        ledger_field_error(call, "day",
                           LF(call, MSG_SUPPLEMENT_BAD_DAY, LP(call, "%d", SUPPLEMENT_FIRST_YEAR)));
    }
}

static void ask_grid(struct ledger_call *call, struct form *form)
{
    const struct catalogue *catalogue = call->catalogue;
    struct ledger_option *options =
        arena_array(call->arena, catalogue->grids_len + 1, sizeof *options);
    size_t n = 0;
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        const struct grid *grid = &catalogue->grids[i];
        if (str_equal(grid->station, call->station) && ledger_may(call, RIGHT_CARE, grid->id)) {
            options[n++] =
                (struct ledger_option){.id = grid->id, .label = text_in(grid->name, call->lang)};
        }
    }
    if (ledger_may(call, RIGHT_CARE, "")) {
        options[n++] =
            (struct ledger_option){.id = NONE, .label = LT(call, MSG_SUPPLEMENT_NO_GRID)};
    }
    const char *id = ledger_field(
        call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                    .name = "grid",
                                    .label = LT(call, MSG_SUPPLEMENT_GRID),
                                    .stored = form->grid[0] != '\0' ? form->grid : NONE,
                                    .is_default = form->was.id == NULL,
                                    .options = options,
                                    .options_len = n,
                                    .is_menu = true});
    form->grid = str_equal(id, NONE) ? "" : id;
}

static const char *ask_source(struct ledger_call *call, const struct form *form)
{
    struct ledger_option options[SOURCES + 1] = {
        [SOURCES] = {.id = SOURCE_OWN, .label = LT(call, MSG_RECAP_WORDS_OWN)}};
    const char *former =
        form->was.id != NULL
            ? typed_read(call->store, call->keys, form->was.words, call->arena).text
            : "";
    const char *stored = former[0] != '\0' ? SOURCE_OWN : NULL;
    int64_t ready = 0;
    for (size_t i = 0; i < SOURCES; i++) {
        options[i] =
            (struct ledger_option){.id = LP(call, "%zu", i + 1), .label = LT(call, sources[i])};
        if (phrase_is(former, sources[i])) {
            stored = options[i].id;
            former = "";
        }
    }
    call->page.has_opened = call->page.has_opened || former[0] != '\0';
    const char *id =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                 .name = "source",
                                                 .label = LT(call, MSG_SUPPLEMENT_SOURCE),
                                                 .stored = stored,
                                                 .refreshes = true,
                                                 .options = options,
                                                 .options_len = SOURCES + 1});
    if (!str_equal(id, SOURCE_OWN)) {
        return str_to_int(id, 1, SOURCES, &ready) ? phrase_get(LANG_ZH, sources[ready - 1]) : "";
    }
    return ledger_field(call, (struct ledger_field){.name = "words",
                                                    .label = LT(call, MSG_RECAP_WORDS_OWN),
                                                    .hint = LT(call, MSG_SUPPLEMENT_SOURCE_HINT),
                                                    .stored = former,
                                                    .most = SUPPLEMENT_WORDS_MOST});
}

/* Moving a stored entry to a session takes two ops, which only a browser sends together. */
static const char *ask_session(struct ledger_call *call, const struct form *form)
{
    bool is_stored = form->was.id != NULL;
    if (!is_of_sessions(form) || (is_stored && !call->is_browser)) {
        return NULL;
    }
    const char *first = call->args[SESSION][0] != '\0' ? call->args[SESSION] : NULL;
    return session_total_ask(call, form->figure, form->day,
                             is_stored && form->day == form->was.first ? first : "");
}

/* Takes the session out of the stored entry. Its people and its number of events may have been
 * typed apart, so the other entry comes next. */
static struct ledger_deed *reduce_stored(struct ledger_call *call, const struct form *form,
                                         const char *session, struct ledger_deed *record)
{
    struct supplement rest = form->was, next;
    struct session_plan plan;
    if (form->figure->measure == MEASURE_ATTENDANCE &&
        catalogue_find_session(call->catalogue, session, &plan) &&
        session_total_find_typed(call->store, &plan, rest.figure, call->now, call->arena, &next) !=
            NULL &&
        ledger_may(call, RIGHT_CARE, next.grid)) {
        record->then = session_total_make_path(&next, session, call->arena);
    }
    rest.n = form->figure->measure == MEASURE_EVENTS ? rest.n - 1 : 0;
    rest.words = typed_read(call->store, call->keys, rest.words, call->arena).text;
    json_t *body = rest.n > 0 ? supplement_body(call->station, &rest)
                              : json_pack("{ss}", "station", call->station);
    json_object_set_new(body, "op", json_string(rest.id));
    return ledger_deed(call, rest.n > 0 ? OP_SUPPLEMENT : OP_SUPPLEMENT_DROP, body, NULL,
                       record->then, record->said);
}

static void submit_total(struct ledger_call *call, const struct form *form, const char *session,
                         const char *field, int64_t n)
{
    struct ledger_deed *deed = session_total_record(call, session, field, n);
    if (form->was.id != NULL) {
        deed = ledger_deed_join(deed, reduce_stored(call, form, session, deed));
    }
    ledger_submit(call, "supplement.save", LT(call, MSG_RECAP_SAVE), deed);
}

static void show_form(struct ledger_call *call, struct form *form)
{
    ledger_title(call, text_in(form->figure->name, call->lang), LT(call, MSG_SUPPLEMENT_TITLE));
    call->page.up = form->was.id != NULL ? LP(call, "supplement/one/%s", form->was.id)
                                         : supplement_new_path(call, form->day);
    bool is_of_events = form->figure->measure == MEASURE_EVENTS;
    int64_t n = is_of_events ? 0 : ask_amount(call, form);
    ask_day(call, form);
    const char *session = ask_session(call, form);
    if (session != NULL && session[0] != '\0') {
        submit_total(call, form, session, is_of_events ? "people" : "amount",
                     is_of_events ? session_total_ask_people(call, session) : n);
        return;
    }
    n = is_of_events ? ask_amount(call, form) : n;
    ask_grid(call, form);
    if (session == NULL) {
        put_counted(call, form);
    }
    const char *words = ask_source(call, form);
    json_t *body = supplement_body(call->station, &(struct supplement){.figure = form->figure->id,
                                                                       .grid = form->grid,
                                                                       .first = form->day,
                                                                       .last = form->day,
                                                                       .n = n,
                                                                       .words = words,
                                                                       .batch = ""});
    if (form->was.id != NULL) {
        json_object_set_new(body, "op", json_string(form->was.id));
    }
    ledger_submit(call, "supplement.save", LT(call, MSG_RECAP_SAVE),
                  ledger_deed(call, OP_SUPPLEMENT, body, NULL, "supplement/one/" LEDGER_OP,
                              LT(call, MSG_SUPPLEMENT_SAVED)));
}

bool supplement_form_show(struct ledger_call *call)
{
    struct form form;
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
    show_form(call, &form);
    return true;
}
