#include "kiosk/screens/emergency/sos_panel.h"

#include "core/i18n/msg/alarms.h"
#include "features/emergency/alarm_names.h"

/* Sets of type sizes, from the largest down, in pixels of a display 1080 wide. They do not grow in
 * large-type mode: the first set is already larger than that, and the last is for the smallest
 * screens. */
static const struct sizes {
    int title, line, number, phone, label, pad;
} all_sizes[] = {
    {88, 54, 150, 132, 48, 32}, {76, 50, 132, 120, 46, 24}, {68, 46, 120, 104, 44, 18},
    {60, 42, 96, 88, 40, 12},   {52, 36, 80, 72, 34, 8},    {44, 32, 64, 60, 30, 6},
};
enum { SIZES_LEN = sizeof all_sizes / sizeof all_sizes[0], LINES_MAX = 2, SIDE_PX = 16 };

struct painter {
    const struct canvas *canvas;
    struct ui ui;
    const struct sizes *sizes;
};

/* A stack of texts on a coloured background. */
struct card {
    struct text_block lines[LINES_MAX];
    colour ground, edge;
};

static struct text_block text_of(const char *utf8, int px, enum face face, colour ink)
{
    return (struct text_block){.utf8 = utf8,
                               .type = TYPE_BODY,
                               .px = px,
                               .face = face,
                               .line_height = LINES_TITLE,
                               .align = ALIGN_CENTRE,
                               .role = ROLE_TEXT,
                               .ink = ink};
}

static int put_lines(const struct ui *ui, struct box box, const struct card *card, int gap)
{
    int used = 0;
    for (size_t i = 0; i < LINES_MAX && card->lines[i].utf8 != nullptr; i++) {
        struct text_block text = card->lines[i];
        text.back = card->ground;
        used += i > 0 ? gap : 0;
        used += widget_text(ui, (struct box){box.x, box.y + used, box.w, 0}, &text);
    }
    return used;
}

/* Draws a card of stacked texts, at least as high as `box`, and returns its height. */
static int put_card(const struct painter *painter, struct box box, const struct card *card)
{
    const struct style *style = painter->ui.style;
    struct ui dry = widget_dry(&painter->ui);
    /* In high contrast, a coloured bar takes up half of the left margin. */
    bool has_bar = style->theme != THEME_LIGHT && card->edge != 0 && card->edge != card->ground;
    int pad = style_px(style, painter->sizes->pad);
    int side = style_px(style, has_bar ? SIDE_PX * 3 / 2 : SIDE_PX);
    struct box inner = {box.x + side, box.y, box.w - 2 * side, 0};
    int lines_px = put_lines(&dry, inner, card, pad / 3);
    box.h = box.h > lines_px + 2 * pad ? box.h : lines_px + 2 * pad;
    if (painter->ui.list != nullptr) {
        widget_band(&painter->ui, box, card->ground, card->edge != 0 ? card->edge : card->ground);
        inner.y += (box.h - lines_px) / 2;
        put_lines(&painter->ui, inner, card, pad / 3);
    }
    return box.h;
}

/* Makes speech read `spoken` for the label and skip the value, so that both are heard together.
 * Speech would otherwise mix up cards that are side by side. */
static void speak_together(struct text_block *label, struct text_block *value, const char *spoken)
{
    label->about = spoken;
    value->trait = TRAIT_ASIDE;
}

/* Makes a phone number smaller until it fits on one line of the card. */
static void fit_width(const struct painter *painter, struct box box, struct text_block *number)
{
    int room = box.w - 2 * style_px(painter->ui.style, SIDE_PX + 4);
    while (number->px > painter->sizes->label && widget_text_width(&painter->ui, number) > room) {
        number->px -= 6;
    }
}

static struct status_colour find_colour(const struct style *style, enum tone tone)
{
    switch (tone) {
    case TONE_RED:
        return style->red;
    case TONE_YELLOW:
        return style->yellow;
    case TONE_GOOD:
        return style->good;
    default:
        return style->blue;
    }
}

