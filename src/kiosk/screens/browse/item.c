#include "kiosk/layout/chrome.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/disguise.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/grid_worker.h"
#include "core/content/catalogue/notices.h"
#include "core/content/catalogue/services.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/requests.h"
#include "features/lending/content.h"
#include "features/riders/content.h"
#include "features/teams/content.h"
#include "kiosk/app/promise.h"
#include "kiosk/app/scan.h"
#include "kiosk/layout/call_hours.h"
#include "kiosk/layout/menu.h"
#include "kiosk/layout/passage.h"
#include "kiosk/layout/promise_text.h"
#include "kiosk/layout/sentences.h"
#include "kiosk/layout/written.h"
#include "kiosk/screens/booking/sessions.h"
#include "kiosk/screens/browse/handout.h"
#include "kiosk/screens/browse/policy.h"
#include "kiosk/screens/lending/lending.h"
#include "kiosk/screens/riders/riders.h"
#include "kiosk/screens/site_map/steward.h"

/* One thing of the catalogue, with everything a visitor wants to know before starting: a service, a
 * kind of request, or a page of information. */

enum { NEXT_SHOWN = 3 };

/* ---- service ---- */

static const struct service *service_of(const struct app *app)
{
    return catalogue_find_service(app->setup.catalogue, app_location(app)->ref);
}

static void load_service(struct app *app)
{
    const struct service *service = service_of(app);
    if (service && service->ways_len > 0) {
        need_load(app, service);
        return;
    }
    if (!service || service->action != SERVICE_ACTION_SERIES) {
        return;
    }
    struct agenda_source source = app_agenda_source(app);
    app->model.agenda = agenda_next(&source, service->action_ref, NEXT_SHOWN, &app->model.arena);
}

static void put_next_sessions(const struct canvas *canvas, struct column *column)
{
    const struct agenda *agenda = &canvas->app->model.agenda;
    struct row rows[NEXT_SHOWN];
    size_t n = 0;
    for (size_t i = 0; i < agenda->n && n < NEXT_SHOWN; i++) {
        const struct session_info *info = &agenda->items[i];
        rows[n++] = (struct row){
            .tap = {.id = arena_printf(canvas->arena, "session.%s", info->id),
                    .action = {ACT_GO, SCREEN_SESSION, info->id}},
            .lead = text_date(canvas->arena, canvas->lang, info->starts_at),
            .title = text_span(canvas->arena, info->starts_at, info->ends_at),
            .line = canvas_text(canvas, info->where),
            .tag = session_tag(canvas, info),
            .end = ROW_CHEVRON,
        };
    }
    if (n == 0) {
        return;
    }
    column_section(column, T(canvas, MSG_ITEM_NEXT_TIMES), NULL);
    column_rows(column, rows, n);
}

static void put_desk(const struct canvas *canvas, struct column *column)
{
    struct desk_phone phone = desk_phone(canvas->app);
    if (phone.number[0] != '\0') {
        column_banner(column, &(struct banner){
                                  TONE_BLUE, "phone", TF(canvas, MSG_ITEM_ASK_DESK, phone.number),
                                  phone.is_unanswered ? T(canvas, MSG_CALL_EMPTY) : NULL});
    }
    written_put_message(canvas, column);
}

/* The neutral title of the confidential kind or activity that the service leads to, else NULL. */
static const char *service_disguise(const struct canvas *canvas, const struct service *service)
{
    const struct text *shown = disguise_find_for_service(canvas->app->setup.catalogue, service,
                                                         canvas->app->setup.station);
    return shown != NULL ? canvas_text(canvas, *shown) : NULL;
}

/* Tells the visitor why the next pages have another title. `neutral` may be NULL. */
static void put_disguise(const struct canvas *canvas, struct column *column, const char *neutral)
{
    if (neutral != NULL) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "lock",
                                       TF(canvas, MSG_REVIEW_STEP_DISGUISED, neutral), NULL});
    }
}

