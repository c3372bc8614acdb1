#include "kiosk/screens/home/attract_head.h"

#include <string.h>

#include "core/i18n/msg/kiosk.h"
#include "kiosk/app/visit.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/hours.h"
#include "kiosk/screens/riders/riders.h"
#include "kiosk/screens/site_map/plan.h"

constexpr int LOGO_PX = 76;
constexpr int WIDE_LOGO_PX = 104;
constexpr int CLOCK_PX = 184;
constexpr int WIDE_CLOCK_PX = 124;
constexpr int CALL_PX = 260;

static struct text_block make_text(const struct described_scene *scene, const char *utf8,
                                   enum type type, enum face face)
{
    return (struct text_block){.utf8 = utf8,
                               .type = type,
                               .face = face,
                               .line_height = LINES_TITLE,
                               .ink = scene->ink,
                               .back = scene->sky};
}

static struct text_block make_name(const struct canvas *canvas, const struct described_scene *scene,
                                   enum type type)
{
    const struct station *station = described_by(canvas).station;
    struct text_block name = make_text(
        scene, station != nullptr ? canvas_text(canvas, station->name) : "", type, FACE_BOLD);
    name.role = ROLE_TITLE;
    return name;
}

static struct text_block make_greeting(const struct described_scene *scene)
{
    struct text_block greeting = make_text(scene, scene->greeting, TYPE_TITLE, FACE_BOLD);
    greeting.ink = scene->accent;
    return greeting;
}

static struct text_block make_clock(const struct canvas *canvas,
                                    const struct described_scene *scene, enum type type)
{
    const struct app_setup *setup = &canvas->app->setup;
    return make_text(scene, setup->has_lost_time ? "--:--" : text_clock(canvas->arena, setup->now),
                     type, FACE_BOLD);
}

static const char *say_day(const struct canvas *canvas)
{
    const struct describer by = described_by(canvas);
    if (by.has_lost_time) {
        return T(canvas, MSG_NAV_NO_CLOCK);
    }
    const char *day = text_day(canvas->arena, canvas->lang, by.now);
    const char *lunar = canvas->lang == LANG_ZH ? describe_lunar_date(&by) : nullptr;
    return lunar != nullptr ? arena_printf(canvas->arena, "%s %s", day, lunar) : day;
}

/* Puts a text at the top of *box, and takes its height off. An empty text takes none. */
static void put_line(const struct ui *ui, struct box *box, struct text_block text, enum align align)
{
    text.align = align;
    if (text.utf8[0] != '\0') {
        box->y += widget_text(ui, (struct box){box->x, box->y, box->w, 0}, &text);
    }
}

/* Returns the text with its line breaks replaced by " · ", so that it takes as few lines as the
 * width allows. */
static const char *run_together(const struct canvas *canvas, const char *text)
{
    for (const char *at; (at = strchr(text, '\n')) != nullptr;) {
        bool is_between = at > text && at[1] != '\0';
        text = arena_printf(canvas->arena, "%.*s%s%s", (int)(at - text), text,
                            is_between ? " · " : "", at + 1);
    }
    return text;
}

/* Draws which doors are open and what is free to use. A rest stop has buttons for its amenities
 * instead, and large type has no room for either. */
static void put_doors(const struct canvas *canvas, struct box *box,
                      const struct described_scene *scene, enum align align)
{
    if (canvas->ui.style->type_scale == SCALE_LARGE) {
        return;
    }
    const char *doors = run_together(canvas, plan_doors(canvas));
    const char *free_now = visit_first(canvas->app) != VISITOR_RIDER ? amenities_line(canvas) : "";
    struct text_block text = make_text(
        scene, run_together(canvas, arena_printf(canvas->arena, "%s\n%s", doors, free_now)),
        TYPE_SMALL, FACE_REGULAR);
    if (widget_text_width(&canvas->ui, &text) > box->w) {
        text.utf8 = doors;
        put_line(&canvas->ui, box, text, align);
        text.utf8 = free_now;
    }
    put_line(&canvas->ui, box, text, align);
}

