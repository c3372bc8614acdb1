#include "kiosk/screens/browse/crisis_panel.h"

#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/search.h"
#include "features/emergency/content.h"
#include "kiosk/layout/written.h"

/* Sets of type sizes and spacings, in pixels of a display 1080 wide, tried from the largest down
 * until the panel fits. In large type the first set tried is the first row, or the second row if
 * the keyboard is shown. */
static const struct sizes {
    int title, number, label, note, pad;
} all_sizes[] = {
    {60, 120, 44, 44, 20}, {52, 104, 42, 42, 14}, {48, 104, 34, 36, 24},
    {44, 88, 32, 32, 16},  {42, 80, 30, 30, 12},  {36, 56, 28, 28, 6},
};
enum { SIZES_LEN = sizeof all_sizes / sizeof all_sizes[0], FIRST_NORMAL = 2, SIDE_PX = 28 };

struct painter {
    const struct crisis_panel *panel;
    const struct crisis_help *help;
    struct ui ui;
    const struct sizes *sizes;
    struct status_colour tone;
};

struct button crisis_panel_button(const struct canvas *canvas)
{
    /* Staff who are in the room can advise on a fraud without an alarm. */
    if (canvas->app->visit.finder.crisis == CRISIS_FRAUD && written_can_call(canvas->app)) {
        return (struct button){.tap = {.id = "crisis.call", .action = {.kind = ACT_CALL}},
                               .label = T(canvas, MSG_NAV_CALL),
                               .icon = "bell",
                               .kind = BUTTON_FILLED};
    }
    bool is_red = crisis_find_help(canvas->app->visit.finder.crisis)->is_red;
    /* Unless the button is red, its subtitle warns that the alarm rings aloud. A visitor with a
     * private trouble must know that bystanders will hear it. */
    return (struct button){.tap = {.id = "crisis.call", .action = {.kind = ACT_SOS}},
                           .label = T(canvas, MSG_SOS_CALL),
                           .line = is_red ? nullptr : T(canvas, MSG_CRISIS_RINGS),
                           .icon = "bell",
                           .kind = is_red ? BUTTON_ALARM : BUTTON_FILLED};
}

static struct text_block make_text(const char *utf8, int px, enum face face, colour back)
{
    return (struct text_block){.utf8 = utf8,
                               .type = TYPE_BODY,
                               .px = px,
                               .face = face,
                               .line_height = LINES_TITLE,
                               .role = ROLE_TEXT,
                               .back = back};
}

/* Draws a phone number with its label. The label's spoken text includes the number, because speech
 * would otherwise mix up cards that are side by side. */
static int put_line(const struct painter *painter, struct box box, const struct crisis_line *line)
{
    const struct canvas *canvas = painter->panel->canvas;
    const struct style *style = painter->ui.style;
    int pad = style_px(style, painter->sizes->pad) / 2;
    struct text_block number =
        make_text(line->number, painter->sizes->number, FACE_BOLD, style->surface);
    struct text_block label =
        make_text(T(canvas, line->purpose), painter->sizes->label, FACE_REGULAR, style->surface);
    number.align = label.align = ALIGN_CENTRE;
    number.ink = painter->tone.ink;
    number.trait = TRAIT_ASIDE;
    label.about = TF(canvas, MSG_ALARM_LINK_CALL, line->number);
    draw_rect(painter->ui.list, box, 0, style->surface);
    struct box at = {box.x + pad, box.y + pad / 2, box.w - 2 * pad, 0};
    at.y += widget_text(&painter->ui, at, &number);
    at.y += widget_text(&painter->ui, at, &label);
    return at.y + pad + pad / 2 - box.y;
}

static int put_lines(const struct painter *painter, struct box box)
{
    const struct crisis_help *help = painter->help;
    struct painter dry = *painter;
    int n = (int)help->lines_len, gap = painter->ui.style->gap_px;
    dry.ui = widget_dry(&painter->ui);
    for (int i = 0; i < n; i++) {
        int height = put_line(&dry, box_column(box, i, n, gap), &help->lines[i]);
        box.h = height > box.h ? height : box.h;
    }
    for (int i = 0; painter->ui.list != nullptr && i < n; i++) {
        put_line(painter, box_column(box, i, n, gap), &help->lines[i]);
    }
    return box.h;
}

/* Sets *lead to the start of the note, and returns the phone number or address that completes it.
 * Returns "" if the station lacks that detail, and NULL if the note needs none. */