static void body_service(const struct canvas *canvas, struct column *column)
{
    const struct service *service = service_of(canvas->app);
    struct fact facts[FACTS_MAX];
    const struct app_setup *setup = &canvas->app->setup;
    struct facts stated = services_read_facts(setup->catalogue, service, setup->station);
    if (service->action == SERVICE_ACTION_REQUEST) {
        stated = services_word_facts(catalogue_find_station(setup->catalogue, setup->station),
                                     stated, setup->now, canvas->arena);
    }
    size_t n = facts_of(canvas, &stated, facts);
    if (service->ways_len > 0) { /* each says its own conditions */
        need_put(canvas, column, service);
        column_facts_if_room(column, FACTS_BESIDE, facts, n);
        return;
    }
    column_facts(column, FACTS_BESIDE, facts, n);
    if (service->action == SERVICE_ACTION_SERIES) {
        series_put_ways(canvas, column, service->action_ref, NULL);
    }
    put_next_sessions(canvas, column);
    put_disguise(canvas, column, service_disguise(canvas, service));
    if (service->action == SERVICE_ACTION_NONE) {
        put_desk(canvas, column);
    }
}

static struct button service_button(const struct canvas *canvas, const struct service *service)
{
    static const struct {
        enum screen_id screen;
        enum msg label;
        const char *icon;
    } of[SERVICE_ACTION_COUNT] = {
        [SERVICE_ACTION_REQUEST] = {SCREEN_FORM, MSG_ITEM_APPLY, "pen"},
        [SERVICE_ACTION_SERIES] = {SCREEN_SERIES, MSG_ITEM_BOOK, "calendar"},
        [SERVICE_ACTION_ROOMS] = {SCREEN_ROOMS, MSG_ITEM_BOOK, "room"},
        [SERVICE_ACTION_PAGE] = {SCREEN_PAGE, MSG_SESSION_LOOK, "doc"},
    };
    const struct request_kind *form =
        services_find_form(canvas->app->setup.catalogue, service, canvas->app->setup.station);
    const char *label =
        service->action != SERVICE_ACTION_REQUEST ? T(canvas, of[service->action].label)
        : service_disguise(canvas, service) != NULL
            ? T(canvas, MSG_ITEM_APPLY_BRIEF)
            : button_words(canvas, TF(canvas, MSG_ITEM_APPLY, canvas_text(canvas, service->name)),
                           T(canvas, MSG_ITEM_APPLY_BRIEF));
    return (struct button){
        .tap = {.id = "item.go",
                .action = {ACT_GO, (int64_t)of[service->action].screen,
                           form != NULL ? form->id : service->action_ref}},
        .label = label,
        .icon = of[service->action].icon,
        .kind = BUTTON_FILLED,
    };
}

static void view_service(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    const struct service *service = service_of(app);
    if (!service || !services_is_offered(app->setup.catalogue, service, app->setup.station)) {
        chrome_gone(canvas, rest);
        return;
    }
    struct button go = service_button(canvas, service);
    chrome_bottom(canvas, &rest, &go,
                  service->action == SERVICE_ACTION_NONE || service->ways_len > 0 ? 0 : 1);
    const char *own = canvas_text(canvas, service->name),
               *neutral = service_disguise(canvas, service);
    const char *name = neutral != NULL ? own : menu_title(canvas, MENU_SERVICE, service->id, own);
    chrome_hero(
        canvas, &rest,
        &(struct page_hero){
            .title = name,
            .line = canvas_text(canvas, services_read_line(canvas->app->setup.catalogue, service,
                                                           canvas->app->setup.station)),
            .icon = service->icon});
    chrome_column(canvas, rest, "list.service", name, body_service);
}

const struct screen screen_service = {
    .name = "service", .load = load_service, .view = view_service};

/* ---- a kind of request ---- */

static const struct request_kind *kind_of(const struct app *app)
{
    return catalogue_find_offered(app->setup.catalogue, app_location(app)->ref, app->setup.station);
}

