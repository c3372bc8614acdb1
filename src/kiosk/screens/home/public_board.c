/* The screen of the public notice board. It lists the notices, or shows the one that the location
 * names. */
#include "core/content/catalogue/public_board.h"

#include "base/str.h"
#include "kiosk/layout/described.h"
#include "kiosk/screens/home/notice_picture.h"
#include "service/describe/notice.h"
#include "service/describe/public_board.h"

static bool stands_for(const struct app *, const char *page)
{
    return str_equal(page, PUBLIC_BOARD_PAGE);
}

static bool is_list(const struct app *app)
{
    const char *ref = app_location(app)->ref;
    return ref[0] == '\0' || stands_for(app, ref);
}

static void put_list(const struct canvas *canvas, struct column *column)
{
    const struct describer by = described_by(canvas);
    const struct description board = describe_public_board(&by);
    column_title(column, board.title, nullptr);
    described_put(column, &board, ROLES_ALL);
}

/* Draws one notice. Its first picture is shown as a preview of what the enlarge button opens. */
static void put_notice(const struct canvas *canvas, struct column *column)
{
    const struct model *model = &canvas->app->model;
    const struct describer by = described_by(canvas);
    const struct notice *notice = notice_picture_find_notice(canvas->app);
    struct description page = describe_notice_page(&by, notice, model->notice_pictures_n);
    column_title(column, page.title, nullptr);
    described_put(column, &page, ROLES_ALL);
    column_picture(column, model->photo, "notice.picture");
}

static void load(struct app *app)
{
    const struct describer by = described_by_model(app);
    const struct notice *notice = notice_picture_find_notice(app);
    app->model.photo = nullptr;
    if (notice == nullptr) {
        return;
    }
    const struct description described = describe_notice(&by, notice);
    described_load_pictures(app, &described);
    notice_picture_load(app);
    if (app->model.notice_pictures_n > 0) {
        struct photo *first = arena_alloc(&app->model.arena, sizeof *first);
        *first = app->model.notice_pictures[0];
        const char *name = describe_notice_picture(&by, notice, 0);
        first->name = (struct text){.zh = name, .en = name};
        app->model.photo = first;
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    const struct describer by = described_by(canvas);
    const struct notice *notice = notice_picture_find_notice(app);
    struct box rest = chrome_begin(canvas);
    if (is_list(app)) {
        chrome_bottom(canvas, &rest, nullptr, 0);
        chrome_column(canvas, rest, "list.public_board", describe_public_board(&by).title,
                      put_list);
    } else if (notice != nullptr) {
        const struct button enlarge = notice_picture_make_button(canvas, notice);
        chrome_bottom(canvas, &rest, &enlarge, app->model.notice_pictures_n > 0);
        chrome_column(canvas, rest, "list.notice", describe_notice(&by, notice).title, put_notice);
    } else {
        chrome_gone(canvas, rest);
    }
}

const struct screen screen_public_board = {
    .name = "public_board", .stands_for = stands_for, .load = load, .view = view};
