#include "kiosk/layout/event_head.h"

#include "core/i18n/msg/common.h"
#include "kiosk/layout/column.h"
#include "kiosk/layout/cover_fit.h"
#include "kiosk/layout/described.h"
#include "lib/ui/glance_facts.h"

constexpr unsigned ROLES_MAIN = 1U << SAYS_PLACE | 1U << SAYS_COST;
constexpr int WIDE_PERCENT = 50;
constexpr int WIDE_LEAST_PERCENT = 40;
constexpr int LONE_COVER_PERCENT = 55;
/* The sizes of the cover, in pixels of a display that is 1080 wide. */
constexpr int COVER_LEAST_PX = 340;
constexpr int COVER_WIDE_LEAST_PX = 200;
constexpr int SMALL_COVER_PX = 220;
constexpr int AIR_MOST_PX = 56;

struct fact *event_head_list_facts(const struct canvas *canvas, const struct description *event,
                                   unsigned roles, size_t *n)
{
    struct description some = {.lines =
                                   arena_array(canvas->arena, event->n + 1, sizeof *some.lines)};
    for (size_t i = 0; i < event->n; i++) {
        if (description_line_is_in(&event->lines[i], roles)) {
            some.lines[some.n++] = event->lines[i];
        }
    }
    return described_make_facts(canvas, &some, n);
}

static bool is_wide(const struct canvas *canvas)
{
    return canvas->app->style.orientation == LANDSCAPE;
}

/* Returns the area of the page that the event's head may use, within the margins. */
static struct box find_box(const struct canvas *canvas, struct box rest)
{
    const struct style *style = &canvas->app->style;
    struct box box = box_inset(rest, style->margin_px, style->gap_px);
    box.w = is_wide(canvas) ? (box.w - style->margin_px) * WIDE_PERCENT / 100 : box.w;
    return box;
}

/* Draws the event's time and the facts with these roles, in columns if they are short enough. */
static int put_facts(const struct canvas *canvas, const struct ui *ui, struct box box,
                     const struct description *event, unsigned roles)
{
    size_t n = 0;
    const struct fact *others = event_head_list_facts(canvas, event, roles, &n);
    struct fact *facts = arena_array(canvas->arena, n + 1, sizeof *facts);
    facts[0] =
        (struct fact){.icon = "clock", .label = T(canvas, MSG_FIELD_WHEN), .value = event->when};
    for (size_t i = 0; i < n; i++) {
        facts[i + 1] = others[i];
    }
    box.h = 0;
    int height = n > 0 && ui->style->type_scale == SCALE_NORMAL
                     ? glance_facts_put_columns(ui, box, facts, n + 1)
                     : 0;
    if (height > 0) {
        return height;
    }
    int pad = style_px(ui->style, 20);
    size_t card = widget_card_begin(ui, box, CARD_RAISED);
    height = 2 * pad + glance_facts_put_lines(ui, box_inset(box, pad, pad), GLANCE_SPOKEN,
                                              ui->style->surface, facts, n + 1);
    widget_card_end(ui, card, box.y + height);
    return height;
}

unsigned event_head_find_roles(const struct canvas *canvas, struct box rest,
                               const struct description *event)
{
    const struct ui dry = widget_dry(&canvas->ui);
    struct box box = find_box(canvas, rest);
    int most_px = box.h * (is_wide(canvas) ? 58 : 25) / 100;
    return put_facts(canvas, &dry, box, event, ROLES_MAIN) <= most_px ? ROLES_MAIN : 0;
}

/* Draws the title, with the tag at its right or below it. The room for the tag is fixed, whatever
 * the tag says. */