static const char *complete_note(const struct canvas *canvas, enum msg note, const char **lead)
{
    const struct app *app = canvas->app;
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    *lead = T(canvas, note);
    if (note == MSG_CRISIS_ALSO_DUTY) {
        struct desk_phone phone = desk_phone(app);
        if (phone.duty != nullptr) {
            *lead = TF(canvas, MSG_CRISIS_ALSO_NAMED, canvas_text(canvas, phone.duty->name));
        }
        return phone.is_unanswered ? "" : phone.number;
    }
    if (note == MSG_CRISIS_HERE) {
        const char *area = station != nullptr ? canvas_text(canvas, station->area) : "";
        const char *address = station != nullptr ? canvas_text(canvas, station->address) : "";
        return area[0] != '\0' && address[0] != '\0'
                   ? TF(canvas, MSG_CRISIS_ADDRESS, area, address)
                   : arena_printf(canvas->arena, "%s%s", area, address);
    }
    return note == MSG_CRISIS_BY_TEXT
               ? emergency_find_police_text(app->setup.catalogue, app->setup.station)
               : nullptr;
}

/* Draws the crisis panel's note, which may end in a phone number or an address. That ending is bold
 * if the whole note fits on one line. */
static int put_note(const struct painter *painter, struct box box)
{
    const struct canvas *canvas = painter->panel->canvas;
    const struct ui *ui = &painter->ui;
    struct text_block lead =
        make_text(nullptr, painter->sizes->note, FACE_REGULAR, painter->tone.tint);
    struct text_block end = make_text(complete_note(canvas, painter->help->note, &lead.utf8),
                                      painter->sizes->note, FACE_BOLD, painter->tone.tint);
    if (end.utf8 == nullptr || end.utf8[0] == '\0') {
        return end.utf8 == nullptr ? widget_text(ui, box, &lead) : 0;
    }
    int lead_px = widget_text_width(ui, &lead) + style_px(ui->style, painter->sizes->note / 4);
    if (lead_px + widget_text_width(ui, &end) >= box.w) {
        lead.utf8 = arena_printf(canvas->arena, "%s %s", lead.utf8, end.utf8);
        return widget_text(ui, box, &lead);
    }
    widget_text(ui, box_cut_left(&box, lead_px), &lead);
    return widget_text(ui, box, &end);
}

static int put_parts(const struct painter *painter, struct box box)
{
    const struct canvas *canvas = painter->panel->canvas;
    const struct style *style = painter->ui.style;
    int pad = style_px(style, painter->sizes->pad), side = style_px(style, SIDE_PX);
    int gap = pad * 2 / 3;
    struct text_block title = make_text(T(canvas, painter->help->title), painter->sizes->title,
                                        FACE_BOLD, painter->tone.tint);
    title.role = ROLE_ALERT;
    struct box at = {box.x + side, box.y + pad + style->edge_px, box.w - 2 * side, 0};
    at.y += widget_text(&painter->ui, at, &title) + gap;
    at.y += put_lines(painter, at) + gap;
    at.y += put_note(painter, at);
    if (painter->panel->has_button) {
        struct button button = crisis_panel_button(canvas);
        at.y += gap;
        at.y += widget_button(&painter->ui, at, &button);
    }
    return at.y + pad + style->edge_px - box.y;
}

int crisis_panel_put(const struct ui *ui, struct box box, const struct crisis_panel *panel)
{
    const struct app *app = panel->canvas->app;
    const struct style *own = ui->style;
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    struct style style;
    style_init(&style, own->theme, own->audience, SCALE_NORMAL,
               &(struct panel){own->width_px, own->height_px,
                               station != nullptr ? station->screen_tenths : 0});
    style.house = own->house;
    style.accent = own->accent;
    size_t first = own->type_scale == SCALE_NORMAL ? FIRST_NORMAL : own->orientation == LANDSCAPE;
    struct painter painter = {panel, crisis_find_help(app->visit.finder.crisis), widget_dry(ui),
                              &all_sizes[first], style.red};
    if (!painter.help->is_red) {
        painter.tone =
            (struct status_colour){style.accent.deep, style.accent.tint, style.accent.deep};
    }
    painter.ui.style = &style;
    box.h = put_parts(&painter, box);
    while (box.h > panel->room_px && painter.sizes < &all_sizes[SIZES_LEN - 1]) {
        painter.sizes++;
        box.h = put_parts(&painter, box);
    }
    if (ui->list != nullptr) {
        painter.ui = *ui;
        painter.ui.style = &style;
        widget_band(&painter.ui, box, painter.tone.tint, painter.tone.ink);
        put_parts(&painter, box);
    }
    return box.h;
}