static void put_promises(const struct canvas *canvas, const struct request_kind *kind,
                         struct column *column)
{
    struct fact *facts = arena_array(canvas->arena, kind->urgencies_len, sizeof *facts);
    size_t n = 0;
    for (size_t i = 0; i < kind->urgencies_len; i++) {
        const char *promise =
            promise_say(canvas->app, &kind->urgencies[i], canvas->lang, canvas->arena);
        if (promise[0] == '\0' || !promise_holds(canvas->app, &kind->urgencies[i])) {
            continue;
        }
        facts[n++] = (struct fact){.icon = "clock",
                                   .label = canvas_text(canvas, kind->urgencies[i].name),
                                   .value = promise};
    }
    if (n == 0) {
        return;
    }
    if (kind->urgencies_len == 1) { /* An urgency's name only tells it from the others. */
        facts[0].label = T(canvas, MSG_REQUESTS_PROMISE);
    } else {
        column_section(column, T(canvas, MSG_REQUESTS_PROMISE), NULL);
    }
    column_facts(column, FACTS_BESIDE, facts, n);
}

static void body_request(const struct canvas *canvas, struct column *column)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    const struct request_kind *kind = kind_of(canvas->app);
    struct fact facts[FACTS_MAX + 1];
    const struct facts stated =
        services_word_facts(catalogue_find_station(catalogue, canvas->app->setup.station),
                            kind->facts, canvas->app->setup.now, canvas->arena);
    size_t n = facts_of(canvas, &stated, facts);
    const char *hours = call_hours_say(canvas, kind, &kind->urgencies[kind->urgencies_len - 1]);
    if (hours != NULL && text_is_empty(stated.when)) {
        facts[n++] = (struct fact){.icon = "phone",
                                   .label = T(canvas, MSG_REVIEW_CALL_WHEN),
                                   .value = TF(canvas, MSG_REVIEW_CALL_HOURS, hours)};
    }
    column_facts(column, FACTS_BESIDE, facts, n);
    put_promises(canvas, kind, column);
    put_disguise(canvas, column, kind->is_confidential ? canvas_text(canvas, kind->shown) : NULL);
    concerns_put_row(canvas, column, kind->id);
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_OCCASION); i++) {
        const struct occasion *occasion = &catalogue_occasions(catalogue)[i];
        if (str_equal(occasion->request, kind->id) &&
            catalogue_is_for(occasion->station, canvas->app->setup.station)) {
            occasion_put_row(canvas, column, occasion);
        }
    }
}

static void view_request(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    const struct request_kind *kind = kind_of(app);
    if (!kind) {
        chrome_gone(canvas, rest);
        return;
    }
    /* Speech disguises a confidential name, but would not recognise a tile's. */
    const char *own = canvas_text(canvas, kind->name);
    const char *name =
        kind->is_confidential ? own : menu_title(canvas, MENU_REQUEST, kind->id, own);
    struct button go = {
        .tap = {.id = "item.go", .action = {ACT_GO, SCREEN_FORM, kind->id}},
        .label = T(canvas, MSG_REQUESTS_START),
        .icon = "pen",
        .kind = BUTTON_FILLED,
    };
    chrome_bottom(canvas, &rest, &go, 1);
    chrome_hero(canvas, &rest,
                &(struct page_hero){
                    .title = name,
                    /* What the line promises nobody can hear of now. */
                    .line = app->link.is_refused ? T(canvas, MSG_REFUSED_LINE)
                            : !promise_holds_for_kind(app, kind)
                                ? promise_text_warning(canvas)
                                : promise_fit(app, canvas_text(canvas, kind->line), canvas->arena),
                    .icon = kind->icon});
    chrome_column(canvas, rest, "list.request", name, body_request);
}

const struct screen screen_request = {.name = "request", .view = view_request};

/* ---- a page of information ---- */

static const struct page *page_of(const struct app *app)
{
    return errands_resolve(catalogue_find_page(app->setup.catalogue, app_location(app)->ref),
                           app->setup.station);
}

