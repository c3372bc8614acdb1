#include "lib/ui/event_card.h"

#include "lib/ui/glance_facts.h"
#include "lib/ui/words.h"

/* Sizes in pixels of a display that is 1080 wide. */
constexpr int PAD_PX = 20;
constexpr int LEAF_PX = 104;
constexpr int POSTER_WORDS_PERCENT = 40;

/* A card whose words are being drawn or measured. */
struct writing {
    const struct ui *ui;
    const struct event_card *card;
    colour back;
};

static bool is_wide(const struct ui *ui)
{
    return ui->style->orientation == LANDSCAPE;
}

bool event_card_has_cover_above(const struct ui *ui, enum event_card_form form)
{
    return form == EVENT_CARD_SMALL || form == EVENT_CARD_FIRST ||
           (form == EVENT_CARD_POSTER && !is_wide(ui));
}

static int put_line(const struct writing *writing, struct box box, struct text_block text)
{
    text.is_part = true;
    text.line_height = LINES_TITLE;
    text.back = writing->back;
    box.h = 0;
    return widget_text(writing->ui, box, &text);
}

static int put_title(const struct writing *writing, struct box box, int px)
{
    struct text_block title = {
        .utf8 = writing->card->title, .type = TYPE_LEAD, .px = px, .face = FACE_BOLD};
    if (widget_text_width(writing->ui, &title) > box.w) {
        title.px = px * 7 / 8;
    }
    return put_line(writing, box, title);
}

static int put_when(const struct writing *writing, struct box box, int px)
{
    return put_line(writing, box,
                    (struct text_block){.utf8 = writing->card->when,
                                        .type = TYPE_SMALL,
                                        .px = px,
                                        .face = FACE_BOLD,
                                        .ink = writing->ui->style->accent.deep});
}

/* Draws the tag, with `words` before it if one line holds both. A long tag wraps. */
static int put_tag(const struct writing *writing, struct box box, const char *words)
{
    const struct ui *ui = writing->ui, dry = widget_dry(ui);
    const struct tag *tag = &writing->card->tag;
    const struct status_colour tone = part_tone(ui, tag->tone);
    struct text_block label = part_line(tag->label, TYPE_SMALL, 0, FACE_BOLD, tone.ink, tone.tint);
    struct text_block before = part_line(words, TYPE_SMALL, 0, FACE_REGULAR, ui->style->ink2, 0);
    int pad = part_px(ui, 12), air = part_px(ui, 3);
    box.h = 0;
    if (!part_has(tag->label)) {
        return put_line(writing, box, before);
    }
    int width = widget_text_lines(ui, box.w - 2 * pad, &label).width_px + 2 * pad;
    int words_px = widget_text_width(ui, &before);
    struct box inner = {box.x + pad, box.y + air, box.w - 2 * pad, 0};
    int height = widget_text(&dry, inner, &label) + 2 * air;
    if (words_px > 0 && words_px + pad + width <= box.w) {
        put_line(writing, (struct box){box.x, box.y + air, words_px, 0}, before);
        inner.x += words_px + pad;
    }
    draw_rect(ui->list, (struct box){inner.x - pad, box.y, width, height}, ui->style->radius_tag_px,
              tone.tint);
    widget_text(ui, inner, &label);
    return height;
}

/* Draws the event's time, title and tag one below the other, and returns their height. */
static int put_stack(const struct writing *writing, struct box box, int title_px)
{
    int gap = part_px(writing->ui, 6), top = box.y;
    box.y += put_when(writing, box, title_px * 3 / 4) + gap;
    box.y += put_title(writing, box, title_px) + gap;
    /* A narrow card shows the place only if it has no tag. With three cards across an upright
     * screen, most place names would not fit. */
    bool has_place = is_wide(writing->ui) || box.w > part_px(writing->ui, 400);
    box.y +=
        put_tag(writing, box,
                has_place || !part_has(writing->card->tag.label) ? writing->card->place : nullptr);
    return box.y - top;
}

