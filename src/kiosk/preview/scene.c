#include "kiosk/preview/scene.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/crypto/env_real.h"
#include "core/i18n/msg/editor.h"
#include "core/store/ops/parts.h"
#include "core/store/ops/replica.h"
#include "kiosk/app/detour.h"
#include "kiosk/preview/input.h"
#include "kiosk/screens/booking/sessions.h"
#include "kiosk/screens/forms/form.h"
#include "kiosk/screens/screens.h"
#include "lib/db/db.h"
#include "service/registry/features.h"

constexpr int PICTURE_BYTES_MAX = 16 << 20;
constexpr int SEASON_HOUR = 10;

struct scene {
    struct arena arena;
    struct scene_input input;
    struct env env;
    struct store *store;
    struct catalogue catalogue;
    const struct menu *menu; /* the menu that is previewed, or NULL */
    struct render *render;
    struct render_pictures pictures;
    bool has_pictures;
    struct app app;

    /* The following fields are valid only during a call of scene_show. */
    scene_visitor *visit;
    void *ctx;
    int pages;
    bool is_done, has_more;
};

/* ---- setting up a preview ---- */

/* Returns the kiosk screen that previews this kind of content, or SCREEN_COUNT if there is none. */
static enum screen_id screen_of(enum content_kind kind)
{
    static const struct {
        enum content_kind kind;
        enum screen_id screen;
    } screens[] = {{CONTENT_MENU, SCREEN_HOME},      {CONTENT_SEASON, SCREEN_HOME},
                   {CONTENT_SERIES, SCREEN_SERIES},  {CONTENT_SERVICE, SCREEN_SERVICE},
                   {CONTENT_ROOM, SCREEN_ROOM},      {CONTENT_PAGE, SCREEN_PAGE},
                   {CONTENT_LENDABLE, SCREEN_THING}, {CONTENT_SUPPLY, SCREEN_SUPPLY},
                   {CONTENT_QUEUE, SCREEN_QUEUES},   {CONTENT_REQUEST, SCREEN_REQUEST},
                   {CONTENT_LOOK, SCREEN_ATTRACT},   {CONTENT_NOTICE, SCREEN_NOTICES}};
    for (size_t i = 0; i < sizeof screens / sizeof screens[0]; i++) {
        if (screens[i].kind == kind) {
            return screens[i].screen;
        }
    }
    return SCREEN_COUNT;
}

/* Returns a string from one row of the content, which is [kind, id, object]. `place` is 0 for the
 * kind and 1 for the id. */
static const char *read_word(const struct scene_input *input, size_t row, size_t place)
{
    return json_string_value(json_array_get(json_array_get(input->content, row), place));
}

static bool has_row(const struct scene_input *input, enum content_kind kind, const char *id)
{
    for (size_t i = 0; i < json_array_size(input->content); i++) {
        if (str_equal(read_word(input, i, 0), content_kind_word(kind)) &&
            str_equal(read_word(input, i, 1), id)) {
            return true;
        }
    }
    return false;
}

static const char *check_input(struct scene *scene, const json_t *json)
{
    const struct scene_input *input = &scene->input;
    const char *wrong = scene_input_read(json, &scene->arena, &scene->input);
    if (wrong != nullptr) {
        return wrong;
    }
    const char *kind = content_kind_word(input->kind);
    if (screen_of(input->kind) == SCREEN_COUNT) {
        return arena_printf(&scene->arena, "the kind %s has no page to preview", kind);
    }
    if (!has_row(input, CONTENT_STATION, input->station)) {
        return arena_printf(&scene->arena, "the content has no station \"%.40s\"", input->station);
    }
    if (!has_row(input, input->kind, input->id)) {
        return arena_printf(&scene->arena, "the content has no %s \"%.40s\"", kind, input->id);
    }
    return nullptr;
}

static instant read_clock(void *ctx)
{
    const struct scene *scene = ctx;
    return scene->input.at;
}