static void put_amenities(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct catalogue *catalogue = app->setup.catalogue;
    struct row *rows =
        arena_array(canvas->arena, catalogue_len(catalogue, CONTENT_AMENITY) + 2 + ESSENTIAL_COUNT,
                    sizeof *rows);
    size_t n = 0;
    if (catalogue_lends(catalogue, app->setup.station)) {
        rows[n++] = (struct row){
            .tap = {.id = "item.lending", .action = {ACT_GO, SCREEN_LENDING, ""}},
            .icon = "umbrella",
            .title = T(canvas, MSG_LEND_TITLE),
            .line = T(canvas,
                      app->model.lending.has_other_station ? MSG_LEND_LINE : MSG_LEND_LINE_HERE),
            .end = ROW_CHEVRON};
    }
    if (supplies_are_offered(app)) {
        rows[n++] =
            (struct row){.tap = {.id = "item.supplies", .action = {ACT_GO, SCREEN_SUPPLIES, ""}},
                         .icon = "gift",
                         .title = T(canvas, MSG_SUPPLY_TITLE),
                         .line = T(canvas, MSG_SUPPLY_LINE),
                         .end = ROW_CHEVRON};
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_AMENITY); i++) {
        const struct amenity *amenity = &catalogue_amenities(catalogue)[i];
        if (catalogue_is_for(amenity->station, app->setup.station)) {
            rows[n++] =
                (struct row){.tap = {.id = arena_printf(canvas->arena, "amenity.%s", amenity->id),
                                     .action = {ACT_GO, SCREEN_AMENITY, amenity->id}},
                             .icon = amenity->icon,
                             .title = canvas_text(canvas, amenity->name),
                             .line = canvas_text(canvas, amenity->line),
                             .tag = amenity_tag(canvas, amenity, AMENITY_WHOLE),
                             .end = ROW_CHEVRON};
        }
    }
    column_rows(column, rows, n + amenities_make_lacking_rows(canvas, &rows[n]));
}

static void put_grids(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct catalogue *catalogue = app->setup.catalogue;
    size_t n = 0;
    const struct grid_worker *workers =
        grid_worker_list(catalogue, catalogue_find_station(catalogue, app->setup.station),
                         canvas->lang, canvas->arena, &n);
    const struct desk_phone desk = desk_phone(app);
    for (const struct grid_worker *one = workers; one < workers + n; one++) {
        bool is_desk = str_equal(one->phone, desk.number);
        column_figure(
            column,
            &(struct readout){.label = one->estates,
                              .side = is_desk && one->hours[0] == '\0'
                                          ? desk_phone_words(canvas, &desk, MSG_CALL_PHONE)
                                          : one->hours,
                              .value = arena_printf(canvas->arena, "%s\n%s", one->name, one->phone),
                              .type = TYPE_TILE_LARGE});
    }
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        const struct grid *grid = &catalogue->grids[i];
        const char *portrait = canvas_text(canvas, grid->portrait),
                   *plan = canvas_text(canvas, grid->plan);
        if (catalogue_is_for(grid->station, app->setup.station) && grid_worker_has_words(grid)) {
            column_card(canvas, column, canvas_text(canvas, grid->name),
                        arena_printf(canvas->arena, "%s%s%s", portrait,
                                     portrait[0] != '\0' && plan[0] != '\0' ? "\n" : "", plan));
        }
    }
}

/* The location's arg is the section that is shown alone, counted from 1, or else 0. */
static const struct page_section *section_of(const struct app *app)
{
    const struct page *page = page_of(app);
    size_t number = (size_t)app_location(app)->arg;
    return page != NULL && number > 0 && number <= page->sections_len ? &page->sections[number - 1]
                                                                      : NULL;
}

/* A page whose sections lead to other pages is a list of subjects, and each of them opens. */
static bool is_index(const struct app *app, const struct page *page)
{
    bool is = false;
    for (size_t i = 0; i < page->sections_len; i++) {
        is = is || catalogue_find_page(app->setup.catalogue, page->sections[i].ref) != NULL;
    }
    return is;
}

