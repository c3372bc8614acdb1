/* Buttons enlarge and pan the picture, so that it also works by keyboard and by accessibility
 * switches. Only the part in view is decoded, so it fits into the picture cache at any zoom. */
#include "kiosk/screens/home/notice_picture.h"

#include "core/content/catalogue/public_board.h"
#include "core/i18n/msg/public_board.h"
#include "core/i18n/say.h"
#include "features/publishing/notice_pictures.h"
#include "kiosk/layout/described.h"
#include "service/describe/public_board.h"

constexpr int TRAVEL = 1000;
constexpr int ZOOMS = 5;
/* Sizes in pixels of a display 1080 wide. longer_sides_px is the picture's longer side at each zoom
 * level; the picture is never drawn smaller than the size that fits the room. */
static const int longer_sides_px[ZOOMS] = {0, 1800, 3200, 5200, 8400};
constexpr int MOVE_BUTTON_PX = 280;
constexpr int TURN_BUTTON_PX = 240;

/* Which picture is shown, at what zoom, and which part of it. This is packed into the location's
 * `arg`. */
struct gaze {
    int position; /* the index among the notice's pictures */
    int zoom;     /* 0 shows the whole picture. */
    int x, y;     /* from 0 at the left or top edge to TRAVEL at the other */
};

static int pack_gaze(struct gaze gaze)
{
    return ((gaze.y * (TRAVEL + 1) + gaze.x) * ZOOMS + gaze.zoom) * NOTICE_PICTURES_MAX +
           gaze.position;
}

static struct gaze read_gaze(const struct app *app)
{
    int packed = app_location(app)->arg, place = packed / NOTICE_PICTURES_MAX / ZOOMS;
    struct gaze gaze = {.position = packed % NOTICE_PICTURES_MAX,
                        .zoom = packed / NOTICE_PICTURES_MAX % ZOOMS,
                        .x = place % (TRAVEL + 1),
                        .y = place / (TRAVEL + 1)};
    return (size_t)gaze.position < app->model.notice_pictures_n ? gaze : (struct gaze){};
}

const struct notice *notice_picture_find_notice(const struct app *app)
{
    return public_board_find_readable(app->setup.catalogue, app->setup.station,
                                      app_location(app)->ref, day_of_instant(app->setup.now));
}

void notice_picture_load(struct app *app)
{
    const struct notice *notice = notice_picture_find_notice(app);
    if (notice != nullptr && app->setup.store != nullptr) {
        app->model.notice_pictures = notice_pictures_read(
            app->setup.store, notice, &app->model.arena, &app->model.notice_pictures_n);
    }
}

struct button notice_picture_make_button(const struct canvas *canvas, const struct notice *notice)
{
    return (struct button){
        .tap = {.id = arena_printf(canvas->arena, "pictures.%s", notice->id),
                .action = {.kind = ACT_GO, .arg = SCREEN_NOTICE_PICTURE, .ref = notice->id}},
        .label = say(canvas, MSG_NOTICE_PICTURES_ENLARGE),
        .icon = "search",
        .kind = BUTTON_FILLED};
}

/* ---- the part in view ---- */

/* The picture's extent in one direction, horizontal or vertical. */
struct axis {
    int drawn_px, seen_px;
    int step; /* how far one button press moves the view, or 0 if all is in view */
};

/* Computes the visible length and the scroll step of one axis. A step keeps at least a quarter of
 * the previous view, so that the reader does not lose the line. */
static struct axis make_axis(int drawn_px, int room_px)
{
    struct axis axis = {.drawn_px = drawn_px > 0 ? drawn_px : 1};
    axis.seen_px = axis.drawn_px < room_px ? axis.drawn_px : room_px;
    int stride_px = axis.seen_px * 3 / 4 + 1;
    int steps = (axis.drawn_px - axis.seen_px + stride_px - 1) / stride_px;
    axis.step = steps > 0 ? (TRAVEL + steps - 1) / steps : 0;
    return axis;
}

static uint16_t find_length(struct axis axis)
{
    return (uint16_t)((PICTURE_PART_WHOLE * axis.seen_px + axis.drawn_px - 1) / axis.drawn_px);
}

static uint16_t find_start(struct axis axis, int at)
{
    return (uint16_t)((PICTURE_PART_WHOLE - find_length(axis)) * at / TRAVEL);
}

struct sight {
    struct gaze gaze;
    struct axis across, down;
};

