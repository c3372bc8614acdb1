#include "lib/ui/amenity_keys.h"

#include "lib/ui/words.h"

/* Of a panel 1080 wide. */
constexpr int PAD_PX = 12;
constexpr int SIDE_PX = 6;
constexpr int DISC_PX = 68;
constexpr int ICON_PX = 52; /* A state below the label leaves no room for a disc. */
constexpr int ARROW_PX = 28;
constexpr int INDENT_PX = 24;

static bool has_news(const struct amenity_keys *keys)
{
    for (size_t i = 0; i < keys->n; i++) {
        if (keys->keys[i].is_news) {
            return true;
        }
    }
    return false;
}

static struct pair make_texts(const struct ui *ui, const struct amenity_key *key, bool has_state)
{
    const struct style *style = ui->style;
    struct pair texts = {
        .first = part_line(key->label, TYPE_SMALL, 0, FACE_BOLD, style->ink, style->surface),
        .second = part_line(has_state ? key->state : nullptr, TYPE_TAG, 0, FACE_REGULAR, style->ink,
                            style->surface)};
    texts.first.align = texts.second.align = ALIGN_CENTRE;
    texts.second.line_height = LINES_TITLE;
    return texts;
}

static int measure_inner(const struct ui *ui, int width_px, int columns)
{
    return box_column((struct box){.w = width_px}, 0, columns, ui->style->key_gap_px).w -
           2 * part_px(ui, SIDE_PX);
}

void amenity_keys_arrange(const struct ui *ui, int width_px, int most, struct amenity_keys *keys)
{
    for (size_t i = 0; i < keys->n && most > 1;) {
        const struct pair texts = make_texts(ui, &keys->keys[i], has_news(keys));
        int room = measure_inner(ui, width_px, most);
        if (room + 2 * part_px(ui, SIDE_PX) < ui->style->touch_px ||
            widget_text_lines(ui, room, &texts.first).is_torn ||
            widget_text_width(ui, &texts.second) > room) {
            most--;
        } else {
            i++;
        }
    }
    int n = (int)keys->n, rows = (n + most - 1) / most;
    keys->columns = rows > 0 ? (n + rows - 1) / rows : most;
}

/* The card has the lip, so a key shows its outline only while it is pressed. */
static struct look put_ground(const struct ui *ui, struct box box, const struct amenity_key *key)
{
    const struct style *style = ui->style;
    struct look look = {.ink = style->ink};
    if (part_is_pressed(ui, &key->tap)) {
        look = part_look_card(ui, &key->tap, TINT_WHITE);
    }
    part_surface(ui, box, style->radius_card_px, &key->tap, &look);
    part_tap_node(ui, box, key->tap.id != nullptr ? ROLE_BUTTON : ROLE_TEXT, &key->tap, key->label,
                  key->state);
    look.fill = look.fill != 0 ? look.fill : style->surface;
    return look;
}

static int measure_icon(const struct ui *ui, bool has_state)
{
    return part_px(ui, has_state ? ICON_PX : DISC_PX);
}

static void put_key(const struct ui *ui, struct box box, const struct amenity_key *key,
                    bool has_state)
{
    const struct style *style = ui->style;
    const struct tint_colours *tint = &style->tints[TINT_MINT];
    const struct look look = put_ground(ui, box, key);
    struct pair texts = make_texts(ui, key, has_state);
    texts.first.ink = texts.second.ink = look.ink;
    texts.first.back = texts.second.back = look.fill;
    struct box inner = box_inset(box, part_px(ui, SIDE_PX), part_px(ui, PAD_PX));
    int side = measure_icon(ui, has_state);
    const struct box icon = {inner.x + (inner.w - side) / 2, inner.y, side, side};
    if (key->is_out) {
        part_icon(ui, icon, side, key->icon, style->ink2, 0);
    } else if (has_state || style->theme == THEME_CONTRAST) {
        part_icon(ui, icon, side, key->icon, tint->deep, tint->mid);
    } else {
        part_badge(ui, icon, key->icon, tint->fill, tint->deep, tint->mid);
    }
    box_cut_top(&inner, side);
    words_pair(ui, inner, &texts);
}

