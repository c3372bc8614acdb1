#include "lib/ui/card.h"

#include "lib/ui/part.h"

int card_readout(const struct ui *ui, struct box box, const struct readout *readout)
{
    const struct style *st = ui->style;
    int pad = part_px(ui, 28);
    struct text_block label = {.utf8 = readout->label,
                               .type = TYPE_LEAD,
                               .role = ROLE_TEXT,
                               .secrecy =
                                   readout->secrecy == SECRECY_ALL ? SECRECY_ALL : SECRECY_NONE,
                               .ink = st->ink2,
                               .back = st->surface};
    struct text_block value = {.utf8 = readout->value,
                               .type = readout->type,
                               .face = FACE_BOLD,
                               .line_height = LINES_TITLE,
                               .role = ROLE_TEXT,
                               .secrecy = readout->secrecy,
                               .back = st->surface};
    struct text_block side = {.utf8 = readout->side,
                              .type = TYPE_LEAD,
                              .face = FACE_BOLD,
                              .align = ALIGN_RIGHT,
                              .role = ROLE_TEXT,
                              .ink = st->accent.deep,
                              .secrecy =
                                  readout->secrecy == SECRECY_ALL ? SECRECY_ALL : SECRECY_NONE,
                              .back = st->surface};
    int side_px = part_has(readout->side) ? widget_text_width(ui, &side) + 1 : 0;
    int least = part_px(ui, part_is_large(ui) ? 960 : 760);
    int icon = part_has(readout->icon) && box.w >= least ? part_px(ui, 84) : 0;
    int room = box.w - 2 * pad - (icon > 0 ? icon + pad : 0);
    /* A number or time is read in one go: in one line, rather than with a picture beside it. */
    int value_px = widget_text_width(ui, &value) + 1;
    if (icon > 0 && value_px > room && value_px <= box.w - 2 * pad) {
        room += icon + pad;
        icon = 0;
    }
    /* The label stays on one line: in a narrow card what is left stands below. */
    bool is_beside = widget_text_width(ui, &label) + part_px(ui, 16) + side_px <= room;
    if (!is_beside) {
        side.align = ALIGN_LEFT;
    }
    box.h = 0;
    size_t mark = widget_card_begin(ui, box, CARD_RAISED);
    struct box in = {box.x + pad, box.y + pad, box.w - 2 * pad, 0};
    struct box sign = box_cut_left(&in, icon);
    box_cut_left(&in, icon > 0 ? pad : 0);
    if (is_beside) {
        widget_text(ui, (struct box){in.x + in.w - side_px, in.y, side_px, 0}, &side);
    }
    in.y += widget_text(ui, (struct box){in.x, in.y, in.w - (is_beside ? side_px : 0), 0}, &label);
    in.y += widget_text(ui, in, &value);
    if (!is_beside) {
        in.y += widget_text(ui, in, &side);
    }
    sign.h = in.y - sign.y;
    part_icon(ui, sign, icon, readout->icon, st->accent.deep, st->accent.mid);
    in.y += pad;
    widget_card_end(ui, mark, in.y);
    return in.y - box.y;
}

/* A number in a disc with its sentence beside it. Number 0 is a sign for information. */
static int point_put(const struct ui *ui, struct box box, const char *point, size_t number)
{
    const struct style *st = ui->style;
    int disc = part_px(ui, 56);
    struct text_block digit = {.utf8 = arena_printf(ui->arena, "%zu", number),
                               .type = TYPE_BODY,
                               .px = 30,
                               .face = FACE_BOLD,
                               .align = ALIGN_CENTRE,
                               .is_part = true,
                               .ink = st->accent.deep,
                               .back = st->accent.tint};
    struct text_block words = {
        .utf8 = point, .type = TYPE_BODY, .px = 34, .role = ROLE_TEXT, .back = st->surface};
    struct box sign = {box.x, box.y, disc, disc}, beside = box;
    box_cut_left(&beside, disc + part_px(ui, 22));
    struct ui dry = widget_dry(ui);
    int height = widget_text(&dry, beside, &words);
    beside.h = height > disc ? height : disc;
    draw_rect(ui->list, sign, disc / 2, st->accent.tint);
    if (number == 0) {
        part_icon(ui, sign, disc * 3 / 4, "info", st->accent.deep, 0);
    } else {
        widget_text(ui, sign, &digit);
    }
    widget_text(ui, beside, &words);
    return beside.h;
}

int card_points(const struct ui *ui, struct box box, const struct points *points)
{
    int pad = part_px(ui, 28), gap = part_px(ui, 16);
    box.h = 0;
    size_t mark = widget_card_begin(ui, box, CARD_RAISED);
    struct box in = {box.x + pad, box.y + pad, box.w - 2 * pad, 0};
    struct text_block heading = {.utf8 = points->title,
                                 .type = TYPE_LEAD,
                                 .face = FACE_BOLD,
                                 .line_height = LINES_TITLE,
                                 .role = ROLE_TEXT,
                                 .back = ui->style->surface};
    int used = widget_text(ui, in, &heading);
    in.y += used > 0 ? used + gap : 0;
    for (size_t i = 0; i < points->n; i++) {
        in.y += i > 0 ? gap : 0;
        in.y += point_put(ui, in, points->lines[i], points->is_alone ? 0 : points->before + i + 1);
    }
    in.y += pad;
    widget_card_end(ui, mark, in.y);
    return in.y - box.y;
}