static bool read_picture(void *ctx, const char *hash, struct buf *out)
{
    const struct scene *scene = ctx;
    int64_t size = 0;
    return picture_get(scene->store, hash, 0, PICTURE_BYTES_MAX, out, &size);
}

/* Stores the preview's pictures in the in-memory database. `lines` has one hex-encoded picture on
 * each line. */
static enum status take_pictures(struct scene *scene, const char *lines)
{
    enum status status = OK;
    while (status == OK && *(lines += strspn(lines, " \t\r\n")) != '\0') {
        char hash[HASH_NAME_SIZE];
        size_t digits = strcspn(lines, "\n"), len = digits / 2;
        unsigned char *bytes = arena_alloc(&scene->arena, len + 1);
        if (!hex_decode(arena_strndup(&scene->arena, lines, digits), bytes, len)) {
            return ERR_PARSE;
        }
        hash_name(bytes, len, hash);
        status = picture_take(scene->store, hash, bytes, len);
        scene->has_pictures = true;
        lines += digits;
    }
    return status;
}

/* Loads the previewed content into the in-memory store. It uses the replication code with which a
 * real kiosk receives rows from the hub, so that the preview has the same data. */
static enum status fill_store(struct scene *scene)
{
    const struct scene_input *input = &scene->input;
    json_auto_t *rows = json_array();
    json_array_extend(rows, (json_t *)input->feed);
    for (size_t i = 0; i < json_array_size(input->content); i++) {
        const char *kind = read_word(input, i, 0), *id = read_word(input, i, 1);
        json_t *object = json_array_get(json_array_get(input->content, i), 2);
        if (str_equal(kind, content_kind_word(CONTENT_PLAN)) ||
            str_equal(kind, content_kind_word(CONTENT_PHOTO))) {
            /* These are inserted directly. Replication would hold a floor plan back until its
             * picture has arrived, and the preview's input does not include that picture. For a
             * photo, it would first delete the pictures that nothing names yet. */
            SCOPED_FREE char *body = json_dumps(object, JSON_COMPACT);
            db_run(store_db(scene->store), "INSERT INTO content(kind, id, body) VALUES(?1, ?2, ?3)",
                   "sss", kind, id, body);
        } else {
            json_array_append_new(rows, json_pack("{s:s, s:s++, s:O}", "t", "content", "k", kind,
                                                  "/", id, "b", object));
        }
    }
    enum status status = replica_stage(scene->store, rows, false);
    return status == OK ? replica_merge(scene->store, nullptr, true, false, &(struct feed_cursor){})
                        : status;
}

static enum status open_store(struct scene *scene, const char *pictures,
                              struct preview_database empty, char *why, size_t why_size)
{
    struct store_options options = {.path = ":memory:",
                                    .role = STORE_KIOSK,
                                    .env = &scene->env,
                                    .mechanisms = mechanisms,
                                    .image = empty.bytes,
                                    .image_len = empty.len};
    enum status status = env_real_init(&scene->env);
    if (status != OK) {
        (void)snprintf(why, why_size, "libsodium cannot be started");
        return status;
    }
    scene->env.ctx = scene;
    scene->env.wall = read_clock;
    status = store_open(&options, &scene->store, why, why_size);
    if (status != OK) {
        return status;
    }
    status = take_pictures(scene, pictures);
    if (status != OK) {
        (void)snprintf(why, why_size, "a line after the JSON is not a picture in hexadecimal");
        return status;
    }
    status = fill_store(scene);
    const struct catalogue *catalogue = status == OK ? store_catalogue(scene->store) : nullptr;
    if (catalogue == nullptr ||
        catalogue_find_station(catalogue, scene->input.station) == nullptr) {
        (void)snprintf(why, why_size, "the content cannot be read");
        return status == OK ? ERR_PARSE : status;
    }
    scene->catalogue = *catalogue;
    return OK;
}

