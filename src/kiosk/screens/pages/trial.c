/* The draft on the real home screen: its own view is run on a terminal that has nothing but the
 * draft's menu, so a preview cannot differ from what visitors get. */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/editor.h"
#include "kiosk/screens/pages/arrange.h"

void trial_put_home(const struct canvas *canvas, const struct studio_page *page,
                    const struct menu *menu, struct trial_look look)
{
    const struct app *real = canvas->app;
    const struct screen *home = real->setup.screens->all[SCREEN_HOME];
    struct app *app = xalloc(sizeof *app);
    struct catalogue catalogue = *page->catalogue;
    struct menu always = *menu;
    always.from = 0;
    always.until = INT32_MAX;
    catalogue.seasons = &always;
    catalogue.seasons_len = 1;
    catalogue.stations = real->setup.catalogue->stations; /* it is this glass */
    catalogue.stations_len = real->setup.catalogue->stations_len;
    app->setup = real->setup;
    app->setup.catalogue = &catalogue;
    app->setup.now = page->at;
    app->link = real->link;
    app->model.evacuation = look.screen == SCREEN_PREVIEW ? real->model.evacuation : NULL;
    app->offline_since_ms = real->offline_since_ms;
    app->is_speaking = real->is_speaking;
    app->visit.speaking.what = real->visit.speaking.what;
    app->visit.volume = real->visit.volume;
    app->visit.theme = real->visit.theme;
    app->visit.reach = real->visit.reach;
    app->visit.lang = look.lang;
    app->visit.type_scale = look.type_scale;
    app->visit.shows_more = look.shows_more;
    app->visit.visitor = menu->visitor;
    app->visit.trail = (struct trail){.locations = {{.screen = look.screen}}, .n = 1};
    app_restyle(app);
    home->load(app);
    struct canvas own = *canvas;
    own.app = app;
    own.lang = look.lang;
    own.has_keys = false;
    own.ui.style = &app->style;
    home->view(app, &own);
    arena_fini(&app->model.arena);
    free(app);
}

static void add_letters(struct buf *out, const char *text)
{
    for (; *text != '\0'; text++) {
        if (*text != ' ') {
            buf_putc(out, *text);
        }
    }
}

/* Lines are broken at spaces, which go. */
bool trial_is_drawn_whole(const struct draw_list *list, struct box box, const char *text)
{
    struct buf drawn = {0}, wanted = {0};
    for (size_t i = 0; i < list->n; i++) {
        const struct draw_cmd *cmd = &list->cmds[i];
        struct box inside = box_intersect(cmd->box, box);
        if (cmd->kind == DRAW_TEXT && inside.w > 0 && inside.h == cmd->box.h) {
            add_letters(&drawn, cmd->text.utf8);
        }
    }
    add_letters(&wanted, text);
    bool is = wanted.len == 0 || (drawn.len > 0 && strstr(drawn.data, wanted.data) != NULL);
    buf_fini(&drawn);
    buf_fini(&wanted);
    return is;
}

static struct trial_tile try_text(const struct canvas *canvas, const struct studio_page *page,
                                  enum type_scale type_scale, struct text typed)
{
    const struct editing *editing = canvas->app->editing;
    struct arena arena = {0};
    struct menu menu = *page->menu;
    struct menu_item *items = arena_array(&arena, menu.items_len, sizeof *items);
    struct trial_tile trial = {.item = *page->input.tile, .is_whole = true};
    *(page->input.is_tile_line ? &trial.item.line : &trial.item.name) = typed;
    trial.item.is_hidden = false;
    trial.item.from = trial.item.until = trial.item.opens_s = trial.item.closes_s = 0;
    for (size_t i = 0; i < menu.items_len; i++) {
        items[i] = &menu.items[i] == page->input.tile ? trial.item : menu.items[i];
    }
    menu.items = items;
    for (int is_second = 0; is_second <= (type_scale == SCALE_LARGE) && box_is_empty(trial.box);
         is_second++) {
        struct draw_list list = {0};
        struct canvas scratch = *canvas;
        draw_list_begin(&list, &arena, canvas->app->setup.width_px, canvas->app->setup.height_px);
        scratch.arena = scratch.ui.arena = &arena;
        scratch.ui.list = &list;
        scratch.ui.pressed = NULL;
        trial_put_home(&scratch, page, &menu,
                       (struct trial_look){SCREEN_HOME, editing->writes, type_scale, is_second});
        const struct draw_cmd *drawn = draw_find_id(&list, trial.item.id);
        if (drawn != NULL) {
            trial.box = drawn->box;
            trial.loses_line = !trial_is_drawn_whole(&list, drawn->box, drawn->node.value);
            trial.is_whole =
                trial_is_drawn_whole(&list, drawn->box, text_in(typed, editing->writes));
        }
    }
    arena_fini(&arena);
    return trial;
}

struct trial_tile trial_of_tile(const struct canvas *canvas, const struct studio_page *page,
                                enum type_scale type_scale)
{
    const struct editing *editing = canvas->app->editing;
    struct trial_tile trial = try_text(
        canvas, page, type_scale, (struct text){editing->text[LANG_ZH], editing->text[LANG_EN]});
    trial.loses_line =
        trial.loses_line && !try_text(canvas, page, type_scale,
                                      (struct text){text_get(LANG_ZH, MSG_PREVIEW_TILE_USUAL),
                                                    text_get(LANG_EN, MSG_PREVIEW_TILE_USUAL)})
                                 .loses_line;
    return trial;
}
