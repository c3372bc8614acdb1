/* The screen between two visits: the time, the season's scene and the next event. Any touch leads
 * home. An alarm takes the whole screen; warnings, a queue's call and a poster, in this order, take
 * the place of the scene. Everybody can read it, so it tells nothing of the staff's work. */
#include "kiosk/app/visit.h"
#include "kiosk/layout/described.h"
#include "kiosk/screens/emergency/alarm.h"
#include "kiosk/screens/home/attract_alert.h"
#include "kiosk/screens/home/attract_head.h"
#include "kiosk/screens/home/attract_news.h"
#include "kiosk/screens/home/attract_poster.h"
#include "kiosk/screens/home/attract_ways.h"
#include "kiosk/screens/screens.h"

/* A scene's height in hundredths of its width: whole, of its middle half, and without its sky. */
constexpr int SCENE_WHOLE = 40;
constexpr int SCENE_MIDDLE = 80;
constexpr int SCENE_LEAST = 28;
/* The column of cards beside the scene in a wide window. */
constexpr int SIDE_PX = 960;

/* What a low box cuts off a scene fades into the sky, so that no cloud gets a flat top. */
static void put_haze(const struct ui *ui, struct box box, colour sky)
{
    constexpr int STEPS = 16;
    int step_px = style_px(ui->style, 3);
    for (int i = 0; i < STEPS; i++) {
        colour alpha = (colour)(0xFF * (STEPS - i) / (STEPS + 1));
        draw_rect(ui->list, box_cut_top(&box, step_px), 0, alpha << 24 | (sky & 0xFFFFFF));
    }
}

/* The scene is drawn at the box's bottom. In a low box it loses its sky, or is left out. */
static void put_scene(const struct canvas *canvas, struct box box,
                      const struct described_scene *scene)
{
    if (scene->drawing == nullptr || box.h < box.w * SCENE_LEAST / 100) {
        return;
    }
    int whole = box.w * SCENE_WHOLE / 100, middle = box.w * SCENE_MIDDLE / 100;
    int height = box.h < middle ? box.h : middle;
    height = height > whole ? height : whole;
    const struct draw_art art = {.drawing =
                                     arena_printf(canvas->arena, "scenes/%s", scene->drawing)};
    draw_clip_push(canvas->ui.list, box);
    draw_art(canvas->ui.list, (struct box){box.x, box.y + box.h - height, box.w, height}, &art);
    draw_clip_pop(canvas->ui.list);
    if (box.h < whole) {
        put_haze(&canvas->ui, box, scene->sky);
    }
}

static void put_stage(const struct canvas *canvas, struct box box,
                      const struct described_scene *scene)
{
    if (queue_call_words(canvas) != nullptr) {
        (void)attract_put_call(canvas, &canvas->ui, box_inset(box, canvas->ui.style->margin_px, 0),
                               scene);
    } else {
        put_scene(canvas, box, scene);
    }
}

static void view_upright(const struct canvas *canvas, struct box window,
                         const struct described_scene *scene)
{
    const struct ui *ui = &canvas->ui;
    const struct ui dry = widget_dry(ui);
    const struct style *style = ui->style;
    draw_rect(ui->list, window, 0, scene->drawing != nullptr ? SCENE_GROUND : scene->sky);
    size_t sky = ui->list->n; /* It ends where the cards begin. */
    draw_rect(ui->list, window, 0, scene->sky);
    box_cut_top(&window, style->margin_px * 3 / 4);
    box_cut_top(&window, attract_put_head(canvas, box_inset(window, style->margin_px, 0), scene));
    attract_put_bar(canvas, &window, ATTRACT_BAR_VIEWS);
    box_cut_bottom(&window, style->gap_px);
    struct box cards = box_inset(window, style->margin_px, 0);
    attract_put_hours(canvas, &cards);
    attract_put_start(canvas, &cards);
    attract_put_amenities(canvas, &cards);
    bool is_calling = queue_call_words(canvas) != nullptr;
    box_cut_top(&cards, is_calling ? attract_put_call(canvas, &dry, cards, scene) : 0);
    attract_put_news(canvas, &cards,
                     scene->drawing != nullptr && !is_calling ? window.w * SCENE_WHOLE / 100 : 0);
    window.h = cards.y + cards.h - window.y;
    draw_set_height(ui->list, sky, window.y + window.h);
    put_stage(canvas, window, scene);
}