static const struct menu *find_menu(const struct scene *scene)
{
    const struct catalogue *catalogue = &scene->catalogue;
    bool is_season = scene->input.kind == CONTENT_SEASON;
    const struct menu *menus = is_season ? catalogue->seasons : catalogue->menus;
    size_t n = is_season ? catalogue->seasons_len : catalogue->menus_len;
    for (size_t i = 0; screen_of(scene->input.kind) == SCREEN_HOME && i < n; i++) {
        if (str_equal(menus[i].id, scene->input.id)) {
            return &menus[i];
        }
    }
    return nullptr;
}

/* Makes the previewed menu the current one, even on a day when a seasonal menu would replace it. */
static void impose_menu(struct scene *scene)
{
    struct menu *always = arena_alloc(&scene->arena, sizeof *always);
    *always = *scene->menu;
    always->from = 0;
    always->until = INT32_MAX;
    scene->catalogue.seasons = always;
    scene->catalogue.seasons_len = scene->input.kind == CONTENT_SEASON ? 1 : 0;
}

/* Returns the activity's first session that takes place and has not begun, or NULL. */
static const struct session_info *find_session(struct scene *scene)
{
    constexpr int LOOKED_AT = 8;
    struct agenda_source source = {.catalogue = &scene->catalogue,
                                   .station = scene->input.station,
                                   .store = scene->store,
                                   .now = scene->input.at};
    struct agenda agenda = agenda_next(&source, scene->input.id, LOOKED_AT, &scene->arena);
    for (size_t i = 0; i < agenda.n; i++) {
        if (agenda.items[i].mark != SESSION_WITHDRAWN && agenda.items[i].starts_at > source.now) {
            return &agenda.items[i];
        }
    }
    return nullptr;
}

/* Returns when the previewed object becomes available to visitors, so that the preview's clock can
 * be moved there: when booking or a queue opens, or a notice or seasonal menu starts. Returns 0 if
 * there is nothing to wait for. */
static instant find_offer(struct scene *scene)
{
    const struct scene_input *input = &scene->input;
    if (input->kind == CONTENT_SERIES) {
        const struct session_info *session = find_session(scene);
        return session != nullptr && session->mark == SESSION_NOT_YET ? session->facts.opens_at : 0;
    }
    if (input->kind == CONTENT_QUEUE) {
        const struct queue *queue = catalogue_find_queue(&scene->catalogue, input->id);
        return queue == nullptr || catalogue_queue_is_open(&scene->catalogue, queue, input->at)
                   ? 0
                   : catalogue_queue_opens(&scene->catalogue, queue, input->at);
    }
    for (size_t i = 0; input->kind == CONTENT_NOTICE && i < scene->catalogue.notices_len; i++) {
        if (str_equal(scene->catalogue.notices[i].id, input->id)) {
            return instant_of_day(scene->catalogue.notices[i].from, 0);
        }
    }
    return input->kind == CONTENT_SEASON && scene->menu != nullptr
               ? instant_of_day(scene->menu->from, SEASON_HOUR * HOUR_S)
               : 0;
}

enum status scene_open(const json_t *input, const char *pictures, struct preview_database empty,
                       struct render *render, struct scene **out, char *why, size_t why_size)
{
    struct scene *scene = xalloc(sizeof *scene);
    const char *wrong = check_input(scene, input);
    (void)snprintf(why, why_size, "%s", wrong != nullptr ? wrong : "");
    enum status status =
        wrong != nullptr ? ERR_PARSE : open_store(scene, pictures, empty, why, why_size);
    if (status != OK) {
        scene_close(scene);
        return status;
    }
    scene->menu = find_menu(scene);
    if (scene->menu != nullptr) {
        impose_menu(scene);
    }
    instant offered_at = scene->input.may_wait ? find_offer(scene) : 0;
    scene->input.at = offered_at > scene->input.at ? offered_at : scene->input.at;
    scene->render = render;
    scene->pictures = (struct render_pictures){scene, read_picture};
    render_set_pictures(render, &scene->pictures);
    *out = scene;
    return OK;
}

void scene_close(struct scene *scene)
{
    if (scene == nullptr) {
        return;
    }
    if (scene->render != nullptr) {
        render_set_pictures(scene->render, nullptr);
    }
    store_close(scene->store);
    arena_fini(&scene->arena);
    free(scene);
}

