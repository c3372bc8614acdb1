#include "kiosk/screens/browse/found.h"

#include <string.h>
#include <strings.h>

#include "base/str.h"
#include "core/content/catalogue/namesakes.h"
#include "core/content/catalogue/on_offer.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/msg/search.h"
#include "core/i18n/msg/tickets.h"
#include "features/lending/content.h"
#include "features/riders/content.h"
#include "features/teams/content.h"
#include "kiosk/app/card.h"
#include "kiosk/app/scan.h"
#include "kiosk/app/speak.h"
#include "kiosk/layout/promise_text.h"

static const struct notice *find_notice(const struct app *app, const char *id)
{
    const struct notice *notice = notice_shown(app, 0);
    for (size_t i = 1; notice != nullptr && !str_equal(notice->id, id); i++) {
        notice = notice_shown(app, i);
    }
    return notice;
}

static bool has_supplies(const struct app *app)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_SUPPLY); i++) {
        if (catalogue_is_for(catalogue_supplies(catalogue)[i].article.station,
                             app->setup.station)) {
            return true;
        }
    }
    return false;
}

/* The switch is labelled with the name of the language that it leads to. */
static bool asks_for_shown_language(const struct app *app)
{
    const char *name = text_get(app->visit.lang == LANG_ZH ? LANG_EN : LANG_ZH, MSG_LANG_SWITCH);
    const char *typed = app->visit.finder.typed;
    size_t len = strlen(typed) < strlen(name) ? strlen(typed) : strlen(name);
    return len > 0 && strncasecmp(typed, name, len) == 0;
}

bool found_is_offered(const struct app *app, const struct search_hit *hit)
{
    switch (hit->function) {
    case FUNCTION_NONE:
        return on_offer_is_current(app->setup.catalogue, hit->kind, hit->id, app->setup.now);
    case FUNCTION_CALL:
        return call_is_offered(app);
    case FUNCTION_SPEAK:
    case FUNCTION_LOUDER:
    case FUNCTION_QUIETER:
        return app->setup.can_speak;
    case FUNCTION_LANG:
        return !asks_for_shown_language(app);
    case FUNCTION_REACH:
        return app->style.orientation == PORTRAIT;
    case FUNCTION_CARD:
        return true;
    case FUNCTION_LENDING:
        return catalogue_lends(app->setup.catalogue, app->setup.station) ||
               app->model.lending.returnable_n > 0;
    case FUNCTION_ACTIVITIES:
        return on_offer_has_events(app->setup.catalogue, app->setup.station, app->setup.now);
    case FUNCTION_SUPPLIES:
        return has_supplies(app);
    default:
        return true;
    }
}

static const struct action function_actions[FUNCTION_COUNT] = {
    [FUNCTION_TICKETS] = {ACT_GO, SCREEN_TICKETS, ""},
    [FUNCTION_CALL] = {ACT_CALL, 0, nullptr},
    [FUNCTION_LARGE] = {ACT_LARGE, 0, nullptr},
    [FUNCTION_SPEAK] = {ACT_SPEAK, 0, nullptr},
    [FUNCTION_LOUDER] = {ACT_VOLUME, 1, nullptr},
    [FUNCTION_QUIETER] = {ACT_VOLUME, -1, nullptr},
    [FUNCTION_THEME] = {ACT_THEME, 0, nullptr},
    [FUNCTION_REACH] = {ACT_REACH, 0, nullptr},
    [FUNCTION_END] = {ACT_END, 0, nullptr},
    [FUNCTION_LANG] = {ACT_LANG, 0, nullptr},
    [FUNCTION_CARD] = {ACT_CARD_BEGIN, 0, nullptr},
    [FUNCTION_NOTICES] = {ACT_GO, SCREEN_NOTICES, ""},
    [FUNCTION_ACTIVITIES] = {ACT_GO, SCREEN_ACTIVITIES, ""},
    [FUNCTION_LENDING] = {ACT_GO, SCREEN_LENDING, ""},
    [FUNCTION_SUPPLIES] = {ACT_GO, SCREEN_SUPPLIES, ""},
    [FUNCTION_ERRANDS] = {ACT_GO, SCREEN_ERRANDS, ""},
    [FUNCTION_MY_DATA] = {ACT_GO, SCREEN_MY_DATA, ""},
    [FUNCTION_HOURS] = {ACT_GO, SCREEN_OPENING, ""},
};

bool found_is_opened_by(const struct app *app, const struct action *action)
{
    const struct finder *finder = &app->visit.finder;
    for (const struct search_hit *hit = finder->hits; hit < finder->hits + finder->n; hit++) {
        const struct action *own = &function_actions[hit->function];
        if (hit->function != FUNCTION_NONE ? action->kind == own->kind && action->arg == own->arg
                                           : action->kind == ACT_GO && action->ref != nullptr &&
                                                 str_equal(action->ref, hit->id)) {
            return true;
        }
    }
    return false;
}

