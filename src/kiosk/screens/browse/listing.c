#include "kiosk/layout/chrome.h"

#include "base/str.h"
#include "core/content/catalogue/services.h"
#include "kiosk/layout/menu.h"
#include "kiosk/layout/promise_text.h"
#include "kiosk/screens/riders/riders.h"
#include "lib/ui/picture_tiles.h"

/* The catalogue lists every service and every kind of request. Both menu targets open it. The
 * target decides only which of the two sorts comes first, and whose name and page a shared tile
 * has. A category of services and one of requests share a filter if they have the same name. */

/* This filter shows everything, below the categories of the sort that does not come first. */
#define OTHER_CATEGORIES "+"

struct entry {
    const char *id, *category, *icon;
    const char *form_category; /* A service is also listed in the category of its request. */
    uint32_t visitors;
    struct text name;
    const struct service *service;   /* NULL for a request */
    const struct request_kind *form; /* the request, or the one that the service opens unanswered */
};

struct listing {
    struct entry *entries;
    size_t n;
    bool has_services_first;
    const char *category;            /* "" for all */
    const struct category *namesake; /* of that category, or NULL */
};

/* Returns the category of the other sort that has the same name, or NULL. */
static const struct category *find_namesake(const struct catalogue *catalogue,
                                            const struct category *category)
{
    for (size_t i = 0; category != NULL && i < catalogue->categories_len; i++) {
        const struct category *other = &catalogue->categories[i];
        if (other->of != category->of && other->of != CATEGORY_OF_ACTIVITIES &&
            str_equal(other->name.zh, category->name.zh)) {
            return other;
        }
    }
    return NULL;
}

static void list_services(const struct app *app, struct listing *listing)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    for (size_t i = 0; i < catalogue->services_len; i++) {
        const struct service *service = &catalogue->services[i];
        if (!services_is_offered(catalogue, service, app->setup.station) ||
            catalogue_find_need(catalogue, service->id, false) != NULL) {
            continue;
        }
        const struct request_kind *form =
            services_find_form(catalogue, service, app->setup.station);
        bool is_plain = service->settles[0] == '\0' && service->ways_len == 0;
        listing->entries[listing->n++] = (struct entry){
            .id = service->id,
            .category = service->category,
            .form_category = form != NULL ? form->category : service->category,
            .icon = service->icon,
            .visitors = service->visitors,
            .name = service->name,
            .service = service,
            .form = is_plain ? form : NULL,
        };
    }
}

static void list_requests(const struct app *app, struct listing *listing)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if (kind->visitors == 0) {
            continue; /* staff's */
        }
        if (!request_is_offered(kind, app->setup.station)) {
            continue;
        }
        listing->entries[listing->n++] = (struct entry){
            .id = kind->id,
            .category = kind->category,
            .form_category = kind->category,
            .icon = kind->icon,
            .visitors = kind->visitors,
            .name = kind->name,
            .form = kind,
        };
    }
}

static struct listing *listing_of(const struct canvas *canvas)
{
    struct listing *listing = arena_alloc(canvas->arena, sizeof *listing);
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    const struct location *location = app_location(canvas->app);
    listing->entries =
        arena_array(canvas->arena, catalogue->services_len + catalogue->requests_len + 1,
                    sizeof *listing->entries);
    listing->has_services_first = location->screen == SCREEN_SERVICES;
    listing->category = str_equal(location->filter, OTHER_CATEGORIES) ? "" : location->filter;
    listing->namesake =
        find_namesake(catalogue, catalogue_find_category(catalogue, listing->category));
    list_services(canvas->app, listing);
    list_requests(canvas->app, listing);
    return listing;
}

static bool comes_first(const struct listing *listing, const struct entry *entry)
{
    return (entry->service != NULL) == listing->has_services_first;
}

static bool is_chosen(const struct listing *listing, const char *category)
{
    return str_equal(category, listing->category) ||
           (listing->namesake != NULL && str_equal(category, listing->namesake->id));
}

static bool passes_filter(const struct listing *listing, const struct entry *entry)
{
    return listing->category[0] == '\0' || is_chosen(listing, entry->category) ||
           is_chosen(listing, entry->form_category);
}

/* A request shares a tile with its only service. Among several, it takes that of its id or name. */
static bool shares_tile(const struct listing *listing, const struct entry *entry)
{
    size_t others = 0, partners = 0;
    for (size_t i = 0; entry->form != NULL && i < listing->n; i++) {
        const struct entry *other = &listing->entries[i];
        if (other == entry || other->form != entry->form || !passes_filter(listing, other)) {
            continue;
        }
        bool is_partner = (other->service == NULL) != (entry->service == NULL);
        if (is_partner &&
            (str_equal(other->id, entry->id) || str_equal(other->name.zh, entry->name.zh))) {
            return true;
        }
        others++;
        partners += is_partner;
    }
    return others == 1 && partners == 1;
}