static int put_message(const struct painter *painter, struct box box, const struct banner *message)
{
    const struct style *style = painter->ui.style;
    struct status_colour tone = find_colour(style, message->tone);
    struct card card = {{text_of(message->title, painter->sizes->title, FACE_BOLD, tone.ink),
                         text_of(message->line, painter->sizes->line, FACE_REGULAR, style->ink)},
                        tone.tint,
                        tone.edge};
    card.lines[0].role = ROLE_TITLE;
    card.lines[1].role = ROLE_ALERT;
    return put_card(painter, box, &card);
}

static int put_numbers(const struct painter *painter, struct box box)
{
    static const struct {
        const char *number;
        enum msg what;
    } all[] = {{"119", MSG_SOS_FIRE}, {"120", MSG_SOS_ILL}, {"110", MSG_SOS_POLICE}};
    const struct style *style = painter->ui.style;
    int height = 0;
    for (int i = 0; i < 3; i++) {
        const char *what = T(painter->canvas, all[i].what);
        struct card card = {
            {text_of(all[i].number, painter->sizes->number, FACE_BOLD, style->red.ink),
             text_of(what, painter->sizes->label, FACE_BOLD, style->ink)},
            style->surface,
            0};
        struct box at = box_column(box, i, 3, style->gap_px);
        speak_together(&card.lines[1], &card.lines[0],
                       TF(painter->canvas, MSG_ALARM_LINK_CALL, all[i].number));
        fit_width(painter, at, &card.lines[0]);
        int own = put_card(painter, at, &card);
        height = own > height ? own : height;
    }
    return height;
}

static int put_phone(const struct painter *painter, struct box box)
{
    const struct style *style = painter->ui.style;
    struct desk_phone phone = desk_phone(painter->canvas->app);
    const char *label = desk_phone_words(painter->canvas, &phone, MSG_SOS_DUTY_PHONE);
    struct card card = {{text_of(label, painter->sizes->label, FACE_REGULAR, style->ink),
                         text_of(phone.number, painter->sizes->phone, FACE_BOLD, style->ink)},
                        style->surface,
                        0};
    speak_together(&card.lines[0], &card.lines[1], phone.number);
    fit_width(painter, box, &card.lines[1]);
    return put_card(painter, box, &card);
}

/* Returns the address to give to the emergency services. It is the place of the alarm `about`,
 * which may be a home or a neighbouring station, or this station's address if `about` is NULL. */
static const char *say_address(const struct canvas *canvas, const struct alarm *about)
{
    const struct app *app = canvas->app;
    const struct station *own = catalogue_find_station(app->setup.catalogue, app->setup.station);
    struct text area = {"", ""}, place = {"", ""};
    if (about == nullptr && own != nullptr) {
        area = own->area;
        place = own->address;
    } else if (about != nullptr && alarm_has_place(about, app->setup.catalogue)) {
        const struct alarm_origin *origin = app->model.alert.origin;
        area = origin->area;
        place = alarm_names_is_at_origin(about, origin)
                    ? origin->address
                    : (struct text){about->where[LANG_ZH], about->where[LANG_EN]};
    }
    return text_is_empty(area) ? canvas_text(canvas, place)
                               : arena_printf(canvas->arena, "%s\n%s", canvas_text(canvas, area),
                                              canvas_text(canvas, place));
}

static int put_address(const struct painter *painter, struct box box, const struct alarm *about)
{
    const struct canvas *canvas = painter->canvas;
    const struct style *style = painter->ui.style;
    const char *address = say_address(canvas, about);
    struct card card = {
        {text_of(T(canvas, MSG_SOS_ADDRESS), painter->sizes->label, FACE_REGULAR, style->ink),
         text_of(address, painter->sizes->line, FACE_BOLD, style->ink)},
        style->surface,
        0};
    speak_together(&card.lines[0], &card.lines[1], address);
    return put_card(painter, box, &card);
}

static int put_note(const struct painter *painter, struct box box, const char *note)
{
    const struct style *style = painter->ui.style;
    struct card card = {{text_of(note, painter->sizes->label - 6, FACE_REGULAR, style->ink)},
                        style->blue.tint,
                        style->blue.tint};
    return put_card(painter, box, &card);
}

/* The parts of the panel. In two columns they are drawn, and therefore spoken, in this order, so
 * that the emergency numbers come early. */
enum part { PART_MESSAGE, PART_NUMBERS, PART_ADDRESS, PART_PHONE, PART_NOTE, PART_COUNT };

