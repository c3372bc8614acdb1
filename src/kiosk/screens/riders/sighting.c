/* 随手报, the first two pages: what was seen, and where. There is nothing to write into, so that
 * things are reported and never people; a place that is in no list leads to the form. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/riders.h"
#include "kiosk/layout/answers.h"
#include "kiosk/layout/promise_text.h"
#include "kiosk/screens/riders/riders.h"
#include "kiosk/screens/site_map/plan.h"
#include "service/intent/alike.h"

/* What can be seen, if the kind is reported on the way here; else NULL. */
static const struct field *choice_of(const struct app *app, const struct request_kind *kind,
                                     const char *category)
{
    bool is_here = kind && kind->is_on_the_way && request_is_offered(kind, app->setup.station) &&
                   (category[0] == '\0' || str_equal(kind->category, category));
    return is_here ? request_first_field(kind, FIELD_CHOICE, FIELD_CLASS_OPEN) : NULL;
}

static bool has_roads(const struct app *app)
{
    for (size_t i = 0; i < app->setup.catalogue->roads_len; i++) {
        if (catalogue_is_for(app->setup.catalogue->roads[i].station, app->setup.station)) {
            return true;
        }
    }
    return false;
}

bool sighting_is_offered(const struct app *app, const char *category)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        if (choice_of(app, &catalogue->requests[i], category)) {
            return has_roads(app) || catalogue_find_plan(catalogue, app->setup.station);
        }
    }
    return false;
}

/* With the picture that the same thing has in the list of requests. */
static int put_heading(const struct ui *ui, struct box box, const char *icon, const char *name)
{
    const struct style *style = ui->style;
    struct ui dry = widget_dry(ui);
    int px = page_section(&dry, box, "-", NULL);
    if (icon) {
        if (ui->list) {
            draw_icon(ui->list, (struct box){box.x, box.y, px, px}, icon, style->accent.deep,
                      style->accent.mid);
        }
        box_cut_left(&box, px + style_px(style, 12));
    }
    return page_section(ui, box, name, NULL);
}

/* Two keys side by side below their heading, from which the first ones are not parted. */
static void put_keys(const struct canvas *canvas, struct column *column, const char *icon,
                     const char *heading, const struct word_key *keys, size_t n)
{
    enum { COLUMNS = 2, ROW_MOST = 3 };
    if (n == 0) {
        return;
    }
    int gap = style_px(&canvas->app->style, 12);
    struct column trial = column_trial(column);
    column_space(&trial);
    column_put(&trial, put_heading, icon, heading);
    column_gap(&trial, gap);
    column_words(&trial, keys, n < COLUMNS ? n : COLUMNS, COLUMNS);
    if (trial.chunk != column->chunk && column->y > column->box.y) {
        column_break(column);
    }
    column_space(column);
    column_put(column, put_heading, icon, heading);
    column_gap(column, gap);
    /* Three share a row rather than leave one alone in the next column. */
    bool is_row = n == ROW_MOST && column_left(column) > 0 &&
                  column_height(column, input_words, keys, n, COLUMNS) > column_room(column) &&
                  column_height(column, input_words, keys, n, ROW_MOST) <= column_room(column);
    column_words(column, keys, n, is_row ? ROW_MOST : COLUMNS);
}

/* ---- what; ref: a category. arg: 1 for the code of the city's platform instead ---- */

static const struct platform *platform_of(const struct app *app)
{
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    return station && station->platform.code[0] != '\0' ? &station->platform : NULL;
}

/* A report about a building needs its form. Without this row, a stair light is reported as a street
 * light. */
static void put_buildings(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    for (size_t i = 0; i < app->setup.catalogue->requests_len; i++) {
        const struct request_kind *kind = &app->setup.catalogue->requests[i];
        const struct field *where = request_first_field(kind, FIELD_PLACE, FIELD_CLASS_OPEN);
        if (kind->is_joinable && where != NULL && where->place == PLACE_BUILDING &&
            request_is_offered(kind, app->setup.station) &&
            str_equal(kind->category, app_location(app)->ref)) {
            struct row row = {.tap = {.id = arena_printf(canvas->arena, "item.%s", kind->id),
                                      .action = {ACT_GO, SCREEN_REQUEST, kind->id}},
                              .icon = kind->icon,
                              .title = canvas_text(canvas, kind->name),
                              .line =
                                  promise_text_line(canvas, kind, canvas_text(canvas, kind->line)),
                              .end = ROW_CHEVRON};
            column_rows(column, &row, 1);
        }
    }
}