#define FUNCTION_FACE(name, id, title, icon) [FUNCTION_##name] = {title, icon},
static const struct {
    enum msg title;
    const char *icon;
} faces[FUNCTION_COUNT] = {FUNCTION_LIST(FUNCTION_FACE)};
#undef FUNCTION_FACE

/* A control that is switched on is named by what a touch does now, as it is among the tools. */
static enum msg function_title(const struct app *app, enum search_function function)
{
    const struct visit *visit = &app->visit;
    return function == FUNCTION_LARGE && visit->type_scale == SCALE_LARGE ? MSG_NAV_NORMAL
           : function == FUNCTION_THEME && visit->theme != THEME_LIGHT    ? MSG_NAV_COLOURS
           : function == FUNCTION_REACH && visit->reach != REACH_NORMAL   ? MSG_NAV_RAISE
           : function == FUNCTION_SPEAK && speak_is_reading(app)          ? MSG_NAV_HUSH
                                                                          : faces[function].title;
}

/* A row has room for either the exceptions or the usual hours. Its screen shows both. */
static const char *say_hours(const struct canvas *canvas, const struct station *station)
{
    instant now = canvas->app->setup.now;
    const char *text =
        station_say_closures(station, now, CLOSURE_NOTICE_DAYS, canvas->lang, canvas->arena);
    text = text != nullptr ? text : station_say_planned(station, now, canvas->lang, canvas->arena);
    return text != nullptr
               ? text
               : on_offer_add_duties(canvas->app->setup.catalogue, station, now,
                                     station_say_hours(station, now, CLOSURE_NOTICE_DAYS,
                                                       canvas->lang, canvas->arena),
                                     canvas->lang, canvas->arena);
}

static const char *function_line(const struct canvas *canvas, enum search_function function)
{
    const struct visit *visit = &canvas->app->visit;
    const struct station *station =
        catalogue_find_station(canvas->app->setup.catalogue, canvas->app->setup.station);
    switch (function) {
    case FUNCTION_HOURS:
        return station != nullptr ? say_hours(canvas, station) : "";
    case FUNCTION_TICKETS:
        return T(canvas, MSG_SEARCH_TICKETS_LINE);
    case FUNCTION_LOUDER:
    case FUNCTION_QUIETER:
        return TF(canvas, MSG_SEARCH_VOLUME_LINE, TN(canvas, visit->volume),
                  TN(canvas, VOLUME_MOST));
    case FUNCTION_LARGE:
        return visit->type_scale == SCALE_LARGE ? T(canvas, MSG_SEARCH_LARGE_LINE) : "";
    default:
        return "";
    }
}

static struct row function_row(const struct canvas *canvas, enum search_function function)
{
    return (struct row){.tap.action = function_actions[function],
                        .icon = faces[function].icon,
                        .title = T(canvas, function_title(canvas->app, function)),
                        .line = function_line(canvas, function),
                        .tag.label = T(canvas, MSG_SEARCH_KIND_FUNCTION)};
}

/* The texts of an item of the content. Its icon is NULL if the content no longer has it. */
struct looks {
    const char *icon;
    struct text name, line;
};

#define LOOKS_OF(item)                                                                             \
    ((item) != nullptr ? (struct looks){(item)->icon, (item)->name, (item)->line}                  \
                       : (struct looks){})

static struct looks looks_of(const struct app *app, const struct search_hit *hit)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct ground_plan *plan = catalogue_find_plan(catalogue, app->setup.station);
    switch (hit->kind) {
    case CONTENT_SERVICE:
        return LOOKS_OF(catalogue_find_service(catalogue, hit->id));
    case CONTENT_SERIES:
    case CONTENT_ROOM:
        return LOOKS_OF(catalogue_find_bookable(catalogue, hit->id));
    case CONTENT_REQUEST:
        return LOOKS_OF(catalogue_find_request(catalogue, hit->id));
    case CONTENT_LENDABLE: {
        const struct lendable *lendable = catalogue_find_lendable(catalogue, hit->id);
        const struct article *article = lendable != nullptr ? &lendable->article : nullptr;
        return LOOKS_OF(article);
    }
    case CONTENT_SUPPLY: {
        const struct supply *supply = catalogue_find_supply(catalogue, hit->id);
        const struct article *article = supply != nullptr ? &supply->article : nullptr;
        return LOOKS_OF(article);
    }
    case CONTENT_AMENITY:
        return LOOKS_OF(catalogue_find_amenity(catalogue, hit->id));
    case CONTENT_PAGE:
        return LOOKS_OF(catalogue_find_page(catalogue, hit->id));
    case CONTENT_TEAM:
        return LOOKS_OF(catalogue_find_team(catalogue, hit->id));
    case CONTENT_QUEUE:
        return LOOKS_OF(catalogue_find_queue(catalogue, hit->id));
    case CONTENT_PLAN:
        return plan != nullptr ? (struct looks){"map", plan->name, {"", ""}} : (struct looks){};
    default:
        return (struct looks){};
    }
}