static struct sight put_picture(const struct canvas *canvas, struct box room,
                                const struct notice *notice)
{
    const struct describer by = described_by(canvas);
    struct gaze gaze = read_gaze(canvas->app);
    const struct photo *photo = &canvas->app->model.notice_pictures[gaze.position];
    struct box whole = draw_fit_image(room, (struct draw_image){.hash = photo->picture,
                                                                .width = photo->width,
                                                                .height = photo->height});
    int wanted_px = style_px(&canvas->app->style, longer_sides_px[gaze.zoom]);
    if (wanted_px > whole.w && wanted_px > whole.h && !box_is_empty(whole)) {
        int longer = photo->width > photo->height ? photo->width : photo->height;
        whole.w = photo->width * wanted_px / longer;
        whole.h = photo->height * wanted_px / longer;
    }
    struct axis across = make_axis(whole.w, room.w), down = make_axis(whole.h, room.h);
    struct box box = {.x = room.x + (room.w - across.seen_px) / 2,
                      .y = room.y + (room.h - down.seen_px) / 2,
                      .w = across.seen_px,
                      .h = down.seen_px};
    if (canvas->ui.list != nullptr && !box_is_empty(box)) {
        struct picture_part part = {.x = find_start(across, gaze.x),
                                    .y = find_start(down, gaze.y),
                                    .w = find_length(across),
                                    .h = find_length(down)};
        draw_picture_part(canvas->ui.list, box, photo->picture, part, canvas->app->style.hair);
        draw_node(
            canvas->ui.list, box,
            &(struct draw_node){.role = ROLE_IMAGE,
                                .name = describe_notice_picture(&by, notice, (size_t)gaze.position),
                                .id = "picture"});
    }
    return (struct sight){.gaze = gaze, .across = across, .down = down};
}

/* ---- the buttons ---- */

static struct gaze move(struct gaze gaze, int across, int down)
{
    int *const places[] = {&gaze.x, &gaze.y};
    gaze.x += across;
    gaze.y += down;
    for (size_t i = 0; i < sizeof places / sizeof places[0]; i++) {
        *places[i] = *places[i] < 0 ? 0 : *places[i];
        *places[i] = *places[i] > TRAVEL ? TRAVEL : *places[i];
    }
    return gaze;
}

/* Changes the zoom level. The first enlargement shows the top left corner, where a sheet is read
 * from. */
static struct gaze zoom(struct gaze gaze, int by)
{
    gaze.zoom += gaze.zoom + by < ZOOMS ? by : 0;
    return gaze.zoom > 0 ? gaze : (struct gaze){.position = gaze.position};
}

static struct gaze turn(const struct canvas *canvas, struct gaze gaze, int by)
{
    int position = gaze.position + by;
    bool exists = position >= 0 && (size_t)position < canvas->app->model.notice_pictures_n;
    return exists ? (struct gaze){.position = position} : gaze;
}

static struct button make_button(const struct canvas *canvas, const char *id, const char *icon,
                                 enum msg label, struct gaze to)
{
    bool is_there = pack_gaze(to) == pack_gaze(read_gaze(canvas->app));
    return (struct button){.tap = {.id = id,
                                   .action = {.kind = ACT_CHOOSE, .arg = pack_gaze(to)},
                                   .state = is_there ? TAP_DISABLED : TAP_NORMAL},
                           .label = say(canvas, label),
                           .icon = icon,
                           .kind = BUTTON_OUTLINE,
                           .size = BUTTON_INLINE};
}

static void put_zoom_buttons(const struct canvas *canvas, struct box *rest)
{
    const struct gaze gaze = read_gaze(canvas->app);
    struct button buttons[] = {
        make_button(canvas, "picture.smaller", "minus", MSG_NOTICE_PICTURES_SMALLER,
                    zoom(gaze, -1)),
        make_button(canvas, "picture.larger", "plus", MSG_NOTICE_PICTURES_LARGER, zoom(gaze, 1)),
    };
    buttons[0].size = buttons[1].size = BUTTON_BIG;
    buttons[1].kind = BUTTON_FILLED;
    chrome_bottom(canvas, rest, buttons, 2);
}

static void put_turn_buttons(const struct canvas *canvas, struct box box)
{
    const struct gaze gaze = read_gaze(canvas->app);
    const struct button buttons[] = {
        make_button(canvas, "picture.previous", nullptr, MSG_NOTICE_PICTURES_PREVIOUS,
                    turn(canvas, gaze, -1)),
        make_button(canvas, "picture.next", nullptr, MSG_NOTICE_PICTURES_NEXT,
                    turn(canvas, gaze, 1)),
    };
    widget_buttons(&canvas->ui, box, buttons, 2);
}

