#include "system/surfaces/kiosk.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/browse/results.h"
#include "kiosk/screens/forms/form.h"
#include "kiosk/screens/screens.h"
#include "kiosk/screens/world.h"
#include "support/check.h"

constexpr int PAGES_MAX = 40;
constexpr int PLACES_MAX = 2000;

struct kiosk_reader {
    struct app app;
    struct search *search;
    struct arena *arena;
    struct action places[PLACES_MAX];
    size_t places_n;
};

struct kiosk_reader *kiosk_open(struct store *store, instant now, bool is_offline,
                                struct arena *arena)
{
    struct kiosk_reader *reader = xalloc(sizeof *reader);
    memset(reader, 0, sizeof *reader);
    reader->arena = arena;
    search_create(&reader->search);
    app_init(&reader->app, &(struct app_setup){.screens = &all_screens,
                                               .stays_home = true,
                                               .station = "demo",
                                               .lang = LANG_ZH,
                                               .catalogue = store_catalogue(store),
                                               .store = store,
                                               .search = reader->search,
                                               .measure = &world_measure,
                                               .width_px = 1080,
                                               .height_px = 1920,
                                               .at_ms = 1000,
                                               .now = now});
    reader->app.link.has_content = true;
    reader->app.link.state = is_offline ? LINK_OFFLINE : LINK_ONLINE;
    return reader;
}

void kiosk_close(struct kiosk_reader *reader)
{
    app_destroy(&reader->app);
    search_destroy(reader->search);
    free(reader);
}

/* Remembers the screen that an action leads to. All sessions of an event count as one screen. */
static void note_place(struct kiosk_reader *reader, struct action action)
{
    const char *ref = action.ref != nullptr ? action.ref : "";
    size_t len = strcspn(ref, action.arg == SCREEN_SESSION ? "." : "") + 1;
    for (size_t i = 0; i < reader->places_n; i++) {
        if (reader->places[i].arg == action.arg && strncmp(reader->places[i].ref, ref, len) == 0) {
            return;
        }
    }
    if (action.arg != SCREEN_FORM && reader->places_n < PLACES_MAX) {
        action.ref = arena_strdup(reader->arena, ref);
        reader->places[reader->places_n++] = action;
    }
}

static void read_pages(struct kiosk_reader *reader, struct buf *out)
{
    struct app *app = &reader->app;
    bool has_more = true;
    for (int page = 0; has_more && page < PAGES_MAX; page++) {
        app_location_mutable(app)->page = page;
        app->is_stale = true;
        const struct draw_list *list = app_frame(app);
        has_more = false;
        for (const struct draw_cmd *cmd = draw_next_node(list, nullptr); cmd != nullptr;
             cmd = draw_next_node(list, cmd)) {
            const struct draw_node *node = &cmd->node;
            if (node->role != ROLE_INPUT) {
                buf_printf(out, "%s %s\n", node->name, node->value);
            }
            /* Adds the explanatory line that is shown below an option's label. */
            if (node->role == ROLE_CHECK && node->about != nullptr &&
                app_location(app)->screen == SCREEN_FORM) {
                buf_printf(out, "%s\n", node->about);
            }
            if (node->action.kind == ACT_GO) {
                CHECK_STR(node->name[0] != '\0' ? node->id : "a control with words", node->id);
                note_place(reader, node->action);
            }
            has_more |= node->enabled != NODE_DISABLED && str_equal(node->id, "nav.next");
        }
    }
}

static void arrive(struct kiosk_reader *reader, enum visitor visitor, enum type_scale scale)
{
    struct app *app = &reader->app;
    app_wipe(app, SCREEN_HOME, &(struct effects){});
    app->visit.visitor = visitor;
    app->visit.type_scale = scale;
    app_restyle(app);
    app_load(app);
}

static const char *keep(struct kiosk_reader *reader, struct buf *text)
{
    const char *kept = arena_strdup(reader->arena, text->data);
    buf_fini(text);
    return kept;
}

const char *kiosk_read_home(struct kiosk_reader *reader, bool is_wide, bool is_large)
{
    struct buf text = {};
    reader->app.setup.width_px = is_wide ? 1920 : 1080;
    reader->app.setup.height_px = is_wide ? 1080 : 1920;
    arrive(reader, VISITOR_RESIDENT, is_large ? SCALE_LARGE : SCALE_NORMAL);
    read_pages(reader, &text);
    return keep(reader, &text);
}

const char *kiosk_read_all(struct kiosk_reader *reader)
{
    struct buf text = {};
    for (int visitor = 0; visitor < VISITOR_COUNT; visitor++) {
        arrive(reader, (enum visitor)visitor, SCALE_NORMAL);
        read_pages(reader, &text);
        reader->app.visit.shows_more = true;
        read_pages(reader, &text);
    }
    for (size_t i = 0; i < reader->places_n; i++) {
        arrive(reader, VISITOR_RESIDENT, SCALE_NORMAL);
        app_go(&reader->app, (enum screen_id)reader->places[i].arg, reader->places[i].ref);
        read_pages(reader, &text);
    }
    return keep(reader, &text);
}

const char *kiosk_search(struct kiosk_reader *reader, const char *words)
{
    struct buf text = {};
    arrive(reader, VISITOR_RESIDENT, SCALE_NORMAL);
    app_go(&reader->app, SCREEN_SEARCH, "");
    finder_set(&reader->app, words);
    read_pages(reader, &text);
    return keep(reader, &text);
}

const char *kiosk_read_screen(struct kiosk_reader *reader, const char *name, const char *ref,
                              int arg)
{
    struct app *app = &reader->app;
    struct buf text = {};
    enum screen_id screen = SCREEN_HOME;
    while (screen + 1 < SCREEN_COUNT && !str_equal(all_screens.all[screen]->name, name)) {
        screen++;
    }
    arrive(reader, VISITOR_RESIDENT, SCALE_NORMAL);
    app_go(app, screen, ref);
    if (!str_equal(app_screen(app)->name, name)) {
        return nullptr;
    }
    if (arg != 0) {
        app_location_mutable(app)->arg = arg;
        app_load(app);
    }
    read_pages(reader, &text);
    return keep(reader, &text);
}

static void read_question(struct kiosk_reader *reader, struct form_page page, const char *option,
                          struct buf *out)
{
    struct location *location = app_location_mutable(&reader->app);
    location->arg = form_page_arg(page);
    (void)str_copy(location->filter, sizeof location->filter, option);
    read_pages(reader, out);
}

const char *kiosk_read_form(struct kiosk_reader *reader, const struct request_kind *kind)
{
    struct buf text = {};
    arrive(reader, VISITOR_RESIDENT, SCALE_NORMAL);
    app_go(&reader->app, SCREEN_FORM, kind->id);
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        read_question(reader, (struct form_page){PAGE_QUESTION, i}, "", &text);
        for (size_t k = 0; k < field->options_len; k++) {
            if (field->options[k].details_len > 0) {
                read_question(reader, (struct form_page){PAGE_DETAILS, i}, field->options[k].id,
                              &text);
            }
        }
    }
    return keep(reader, &text);
}