/* Draws the station's logo with its name beside it. */
static void put_name(const struct canvas *canvas, struct box *box,
                     const struct described_scene *scene, enum align align)
{
    const struct ui *ui = &canvas->ui;
    const struct ui dry = widget_dry(ui);
    struct text_block name = make_name(canvas, scene, TYPE_TILE);
    struct box row = {box->x, box->y, box->w, style_px(ui->style, LOGO_PX)};
    int logo_w = page_logo(&dry, row, canvas->app->model.logo);
    if (logo_w + widget_text_width(ui, &name) > row.w) {
        name.type = TYPE_LEAD;
    }
    int spare = row.w - logo_w - widget_text_width(ui, &name);
    box_cut_left(&row, align == ALIGN_CENTRE && spare > 0 ? spare / 2 : 0);
    box_cut_left(&row, page_logo(ui, row, canvas->app->model.logo));
    name.align = logo_w == 0 && spare < 0 ? align : ALIGN_LEFT;
    int name_h = widget_text(&dry, (struct box){.w = row.w}, &name);
    row.h = name_h > row.h ? name_h : row.h;
    widget_text(ui, (struct box){row.x, row.y + (row.h - name_h) / 2, row.w, 0}, &name);
    box->y += row.h;
}

int attract_put_head(const struct canvas *canvas, struct box box,
                     const struct described_scene *scene)
{
    const struct ui *ui = &canvas->ui;
    struct box rest = box;
    put_name(canvas, &rest, scene, ALIGN_CENTRE);
    struct text_block clock = make_clock(canvas, scene, TYPE_CLOCK);
    clock.px = CLOCK_PX;
    put_line(ui, &rest, clock, ALIGN_CENTRE);
    put_line(ui, &rest, make_text(scene, say_day(canvas), TYPE_LEAD, FACE_REGULAR), ALIGN_CENTRE);
    rest.y += ui->style->key_gap_px;
    put_line(ui, &rest, make_greeting(scene), ALIGN_CENTRE);
    rest.y += ui->style->key_gap_px;
    put_doors(canvas, &rest, scene, ALIGN_CENTRE);
    return rest.y - box.y + ui->style->key_gap_px;
}

/* ---- wide ---- */

/* Draws the clock and the day as a column at the right of *box, removes that column from *box, and
 * returns its height. */
static int put_time_column(const struct canvas *canvas, const struct ui *ui, struct box *box,
                           const struct described_scene *scene)
{
    struct text_block clock = make_clock(canvas, scene, TYPE_CLOCK);
    const struct text_block day = make_text(scene, say_day(canvas), TYPE_SMALL, FACE_REGULAR);
    clock.px = WIDE_CLOCK_PX;
    int clock_w = widget_text_width(ui, &clock), day_w = widget_text_width(ui, &day);
    day_w = day_w < box->w / 3 ? day_w : box->w / 3;
    struct box column = box_cut_right(box, clock_w > day_w ? clock_w : day_w);
    box_cut_right(box, ui->style->margin_px);
    put_line(ui, &column, clock, ALIGN_RIGHT);
    put_line(ui, &column, day, ALIGN_RIGHT);
    return column.y - box->y;
}

static int put_hours_column(const struct canvas *canvas, const struct ui *ui, struct box *box,
                            const struct described_scene *scene)
{
    const struct summary hours = hours_summarise(canvas, HOURS_BRIEF, nullptr);
    struct text_block lines[SUMMARY_LINES_MAX];
    int width = 0;
    for (size_t i = 0; i < hours.n; i++) {
        lines[i] = make_text(scene, hours.lines[i].text, TYPE_SMALL, hours.lines[i].face);
        lines[i].line_height = LINES_TEXT;
        int line_w = widget_text_width(ui, &lines[i]);
        width = line_w > width ? line_w : width;
    }
    struct box column = box_cut_right(box, width);
    box_cut_right(box, ui->style->margin_px);
    column.y += ui->style->margin_px;
    for (size_t i = 0; i < hours.n; i++) {
        put_line(ui, &column, lines[i], ALIGN_RIGHT);
    }
    return column.y - box->y;
}

static struct box make_wide_plate(const struct style *style, struct box box)
{
    return (struct box){box.x, box.y + style->margin_px, box.w, style_px(style, WIDE_LOGO_PX)};
}