/* Returns how many rows it has made for the section's form: one or none. */
static size_t make_ask_row(const struct canvas *canvas, const struct page_section *section,
                           struct row *row)
{
    const struct request_kind *kind = catalogue_find_offered(
        canvas->app->setup.catalogue, section->request, canvas->app->setup.station);
    if (kind == NULL || kind->visitors == 0) {
        return 0;
    }
    *row = (struct row){.tap = {.id = arena_printf(canvas->arena, "ask.%s", kind->id),
                                .action = {ACT_GO, SCREEN_REQUEST, kind->id}},
                        .icon = kind->icon,
                        .title = canvas_text(canvas, kind->name),
                        .line = promise_text_line(canvas, kind, canvas_text(canvas, kind->line)),
                        .end = ROW_CHEVRON};
    return 1;
}

/* Returns the first sentence without its full stop, or the beginning of a long one. */
static const char *say_beginning(const struct canvas *canvas, const char *text)
{
    enum { BEGINNING_BYTES = 84 };
    size_t len = strcspn(text, "\n");
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const char *stop = strstr(text, text_get(lang, MSG_ITEM_FULL_STOP));
        len = stop != NULL && (size_t)(stop - text) < len ? (size_t)(stop - text) : len;
    }
    return len <= BEGINNING_BYTES ? arena_strndup(canvas->arena, text, len)
                                  : arena_printf(canvas->arena, "%.*s\u2026",
                                                 (int)sentences_len(text, BEGINNING_BYTES), text);
}

static void put_index(const struct canvas *canvas, struct column *column, const struct page *page)
{
    struct row *rows = arena_array(canvas->arena, 2 * page->sections_len, sizeof *rows);
    size_t n = 0;
    for (size_t i = 0; i < page->sections_len; i++) {
        const struct page_section *section = &page->sections[i];
        const struct page *to =
            errands_resolve(catalogue_find_page(canvas->app->setup.catalogue, section->ref),
                            canvas->app->setup.station);
        struct row *row = &rows[n++];
        *row = (struct row){.tap = {.id = arena_printf(canvas->arena, "section.%zu", i + 1),
                                    .action = {ACT_CHOOSE, (int64_t)i + 1, NULL}},
                            .icon = "doc",
                            .title = canvas_text(canvas, section->heading),
                            .line = say_beginning(canvas, canvas_text(canvas, section->body)),
                            .end = ROW_CHEVRON};
        if (to != NULL) {
            row->tap = (struct tap){.id = arena_printf(canvas->arena, "item.%s", to->id),
                                    .action = {ACT_GO, SCREEN_PAGE, to->id}};
            row->icon = to->icon;
            row->line = canvas_text(canvas, to->line);
        }
    }
    for (size_t i = 0; i < page->sections_len; i++) {
        if (catalogue_find_page(canvas->app->setup.catalogue, page->sections[i].ref) == NULL) {
            n += make_ask_row(canvas, &page->sections[i], &rows[n]);
        }
    }
    column_rows(column, rows, n);
}

static void put_passage(const struct canvas *canvas, struct column *column,
                        const struct page_section *section)
{
    const char *body = canvas_text(canvas, section->body);
    if (notices_is_untranslated(section->body, canvas->lang)) {
        body = arena_printf(canvas->arena, "%s\n%s", T(canvas, MSG_NOTICES_ONLY_CHINESE), body);
    }
    column_card(canvas, column, canvas_text(canvas, section->heading), body);
    struct row *row = arena_array(canvas->arena, 1, sizeof *row);
    if (make_ask_row(canvas, section, row) > 0) {
        column_rows(column, row, 1);
    }
}

static struct button make_share_button(const struct canvas *canvas)
{
    return (struct button){.tap = {.id = "page.share", .action = {.kind = ACT_MORE}},
                           .label = T(canvas, MSG_SHARE_TO_PHONE),
                           .icon = "send"};
}

/* The bottom bar has room for two of printing, sharing and a card's questions. */
static bool shares_in_body(const struct app *app)
{
    return section_of(app) == NULL && page_of(app)->card.questions_len > 0 &&
           app->printer != PRINTER_NONE;
}