bool scene_has_pictures(const struct scene *scene)
{
    return scene->has_pictures || scene->input.kind == CONTENT_SERIES;
}

instant scene_moment(const struct scene *scene)
{
    return scene->input.at;
}

bool scene_is_menu(const struct scene *scene)
{
    return scene->menu != nullptr;
}

/* ---- showing the previewed screens ---- */

/* Starts the simulated kiosk. It is online, and all the devices that the real kiosk has are
 * working. */
static void start_kiosk(struct scene *scene, struct scene_look look)
{
    const struct station *station = catalogue_find_station(&scene->catalogue, scene->input.station);
    struct app *app = &scene->app;
    app_init(app, &(struct app_setup){.screens = &all_screens,
                                      .station = scene->input.station,
                                      .lang = look.lang,
                                      .catalogue = &scene->catalogue,
                                      .store = scene->store,
                                      .measure = render_measure(scene->render),
                                      .width_px = scene->input.width_px,
                                      .height_px = scene->input.height_px,
                                      .can_speak = !scene->input.is_mute,
                                      .can_record = station != nullptr && station->has_microphone &&
                                                    !scene->input.is_deaf,
                                      .can_recognise = scene->input.recognises,
                                      .now = scene->input.at});
    app->link.state = LINK_ONLINE;
    app->printer = scene->input.lacks_printer ? PRINTER_NONE : PRINTER_OK;
    app->visit.type_scale = look.type_scale;
    app->visit.visitor = scene->menu != nullptr ? scene->menu->visitor : app->visit.visitor;
    app_restyle(app);
    app_load(app);
}

static const struct draw_cmd *find_button(struct scene *scene, const char *id)
{
    const struct draw_cmd *button = draw_find_id(app_frame(&scene->app), id);
    return button != nullptr && button->node.enabled == NODE_ENABLED ? button : nullptr;
}

/* Presses the button as a visitor would. Returns false if the screen does not offer it. */
static bool press(struct scene *scene, const char *id)
{
    const struct draw_cmd *button = find_button(scene, id);
    struct effects effects = {};
    if (button != nullptr) {
        struct action action = button->node.action;
        app_act(&scene->app, &action, &effects);
    }
    return button != nullptr;
}

/* Passes each page of the current screen to the callback `scene->visit`, and presses "next" in
 * between. It stops when the callback returns false or SCENE_PAGES_MAX pages have been shown. */
static void show_pages(struct scene *scene)
{
    while (!scene->is_done) {
        scene->has_more = scene->pages == SCENE_PAGES_MAX;
        scene->is_done =
            scene->has_more || !scene->visit(scene->ctx, ++scene->pages, app_frame(&scene->app));
        if (!press(scene, "nav.next")) {
            return;
        }
    }
}

static void show_screen(struct scene *scene, enum screen_id screen, const char *ref)
{
    app_home(&scene->app);
    app_go(&scene->app, screen, ref);
    show_pages(scene);
}

static void show_home(struct scene *scene)
{
    const struct catalogue *catalogue = &scene->catalogue;
    day_number today = day_of_instant(scene->input.at);
    show_pages(scene);
    if (press(scene, "home.more")) {
        show_pages(scene);
    }
    for (size_t i = 0; i < catalogue->notices_len; i++) {
        const struct notice *notice = &catalogue->notices[i];
        if (catalogue_is_for(notice->station, scene->input.station) && notice->from <= today &&
            today <= notice->until) {
            show_screen(scene, SCREEN_NOTICES, "");
            return;
        }
    }
}

static void show_form_page(struct scene *scene, struct form_page page, const char *option)
{
    form_go(&scene->app, page, option);
    show_pages(scene);
    app_back(&scene->app);
}

/* Shows each question of the request form and its pages of details. This includes questions that a
 * visitor sees only after a certain answer, so that the editor can check them all. */