static struct text_block card_text(const char *utf8, enum type type, enum face face)
{
    return (struct text_block){
        .utf8 = utf8, .type = type, .face = face, .line_height = LINES_TITLE, .is_part = true};
}

int card_strip(const struct ui *ui, struct box box, const struct strip *strip)
{
    const struct style *st = ui->style;
    const struct tint_colours *tint = &st->tints[TINT_STRAW];
    /* Large words beside the tiles need the whole width. */
    int gap = part_is_low(ui) ? 0 : part_px(ui, 16), icon = part_is_low(ui) ? 0 : part_px(ui, 48);
    int end = part_px(ui, 32);
    struct box inner = box_inset(box, part_px(ui, 22), 0);
    struct text_block right = card_text(strip->right, TYPE_SMALL, FACE_REGULAR);
    struct text_block title = card_text(strip->title, TYPE_BODY, FACE_BOLD);
    title.px = part_is_large(ui) ? 0 : 35;
    struct box icon_box = box_cut_left(&inner, icon);
    box_cut_left(&inner, gap);
    struct box end_box = box_cut_right(&inner, end);
    struct box right_box = {0};
    /* A narrow strip keeps its width for the title. */
    int beside_px = inner.w - widget_text_width(ui, &right) - part_px(ui, 32);
    if (beside_px <= 0 || widget_text_lines(ui, beside_px, &title).n > 2) {
        right.utf8 = nullptr;
    }
    if (part_has(right.utf8)) {
        box_cut_right(&inner, gap / 2);
        right_box = box_cut_right(&inner, widget_text_width(ui, &right) + 1);
    }
    box_cut_right(&inner, gap);
    struct ui dry = widget_dry(ui);
    int text = widget_text(&dry, (struct box){0, 0, inner.w, 0}, &title);
    box.h = part_max(st->inline_button_px, text + 2 * part_px(ui, 12)) + st->lip_px;
    struct card_face face = widget_touch_card(
        ui, box,
        &(struct touch_card){strip->tap, strip->title, right.utf8, TINT_STRAW, .is_button = true});
    icon_box.h = right_box.h = inner.h = end_box.h = face.box.h;
    part_icon(ui, icon_box, icon, icon > 0 ? strip->icon : nullptr, tint->deep, tint->mid);
    right.ink = st->ink2;
    title.back = right.back = face.fill;
    widget_text(ui, inner, &title);
    widget_text(ui, right_box, &right);
    if (strip->tap.action.kind != 0) {
        part_icon(ui, end_box, end, "next", tint->deep, 0);
    }
    return box.h;
}

static struct text_block cell_label(const struct cell *cell)
{
    struct text_block label = card_text(cell->label, TYPE_SMALL, FACE_BOLD);
    label.align = ALIGN_CENTRE;
    return label;
}

/* All as high as the one with the most to say. */
static int cell_height(const struct ui *ui, int width_px, const struct cell *cells, size_t n)
{
    struct ui dry = widget_dry(ui);
    int text = 0;
    for (size_t i = 0; i < n; i++) {
        struct text_block label = cell_label(&cells[i]);
        text = part_max(text, widget_text(&dry, (struct box){0, 0, width_px, 0}, &label));
    }
    return part_max(text + part_px(ui, 64 + 8 + 2 * 18), ui->style->touch_px);
}

int card_cell_columns(const struct ui *ui, struct box box, const struct cell *cells, size_t n,
                      int most)
{
    for (size_t i = 0; i < n && most > 1;) {
        struct text_block label = cell_label(&cells[i]);
        int room = box_column(box, 0, most, ui->style->key_gap_px).w - 2 * part_px(ui, 8);
        if (widget_text_lines(ui, room, &label).is_torn) {
            most--;
        } else {
            i++;
        }
    }
    return most;
}

static enum tint find_cell_tint(const struct cell *cell)
{
    return cell->is_out ? TINT_WHITE : part_find_tint(cell->icon);
}

/* A cell without an id is only read. */
static struct look cell_look(const struct ui *ui, const struct cell *cell)
{
    struct look look = part_look_card(ui, &cell->tap, find_cell_tint(cell));
    if (cell->is_out && look.lip != 0) {
        look.fill = ui->style->sunk;
    }
    if (cell->tap.id == nullptr) {
        look.lip = look.border = 0;
    }
    return look;
}