static void body_what(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct catalogue *catalogue = app->setup.catalogue;
    column_title(column, T(canvas, MSG_SIGHTING_WHAT), T(canvas, MSG_SIGHTING_THINGS));
    column_content(column);
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        const struct field *field = choice_of(app, kind, app_location(app)->ref);
        if (!field) {
            continue;
        }
        struct word_key *keys = arena_array(canvas->arena, field->options_len, sizeof *keys);
        size_t n = 0;
        for (size_t o = 0; o < field->options_len; o++) {
            if (sighting_needs_words(kind, &field->options[o])) {
                continue;
            }
            keys[n++] =
                (struct word_key){.tap = {.id = arena_printf(canvas->arena, "seen.%s.%s", kind->id,
                                                             field->options[o].id),
                                          .action = {ACT_CHOOSE, (int64_t)o, kind->id}},
                                  .label = canvas_text(canvas, field->options[o].name)};
        }
        put_keys(canvas, column, kind->icon, canvas_text(canvas, kind->name), keys, n);
    }
    put_buildings(canvas, column);
}

static void body_platform(const struct canvas *canvas, struct column *column)
{
    const struct platform *platform = platform_of(canvas->app);
    column_title(column, canvas_text(canvas, platform->name), NULL);
    column_content(column);
    column_space(column);
    struct qr_panel panel = {.payload = platform->code,
                             .line = T(canvas, MSG_SIGHTING_PHOTO_HINT),
                             .most_px = column_room(column)};
    column_put(column, widget_qr_panel, &panel);
}

static void view_what(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    bool is_platform = platform_of(app) && app_location(app)->arg != 0;
    const struct button buttons[] = {
        {.tap = {.id = "sighting.other",
                 .action = {ACT_GO, SCREEN_REQUESTS, app_location(app)->ref}},
         .label = T(canvas, MSG_SIGHTING_OTHER)},
        {.tap = {.id = "sighting.photo", .action = {.kind = ACT_NEXT}},
         .label = T(canvas, MSG_SIGHTING_PHOTO)},
    };
    chrome_bottom(canvas, &rest, buttons, is_platform ? 0 : platform_of(app) ? 2 : 1);
    chrome_column(canvas, rest, "list.sighting", T(canvas, MSG_SIGHTING_WHAT),
                  is_platform ? body_platform : body_what);
}

/* Who comes back begins anew. */
static void load_what(struct app *app)
{
    draft_wipe(&app->visit.draft);
}

static void go_to_second(struct app *app)
{
    app_go(app, app_location(app)->screen, "");
    app_location_mutable(app)->arg = 1;
}

static bool act_what(struct app *app, const struct action *action, struct effects *effects)
{
    (void)effects;
    if (action->kind == ACT_NEXT) {
        go_to_second(app);
        return true;
    }
    const struct request_kind *kind =
        action->kind == ACT_CHOOSE ? catalogue_find_request(app->setup.catalogue, action->ref)
                                   : NULL;
    const struct field *field = choice_of(app, kind, "");
    if (field) {
        draft_begin_request(&app->visit.draft, kind);
        app->visit.draft.answers[field - kind->fields].chosen = UINT64_C(1) << action->arg;
        app_go(app, SCREEN_SPOT, "");
    }
    return field != NULL;
}

const struct screen screen_sighting = {
    .name = "sighting", .takes_card = true, .load = load_what, .view = view_what, .act = act_what};

/* ---- where; arg: 1 for the plan instead of the roads ---- */

/* Appends the road's crossings, or its other landmarks; returns how many keys there are then. */
enum landmarks { LANDMARKS_CROSSINGS, LANDMARKS_OTHERS };
static size_t add_landmarks(const struct canvas *canvas, const struct road *road,
                            enum landmarks which, struct word_key *keys, size_t n)
{
    bool is_here = catalogue_is_for(road->station, canvas->app->setup.station);
    for (size_t k = 0; is_here && k < road->landmarks_len; k++) {
        const struct landmark *landmark = &road->landmarks[k];
        bool is_crossing = landmark->crossing[0] != '\0';
        if (is_crossing == (which == LANDMARKS_CROSSINGS)) {
            keys[n++] = (struct word_key){
                .tap = {.id = arena_printf(canvas->arena, "place.%s.%s", road->id, landmark->id),
                        .action = {ACT_PLACE, (int64_t)k, road->id}},
                .label = is_crossing ? crossing_words(canvas, road, landmark)
                                     : canvas_text(canvas, landmark->name)};
        }
    }
    return n;
}