static bool has_button(const struct ui *ui, enum event_card_form form,
                       const struct event_card *card)
{
    return form == EVENT_CARD_POSTER ||
           (form == EVENT_CARD_FIRST && !part_is_large(ui) && card->day_number != nullptr);
}

static struct button make_button(const struct writing *writing, enum button_size size)
{
    const struct event_card *card = writing->card;
    struct button button = {card->tap, card->button, .size = size,
                            .kind = card->is_main ? BUTTON_FILLED : BUTTON_OUTLINE};
    button.tap.about = part_join(writing->ui, card->when, card->tag.label, nullptr);
    return button;
}

static void put_leaf(const struct writing *writing, struct box box)
{
    const struct ui *ui = writing->ui;
    const struct tint_colours straw = ui->style->tints[TINT_STRAW];
    struct pair pair = {
        part_line(writing->card->day_word, TYPE_TAG, 0, FACE_BOLD, straw.deep, straw.fill),
        part_line(writing->card->day_number, TYPE_TILE, 46, FACE_BOLD, ui->style->ink, straw.fill)};
    pair.first.align = pair.second.align = ALIGN_CENTRE;
    draw_rect(ui->list, box, part_px(ui, 20), straw.fill);
    words_pair(ui, box, &pair);
}

/* Returns a box of this height in the middle of `box`. */
static struct box centre(struct box box, int height_px)
{
    return (struct box){box.x, box.y + (box.h - height_px) / 2, box.w, height_px};
}

static int put_row(const struct writing *writing, struct box box)
{
    const struct ui *ui = writing->ui;
    int arrow_px = part_px(ui, 52);
    struct box arrow = box_cut_right(&box, arrow_px);
    arrow.h = put_stack(writing, box, part_is_low(ui) ? 38 : 46);
    part_icon(ui, arrow, arrow_px, "next", ui->style->accent.deep, 0);
    return arrow.h;
}

static int put_first(const struct writing *writing, struct box box)
{
    const struct ui *ui = writing->ui;
    const struct event_card *card = writing->card;
    if (!has_button(ui, EVENT_CARD_FIRST, card)) {
        return put_row(writing, box);
    }
    int gap = part_px(ui, 24), leaf_px = part_px(ui, LEAF_PX);
    const struct button go = make_button(writing, BUTTON_INLINE);
    struct box leaf = box_cut_left(&box, leaf_px);
    struct box button =
        box_cut_right(&box, part_max(widget_button_width(ui, &go), part_px(ui, 190)));
    box = box_inset(box, gap, 0);
    const char *line = part_join(ui, card->when, card->place, nullptr);
    struct text_block under = {.utf8 = line, .type = TYPE_SMALL, .ink = ui->style->ink2};
    const struct text_block tag = {.utf8 = card->tag.label, .type = TYPE_SMALL, .face = FACE_BOLD};
    bool has_place = widget_text_width(ui, &under) + widget_text_width(ui, &tag) + 2 * gap <= box.w;
    under.utf8 = has_place ? line : card->when;
    bool is_one_line =
        widget_text_width(ui, &under) + widget_text_width(ui, &tag) + 2 * gap <= box.w;
    int top = box.y;
    box.y += put_title(writing, box, 48) + part_px(ui, 4);
    box.y += is_one_line ? 0 : put_line(writing, box, under);
    box.y += put_tag(writing, box, is_one_line ? under.utf8 : nullptr);
    leaf.h = button.h = part_max(box.y - top, leaf_px);
    put_leaf(writing, centre(leaf, leaf_px));
    widget_button(ui, centre(button, ui->style->inline_button_px), &go);
    return leaf.h;
}