bool attract_head_has_room_for_hours(const struct canvas *canvas, struct box box,
                                     const struct described_scene *scene)
{
    const struct ui dry = widget_dry(&canvas->ui);
    const struct text_block name = make_name(canvas, scene, TYPE_LEAD);
    const struct text_block greeting = make_greeting(scene);
    int logo_w = page_logo(&dry, make_wide_plate(dry.style, box), canvas->app->model.logo);
    (void)put_time_column(canvas, &dry, &box, scene);
    (void)put_hours_column(canvas, &dry, &box, scene);
    return logo_w + widget_text_width(&dry, &name) <= box.w &&
           logo_w + widget_text_width(&dry, &greeting) <= box.w;
}

int attract_put_wide_head(const struct canvas *canvas, struct box box,
                          const struct described_scene *scene, bool with_hours)
{
    const struct ui *ui = &canvas->ui;
    const struct ui dry = widget_dry(ui);
    /* The station's name must be drawn first so that it is spoken first. The columns at its right
     * are therefore only measured here. */
    struct box words = box;
    int height = put_time_column(canvas, &dry, &words, scene);
    int hours_h = with_hours ? put_hours_column(canvas, &dry, &words, scene) : 0;
    height = hours_h > height ? hours_h : height;
    box_cut_left(&words, page_logo(ui, make_wide_plate(ui->style, words), canvas->app->model.logo));
    words.y += style_px(ui->style, 30);
    put_line(ui, &words, make_name(canvas, scene, TYPE_LEAD), ALIGN_LEFT);
    put_line(ui, &words, make_greeting(scene), ALIGN_LEFT);
    struct box columns = box, below = box;
    (void)put_time_column(canvas, ui, &columns, scene);
    if (with_hours) {
        (void)put_hours_column(canvas, ui, &columns, scene);
    }
    below.y = words.y > box.y + height ? words.y : box.y + height;
    put_doors(canvas, &below, scene, ALIGN_LEFT);
    return below.y - box.y;
}

/* ---- without a scene ---- */

int attract_put_brief_head(const struct canvas *canvas, struct box box,
                           const struct described_scene *scene, bool is_narrow)
{
    const struct ui *ui = &canvas->ui;
    const struct text_block clock = make_clock(canvas, scene, TYPE_CODE);
    const char *doors = ui->style->type_scale == SCALE_NORMAL ? plan_doors(canvas) : "";
    const char *facts =
        arena_printf(canvas->arena, "%s%s%s", say_day(canvas), doors[0] != '\0' ? "\n" : "", doors);
    facts = is_narrow ? facts : run_together(canvas, facts);
    struct box name = box, time = box;
    if (!is_narrow) {
        time = box_cut_right(&name, widget_text_width(ui, &clock) + ui->style->gap_px);
    }
    put_name(canvas, &name, scene, ALIGN_LEFT);
    time.y = is_narrow ? name.y : time.y;
    put_line(ui, &time, clock, is_narrow ? ALIGN_LEFT : ALIGN_RIGHT);
    struct box rest = {box.x, name.y > time.y ? name.y : time.y, box.w, 0};
    put_line(ui, &rest, make_text(scene, facts, TYPE_SMALL, FACE_REGULAR), ALIGN_LEFT);
    return rest.y - box.y;
}

int attract_put_call(const struct canvas *canvas, const struct ui *ui, struct box box,
                     const struct described_scene *scene)
{
    const struct ui dry = widget_dry(ui);
    struct text_block number = make_text(
        scene, queue_number_words(canvas, canvas->app->model.called), TYPE_CLOCK, FACE_BOLD);
    const struct text_block words =
        make_text(scene, queue_call_words(canvas), TYPE_TITLE, FACE_BOLD);
    number.px = CALL_PX;
    number.ink = scene->accent;
    struct box at = {.w = box.w};
    put_line(&dry, &at, number, ALIGN_CENTRE);
    put_line(&dry, &at, words, ALIGN_CENTRE);
    int height = at.y;
    at = (struct box){box.x, box.y + (box.h > height ? (box.h - height) / 2 : 0), box.w, 0};
    put_line(ui, &at, number, ALIGN_CENTRE);
    put_line(ui, &at, words, ALIGN_CENTRE);
    return height;
}