static void body_roads(const struct canvas *canvas, struct column *column)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    size_t n = 0, room = 1;
    for (size_t i = 0; i < catalogue->roads_len; i++) {
        room += catalogue->roads[i].landmarks_len;
    }
    struct word_key *keys = arena_array(canvas->arena, room, sizeof *keys);
    column_title(column, T(canvas, MSG_SIGHTING_WHERE), NULL);
    column_content(column);
    for (size_t i = 0; i < catalogue->roads_len; i++) {
        n = add_landmarks(canvas, &catalogue->roads[i], LANDMARKS_CROSSINGS, keys, n);
    }
    put_keys(canvas, column, NULL, T(canvas, MSG_PLACE_CROSSING), keys, n);
    for (size_t i = 0; i < catalogue->roads_len; i++) {
        n = add_landmarks(canvas, &catalogue->roads[i], LANDMARKS_OTHERS, keys, 0);
        put_keys(canvas, column, NULL, canvas_text(canvas, catalogue->roads[i].name), keys, n);
    }
}

/* Each has a key, too: not all have room on the picture. */
static void body_points(const struct canvas *canvas, struct column *column)
{
    const struct ground_plan *plan = plan_look(canvas->app).plan;
    struct word_key *keys = arena_array(canvas->arena, plan->points_len, sizeof *keys);
    for (size_t i = 0; i < plan->points_len; i++) {
        const struct plan_point *point = &plan->points[i];
        keys[i] =
            (struct word_key){.tap = {.id = arena_printf(canvas->arena, "place.%s", point->id),
                                      .action = {ACT_CHOOSE, 0, point->id}},
                              .label = plan_name(canvas, point)};
    }
    put_keys(canvas, column, NULL, T(canvas, MSG_SIGHTING_WHERE), keys, plan->points_len);
}

static void view_spot(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct plan_look look = {.plan = plan_look(app).plan, .kind = POINT_GATE};
    bool is_plan = look.plan && (app_location(app)->arg != 0 || !has_roads(app));
    const struct button buttons[] = {
        {.tap = {.id = "place.other", .action = {.kind = ACT_WRITE}},
         .label = T(canvas, MSG_PLACE_OTHER_BRIEF)},
        {.tap = {.id = "place.plan", .action = {.kind = ACT_NEXT}},
         .label = T(canvas, MSG_SIGHTING_ON_PLAN)},
    };
    chrome_bottom(canvas, &rest, buttons, look.plan && !is_plan ? 2 : 1);
    if (is_plan) {
        plan_put_map(canvas, &rest, &look);
    }
    chrome_column(canvas, rest, "list.spot", T(canvas, MSG_SIGHTING_WHERE),
                  is_plan ? body_points : body_roads);
}

static bool act_spot(struct app *app, const struct action *action, struct effects *effects)
{
    (void)effects;
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct road *road =
        action->kind == ACT_PLACE ? catalogue_find_road(catalogue, action->ref) : NULL;
    struct draft_place place = {.way = road ? PLACE_WAY_STREET : PLACE_WAY_PLAN};
    if (action->kind == ACT_NEXT) {
        go_to_second(app);
        return true;
    }
    if (action->kind == ACT_WRITE) { /* words need the form, with its consent */
        draft_set_place(&app->visit.draft, catalogue, &(struct draft_place){.is_in_words = true});
        app_go(app, SCREEN_FORM, app->visit.draft.ref);
        return true;
    }
    if (road && (size_t)action->arg < road->landmarks_len) {
        str_copy(place.road, sizeof place.road, road->id);
        str_copy(place.landmark, sizeof place.landmark, road->landmarks[action->arg].id);
    } else if (action->kind == ACT_CHOOSE) {
        str_copy(place.station, sizeof place.station, app->setup.station);
        str_copy(place.point, sizeof place.point, action->ref);
    } else {
        return false;
    }
    draft_set_place(&app->visit.draft, catalogue, &place);
    app_go(app, SCREEN_SIGHTING_SEND, "");
    return true;
}

const struct screen screen_spot = {
    .name = "spot", .takes_card = true, .view = view_spot, .act = act_spot};