int card_cells(const struct ui *ui, struct box box, const struct cell *cells, size_t n, int columns)
{
    const struct style *st = ui->style;
    int gap = st->key_gap_px, pad = part_px(ui, 8);
    int rows = ((int)n + columns - 1) / columns;
    int height = cell_height(ui, box_column(box, 0, columns, gap).w - 2 * pad, cells, n);
    box.h = rows * height + (rows - 1) * gap;
    for (size_t i = 0; i < n && ui->list; i++) {
        struct box line = box_row(box, (int)i / columns, rows, gap);
        /* The cells of a last, shorter row share its whole width. */
        int left = (int)n - (int)i / columns * columns;
        struct box at =
            box_column(line, (int)i % columns, rows > 1 && left < columns ? left : columns, gap);
        struct look look = cell_look(ui, &cells[i]);
        part_surface(ui, at, st->radius_field_px, &cells[i].tap, &look);
        struct text_block label = cell_label(&cells[i]);
        label.ink = look.ink;
        label.back = look.fill;
        int icon = part_px(ui, 64);
        struct box inner = box_inset(at, pad, part_px(ui, 18));
        part_icon(ui, box_cut_top(&inner, icon), icon, cells[i].icon,
                  st->tints[find_cell_tint(&cells[i])].deep, cells[i].is_out ? 0 : look.icon_fill);
        box_cut_top(&inner, part_px(ui, 8));
        widget_text(ui, inner, &label);
        part_tap_node(ui, at, cells[i].tap.id != nullptr ? ROLE_BUTTON : ROLE_TEXT, &cells[i].tap,
                      cells[i].label, nullptr);
    }
    return rows > 0 ? box.h : 0;
}

static void moment_dot(const struct ui *ui, struct box dot, enum moment_state state)
{
    const struct accent *accent = &ui->style->accent;
    colour check = ui->style->theme == THEME_CONTRAST ? 0xFF000000 : 0xFFFFFFFF;
    switch (state) {
    case MOMENT_DONE:
        draw_frame(ui->list, dot, dot.w / 2, accent->deep, 0, 0, EDGE_SOLID);
        part_icon(ui, dot, part_px(ui, 28), "check", check, 0);
        break;
    case MOMENT_OPEN:
        draw_frame(ui->list, dot, dot.w / 2, ui->style->surface, accent->deep, part_px(ui, 6),
                   EDGE_SOLID);
        break;
    case MOMENT_NEXT:
        draw_frame(ui->list, dot, dot.w / 2, ui->style->surface, ui->style->line, part_px(ui, 3),
                   EDGE_SOLID);
        break;
    }
}

int widget_timeline(const struct ui *ui, struct box box, const struct moment *moments, size_t n)
{
    const struct style *st = ui->style;
    int pad = part_px(ui, 30), dot = part_px(ui, 44), gap = part_px(ui, 24);
    int when_w = style_type_px(st, TYPE_SMALL, 158);
    int y = box.y + pad;
    size_t mark = widget_card_begin(ui, box, CARD_RAISED);
    for (size_t i = 0; i < n; i++) {
        const struct moment *moment = &moments[i];
        struct box when = {box.x + pad, y, when_w, 0};
        struct box text = {when.x + when_w + 2 * gap + dot, y, 0, 0};
        text.w = box.x + box.w - pad - text.x;
        struct text_block time =
            part_line(moment->when, TYPE_SMALL, 30, FACE_REGULAR, st->ink2, st->surface);
        time.align = ALIGN_RIGHT;
        bool is_next = moment->state == MOMENT_NEXT;
        struct text_block title =
            part_line(moment->title, TYPE_LEAD, 36, is_next ? FACE_REGULAR : FACE_BOLD,
                      moment->state == MOMENT_OPEN ? st->accent.deep : st->ink, st->surface);
        title.line_height = LINES_TITLE;
        struct text_block line =
            part_line(moment->line, TYPE_SMALL, 30, FACE_REGULAR, st->ink2, st->surface);
        widget_text(ui, when, &time);
        int height = widget_text(ui, text, &title);
        height += widget_text(ui, (struct box){text.x, y + height, text.w, 0}, &line);
        bool is_last = i + 1 == n;
        int step = part_max(height, dot) + (is_last ? 0 : part_px(ui, 32));
        struct box at = {when.x + when_w + gap, y, dot, dot};
        if (!is_last) {
            draw_rect(ui->list,
                      (struct box){at.x + (dot - part_px(ui, 6)) / 2, y + dot, part_px(ui, 6),
                                   step - dot},
                      0, st->accent.mid);
        }
        moment_dot(ui, at, moment->state);
        draw_node(ui->list, (struct box){when.x, y, box.w - 2 * pad, height},
                  &(struct draw_node){.role = ROLE_TEXT,
                                      .trait = moment->spoken ? TRAIT_TERSE : TRAIT_NONE,
                                      .name = moment->title,
                                      .value = part_join(ui, moment->when, moment->line, NULL),
                                      .about = moment->spoken});
        y += step;
    }
    y += pad;
    widget_card_end(ui, mark, y);
    return y - box.y;
}
