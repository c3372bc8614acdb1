/* The studio's two screens: its pages, and home as a draft would make it. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/studio.h"
#include "kiosk/screens/pages/arrange.h"

struct studio_page arrange_page(const struct canvas *canvas)
{
    const struct editing *editing = canvas->app->editing;
    return studio_page(editing->studio, editing->path, canvas->lang, canvas->arena);
}

static void put_closed(const struct canvas *canvas, struct column *column)
{
    column_title(column, T(canvas, MSG_STUDIO_TITLE), NULL);
    column_banner(column, &(struct banner){TONE_BLUE, "info", T(canvas, MSG_STUDIO_WHO_MAY), NULL});
}

static void view(const struct app *app, struct canvas *canvas)
{
    if (app->editing == NULL) {
        struct box rest = chrome_begin(canvas);
        chrome_bottom(canvas, &rest, NULL, 0);
        chrome_column(canvas, rest, "list.studio", T(canvas, MSG_STUDIO_TITLE), put_closed);
        return;
    }
    struct studio_page page = arrange_page(canvas);
    draw_name(canvas->ui.list, page.title);
    if (page.input.kind != STUDIO_NO_INPUT) {
        write_view(canvas, &page);
        return;
    }
    struct box rest = chrome_begin(canvas);
    struct outline outline = studio_outline(&page);
    struct box above = rest;
    struct canvas dry = *canvas;
    dry.ui = widget_dry(&canvas->ui);
    parts_put_bottom(&dry, &above, &outline);
    if (page.look == STUDIO_ARRANGE && !chrome_is_low(canvas) && table_put(canvas, above, &page)) {
        parts_put_bottom(canvas, &rest, &outline);
    } else {
        parts_put_list(canvas, rest, "list.studio", &outline, NULL);
    }
}

static void touch(struct app *app, const char *id, struct effects *effects)
{
    struct editing *editing = app->editing;
    editing_go(app, studio_touch(editing->studio, editing->path, id, app->visit.lang), effects);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    struct editing *editing = app->editing;
    const struct drag *drag = &app->visit.touch.drag;
    if (editing == NULL) {
        return false;
    }
    switch ((enum action_kind)action->kind) {
    case ACT_PART:
    case ACT_TILE:
        touch(app, action->ref, effects);
        return true;
    case ACT_DROP:
        editing_go(
            app,
            studio_drag(editing->studio, editing->path, drag->tile, drag->onto, app->visit.lang),
            effects);
        return true;
    case ACT_BACK:
        touch(app, STUDIO_UP, effects);
        return true;
    default:
        return write_act(app, action, effects);
    }
}

static bool types(const struct app *app)
{
    return app->editing != NULL &&
           (app->editing->input == STUDIO_LINE || app->editing->input == STUDIO_LINES);
}

const struct screen screen_studio = {.name = "menu_studio",
                                     .is_entering = true,
                                     .takes_letters = true,
                                     .takes_content = true,
                                     .load = editing_load,
                                     .view = view,
                                     .act = act,
                                     .key = write_key,
                                     .types = types};

/* ---- the preview ---- */

static void view_preview(const struct app *app, struct canvas *canvas)
{
    struct studio_page page = arrange_page(canvas);
    trial_put_home(canvas, &page, page.menu,
                   (struct trial_look){SCREEN_PREVIEW, app->visit.lang, app->visit.type_scale,
                                       app->visit.shows_more});
}

/* How it looks can be tried; whatever would lead on leads back to the menu. */
static bool act_preview(struct app *app, const struct action *action, struct effects *effects)
{
    struct arena arena = {0};
    struct studio_next next = {0};
    switch ((enum action_kind)action->kind) {
    case ACT_LANG:
    case ACT_LARGE:
    case ACT_THEME:
    case ACT_REACH:
    case ACT_CONTINUE:
    case ACT_CALL:
    case ACT_END:
        return false;
    case ACT_MORE:
        app->visit.shows_more = !app->visit.shows_more;
        return true;
    case ACT_VISITOR:
        (void)str_copy(next.path, sizeof next.path,
                       studio_preview_of(app->editing->studio, app->editing->path,
                                         (enum visitor)action->arg, &arena));
        arena_fini(&arena);
        editing_go(app, next, effects);
        return true;
    default:
        touch(app, action->kind == ACT_BACK ? STUDIO_UP : "", effects);
        return true;
    }
}

const struct screen screen_preview = {.name = "preview",
                                      .takes_content = true,
                                      .load = editing_load,
                                      .view = view_preview,
                                      .act = act_preview};
