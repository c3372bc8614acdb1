/* The screen for an information page, which may be an entry of the guide to official errands. The
 * location's `arg` is the section that is shown alone, counted from 1, or else 0. */
#include <string.h>

#include "core/content/catalogue/errands.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/app/promise.h"
#include "kiosk/app/scan.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/menu.h"
#include "kiosk/layout/sentences.h"
#include "kiosk/screens/booking/sessions.h"
#include "kiosk/screens/browse/handout.h"
#include "kiosk/screens/browse/policy.h"
#include "kiosk/screens/site_map/steward.h"
#include "service/describe/page.h"

constexpr size_t BAR_BUTTONS_MAX = 2;

struct shown_page {
    struct described_page page;
    size_t section;
    bool lists_workers;
    /* The buttons, from the least important to the main one. The first rows_n have no room in the
     * bottom bar, and are shown as rows at the end of the page. */
    struct button buttons[2 + DESCRIPTION_ACTIONS_MAX];
    size_t buttons_n, rows_n;
};

static const struct page *page_of(const struct app *app)
{
    return errands_resolve(catalogue_find_page(app->setup.catalogue, app_location(app)->ref),
                           app->setup.station);
}

/* Returns the first sentence without its full stop, or the beginning of a long one. */
static const char *say_beginning(const struct canvas *canvas, const char *text)
{
    constexpr size_t BEGINNING_BYTES = 84;
    size_t len = strcspn(text, "\n");
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const char *stop = strstr(text, text_get(lang, MSG_ITEM_FULL_STOP));
        len = stop != nullptr && (size_t)(stop - text) < len ? (size_t)(stop - text) : len;
    }
    return len <= BEGINNING_BYTES ? arena_strndup(canvas->arena, text, len)
                                  : arena_printf(canvas->arena, "%.*s\u2026",
                                                 (int)sentences_len(text, BEGINNING_BYTES), text);
}

/* Lists the page's sections as rows that open them, and below them the forms that they link to. */
static void put_index(const struct canvas *canvas, struct column *column,
                      const struct described_page *page)
{
    struct row *rows = arena_array(canvas->arena, page->whole.n, sizeof *rows);
    size_t n = page->sections_n;
    for (size_t i = 0; i < page->sections_n; i++) {
        const struct description section = page_get_section(page, i);
        const struct description_line *first = section.lines;
        rows[i] =
            first->role == SAYS_ENTRY
                ? described_make_row(canvas, first)
                : (struct row){.tap = {.id = arena_printf(canvas->arena, "section.%zu", i + 1),
                                       .action = {ACT_CHOOSE, (int64_t)i + 1, nullptr}},
                               .icon = "doc",
                               .title = first->label,
                               .line = say_beginning(canvas, first->value),
                               .end = ROW_CHEVRON};
        for (size_t k = 1; k < section.n; k++) {
            rows[n++] = described_make_row(canvas, &section.lines[k]);
        }
    }
    column_rows(column, rows, n);
}

static void put_whole(const struct canvas *canvas, struct column *column,
                      const struct shown_page *shown)
{
    const struct described_page *page = &shown->page;
    const struct description top = page_get_top(page);
    policy_put_long_name(canvas, column, top.title);
    described_put(column, &top, ROLES_STATE);
    if (shown->lists_workers) {
        steward_put_row(canvas, column);
    }
    described_put(column, &top, ROLES_ALL & ~ROLES_STATE);
    if (page->is_index) {
        put_index(canvas, column, page);
    }
    lately_put(canvas, column, RECAP_LATELY);
    for (size_t i = 0; !page->is_index && i < page->sections_n; i++) {
        const struct description section = page_get_section(page, i);
        described_put(column, &section, ROLES_ALL);
    }
    for (const struct button *one = shown->buttons; one < shown->buttons + shown->rows_n; one++) {
        column_rows(
            column,
            &(struct row){one->tap, .icon = one->icon, .title = one->label, .end = ROW_CHEVRON}, 1);
    }
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct shown_page *shown = canvas->subject;
    const struct describer by = described_by(canvas);
    if (shown->section > 0) {
        const struct description section = page_get_section(&shown->page, shown->section - 1);
        described_put(column, &section, ROLES_ALL);
    } else {
        put_whole(canvas, column, shown);
    }
    if (shown->section > 0 || shown->page.is_plain) {
        const struct description_line line = describe_desk(&by);
        const struct banner desk = described_make_banner(&line);
        (shown->section > 0 ? column_banner : column_banner_if_room)(column, &desk);
    }
}

