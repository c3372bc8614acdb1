#include "kiosk/screens/home/side_card.h"

/* Sizes in pixels of a display that is 1080 wide. */
constexpr int PAD_PX = 26;
constexpr int HEAD_PX = 96;
constexpr int FOOT_PX = 96;
constexpr int ICON_PX = 48;
constexpr int ARROW_PX = 36;
constexpr int TITLE_MOST_PX = 52;
constexpr int TITLE_LEAST_PX = 34;
/* A title that is larger than this may have two lines at most. */
constexpr int TITLE_USUAL_PX = 44;

/* Returns the area of the card between its heading and its footer. */
static struct box find_middle(const struct style *style, struct box face)
{
    struct box middle = box_inset(face, style_px(style, PAD_PX), 0);
    box_cut_top(&middle, style_px(style, HEAD_PX));
    box_cut_bottom(&middle, style_px(style, FOOT_PX + 8));
    return middle;
}

static int measure(const struct ui *ui, int width_px, const struct text_block *text)
{
    struct ui dry = widget_dry(ui);
    return widget_text(&dry, (struct box){.w = width_px}, text);
}

/* Returns the title in the largest size that needs few lines and leaves `below_px` free, or else in
 * the smallest size. */
static struct text_block make_title(const struct ui *ui, struct box middle, const char *words,
                                    int below_px)
{
    struct text_block title = {.utf8 = words,
                               .type = TYPE_TILE_LARGE,
                               .px = TITLE_MOST_PX,
                               .face = FACE_BOLD,
                               .line_height = LINES_TITLE,
                               .is_part = true};
    for (; title.px > TITLE_LEAST_PX; title.px -= 6) {
        struct text_lines lines = widget_text_lines(ui, middle.w, &title);
        if (!lines.is_torn && lines.n <= (title.px > TITLE_USUAL_PX ? 2 : 3) &&
            measure(ui, middle.w, &title) + below_px <= middle.h) {
            break;
        }
    }
    return title;
}

bool side_card_fits(const struct ui *ui, struct box box, const struct side_card *card)
{
    box.h -= ui->style->lip_px;
    struct box middle = find_middle(ui->style, box);
    struct text_block title = make_title(ui, middle, card->title, 0);
    return measure(ui, middle.w, &title) <= middle.h &&
           !widget_text_lines(ui, middle.w, &title).is_torn;
}

static void put_icon(const struct ui *ui, struct box box, const char *name, colour line,
                     colour fill)
{
    draw_icon(ui->list, (struct box){box.x, box.y + (box.h - box.w) / 2, box.w, box.w}, name, line,
              fill);
}

static void put_head_and_foot(const struct ui *ui, struct card_face face,
                              const struct side_card *card)
{
    const struct style *style = ui->style;
    const struct tint_colours *tint = &style->tints[card->tint];
    struct box inner = box_inset(face.box, style_px(style, PAD_PX), 0);
    struct box head = box_cut_top(&inner, style_px(style, HEAD_PX));
    struct box foot = box_cut_bottom(&inner, style_px(style, FOOT_PX));
    struct text_block words = {.utf8 = card->heading,
                               .type = TYPE_BODY,
                               .face = FACE_BOLD,
                               .line_height = LINES_TITLE,
                               .is_part = true,
                               .ink = tint->deep,
                               .back = face.fill};
    box_cut_top(&head, style_px(style, 12));
    put_icon(ui, box_cut_left(&head, style_px(style, ICON_PX)), card->icon, tint->deep, tint->mid);
    box_cut_left(&head, style_px(style, 12));
    widget_text(ui, head, &words);
    draw_rect(ui->list, box_cut_top(&foot, style->hair_px), 0, style->hair);
    put_icon(ui, box_cut_right(&foot, style_px(style, ARROW_PX)), "next", tint->deep, 0);
    words.utf8 = card->foot;
    widget_text(ui, foot, &words);
}

/* Draws the decorative drawing `scene` at the foot of the box. It is left out in high contrast
 * mode, and if the box is so flat that it would be a mere strip. */
static void put_scene(const struct ui *ui, struct box box, const char *scene)
{
    const struct style *style = ui->style;
    box_cut_bottom(&box, style_px(style, 12));
    if (scene != nullptr && style->theme != THEME_CONTRAST && box.h >= box.w * 2 / 5) {
        draw_art(ui->list, box_cut_bottom(&box, box.h < box.w * 3 / 4 ? box.h : box.w * 3 / 4),
                 &(struct draw_art){.drawing = scene,
                                    .radius_px = style->radius_tag_px,
                                    .corners = CORNERS_ALL,
                                    .fill = style->hair});
    }
}

void side_card_put(const struct ui *ui, struct box box, const struct side_card *card)
{
    const struct style *style = ui->style;
    struct box middle =
        find_middle(style, (struct box){box.x, box.y, box.w, box.h - style->lip_px});
    struct text_block body = {.utf8 = card->body, .type = TYPE_SMALL, .px = 30, .is_part = true};
    int gap = style_px(style, 14), body_px = measure(ui, middle.w, &body) + gap;
    struct text_block title = make_title(ui, middle, card->title, body_px);
    if (measure(ui, middle.w, &title) + body_px > middle.h) {
        body.utf8 = nullptr;
        title = make_title(ui, middle, card->title, 0);
    }
    struct card_face face =
        widget_touch_card(ui, box,
                          &(struct touch_card){card->tap, card->title, body.utf8,
                                               .lip_tint = card->tint, .is_button = true});
    put_head_and_foot(ui, face, card);
    title.back = body.back = face.fill;
    struct box at = {middle.x, middle.y, middle.w, 0};
    at.y += widget_text(ui, at, &title) + gap;
    at.y += widget_text(ui, at, &body) + gap;
    box_cut_top(&middle, at.y - middle.y);
    put_scene(ui, middle, card->scene);
}