static int measure_side(const struct canvas *canvas, int width_px,
                        const struct described_scene *scene)
{
    if (scene->drawing == nullptr && queue_call_words(canvas) == nullptr) {
        return width_px;
    }
    int wanted = style_px(canvas->ui.style, SIDE_PX), most = width_px * 3 / 5;
    return wanted < most ? wanted : most;
}

/* Only its upper left corner is round. */
static void put_side_ground(const struct ui *ui, struct box box)
{
    int radius = ui->style->radius_card_px;
    draw_clip_push(ui->list, box);
    draw_rect(ui->list, (struct box){box.x, box.y, box.w + radius, box.h + radius}, radius,
              ui->style->bg);
    draw_clip_pop(ui->list);
}

/* Draws the scene across the window, with a band of cards on its ground. It draws nothing and
 * returns false if the band would leave too little of the scene. */
static bool put_whole_scene(const struct canvas *canvas, struct box window,
                            const struct described_scene *scene)
{
    const struct style *style = canvas->ui.style;
    struct canvas dry = *canvas;
    dry.ui = widget_dry(&canvas->ui);
    struct box band = box_inset(window, style->margin_px, 0);
    box_cut_top(&band, window.w * SCENE_LEAST / 100);
    box_cut_bottom(&band, style->gap_px);
    int height = 0;
    if (!attract_put_band(&dry, band, &height)) {
        return false;
    }
    if (height > 0) {
        draw_rect(canvas->ui.list, box_cut_bottom(&window, height + style->gap_px), 0,
                  SCENE_GROUND);
    }
    put_stage(canvas, window, scene);
    return attract_put_band(canvas, band, &height);
}

/* The scene is whole unless there is more to say than the head, a band and the bar can hold. */
static void view_wide(const struct canvas *canvas, struct box window,
                      const struct described_scene *scene)
{
    const struct ui *ui = &canvas->ui;
    const struct style *style = ui->style;
    struct box head = box_inset(window, style->margin_px, 0);
    bool has_hours_above =
        scene->drawing != nullptr && attract_head_has_room_for_hours(canvas, head, scene);
    /* A rest stop's column has the check-in too while there is room. */
    bool has_start_beside = !has_hours_above && visit_first(canvas->app) == VISITOR_RIDER &&
                            !attract_has_warnings(canvas) && style->type_scale == SCALE_NORMAL;
    draw_rect(ui->list, window, 0, scene->sky);
    box_cut_top(&window, attract_put_wide_head(canvas, head, scene, has_hours_above));
    attract_put_bar(canvas, &window, has_start_beside ? ATTRACT_BAR_VIEWS : ATTRACT_BAR_WITH_START);
    if (has_hours_above && put_whole_scene(canvas, window, scene)) {
        return;
    }
    struct box side = box_cut_right(&window, measure_side(canvas, window.w, scene));
    box_cut_top(&side, style->key_gap_px);
    put_side_ground(ui, side);
    side = box_inset(side, style->margin_px, style->gap_px);
    if (has_start_beside) {
        attract_put_start(canvas, &side);
    }
    if (!has_hours_above) {
        attract_put_hours(canvas, &side);
    }
    attract_put_amenities(canvas, &side);
    attract_put_news(canvas, &side, 0);
    put_stage(canvas, window, scene);
}

static void view(const struct app *app, struct canvas *canvas)
{
    const struct style *style = &app->style;
    const struct box window = {0, 0, style->width_px, style->height_px};
    if (alert_is_on(app)) {
        attract_view_alert(canvas, window);
        return;
    }
    const struct describer by = described_by(canvas);
    struct described_scene scene = describe_scene(&by);
    const struct described_scene plain = {.greeting = scene.greeting,
                                          .sky = style->bg,
                                          .ink = style->ink,
                                          .accent = style->accent.deep};
    if (app->model.poster != nullptr && queue_call_words(canvas) == nullptr) {
        attract_view_poster(canvas, window, &plain);
    } else if (style->orientation == LANDSCAPE) {
        view_wide(canvas, window, style->theme == THEME_CONTRAST ? &plain : &scene);
    } else {
        view_upright(canvas, window, style->theme == THEME_CONTRAST ? &plain : &scene);
    }
}

const struct screen screen_attract = {
    .name = "attract", .phase = SCREEN_BEFORE_VISIT, .load = attract_load_news, .view = view};