static void list_buttons(const struct canvas *canvas, struct shown_page *shown, bool is_errand)
{
    struct button *buttons = shown->buttons;
    bool has_actions = shown->section == 0 && shown->page.whole.actions_n > 0;
    size_t n = 0;
    buttons[n++] = (struct button){.tap = {.id = "page.share", .action = {.kind = ACT_MORE}},
                                   .label = T(canvas, MSG_SHARE_TO_PHONE),
                                   .icon = "send"};
    if (canvas->app->printer != PRINTER_NONE && shown->page.may_print) {
        buttons[n] = print_page_button(canvas, "policy.print", MSG_PLAN_PRINT);
        buttons[n++].kind =
            shown->section > 0 || (is_errand && !has_actions) ? BUTTON_FILLED : BUTTON_OUTLINE;
    }
    shown->buttons_n =
        n + (has_actions ? described_make_buttons(&shown->page.whole, buttons + n) : 0);
    shown->rows_n = shown->buttons_n > BAR_BUTTONS_MAX ? shown->buttons_n - BAR_BUTTONS_MAX : 0;
    for (; n < shown->buttons_n; n++) {
        if (buttons[n].tap.action.kind == ACT_NEXT) {
            buttons[n].label =
                button_words(canvas, buttons[n].label, T(canvas, MSG_POLICY_START_BRIEF));
        }
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    const struct describer by = described_by(canvas);
    const struct offer_news news = promise_read_news(app);
    const struct page *page = page_of(app);
    size_t section = (size_t)app_location(app)->arg;
    if (by.station == nullptr || page == nullptr || section > page->sections_len) {
        chrome_gone(canvas, rest);
        return;
    }
    struct shown_page shown = {describe_page(&by, &news, page), section,
                               .lists_workers = page->lists == PAGE_LIST_GRIDS};
    struct page_hero hero = described_make_hero(&shown.page.whole);
    hero.title = menu_title(canvas, MENU_PAGE, page->id, policy_say_title(canvas, hero.title));
    list_buttons(canvas, &shown, page->is_errand);
    chrome_bottom(canvas, &rest, shown.buttons + shown.rows_n, shown.buttons_n - shown.rows_n);
    chrome_hero(canvas, &rest, &hero);
    canvas->subject = &shown;
    chrome_column(canvas, rest, "list.page", hero.title, body);
    canvas->subject = nullptr;
}

static void load(struct app *app)
{
    const struct describer by = described_by_model(app);
    const struct page *page = page_of(app);
    amenities_load(app);
    lately_load(app, RECAP_OF_PAGE, app_location(app)->ref);
    if (by.station != nullptr && page != nullptr) {
        const struct offer_news news = promise_read_news(app);
        const struct described_page described = describe_page(&by, &news, page);
        described_load_pictures(app, &described.whole);
    }
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    const struct page *page = page_of(app);
    if (page == nullptr ||
        (action->kind != ACT_CHOOSE && action->kind != ACT_MORE && action->kind != ACT_NEXT)) {
        return policy_act(app, action, effects);
    }
    app_drop_page_slip(app, effects);
    if (action->kind == ACT_MORE) {
        handout_share_page(app, page->id, app_location(app)->arg);
    } else if (action->kind == ACT_NEXT) {
        app_go(app, SCREEN_POLICY, page->id);
    } else {
        app_go(app, SCREEN_PAGE, page->id);
        app_location_mutable(app)->arg = (int)action->arg;
    }
    return true;
}

static bool print(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct canvas canvas = {.app = app, .arena = arena, .lang = app->visit.lang};
    const struct page *page = page_of(app);
    return page != nullptr &&
           handout_fill_slip(&canvas, handout_of_page(&canvas, page->id, app_location(app)->arg),
                             out);
}

const struct screen screen_page = {
    .name = "page", .prints = print, .load = load, .view = view, .act = act};