static bool is_listed(const struct listing *listing, const struct entry *entry)
{
    return passes_filter(listing, entry) &&
           (comes_first(listing, entry) || !shares_tile(listing, entry));
}

static bool has_entries(const struct listing *listing, const char *category)
{
    for (size_t i = 0; i < listing->n; i++) {
        if (str_equal(listing->entries[i].category, category)) {
            return true;
        }
    }
    return false;
}

static struct chip kind_chip(const struct canvas *canvas, const struct listing *listing,
                             const char *id, const char *name)
{
    return (struct chip){
        .tap = {.id = arena_printf(canvas->arena, "kind.%s", id[0] ? id : "all"),
                .action = {ACT_FILTER, 0, id},
                .state = is_chosen(listing, id) ? TAP_CHOSEN : TAP_NORMAL},
        .label = name,
    };
}

/* Two categories with one name have one chip, with the id of the sort that comes first. */
static bool has_chip(const struct catalogue *catalogue, const struct listing *listing,
                     const struct category *category)
{
    const struct category *namesake = find_namesake(catalogue, category);
    bool is_first = (category->of == CATEGORY_OF_SERVICES) == listing->has_services_first;
    return has_entries(listing, category->id) &&
           (is_first || namesake == NULL || !has_entries(listing, namesake->id));
}

static bool has_many_chips(const struct catalogue *catalogue, const struct listing *listing)
{
    enum { CHIPS_MOST = 10 };
    size_t n = 0;
    for (size_t i = 0; i < catalogue->categories_len; i++) {
        n += has_chip(catalogue, listing, &catalogue->categories[i]);
    }
    return n > CHIPS_MOST;
}

/* Many categories would fill a page in large type, so they are shown one sort at a time. */
static void put_kinds(const struct canvas *canvas, const struct listing *listing,
                      struct column *column)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    const char *filter = app_location(canvas->app)->filter;
    const struct category *chosen = catalogue_find_category(catalogue, filter);
    enum category_of first =
        listing->has_services_first ? CATEGORY_OF_SERVICES : CATEGORY_OF_REQUESTS;
    bool shows_first = chosen != NULL ? chosen->of == first : !str_equal(filter, OTHER_CATEGORIES);
    bool has_many = has_many_chips(catalogue, listing), has_more = false;
    struct chip *chips = arena_array(canvas->arena, catalogue->categories_len + 2, sizeof *chips);
    size_t n = 0;
    chips[n++] = kind_chip(canvas, listing, "", T(canvas, MSG_CATALOGUE_ALL));
    for (size_t i = 0; i < catalogue->categories_len; i++) {
        const struct category *category = &catalogue->categories[i];
        if (!has_chip(catalogue, listing, category)) {
            continue;
        }
        if (!has_many || (category->of == first) == shows_first) {
            chips[n++] =
                kind_chip(canvas, listing, category->id, canvas_text(canvas, category->name));
        } else {
            has_more = true;
        }
    }
    if (has_more) {
        chips[n++] =
            (struct chip){.tap = {.id = "listing.kinds",
                                  .action = {ACT_FILTER, 0, shows_first ? OTHER_CATEGORIES : ""}},
                          .label = T(canvas, MSG_CATALOGUE_MORE)};
    }
    column_chips(column, chips, n);
}

/* A service and an unrelated request may have the same id. */
static bool is_id_taken(const struct listing *listing, const struct entry *entry)
{
    if (comes_first(listing, entry)) {
        return false;
    }
    for (size_t i = 0; i < listing->n; i++) {
        const struct entry *other = &listing->entries[i];
        if (comes_first(listing, other) && str_equal(other->id, entry->id) &&
            passes_filter(listing, other)) {
            return true;
        }
    }
    return false;
}

static const char *say_line(const struct canvas *canvas, const struct entry *entry)
{
    const struct app_setup *setup = &canvas->app->setup;
    return entry->service != NULL
               ? canvas_text(canvas,
                             services_read_line(setup->catalogue, entry->service, setup->station))
               : promise_text_line(canvas, entry->form, canvas_text(canvas, entry->form->line));
}

/* The line is only spoken. A listener needs it, because confidential names all sound alike. */
static struct row entry_row(const struct canvas *canvas, const struct listing *listing,
                            const struct entry *entry)
{
    return (struct row){
        .tap = {.id = arena_printf(canvas->arena, "item.%s%s", entry->id,
                                   is_id_taken(listing, entry) ? ".2" : ""),
                .action = {ACT_GO, entry->service != NULL ? SCREEN_SERVICE : SCREEN_REQUEST,
                           entry->id},
                .about = say_line(canvas, entry)},
        .icon = entry->icon,
        .title = canvas_text(canvas, entry->name),
        .end = ROW_CHEVRON,
    };
}

/* Which is that of a tile that leads to the same page. */
static const char *category_icon(const struct app *app, const char *id)
{
    const struct category *category = catalogue_find_category(app->setup.catalogue, id);
    return category ? category->icon : NULL;
}