static void body_page(const struct canvas *canvas, struct column *column)
{
    const struct page *page = page_of(canvas->app);
    const struct banner desk = handout_tell_desk(canvas);
    if (section_of(canvas->app) != NULL) {
        put_passage(canvas, column, section_of(canvas->app));
        column_banner(column, &desk);
        return;
    }
    if (page->is_errand) {
        policy_put_facts(canvas, column, page);
    }
    if (page->lists == PAGE_LIST_AMENITIES) {
        put_amenities(canvas, column);
    } else if (page->lists == PAGE_LIST_GRIDS) {
        if (!steward_is_named(canvas->app)) {
            column_banner(column,
                          &(struct banner){TONE_BLUE, "info", T(canvas, MSG_STEWARD_UNNAMED),
                                           desk_phone_say(canvas, desk_phone(canvas->app), NULL)});
        }
        steward_put_row(canvas, column);
        put_grids(canvas, column);
    }
    column_photo(column, "page.picture");
    bool has_index = is_index(canvas->app, page);
    if (has_index) {
        put_index(canvas, column, page);
    }
    lately_put(canvas, column, RECAP_LATELY);
    for (size_t i = 0; !has_index && i < page->sections_len; i++) {
        put_passage(canvas, column, &page->sections[i]);
    }
    if (shares_in_body(canvas->app)) {
        struct button share = make_share_button(canvas);
        column_rows(
            column,
            &(struct row){share.tap, .icon = share.icon, .title = share.label, .end = ROW_CHEVRON},
            1);
    }
    if (!has_index && page->lists == PAGE_LIST_NONE && !page->is_errand) {
        column_banner_if_room(column, &desk);
    }
}

static void load_page(struct app *app)
{
    amenities_load(app);
    photo_load(app, page_of(app) ? page_of(app)->photo : "");
    lately_load(app, RECAP_OF_PAGE, app_location(app)->ref);
}

static void view_page(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    const struct page *page = page_of(app);
    const struct page_section *section = section_of(app);
    if (!page || (section == NULL && app_location(app)->arg != 0)) {
        chrome_gone(canvas, rest);
        return;
    }
    struct button buttons[2];
    size_t n = 0;
    bool asks = section == NULL && page->card.questions_len > 0;
    if (!shares_in_body(app)) {
        buttons[n++] = make_share_button(canvas);
    }
    if (app->printer != PRINTER_NONE) {
        buttons[n] = print_page_button(canvas, "policy.print", MSG_PLAN_PRINT);
        buttons[n++].kind =
            section != NULL || (page->is_errand && !asks) ? BUTTON_FILLED : BUTTON_OUTLINE;
    }
    if (asks) {
        buttons[n++] = policy_start_button(canvas, page);
    }
    chrome_bottom(canvas, &rest, buttons, n);
    const char *name = menu_title(canvas, MENU_PAGE, page->id, policy_say_title(canvas, page));
    chrome_hero(canvas, &rest,
                &(struct page_hero){
                    .title = name, .line = canvas_text(canvas, page->line), .icon = page->icon});
    chrome_column(canvas, rest, "list.page", name, body_page);
}

static bool act_page(struct app *app, const struct action *action, struct effects *effects)
{
    const struct page *page = page_of(app);
    if (page == NULL || (action->kind != ACT_CHOOSE && action->kind != ACT_MORE)) {
        return policy_act(app, action, effects);
    }
    app_drop_page_slip(app, effects);
    if (action->kind == ACT_MORE) {
        handout_share_page(app, page->id, app_location(app)->arg);
    } else {
        app_go(app, SCREEN_PAGE, page->id);
        app_location_mutable(app)->arg = (int)action->arg;
    }
    return true;
}

static bool print_page(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct canvas canvas = {.app = app, .arena = arena, .lang = app->visit.lang};
    const struct location *location = app_location(app);
    const struct page *page = page_of(app);
    return page != NULL &&
           handout_fill_slip(&canvas, handout_of_page(&canvas, page->id, location->arg), out);
}

const struct screen screen_page = {
    .name = "page", .prints = print_page, .load = load_page, .view = view_page, .act = act_page};
