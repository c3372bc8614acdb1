/* The station's phones, address and hours, on the screen and on a slip. */
#include "core/i18n/msg/forms.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/written.h"
#include "lib/printer/slip.h"
#include "service/describe/hours.h"

static void body(const struct canvas *canvas, struct column *column)
{
    const struct description *hours = canvas->subject;
    size_t n = 0;
    const struct fact *contacts = described_make_facts(canvas, hours, &n);
    column_title(column, hours->title, hours->line);
    column_facts(column, FACTS_TIGHT, contacts, n);
    described_put(column, hours, ROLES_ALL & ~(ROLES_FACTS | ROLES_DAYS));
    written_put_message(canvas, column);
    if (description_find(hours, ROLES_DAYS) != nullptr) {
        column_content(column);
        described_put(column, hours, ROLES_DAYS);
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    const struct describer by = described_by(canvas);
    if (by.station == nullptr) {
        chrome_gone(canvas, rest);
        return;
    }
    struct description *hours = arena_alloc(canvas->arena, sizeof *hours);
    *hours = describe_hours(&by);
    canvas->subject = hours;
    struct button print = print_page_button(canvas, "opening.print", MSG_PLAN_PRINT);
    chrome_bottom(canvas, &rest, &print, app->printer != PRINTER_NONE);
    chrome_column(canvas, rest, "list.opening", hours->title, body);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_REPRINT) {
        app_print_page(app, effects);
    } else if (action->kind == ACT_BACK || action->kind == ACT_HOME || action->kind == ACT_GO) {
        app_drop_page_slip(app, effects);
    }
    return action->kind == ACT_REPRINT;
}

/* Fills the slip with the station's hours. All status lines, such as closures, are joined into one
 * text, because the slip has only one field for remarks. */
static bool prints(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct canvas canvas = {.app = app, .arena = arena, .lang = app->visit.lang};
    struct describer by = described_by(&canvas);
    if (by.station == nullptr) {
        return false;
    }
    by.read_on = READ_ON_PAPER;
    const struct description hours = describe_hours(&by);
    *out = (struct slip_data){.station = slip_place_words(arena, by.lang, by.station->name),
                              .title = hours.title,
                              .printed_at = slip_printed_at(&canvas)};
    size_t n = 0;
    for (size_t i = 0; i < hours.n && n < SLIP_ASKED_MAX; i++) {
        const struct description_line *line = &hours.lines[i];
        if (description_line_is_in(line, ROLES_STATE)) {
            out->remark = out->remark != nullptr
                              ? arena_printf(arena, "%s\n%s", out->remark, line->label)
                              : line->label;
        } else if (line->role != SAYS_DAYS_HEAD) {
            out->asked[n++] = (struct slip_field){
                line->label, line->role == SAYS_DAY ? line->sentence : line->value};
        }
    }
    return true;
}

const struct screen screen_opening = {
    .name = "opening", .prints = prints, .view = view, .act = act};