/* Entries for the visitor's audience come first, then those for everybody. Reports of what was seen
 * in the street have a tile of their own, so in the whole list they come last. */
enum { AUDIENCE_RANKS = 3, RANKS = 3 * AUDIENCE_RANKS };
static int rank_of(const struct app *app, const struct listing *listing, const struct entry *entry)
{
    uint32_t visitor = 1u << app->visit.visitor, everybody = (1u << VISITOR_COUNT) - 1;
    bool is_all = (entry->visitors & everybody) == everybody;
    int rank = is_all ? 1 : entry->visitors & visitor ? 0 : 2;
    bool is_report = entry->service == NULL && sighting_is_offered(app, entry->category);
    return rank + AUDIENCE_RANKS * (is_report ? 2 : comes_first(listing, entry) ? 0 : 1);
}

static void put_line(struct column *column, const struct row *rows, size_t n)
{
    column_space(column);
    column_put(column, picture_tiles_put, rows, n);
}

/* Whether the tile after a line of n tiles would begin a new page. */
static bool leaves_one_alone(const struct column *column, const struct row *rows, size_t n)
{
    struct column trial = column_trial(column);
    put_line(&trial, rows, n);
    int page = column_page(&trial);
    put_line(&trial, rows + n, 1);
    return column_page(&trial) != page;
}

/* Large names need the whole width, and a lowered page has no height for pictures. */
static void put_tiles(struct column *column, const struct row *rows, size_t n)
{
    const struct style *style = &column->canvas->app->style;
    if (style->type_scale == SCALE_LARGE || chrome_is_low(column->canvas)) {
        column_rows(column, rows, n);
        return;
    }
    size_t across = picture_tiles_count_across(style, column->box.w);
    for (size_t i = 0; i < n;) {
        size_t count = n - i < across ? n - i : across;
        if (count > 1 && i + count + 1 == n && leaves_one_alone(column, rows + i, count)) {
            count--;
        }
        put_line(column, rows + i, count);
        i += count;
    }
}

static void put_entries(const struct canvas *canvas, const struct listing *listing,
                        struct column *column)
{
    const char *filter = listing->category;
    struct row *rows = arena_array(canvas->arena, listing->n + 1, sizeof *rows);
    size_t n = 0;
    if (filter[0] != '\0' && sighting_is_offered(canvas->app, filter)) {
        rows[n++] =
            (struct row){.tap = {.id = "listing.seen", .action = {ACT_GO, SCREEN_SIGHTING, filter}},
                         .icon = category_icon(canvas->app, filter),
                         .title = T(canvas, MSG_SIGHTING_TITLE),
                         .end = ROW_CHEVRON};
    }
    int *ranks = arena_array(canvas->arena, listing->n + 1, sizeof *ranks);
    for (size_t i = 0; i < listing->n; i++) {
        const struct entry *entry = &listing->entries[i];
        ranks[i] = is_listed(listing, entry) ? rank_of(canvas->app, listing, entry) : RANKS;
    }
    for (int turn = 0; turn < RANKS; turn++) {
        for (size_t i = 0; i < listing->n; i++) {
            if (ranks[i] == turn) {
                rows[n++] = entry_row(canvas, listing, &listing->entries[i]);
            }
        }
    }
    if (n == 0) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info", T(canvas, MSG_CATALOGUE_NONE), NULL});
    } else {
        put_tiles(column, rows, n);
    }
}

static void body(const struct canvas *canvas, struct column *column)
{
    struct listing *listing = listing_of(canvas);
    enum menu_target target = listing->has_services_first ? MENU_SERVICES : MENU_REQUESTS;
    column_title_search(
        column, menu_title(canvas, target, listing->category, T(canvas, MSG_CATALOGUE_TITLE)));
    put_kinds(canvas, listing, column);
    column_content(column);
    put_entries(canvas, listing, column);
}

static void load(struct app *app)
{
    struct location *location = app_location_mutable(app);
    if (location->ref[0] != '\0') {
        str_copy(location->filter, sizeof location->filter, location->ref);
        location->ref[0] = '\0';
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct button mine = {
        .tap = {.id = "listing.mine", .action = {ACT_GO, SCREEN_TICKETS, ""}},
        .label = T(canvas, MSG_NAV_MINE),
        .icon = "ticket",
    };
    chrome_bottom(canvas, &rest, &mine, 1);
    canvas->is_beside = true;
    bool is_services = app_location(app)->screen == SCREEN_SERVICES;
    chrome_column(canvas, rest, is_services ? "list.services" : "list.requests",
                  T(canvas, MSG_CATALOGUE_TITLE), body);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    (void)effects;
    if (action->kind != ACT_FILTER) {
        return false;
    }
    struct location *location = app_location_mutable(app);
    str_copy(location->filter, sizeof location->filter, action->ref);
    location->page = 0;
    return true;
}

const struct screen screen_services = {.name = "services", .load = load, .view = view, .act = act};
const struct screen screen_requests = {.name = "requests", .load = load, .view = view, .act = act};
