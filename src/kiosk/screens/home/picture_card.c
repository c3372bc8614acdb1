#include "kiosk/screens/home/picture_card.h"

#include "kiosk/layout/cover.h"

/* Sizes in pixels of a display that is 1080 wide. */
constexpr int PAD_PX = 28;
constexpr int AIR_PX = 16;
constexpr int ROW_PX = 200;
constexpr int WORDS_LEAST_PX = 300;
constexpr size_t TITLE_LINES_MOST = 3;
/* The sizes that a title may have in normal type, largest first. */
static const int title_sizes[] = {52, 44, 36};
constexpr size_t TITLE_SIZES = sizeof title_sizes / sizeof title_sizes[0];

enum picture_place { PICTURE_ABOVE, PICTURE_BROAD, PICTURE_SQUARE, PICTURE_NONE };

struct card_plan {
    enum picture_place place;
    int title_px;
    bool has_line, has_link;
};

static struct text_block make_title(const struct picture_card *card, int px)
{
    return (struct text_block){.utf8 = card->title,
                               .type = TYPE_TILE_LARGE,
                               .px = px,
                               .face = FACE_BOLD,
                               .line_height = LINES_TITLE,
                               .is_part = true};
}

/* Draws the card's text from box.y down, and returns its height including the padding. */
static int put_words(const struct ui *ui, struct box box, const struct picture_card *card,
                     const struct card_plan *plan, colour back)
{
    const struct style *style = ui->style;
    struct text_block eyebrow = {.utf8 = card->eyebrow,
                                 .type = TYPE_BODY,
                                 .face = FACE_BOLD,
                                 .line_height = LINES_TITLE,
                                 .is_part = true,
                                 .ink = style->accent.deep,
                                 .back = back};
    struct text_block title = make_title(card, plan->title_px);
    struct text_block line = {.utf8 = plan->has_line ? card->line : nullptr,
                              .type = TYPE_SMALL,
                              .px = 30,
                              .is_part = true,
                              .ink = style->ink2,
                              .back = back};
    int pad = style_px(style, PAD_PX), air = style_px(style, AIR_PX);
    struct box at = {box.x + pad, box.y + air, box.w - 2 * pad, 0};
    int link_px = card->link != nullptr ? widget_button_width(ui, card->link) : 0;
    if (plan->has_link && link_px > 0 && widget_text_width(ui, &eyebrow) + link_px <= at.w) {
        struct box head = {at.x, box.y + air / 2, at.w + pad / 3, style->touch_px};
        widget_button(ui, box_cut_right(&head, link_px), card->link);
        widget_text(ui, head, &eyebrow);
        at.y = head.y + head.h;
    } else {
        at.y += widget_text(ui, at, &eyebrow) + style_px(style, 4);
    }
    title.back = back;
    at.y += widget_text(ui, at, &title);
    at.y += widget_text(ui, at, &line);
    return at.y + air - box.y;
}

static int measure_words(const struct ui *ui, int width_px, const struct picture_card *card,
                         const struct card_plan *plan)
{
    struct ui dry = widget_dry(ui);
    return put_words(&dry, (struct box){.w = width_px}, card, plan, 0);
}

/* Cuts the picture's box off *face, the card's area, in a shape between square and 2:1, and leaves
 * the rest for the text. Returns false if the planned layout does not fit. */
static bool divide(const struct ui *ui, const struct picture_card *card,
                   const struct card_plan *plan, struct box *face, struct box *picture)
{
    *picture = (struct box){};
    if (plan->place == PICTURE_ABOVE) {
        int height = face->h - measure_words(ui, face->w, card, plan);
        /* A scene is a wide drawing, so it may be cropped to a flatter shape than a cover. */
        if (height < face->w / (card->scene != nullptr ? 3 : 2)) {
            return false;
        }
        *picture = box_cut_top(face, height < face->w ? height : face->w);
    } else if (plan->place != PICTURE_NONE) {
        int broad = 2 * face->h < face->w * 9 / 20 ? 2 * face->h : face->w * 9 / 20;
        *picture =
            box_cut_left(face, plan->place == PICTURE_BROAD && broad > face->h ? broad : face->h);
    }
    if (plan->place != PICTURE_NONE && face->w < style_px(ui->style, WORDS_LEAST_PX)) {
        return false;
    }
    struct text_block title = make_title(card, plan->title_px);
    struct text_lines lines =
        widget_text_lines(ui, face->w - 2 * style_px(ui->style, PAD_PX), &title);
    return (plan->place == PICTURE_NONE || (!lines.is_torn && lines.n <= TITLE_LINES_MOST)) &&
           measure_words(ui, face->w, card, plan) <= face->h;
}

/* Chooses the card's layout. If room is short, the picture is dropped before the subtitle is. */
static struct card_plan choose_plan(const struct ui *ui, struct box face,
                                    const struct picture_card *card)
{
    struct box picture;
    for (enum picture_place place = PICTURE_ABOVE; place <= PICTURE_NONE; place++) {
        for (size_t i = 0; i < TITLE_SIZES; i++) {
            struct card_plan plan = {place, title_sizes[i], .has_line = true, .has_link = true};
            struct box words = face;
            if (divide(ui, card, &plan, &words, &picture)) {
                return plan;
            }
        }
    }
    struct card_plan least = {PICTURE_NONE, title_sizes[TITLE_SIZES - 1], .has_link = true};
    least.has_link = measure_words(ui, face.w, card, &least) <= face.h;
    return least;
}

int picture_card_least_px(const struct ui *ui, int width_px, const struct picture_card *card)
{
    const struct card_plan least = {PICTURE_NONE, .title_px = title_sizes[TITLE_SIZES - 1]};
    return measure_words(ui, width_px, card, &least) + ui->style->lip_px;
}

int picture_card_row_px(const struct ui *ui, int width_px, const struct picture_card *card)
{
    const struct card_plan plan = {PICTURE_SQUARE, title_sizes[1], true, true};
    int usual = style_px(ui->style, ROW_PX);
    int height = measure_words(ui, width_px - usual, card, &plan);
    return (height > usual ? height : usual) + ui->style->lip_px;
}

bool picture_card_has_picture_above(const struct ui *ui, struct box box,
                                    const struct picture_card *card)
{
    box.h -= ui->style->lip_px;
    return choose_plan(ui, box, card).place == PICTURE_ABOVE;
}

void picture_card_put(const struct ui *ui, struct box box, const struct picture_card *card)
{
    const struct style *style = ui->style;
    const char *value = card->line == nullptr
                            ? card->eyebrow
                            : arena_printf(ui->arena, "%s %s", card->eyebrow, card->line);
    struct card_face face =
        widget_touch_card(ui, box, &(struct touch_card){card->tap, card->title, .value = value});
    struct card_plan plan = choose_plan(ui, face.box, card);
    struct box words = face.box, picture;
    (void)divide(ui, card, &plan, &words, &picture);
    unsigned corners = plan.place == PICTURE_ABOVE ? CORNERS_TOP : CORNERS_LEFT;
    if (card->scene == nullptr || style->theme == THEME_CONTRAST) {
        cover_put(ui, picture, &card->cover, style->radius_card_px, corners);
    } else if (!box_is_empty(picture)) {
        draw_art(
            ui->list, picture,
            &(struct draw_art){card->scene, nullptr, style->radius_card_px, corners, style->hair});
    }
    words.y += (words.h - measure_words(ui, words.w, card, &plan)) / 2;
    put_words(ui, words, card, &plan, face.fill);
}