static void show_questions(struct scene *scene, const struct request_kind *kind)
{
    app_go(&scene->app, SCREEN_FORM, kind->id);
    for (size_t i = 0; i < form_fields_len(kind); i++) {
        const struct field *field = &kind->fields[i];
        show_form_page(scene, (struct form_page){PAGE_QUESTION, i}, "");
        for (size_t k = 0; k < field->options_len; k++) {
            if (field->options[k].details_len > 0) {
                show_form_page(scene, (struct form_page){PAGE_DETAILS, i}, field->options[k].id);
            }
        }
    }
}

/* Tells the simulated kiosk which time slots of the session are taken. A real kiosk asks the hub
 * for this; the preview takes the answer from its input. */
static void answer_turns(struct scene *scene, const struct session_info *session)
{
    struct lookup_turns *turns = &scene->app.visit.lookup.turns;
    *turns = (struct lookup_turns){.is_known = true, .pool_left = session->facts.pool_left};
    (void)str_copy(turns->session, sizeof turns->session, session->id);
    for (size_t i = 0; i < json_array_size(scene->input.feed); i++) {
        const json_t *row = json_array_get(scene->input.feed, i);
        if (str_equal(json_word(row, "k"), session->id) &&
            json_object_get(row, "asked") != nullptr) {
            turns->is_known = taken_turns_parse(json_object_get(row, "asked"), &turns->taken);
        }
    }
}

static void show_object(struct scene *scene)
{
    const struct scene_input *input = &scene->input;
    const struct session_info *session =
        input->kind == CONTENT_SERIES ? find_session(scene) : nullptr;
    const struct request_kind *request = input->kind == CONTENT_REQUEST
                                             ? catalogue_find_request(&scene->catalogue, input->id)
                                             : nullptr;
    if (input->kind == CONTENT_NOTICE) {
        /* Visitors first see a notice on the home screen, which is the current screen here. */
        show_pages(scene);
    }
    if (session != nullptr) {
        app_go(&scene->app, SCREEN_SESSION, session->id);
        answer_turns(scene, session);
        app_load(&scene->app);
        (void)turns_settle(&scene->app);
        show_pages(scene);
    }
    if (detour_skip_opening(&scene->app, screen_of(input->kind), input->id) != SCREEN_FORM) {
        show_screen(scene, screen_of(input->kind), input->id);
    }
    if (input->kind == CONTENT_NOTICE) {
        show_screen(scene, SCREEN_ATTRACT, input->id);
    } else if (input->kind == CONTENT_LOOK) {
        app_home(&scene->app);
        show_pages(scene);
    }
    if (request != nullptr && request->fields_len > 0) {
        show_questions(scene, request);
    }
}

static void show_home_with_short_lines(struct scene *scene, bool has_short_names)
{
    /* Casting away const is safe, because only this scene uses the catalogue. */
    struct menu_item *items = (struct menu_item *)scene->menu->items;
    size_t n = scene->menu->items_len;
    struct menu_item *real = arena_array(&scene->arena, n, sizeof *real);
    for (size_t i = 0; i < n; i++) {
        real[i] = items[i];
        items[i].line = (struct text){"1", "1"};
        items[i].name = has_short_names ? (struct text){text_get(LANG_ZH, MSG_PREVIEW_TILE_USUAL),
                                                        text_get(LANG_EN, MSG_PREVIEW_TILE_USUAL)}
                                        : items[i].name;
    }
    show_home(scene);
    for (size_t i = 0; i < n; i++) {
        items[i] = real[i];
    }
}

bool scene_show(struct scene *scene, struct scene_look look, scene_visitor *visit, void *ctx)
{
    scene->visit = visit;
    scene->ctx = ctx;
    scene->pages = 0;
    scene->is_done = scene->has_more = false;
    start_kiosk(scene, look);
    if (scene->menu != nullptr && look.has_short_lines) {
        show_home_with_short_lines(scene, look.has_short_names);
    } else if (scene->menu != nullptr) {
        show_home(scene);
    } else {
        show_object(scene);
    }
    app_destroy(&scene->app);
    return !scene->has_more;
}