static int put_title(const struct ui *ui, struct box box, const struct event_head *head)
{
    constexpr int TAG_ROOM_PX = 250;
    const struct style *style = ui->style;
    struct text_block title = {.utf8 = head->event->title,
                               .type = TYPE_DISPLAY,
                               .face = FACE_BOLD,
                               .line_height = LINES_TITLE,
                               .role = ROLE_TITLE,
                               .back = style->bg};
    int tag_px = style_type_px(style, TYPE_SMALL, TAG_ROOM_PX);
    if (widget_text_width(ui, &title) > box.w - tag_px) {
        title.px = 50;
    }
    bool is_beside = widget_text_width(ui, &title) <= box.w - tag_px;
    box.h = 0;
    int height = widget_text(ui, box, &title);
    struct box tag = {box.x, box.y, box.w, height};
    if (!is_beside) {
        const struct ui dry = widget_dry(ui);
        tag = (struct box){box.x, box.y + height, widget_tag(&dry, (struct box){}, &head->tag),
                           style->type[TYPE_SMALL].line_px + style_px(style, 16)};
        height += tag.h;
    }
    widget_tag(ui, tag, &head->tag);
    box.y += height;
    return height + widget_text(ui, box,
                                &(struct text_block){.utf8 = head->event->line,
                                                     .type = TYPE_BODY,
                                                     .back = style->bg});
}

/* Draws the title, beside a square cover if `side_px` is not 0, and the facts below both. */
static int put_words(const struct canvas *canvas, const struct ui *ui, struct box box,
                     const struct event_head *head, int side_px, unsigned roles)
{
    const struct style *style = ui->style;
    const struct ui dry = widget_dry(ui);
    struct box title = box;
    if (side_px > 0) {
        cover_fit_put(ui, (struct box){box.x, box.y, side_px, side_px}, &head->event->cover,
                      CORNERS_ALL);
        box_cut_left(&title, side_px + style->gap_px * 3 / 2);
    }
    int height = put_title(&dry, title, head);
    title.y += side_px > height ? (side_px - height) / 2 : 0;
    put_title(ui, title, head);
    height = (side_px > height ? side_px : height) + style->gap_px * 3 / 4 + head->air_px;
    box.y += height;
    return height + put_facts(canvas, ui, box, head->event, roles);
}

static int measure_body(const struct canvas *canvas, struct box box, column_body *body)
{
    box.h *= 4;
    const struct layout layout = {.box = box, .plan = COLUMN_FLOW, .columns = 1};
    const struct column run =
        column_run(canvas, &layout, &(struct column){.is_measuring = true}, body);
    return run.y - run.box.y;
}

/* Returns the box, narrowed as little as necessary for the cover above the text to fill its width
 * without being flatter than 2:1. Returns the box unchanged if no allowed width achieves that. */
static struct box narrow_to_cover(const struct canvas *canvas, struct box box,
                                  const struct event_head *head, unsigned roles)
{
    const struct ui dry = widget_dry(&canvas->ui);
    struct box narrow = box;
    for (int percent = WIDE_PERCENT; percent >= WIDE_LEAST_PERCENT; percent -= 2) {
        narrow.w = box.w * percent / WIDE_PERCENT;
        int cover_px = box.h - put_words(canvas, &dry, narrow, head, 0, roles) - dry.style->gap_px;
        if (2 * cover_px >= narrow.w) {
            return narrow;
        }
    }
    return box;
}

/* Draws the cover alone at the left, and the title and facts above the page's body. Returns false
 * and draws nothing if the body is too long for that layout. */
static bool put_beside_cover(const struct canvas *canvas, struct box *rest,
                             const struct event_head *head, unsigned roles)
{
    const struct style *style = &canvas->app->style;
    const struct ui dry = widget_dry(&canvas->ui);
    struct box words = box_inset(*rest, style->margin_px, style->gap_px);
    struct box cover = box_cut_left(&words, words.w * LONE_COVER_PERCENT / 100);
    box_cut_left(&words, style->margin_px);
    int spare_px = cover.h - cover.w * 9 / 16;
    cover = box_inset(cover, 0, spare_px > 0 ? spare_px / 2 : 0);
    box_cut_top(&words, cover.y - words.y);
    int words_px = put_words(canvas, &dry, words, head, 0, roles);
    if (style->type_scale == SCALE_LARGE ||
        words_px + 2 * style->gap_px + measure_body(canvas, words, head->body) > words.h) {
        return false;
    }
    cover_fit_put(&canvas->ui, cover, &head->event->cover, CORNERS_ALL);
    put_words(canvas, &canvas->ui, words, head, 0, roles);
    box_cut_left(rest, cover.w + style->margin_px);
    box_cut_top(rest, words.y + words_px - rest->y);
    return true;
}