static int put_keys(const struct ui *ui, struct box box, const struct amenity_keys *keys)
{
    int n = (int)keys->n, columns = keys->columns, gap = ui->style->key_gap_px, words_px = 0;
    bool has_state = has_news(keys);
    if (n == 0) {
        return 0;
    }
    for (int i = 0; i < n; i++) {
        const struct pair texts = make_texts(ui, &keys->keys[i], has_state);
        words_px =
            part_max(words_px, words_pair_height(ui, measure_inner(ui, box.w, columns), &texts));
    }
    int rows = (n + columns - 1) / columns;
    int height = measure_icon(ui, has_state) + words_px + 2 * part_px(ui, PAD_PX);
    box.h = rows * (part_max(height, ui->style->touch_px) + gap) - gap;
    for (int i = 0; i < n && ui->list != nullptr; i++) {
        put_key(ui, box_column(box_row(box, i / columns, rows, gap), i % columns, columns, gap),
                &keys->keys[i], has_state);
    }
    return box.h;
}

static struct text_block make_link_text(const struct ui *ui, const struct amenity_key *key)
{
    const struct style *style = ui->style;
    return part_line(key->label, TYPE_SMALL, 0, FACE_BOLD, style->ink, style->surface);
}

static int measure_link(const struct ui *ui, const struct amenity_key *key)
{
    const struct text_block text = make_link_text(ui, key);
    return part_max(widget_text_width(ui, &text) + part_px(ui, ARROW_PX + 2 * PAD_PX),
                    ui->style->touch_px);
}

static void put_link(const struct ui *ui, struct box box, const struct amenity_key *key)
{
    const struct look look = put_ground(ui, box, key);
    struct text_block text = make_link_text(ui, key);
    text.ink = look.ink;
    text.back = look.fill;
    int words_px = widget_text_width(ui, &text) + 1, arrow_px = part_px(ui, ARROW_PX);
    box_cut_left(&box, (box.w - words_px - arrow_px) / 2);
    widget_text(ui, box_cut_left(&box, words_px), &text);
    if (key->tap.id != nullptr) {
        part_icon(ui, box_cut_left(&box, arrow_px), arrow_px, "next", ui->style->accent.deep, 0);
    }
}

/* Returns 0 if not even one link fits beside the label. */
static int put_lacking(const struct ui *ui, struct box box, const struct amenity_keys *keys)
{
    const struct style *style = ui->style;
    const struct text_block label = {.utf8 = keys->lacking_label,
                                     .type = TYPE_SMALL,
                                     .line_height = LINES_TITLE,
                                     .ink = style->ink2,
                                     .back = style->surface};
    int gap = style->key_gap_px, indent = part_px(ui, INDENT_PX);
    const struct box rule = {box.x + indent, box.y + gap / 2, box.w - 2 * indent, style->hair_px};
    struct box row = {box.x + indent, box.y + (keys->n > 0 ? gap : 0), box.w - indent,
                      style->touch_px};
    const struct box words = box_cut_left(&row, widget_text_width(ui, &label) + 1);
    int n = 0, spare = row.w;
    for (; (size_t)n < keys->lacking_n && measure_link(ui, &keys->lacking[n]) + gap <= spare; n++) {
        spare -= measure_link(ui, &keys->lacking[n]) + gap;
    }
    if (n == 0) {
        return 0;
    }
    if (keys->n > 0) {
        draw_rect(ui->list, rule, 0, style->hair);
    }
    widget_text(ui, words, &label);
    for (int i = 0; i < n; i++) {
        box_cut_left(&row, gap);
        put_link(ui, box_cut_left(&row, measure_link(ui, &keys->lacking[i]) + spare / n),
                 &keys->lacking[i]);
    }
    return row.y + row.h - box.y;
}

int amenity_keys_put(const struct ui *ui, struct box box, const struct amenity_keys *keys)
{
    int height = put_keys(ui, box, keys);
    box.y += height;
    return height + put_lacking(ui, box, keys);
}

int amenity_keys_put_card(const struct ui *ui, struct box box, const struct amenity_keys *keys)
{
    size_t mark = widget_card_begin(ui, box, CARD_TOUCHABLE);
    int height = amenity_keys_put(ui, box, keys) + ui->style->lip_px;
    widget_card_end(ui, mark, box.y + height);
    return height;
}