static int put_poster(const struct writing *writing, struct box box)
{
    const struct ui *ui = writing->ui;
    const struct event_card *card = writing->card;
    int gap = part_px(ui, part_is_large(ui) ? 12 : 18), top = box.y;
    box.y += put_when(writing, box, 40) + gap / 2;
    box.y += put_title(writing, box, 64) + gap;
    box.y += glance_facts_put_lines(ui, box, GLANCE_IN_CONTROL, writing->back, card->facts,
                                    card->facts_n);
    box.y += gap;
    box.y += put_tag(writing, box, nullptr) + 2 * gap;
    box.h = ui->style->button_px;
    const struct button go = make_button(writing, BUTTON_BIG);
    widget_button(ui, box, &go);
    return box.y + box.h - top;
}

static int put_words(const struct writing *writing, struct box box, enum event_card_form form)
{
    switch (form) {
    case EVENT_CARD_SMALL:
        return put_stack(writing, box,
                         is_wide(writing->ui) && !part_is_large(writing->ui) ? 46 : 38);
    case EVENT_CARD_FIRST:
        return put_first(writing, box);
    case EVENT_CARD_POSTER:
        return put_poster(writing, box);
    case EVENT_CARD_ROW:
    case EVENT_CARD_BARE:
        break;
    }
    return put_row(writing, box);
}

int event_card_measure_cover_beside(const struct ui *ui, int width_px, enum event_card_form form)
{
    if (form == EVENT_CARD_ROW) {
        return part_px(ui, EVENT_CARD_ROW_PX);
    }
    return form == EVENT_CARD_POSTER && is_wide(ui) ? width_px * (100 - POSTER_WORDS_PERCENT) / 100
                                                    : 0;
}

static struct box find_inner(const struct ui *ui, struct box box, enum event_card_form form)
{
    box_cut_left(&box, event_card_measure_cover_beside(ui, box.w, form));
    int pad = part_px(ui, form == EVENT_CARD_POSTER ? 2 * PAD_PX : PAD_PX);
    return box_inset(box, form == EVENT_CARD_SMALL ? pad : pad * 6 / 5, pad * 3 / 4);
}

int event_card_measure_words(const struct ui *ui, int width_px, enum event_card_form form,
                             const struct event_card *card)
{
    const struct ui dry = widget_dry(ui);
    struct box inner = find_inner(ui, (struct box){.w = width_px}, form);
    return put_words(&(struct writing){&dry, card, 0}, inner, form) + 2 * inner.y +
           ui->style->lip_px;
}

static const char *say_value(const struct ui *ui, enum event_card_form form,
                             const struct event_card *card)
{
    const char *facts = form == EVENT_CARD_POSTER ? nullptr : card->place;
    for (size_t i = 0; i < card->facts_n && form == EVENT_CARD_POSTER; i++) {
        facts = part_join(ui, facts, card->facts[i].value, nullptr);
    }
    return part_join(ui, card->when, facts,
                     card->tag_in_full != nullptr ? card->tag_in_full : card->tag.label);
}

struct box event_card_put(const struct ui *ui, struct box box, enum event_card_form form,
                          int words_px, int air_px, const struct event_card *card)
{
    const struct card_face face = widget_touch_card(
        ui, box,
        &(struct touch_card){.tap = has_button(ui, form, card) ? (struct tap){.trait = TRAIT_LEADS}
                                                               : card->tap,
                             .name = card->title,
                             .value = say_value(ui, form, card)});
    box = face.box;
    words_px -= ui->style->lip_px;
    struct box words = box;
    struct box cover = {box.x, box.y, event_card_measure_cover_beside(ui, box.w, form), box.h};
    if (event_card_has_cover_above(ui, form)) {
        cover = box_cut_top(&words, box.h - words_px - air_px);
        words = centre(words, words_px);
    } else {
        words = centre(words, event_card_measure_words(ui, box.w, form, card) - ui->style->lip_px);
    }
    put_words(&(struct writing){ui, card, face.fill}, find_inner(ui, words, form), form);
    return cover;
}