static bool put_wide(const struct canvas *canvas, struct box *rest, const struct event_head *head,
                     unsigned roles)
{
    const struct style *style = &canvas->app->style;
    const struct ui dry = widget_dry(&canvas->ui);
    struct box box = narrow_to_cover(canvas, find_box(canvas, *rest), head, roles);
    int cover_px = box.h - put_words(canvas, &dry, box, head, 0, roles);
    if (cover_px < 0) {
        return false;
    }
    box_cut_left(rest, box.w + style->margin_px);
    cover_px -= style->gap_px;
    if (cover_px >= style_px(style, COVER_WIDE_LEAST_PX)) {
        cover_fit_put(&canvas->ui, box_cut_top(&box, cover_px), &head->event->cover, CORNERS_ALL);
        box_cut_top(&box, style->gap_px);
    }
    box_cut_top(&box, put_words(canvas, &canvas->ui, box, head, 0, roles));
    if (head->spare != nullptr && box.h > style->gap_px) {
        box_cut_top(&box, style->gap_px);
        *head->spare = box;
    }
    return true;
}

static void put_upright(const struct canvas *canvas, struct box *rest,
                        const struct event_head *head, unsigned roles)
{
    const struct style *style = &canvas->app->style;
    const struct ui dry = widget_dry(&canvas->ui);
    struct box box = find_box(canvas, *rest);
    int cover_px = box.h - put_words(canvas, &dry, box, head, 0, roles) - style->gap_px -
                   measure_body(canvas, box, head->body);
    int side_px = style_px(style, SMALL_COVER_PX), most_px = rest->w * 9 / 16;
    struct event_head spaced = *head;
    if (cover_px >= style_px(style, COVER_LEAST_PX)) {
        /* Height that the cover does not need becomes spacing between the parts of the page. */
        int air_px = cover_px > most_px ? (cover_px - most_px) / 4 : 0;
        int air_most_px = style_px(style, AIR_MOST_PX);
        spaced.air_px = air_px < air_most_px ? air_px : air_most_px;
        struct box cover = box_cut_top(rest, cover_px < most_px ? cover_px : most_px);
        if (2 * cover.w <= 5 * cover.h) {
            cover_put(&canvas->ui, cover, &head->event->cover, 0, 0);
        } else {
            /* A cover that is too low to fill the whole width is drawn on a background in the
             * header's colour. */
            draw_rect(canvas->ui.list, cover, 0, style->accent.head);
            cover_fit_put(&canvas->ui, cover, &head->event->cover, 0);
        }
        box_cut_top(rest, spaced.air_px);
        box = find_box(canvas, *rest);
        side_px = 0;
    } else if (style->type_scale == SCALE_LARGE && cover_px < side_px) {
        side_px = 0;
    }
    box_cut_top(rest, style->gap_px + spaced.air_px +
                          put_words(canvas, &canvas->ui, box, &spaced, side_px, roles));
}

bool event_head_put(const struct canvas *canvas, struct box *rest, const struct event_head *head)
{
    if (chrome_is_low(canvas)) {
        return false;
    }
    unsigned roles = event_head_find_roles(canvas, *rest, head->event);
    if (is_wide(canvas)) {
        return put_beside_cover(canvas, rest, head, roles) || put_wide(canvas, rest, head, roles);
    }
    put_upright(canvas, rest, head, roles);
    return true;
}
