#include "kiosk/screens/home/errands_card.h"

#include "core/i18n/msg/common.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/riders.h"
#include "kiosk/screens/riders/riders.h"

constexpr size_t ROWS_MAX = 4;

static const struct tap whole_list = {.id = "home.card", .action = {ACT_GO, SCREEN_REPORTS, ""}};

bool errands_card_is_wanted(const struct canvas *canvas)
{
    return reports_are_out_of_reach(canvas->app) ||
           (canvas->app->visit.rider.parts != 0 &&
            reports_list(canvas, CARD_LIST_OPEN, nullptr, 0) > 0);
}

struct strip errands_card_make_strip(const struct canvas *canvas, bool is_read)
{
    bool is_offline = reports_are_out_of_reach(canvas->app);
    return (struct strip){.tap = is_read ? (struct tap){} : whole_list,
                          .icon = is_offline ? "wifioff" : "list",
                          .title =
                              T(canvas, is_offline ? MSG_REPORTS_OFFLINE_LINE : MSG_CARD_ERRANDS)};
}

/* Makes the rows for the open bookings and requests of the visitor's card. In large type there is
 * no heading with a link to the whole list, so the last row leads there. */
static size_t make_rows(const struct canvas *canvas, struct row *rows, size_t max, bool is_read)
{
    const struct style *style = &canvas->app->style;
    size_t n = reports_list(canvas, CARD_LIST_OPEN, rows, max);
    int64_t open = reports_count_open(canvas);
    n = n < max ? n : max;
    if (style->type_scale == SCALE_LARGE && n > 0) {
        struct row *last = &rows[n - 1];
        if (open > (int64_t)n && n > 1) {
            *last =
                (struct row){.icon = "list",
                             .title = TF(canvas, MSG_LIST_NEXT, TN(canvas, open - (int64_t)n + 1))};
        } else if (open > (int64_t)n) {
            last->tag = (struct tag){.label = T(canvas, MSG_HOME_ALL_BRIEF), .tone = TONE_BLUE};
        }
        last->tap = whole_list;
        last->end = style->orientation == PORTRAIT ? ROW_CHEVRON : ROW_PLAIN;
    }
    for (size_t i = 0; is_read && i < n; i++) {
        rows[i].tap = (struct tap){};
        rows[i].end = ROW_PLAIN;
        rows[i].button = nullptr;
    }
    return n;
}

static int put_head(const struct canvas *canvas, const struct ui *ui, struct box box, bool is_read)
{
    const struct style *style = ui->style;
    const struct button all = {whole_list, T(canvas, MSG_HOME_ALL_BRIEF), .icon = "next",
                               .kind = BUTTON_LINK, .size = BUTTON_INLINE};
    const struct text_block title = {.utf8 = T(canvas, MSG_CARD_ERRANDS),
                                     .type = TYPE_LEAD,
                                     .face = FACE_BOLD,
                                     .line_height = LINES_TITLE,
                                     .role = ROLE_TITLE,
                                     .back = style->surface};
    struct ui dry = widget_dry(ui);
    struct box link = box_cut_right(&box, widget_button_width(ui, &all));
    int title_px = widget_text(&dry, box, &title);
    box.h = link.h = style->chip_px > title_px ? style->chip_px : title_px;
    widget_text(ui, box, &title);
    /* This aligns the link's arrow with the arrows of the rows below. */
    link.x += style_px(style, 8);
    if (!is_read) {
        widget_button(ui, link, &all);
    }
    return box.h;
}

static int put_rows(const struct canvas *canvas, const struct ui *ui, struct box box, size_t max,
                    bool is_read)
{
    const struct style *style = ui->style;
    struct row rows[ROWS_MAX];
    size_t n = make_rows(canvas, rows, max, is_read);
    struct box at = {box.x, box.y, box.w, 0};
    bool is_touchable = n > 0 && rows[0].tap.action.kind != 0;
    size_t mark = widget_card_begin(ui, at, is_touchable ? CARD_TOUCHABLE : CARD_RAISED);
    if (style->type_scale != SCALE_LARGE) {
        at.y += style_px(style, 8);
        at.y += put_head(canvas, ui, box_inset(at, style_px(style, 28), 0), is_read);
    }
    at.y += widget_rows(ui, at, ROWS_BARE, rows, n);
    widget_card_end(ui, mark, at.y);
    return at.y - box.y;
}

int errands_card_put(const struct canvas *canvas, const struct ui *ui, struct box box, bool is_read)
{
    if (reports_are_out_of_reach(canvas->app)) {
        return widget_banner(ui, (struct box){box.x, box.y, box.w, 0},
                             &(struct banner){TONE_YELLOW, "wifioff",
                                              T(canvas, MSG_REPORTS_OFFLINE_LINE),
                                              T(canvas, MSG_REPORTS_OFFLINE)});
    }
    struct ui dry = widget_dry(ui);
    size_t max = ui->style->type_scale == SCALE_LARGE ? 2 : ROWS_MAX;
    while (max > 1 && put_rows(canvas, &dry, box, max, is_read) > box.h) {
        max--;
    }
    return put_rows(canvas, ui, box, max, is_read);
}