static void put_move_buttons(const struct canvas *canvas, struct box box, const struct sight *sight)
{
    constexpr int N = 4;
    const struct style *style = &canvas->app->style;
    const struct gaze gaze = sight->gaze;
    int across = sight->across.step, down = sight->down.step;
    const struct button buttons[N] = {
        make_button(canvas, "picture.up", "up", MSG_NOTICE_PICTURES_UP, move(gaze, 0, -down)),
        make_button(canvas, "picture.down", "down", MSG_NOTICE_PICTURES_DOWN, move(gaze, 0, down)),
        make_button(canvas, "picture.left", "back", MSG_NOTICE_PICTURES_LEFT,
                    move(gaze, -across, 0)),
        make_button(canvas, "picture.right", "next", MSG_NOTICE_PICTURES_RIGHT,
                    move(gaze, across, 0)),
    };
    for (int i = 0; i < N; i++) {
        struct box place = style->orientation == LANDSCAPE ? box_row(box, i, N, style->gap_px)
                                                           : box_column(box, i, N, style->gap_px);
        widget_button(&canvas->ui, place, &buttons[i]);
    }
}

/* ---- the screen ---- */

static void put_line(const struct canvas *canvas, struct box *room, const struct text_block *text)
{
    const struct box top = {.x = room->x, .y = room->y, .w = room->w};
    const struct ui dry = widget_dry(&canvas->ui);
    widget_text(&canvas->ui, box_cut_top(room, widget_text(&dry, top, text)), text);
}

static void put_heading(const struct canvas *canvas, struct box *room, const struct notice *notice)
{
    const struct describer by = described_by(canvas);
    size_t n = canvas->app->model.notice_pictures_n;
    const struct description page = describe_notice_page(&by, notice, n);
    const struct description_line *missing = description_find(&page, 1U << SAYS_STATE);
    const char *which =
        say(canvas, MSG_NOTICE_PICTURES_WHICH, read_gaze(canvas->app).position + 1, n);
    const struct text_block title = {
        .utf8 = n > 1 ? arena_printf(canvas->arena, "%s · %s", page.title, which) : page.title,
        .type = TYPE_BODY,
        .face = FACE_BOLD,
        .role = ROLE_TITLE};
    const struct style *style = &canvas->app->style;
    struct box words = *room;
    int height_px = 0;
    if (n > 1) {
        struct box side =
            box_cut_right(&words, 2 * style_px(style, TURN_BUTTON_PX) + style->gap_px);
        box_cut_right(&words, style->gap_px);
        height_px = style->inline_button_px;
        put_turn_buttons(canvas, box_cut_top(&side, height_px));
    }
    put_line(canvas, &words, &title);
    if (missing != nullptr) {
        const struct text_block line = {.utf8 = missing->label, .type = TYPE_SMALL};
        put_line(canvas, &words, &line);
    }
    height_px = words.y - room->y > height_px ? words.y - room->y : height_px;
    box_cut_top(room, height_px + style->gap_px / 2);
}

static void view(const struct app *app, struct canvas *canvas)
{
    const struct style *style = &app->style;
    const struct notice *notice = notice_picture_find_notice(app);
    struct box rest = chrome_begin(canvas);
    if (notice == nullptr) {
        chrome_gone(canvas, rest);
        return;
    }
    if (app->model.notice_pictures_n == 0) {
        const struct describer by = described_by(canvas);
        const struct description page = describe_notice_page(&by, notice, 0);
        described_show(canvas, rest, "list.notice", &page);
        return;
    }
    put_zoom_buttons(canvas, &rest);
    rest = box_inset(rest, style->margin_px, style->gap_px);
    bool is_wide = style->orientation == LANDSCAPE;
    struct box buttons = is_wide ? box_cut_right(&rest, style_px(style, MOVE_BUTTON_PX))
                                 : box_cut_bottom(&rest, style->inline_button_px);
    (is_wide ? box_cut_right : box_cut_bottom)(&rest, style->gap_px);
    put_heading(canvas, &rest, notice);
    const struct sight sight = put_picture(canvas, rest, notice);
    put_move_buttons(canvas, buttons, &sight);
}

static bool act(struct app *app, const struct action *action, struct effects *)
{
    if (action->kind == ACT_CHOOSE) {
        app_location_mutable(app)->arg = (int)action->arg;
    }
    return action->kind == ACT_CHOOSE;
}

const struct screen screen_notice_picture = {.name = "notice_picture",
                                             .is_entering = true,
                                             .load = notice_picture_load,
                                             .view = view,
                                             .act = act};