static int put_part(const struct painter *painter, struct box box, const struct sos_panel *panel,
                    enum part part)
{
    switch (part) {
    case PART_MESSAGE:
        return put_message(painter, box, &panel->message);
    case PART_PHONE:
        return put_phone(painter, box);
    case PART_NUMBERS:
        return put_numbers(painter, box);
    case PART_ADDRESS:
        return put_address(painter, box, panel->about);
    default:
        return put_note(painter, box, panel->note);
    }
}

/* A list of the panel's parts that are stacked from the top of `box` to its foot. */
struct stack {
    struct box box;
    enum part parts[PART_COUNT];
    int len;
};

static void drop_part(struct stack *stack, enum part part)
{
    int kept = 0;
    for (int i = 0; i < stack->len; i++) {
        if (stack->parts[i] != part) {
            stack->parts[kept++] = stack->parts[i];
        }
    }
    stack->len = kept;
}

/* Where a part goes, and how large its words are. sizes is NULL if it is left out. */
struct placing {
    struct box box;
    const struct sizes *sizes;
};

/* Returns the height that is left over, which is negative if the parts do not fit. The parts share
 * spare_px between them. */
static int place_stack(const struct painter *painter, const struct stack *stack,
                       const struct sos_panel *panel, int spare_px, struct placing *out)
{
    struct box at = stack->box;
    int gap = painter->ui.style->gap_px;
    for (int i = 0; i < stack->len; i++) {
        at.h = 0;
        at.h = put_part(painter, at, panel, stack->parts[i]) + spare_px / stack->len;
        out[stack->parts[i]] = (struct placing){at, painter->sizes};
        at.y += at.h + gap;
    }
    return stack->box.y + stack->box.h - (at.y - gap);
}

void sos_panel_put(const struct canvas *canvas, struct box box, const struct sos_panel *panel)
{
    const struct style *own = canvas->ui.style;
    const struct station *station =
        catalogue_find_station(canvas->app->setup.catalogue, canvas->app->setup.station);
    struct style style;
    style_init(
        &style, own->theme, own->audience, SCALE_NORMAL,
        &(struct panel){own->width_px, own->height_px, station ? station->screen_tenths : 0});
    struct stack stacks[2] = {
        {box, {PART_MESSAGE, PART_NUMBERS, PART_PHONE, PART_ADDRESS, PART_NOTE}, PART_COUNT}};
    int len = 1;
    if (style.orientation == LANDSCAPE) {
        stacks[0] =
            (struct stack){box_column(box, 0, 2, style.gap_px), {PART_MESSAGE, PART_PHONE}, 2};
        stacks[len++] = (struct stack){
            box_column(box, 1, 2, style.gap_px), {PART_NUMBERS, PART_ADDRESS, PART_NOTE}, 3};
    }
    if (panel->about != nullptr && say_address(canvas, panel->about)[0] == '\0') {
        drop_part(&stacks[len - 1], PART_ADDRESS);
    }
    if (desk_phone(canvas->app).is_unanswered) {
        drop_part(&stacks[0], PART_PHONE);
    }
    struct box row = {};
    if (panel->buttons_len > 0) {
        row = box_cut_bottom(&stacks[0].box, own->inline_button_px);
        box_cut_bottom(&stacks[0].box, own->gap_px);
    }
    struct placing places[PART_COUNT] = {};
    for (int i = 0; i < len; i++) {
        struct painter painter = {canvas, widget_dry(&canvas->ui), all_sizes};
        painter.ui.style = &style;
        int spare_px = place_stack(&painter, &stacks[i], panel, 0, places);
        while (spare_px < 0 && painter.sizes < &all_sizes[SIZES_LEN - 1]) {
            painter.sizes++;
            spare_px = place_stack(&painter, &stacks[i], panel, 0, places);
        }
        place_stack(&painter, &stacks[i], panel, spare_px > 0 ? spare_px : 0, places);
    }
    for (enum part part = 0; part < PART_COUNT; part++) {
        struct painter painter = {canvas, canvas->ui, places[part].sizes};
        painter.ui.style = &style;
        if (painter.sizes != nullptr) {
            put_part(&painter, places[part].box, panel, part);
        }
    }
    for (int i = 0; i < panel->buttons_len; i++) {
        widget_button(&canvas->ui, box_column(row, i, 2, own->gap_px), &panel->buttons[i]);
    }
}
