#include "kiosk/screens/home/audience.h"

#include "core/i18n/msg/kiosk.h"
#include "kiosk/app/visit.h"
#include "lib/ui/pill.h"

bool audience_can_be_chosen(const struct app *app)
{
    for (int i = 0; i < VISITOR_COUNT; i++) {
        if ((enum visitor)i != app->visit.visitor && visit_has_menu(app, (enum visitor)i)) {
            return true;
        }
    }
    return false;
}

static const struct {
    enum visitor visitor;
    enum msg label;
    const char *icon, *id;
} visitors[VISITOR_COUNT] = {
    {VISITOR_RESIDENT, MSG_VISITOR_RESIDENT, "user", "visitor.resident"},
    {VISITOR_ELDER, MSG_VISITOR_ELDER, "elder", "visitor.elder"},
    {VISITOR_FAMILY, MSG_VISITOR_FAMILY, "child", "visitor.family"},
    {VISITOR_RIDER, MSG_VISITOR_RIDER, "scooter", "visitor.rider"},
};

/* Makes a button for each audience that this station has a menu for, and returns their number.
 * accents[] must outlive the buttons. */
static int visitor_buttons(const struct canvas *canvas, struct accent accents[VISITOR_COUNT],
                           struct button buttons[VISITOR_COUNT])
{
    const struct style *style = &canvas->app->style;
    int n = 0;
    for (int i = 0; i < VISITOR_COUNT; i++) {
        enum visitor visitor = visitors[i].visitor;
        if (!visit_has_menu(canvas->app, visitor)) {
            continue;
        }
        accents[n] = style_accent(style, visitor_audience(visitor));
        bool is_chosen = canvas->app->visit.visitor == visitor;
        buttons[n] = (struct button){
            .tap = {.id = visitors[i].id, .action = {ACT_VISITOR, visitor, nullptr}},
            .label = T(canvas, visitors[i].label),
            .icon = style->type_scale == SCALE_LARGE ? nullptr : visitors[i].icon,
            .kind = is_chosen ? BUTTON_FILLED : BUTTON_OUTLINE,
            .accent = &accents[n],
        };
        n++;
    }
    return n;
}

/* Returns one size for all audience buttons, the largest at which the longest label fits. */
static enum button_size visitor_size(const struct ui *ui, int width_px,
                                     const struct button *buttons, int n)
{
    int spare = style_px(ui->style, 2 * (32 - 12));
    for (int i = 0; i < n; i++) {
        if (widget_button_width(ui, &buttons[i]) - spare > width_px) {
            return BUTTON_INLINE;
        }
    }
    return BUTTON_BIG;
}

static struct text_block who_label(const struct canvas *canvas)
{
    return (struct text_block){.utf8 = T(canvas, MSG_HOME_AUDIENCE),
                               .type = TYPE_BODY,
                               .role = ROLE_TEXT,
                               .ink = canvas->app->style.ink2,
                               .back = canvas->app->style.bg};
}

/* Returns the height of the label above the buttons. */
static int who_head_px(const struct canvas *canvas)
{
    struct ui dry = widget_dry(&canvas->ui);
    struct text_block label = who_label(canvas);
    int width = canvas->app->style.width_px;
    return widget_text(&dry, (struct box){0, 0, width, 0}, &label) +
           style_px(&canvas->app->style, 12);
}

bool audience_fits_stacked(const struct canvas *canvas, struct box box)
{
    return box.h >= who_head_px(canvas) + canvas->app->style.button_px;
}

/* Returns the width that is left over when each button has its usual padding. It is negative if the
 * buttons do not fit. */
static int who_spare_px(const struct ui *ui, int width_px, const struct button *buttons, int n)
{
    for (int i = 0; i < n; i++) {
        width_px -= widget_button_width(ui, &buttons[i]);
    }
    return width_px;
}

/* Draws a row of buttons of equal width. If that would break a word, each button gets the width of
 * its label, and icons are dropped before any text. */
static void put_row(const struct ui *ui, struct box box, struct button *buttons, int n, int gap,
                    typeof(widget_button) *put)
{
    int width = box.w - (n - 1) * gap;
    for (int i = 0; i < n; i++) {
        buttons[i].size = BUTTON_INLINE;
    }
    bool is_tight = who_spare_px(ui, width, buttons, n) < -n * style_px(ui->style, 2 * (28 - 10));
    for (int i = 0; is_tight && i < n; i++) {
        buttons[i].icon = nullptr;
    }
    int spare = who_spare_px(ui, width, buttons, n) / n;
    for (int i = 0; i < n; i++) {
        int own = i == n - 1 ? box.w : widget_button_width(ui, &buttons[i]) + spare;
        put(ui, box_cut_left(&box, own), &buttons[i]);
        box_cut_left(&box, i == n - 1 ? 0 : gap);
    }
}

void audience_put_buttons(const struct ui *ui, struct box box, struct button *buttons, int n,
                          int gap)
{
    put_row(ui, box, buttons, n, gap, widget_button);
}

/* Draws the label and the buttons in one row. If the box is high enough, the label goes above and
 * the buttons share the rest, in two rows if one is too narrow. */
void audience_view(const struct canvas *canvas, struct box box)
{
    const struct style *style = &canvas->app->style;
    struct text_block label = who_label(canvas);
    bool is_stacked = audience_fits_stacked(canvas, box);
    struct box head = is_stacked ? box_cut_top(&box, who_head_px(canvas))
                                 : box_cut_left(&box, widget_text_width(&canvas->ui, &label));
    head.w += 1;
    head.h -= is_stacked ? style_px(style, 12) : 0;
    widget_text(&canvas->ui, head, &label);
    if (!is_stacked) {
        box_cut_left(&box, style_px(style, style->type_scale == SCALE_LARGE ? 8 : 16));
    }
    struct accent accents[VISITOR_COUNT];
    struct button buttons[VISITOR_COUNT];
    int n = visitor_buttons(canvas, accents, buttons), gap = style_px(style, 12);
    int columns = n;
    enum button_size size = visitor_size(&canvas->ui, box_column(box, 0, n, gap).w, buttons, n);
    if (size == BUTTON_INLINE && box.h >= 2 * style->inline_button_px + gap) {
        columns = (n + 1) / 2;
        size = visitor_size(&canvas->ui, box_column(box, 0, columns, gap).w, buttons, n);
    }
    if (size == BUTTON_INLINE && columns == n) {
        put_row(&canvas->ui, box, buttons, n, gap, pill_put);
        return;
    }
    for (int i = 0; i < n; i++) {
        struct box line = box_row(box, i / columns, (n + columns - 1) / columns, gap);
        buttons[i].size = size;
        pill_put(&canvas->ui, box_column(line, i % columns, columns, gap), &buttons[i]);
    }
}