const char *found_name(const struct app *app, const struct search_hit *hit)
{
    if (hit->function != FUNCTION_NONE) {
        return text_get(app->visit.lang, function_title(app, hit->function));
    }
    struct looks looks = looks_of(app, hit);
    return looks.icon != nullptr ? text_in(looks.name, app->visit.lang) : "";
}

/* The row has no icon if the content no longer has the item. */
static struct row item_row(const struct canvas *canvas, const struct search_hit *hit)
{
    static const struct {
        enum screen_id screen;
        enum msg tag;
    } kinds[CONTENT_KIND_COUNT] = {
        [CONTENT_SERVICE] = {SCREEN_SERVICE, MSG_SEARCH_KIND_SERVICE},
        [CONTENT_SERIES] = {SCREEN_SERIES, MSG_SEARCH_KIND_SERIES},
        [CONTENT_ROOM] = {SCREEN_ROOM, MSG_SEARCH_KIND_ROOM},
        [CONTENT_REQUEST] = {SCREEN_REQUEST, MSG_SEARCH_KIND_REQUEST},
        [CONTENT_SUPPLY] = {SCREEN_SUPPLY, MSG_SUPPLY_TITLE},
        [CONTENT_LENDABLE] = {SCREEN_THING, MSG_SEARCH_KIND_THING},
        [CONTENT_AMENITY] = {SCREEN_AMENITY, MSG_SEARCH_KIND_AMENITY},
        [CONTENT_PAGE] = {SCREEN_PAGE, MSG_SEARCH_KIND_PAGE},
        [CONTENT_PLAN] = {SCREEN_PLAN, MSG_SEARCH_KIND_PAGE},
        [CONTENT_TEAM] = {SCREEN_TEAM, MSG_SEARCH_KIND_TEAM},
        [CONTENT_QUEUE] = {SCREEN_QUEUES, MSG_SEARCH_KIND_QUEUE},
        [CONTENT_NOTICE] = {SCREEN_NOTICES, MSG_SEARCH_KIND_NOTICE},
    };
    struct row row = {.tap.action = {ACT_GO, kinds[hit->kind].screen, hit->id},
                      .tag.label = T(canvas, kinds[hit->kind].tag)};
    const struct notice *notice =
        hit->kind == CONTENT_NOTICE ? find_notice(canvas->app, hit->id) : nullptr;
    struct looks looks = looks_of(canvas->app, hit);
    if (notice != nullptr) {
        row.icon = "megaphone";
        row.title = notice_title(canvas, notice);
    } else if (looks.icon != nullptr) {
        row.icon = looks.icon;
        row.title = canvas_text(canvas, looks.name);
        const struct request_kind *kind =
            hit->kind == CONTENT_REQUEST
                ? catalogue_find_request(canvas->app->setup.catalogue, hit->id)
                : nullptr;
        const struct app *app = canvas->app;
        instant start = hit->kind == CONTENT_SERIES
                            ? namesakes_find_start(app->setup.catalogue, app->setup.station,
                                                   hit->id, app->setup.now)
                            : 0;
        row.line = start != 0 ? text_moment(canvas->arena, canvas->lang, start, app->setup.now)
                              : promise_text_line(canvas, kind, canvas_text(canvas, looks.line));
    }
    return row;
}

size_t found_rows(const struct canvas *canvas, struct row **out)
{
    const struct finder *finder = &canvas->app->visit.finder;
    struct row *rows = *out = arena_array(canvas->arena, finder->n, sizeof *rows);
    size_t n = 0;
    for (size_t i = 0; i < finder->n; i++) {
        const struct search_hit *hit = &finder->hits[i];
        struct row row = hit->function != FUNCTION_NONE ? function_row(canvas, hit->function)
                                                        : item_row(canvas, hit);
        row.tap.id = arena_printf(canvas->arena, "found.%s.%s", search_hit_kind(hit), hit->id);
        row.tag.tone = TONE_ACCENT;
        row.end = ROW_CHEVRON;
        if (row.icon != nullptr) {
            rows[n++] = row;
        }
    }
    return n;
}
