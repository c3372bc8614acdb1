#include "lib/ui/page.h"

#include "lib/ui/words.h"

constexpr int CORNER_PAD_PX = 22; /* between Emergency and the edge of its corner */

void page_background(const struct ui *ui)
{
    struct box window = {0, 0, ui->style->width_px, ui->style->height_px};
    draw_rect(ui->list, window, 0, ui->style->bg);
}

static struct look tool_look(const struct ui *ui, const struct tool *tool)
{
    const struct style *st = ui->style;
    bool is_contrast = st->theme == THEME_CONTRAST;
    bool is_pressed = part_is_pressed(ui, &tool->tap);
    struct look look = {.fill = st->accent.dark, .ink = st->accent.on_head};
    if (tool->kind == TOOL_END) {
        look.fill = is_pressed ? st->accent.tint : 0xFFFFFFFF;
        look.ink = is_contrast && !is_pressed ? 0xFF000000 : st->accent.deep;
        look.border = !is_pressed ? 0 : is_contrast ? st->accent.deep : st->accent.on_head;
    } else if (is_pressed) {
        look.fill = st->accent.tint;
        look.ink = st->accent.deep;
    }
    if (is_contrast && tool->kind == TOOL_PLAIN) {
        look.border = is_pressed ? st->accent.deep : 0xFFFFFFFF;
        look.border_px = is_pressed ? st->chosen_px : part_px(ui, 3);
    } else if (look.border != 0) {
        look.border_px = st->chosen_px;
    }
    return look;
}

/* Upright in large type, the header's words grow less than the rest, so that one row holds them. */
enum { TIGHT_PX = 21, TIGHT_LINES = 3 };
static bool is_tight(const struct ui *ui)
{
    return part_is_large(ui) && ui->style->orientation == PORTRAIT;
}

/* Icon over its word, in the middle of box. */
static void stack_paint(const struct ui *ui, struct box box, const char *icon,
                        struct text_block label, const struct look *look)
{
    label.line_height = LINES_TITLE;
    label.align = ALIGN_CENTRE;
    label.is_part = true;
    label.max_lines = 1;
    label.ink = look->ink;
    label.back = look->fill;
    int px = part_px(ui, 44), gap = part_px(ui, 2);
    int text = ui->style->type[label.type].title_line_px;
    int y = box.y + (box.h - px - text - gap) / 2;
    part_icon(ui, (struct box){box.x, y, box.w, px}, px, icon, look->ink, look->icon_fill);
    widget_text(ui, (struct box){box.x, y + px + gap, box.w, text}, &label);
}

/* px is 0 for the type's own size. */
static struct text_block tool_label(const struct tool *tool, int px)
{
    return (struct text_block){.utf8 = tool->label,
                               .type = TYPE_TAG,
                               .px = px,
                               .face = tool->kind == TOOL_END ? FACE_BOLD : FACE_REGULAR};
}

static void tool_paint(const struct ui *ui, struct box box, const struct tool *tool, int px,
                       const struct look *look)
{
    part_surface(ui, box, ui->style->radius_key_px, &tool->tap, look);
    stack_paint(ui, box, tool->icon, tool_label(tool, px), look);
    part_tap_node(ui, box, ROLE_BUTTON, &tool->tap, tool->label, NULL);
}

static int tool_width(const struct ui *ui, const struct tool *tool, int px)
{
    struct text_block label = tool_label(tool, px);
    int width = widget_text_width(ui, &label) + 2 * part_px(ui, 10);
    return width > ui->style->tool_px ? width : ui->style->tool_px;
}

static int tool_gap(const struct ui *ui)
{
    int gap = part_px(ui, 10);
    return gap < ui->style->key_gap_px ? gap : ui->style->key_gap_px;
}

/* On one line, or, beside many tools, smaller on several. */
static void fit_title(const struct ui *ui, int width_px, struct text_block *title)
{
    if (widget_text_width(ui, title) > width_px) {
        title->type = TYPE_TAG;
        title->px = is_tight(ui) ? TIGHT_PX : 26;
        title->max_lines = is_tight(ui) ? TIGHT_LINES : 2;
    }
}

/* The yellow words that there is no network, no wider than they are; returns their height. What
 * more there is to say stands there where it fits. */
static int header_offline(const struct ui *ui, struct box box, const struct page_header *header,
                          int air_px)
{
    const struct style *st = ui->style;
    int pad = part_px(ui, 12), icon = part_px(ui, 34), beside = icon + part_px(ui, 8) + 2 * pad;
    const char *all =
        part_has(header->offline_more)
            ? arena_printf(ui->arena, "%s · %s", header->offline, header->offline_more)
            : header->offline;
    struct text_block words = {.utf8 = all,
                               .type = TYPE_LEAD,
                               .face = FACE_BOLD,
                               .line_height = LINES_TITLE,
                               .is_part = true,
                               .max_lines = 1,
                               .ink = st->on_offline,
                               .back = st->offline};
    if (widget_text_width(ui, &words) > box.w - beside) {
        words.utf8 = header->offline;
        fit_title(ui, box.w - beside, &words);
    }
    struct ui dry = widget_dry(ui);
    int width = widget_text_lines(ui, box.w - beside, &words).width_px;
    struct box pill = {box.x, box.y, width + beside, 0};
    pill.h = widget_text(&dry, (struct box){0, 0, box.w - beside, 0}, &words) + 2 * air_px;
    draw_rect(ui->list, pill, 0, st->offline);
    part_plain_node(ui, pill, ROLE_ALERT, header->offline, header->offline_more);
    part_icon(ui, (struct box){pill.x + pad, pill.y, icon, pill.h}, icon,
              header->offline_icon ? header->offline_icon : "wifioff", st->on_offline, 0);
    widget_text(ui, (struct box){pill.x + beside - pad, pill.y, box.w - beside, pill.h}, &words);
    return pill.h;
}

/* The alarm's numbers on a red ground, as large as the box allows. */
static void header_alarm(const struct ui *ui, struct box box, const struct page_header *header)
{
    enum { MOST_PX = 32, LEAST_PX = 16 };
    const struct style *st = ui->style;
    struct accent accent = style_accent(st, AUDIENCE_ALARM);
    struct text_block words = {.utf8 = header->alarm,
                               .about = header->alarm_spoken,
                               .trait = header->alarm_spoken != NULL ? TRAIT_TERSE : TRAIT_NONE,
                               .type = TYPE_TAG,
                               .px = MOST_PX,
                               .face = FACE_BOLD,
                               .line_height = LINES_TITLE,
                               .role = ROLE_ALERT,
                               .ink = accent.deep,
                               .back = accent.tint};
    struct ui dry = widget_dry(ui);
    int pad = part_px(ui, 10);
    struct box inner = box_inset(box, pad, 0), natural = {0, 0, inner.w, 0};
    while (words.px > LEAST_PX && widget_text(&dry, natural, &words) > box.h) {
        words.px -= 2;
    }
    box.w = widget_text_lines(ui, inner.w, &words).width_px + 2 * pad;
    draw_rect(ui->list, box, 0, accent.tint);
    widget_text(ui, inner, &words);
}

int page_logo(const struct ui *ui, struct box box, struct draw_image logo)
{
    enum audience audience = ui->style->audience;
    if (ui->style->theme == THEME_CONTRAST ||
        (logo.hash == NULL && (audience == AUDIENCE_STAFF || audience == AUDIENCE_ALARM))) {
        return 0;
    }
    if (logo.hash == NULL) {
        draw_art(ui->list, (struct box){box.x, box.y, box.h, box.h},
                 &(struct draw_art){.drawing = "scenes/logo",
                                    .radius_px = box.h / 5,
                                    .corners = CORNERS_ALL,
                                    .fill = 0xFFFFFFFF});
        return box.h + box.h / 6;
    }
    int pad = box.h / 14;
    struct box widest = {box.x, box.y, 2 * box.h, box.h};
    box.w = part_max(draw_fit_image(box_inset(widest, pad, pad), logo).w + 2 * pad, box.h);
    if (ui->list != NULL) {
        draw_rect(ui->list, box, box.h / 5, 0xFFFFFFFF);
        draw_picture(ui->list, draw_fit_image(box_inset(box, pad, pad), logo), logo.hash,
                     PICTURE_COLOURS);
    }
    return box.w + box.h / 6;
}

/* Returns the width taken. The title may become smaller for the logo, but no text is cut. */
static int header_logo(const struct ui *ui, struct box box, struct draw_image logo,
                       struct pair texts)
{
    struct ui dry = widget_dry(ui);
    struct box plate = box_inset(box, 0, (box.h - part_px(ui, 76)) / 2);
    int rest = box.w - page_logo(&dry, plate, logo);
    if (rest == box.w) {
        return 0;
    }
    fit_title(ui, rest, &texts.first);
    return widget_text_width(ui, &texts.first) <= rest &&
                   (!part_has(texts.second.utf8) || widget_text_width(ui, &texts.second) <= rest)
               ? page_logo(ui, plate, logo)
               : 0;
}

/* The station's name, or that there is no network: that comes and goes while somebody aims at what
 * stands below, so it has its place where none is taken from anything. */
static void header_texts(const struct ui *ui, struct box box, const struct page_header *header)
{
    const struct accent *accent = &ui->style->accent;
    if (part_has(header->alarm)) {
        header_alarm(ui, box_inset(box, 0, part_px(ui, 4)), header);
        return;
    }
    struct pair texts = {.first = {.utf8 = header->title,
                                   .type = TYPE_LEAD,
                                   .face = FACE_BOLD,
                                   .line_height = LINES_TITLE,
                                   .max_lines = 1,
                                   .ink = accent->on_head,
                                   .back = accent->head},
                         .second = {.utf8 = header->line,
                                    .type = TYPE_SMALL,
                                    .line_height = LINES_TITLE,
                                    .max_lines = 1,
                                    .ink = accent->head_soft,
                                    .back = accent->head}};
    struct text_block name = texts.first;
    fit_title(ui, box.w, &name);
    name.max_lines = 0;
    bool is_long = widget_text_lines(ui, box.w, &name).n > 2;
    if ((is_tight(ui) || (is_long && part_is_large(ui))) && part_has(header->brief_title)) {
        texts.first.utf8 = header->brief_title;
        texts.second.utf8 = part_has(header->offline) ? header->brief_title : header->brief_line;
    }
    texts.second.px = is_tight(ui) ? TIGHT_PX : 0;
    if (!part_has(header->offline)) {
        box_cut_left(&box, header_logo(ui, box, header->logo, texts));
    }
    fit_title(ui, box.w, &texts.first);
    /* What is read aloud is said there, too. */
    if (widget_text_width(ui, &texts.second) > box.w) {
        texts.second.max_lines = 2;
    }
    if (part_has(header->offline)) {
        struct ui dry = widget_dry(ui);
        int height = header_offline(&dry, box, header, 0), gap = part_px(ui, 2);
        int line = widget_text(&dry, (struct box){0, 0, box.w, 0}, &texts.second);
        if (height + gap + line > box.h) {
            texts.second.utf8 = NULL;
            line = 0;
        }
        int spare = box.h - height - gap - line, air = part_px(ui, 5);
        air = spare < 4 * air ? part_max(spare / 4, 0) : air;
        struct box at = {box.x, box.y + (spare - 2 * air) / 2, box.w, 0};
        at.y += header_offline(ui, at, header, air) + gap;
        widget_text(ui, at, &texts.second);
        return;
    }
    /* Beside many tools on a small screen the name takes all there is. */
    if (words_pair_height(ui, box.w, &texts) > box.h) {
        texts.second.utf8 = NULL;
    }
    words_pair(ui, box, &texts);
}

int page_header(const struct ui *ui, struct box box, const struct page_header *header)
{
    const struct style *st = ui->style;
    struct box bar = {box.x, box.y, box.w, st->header_px};
    draw_rect(ui->list, bar, 0, st->accent.head);
    if (st->theme == THEME_CONTRAST) {
        draw_rect(ui->list, (struct box){bar.x, bar.y + bar.h - st->line_px, bar.w, st->line_px}, 0,
                  0xFFFFFFFF);
    }
    struct box inner = bar;
    box_cut_left(&inner, st->margin_px);
    box_cut_right(&inner, part_px(ui, 24));
    int gap = tool_gap(ui), px = is_tight(ui) ? TIGHT_PX : 0;
    for (size_t i = header->n_tools; i-- > 0;) {
        box_cut_right(&inner, tool_width(ui, &header->tools[i], px) + gap);
    }
    header_texts(ui, inner, header);
    int x = inner.x + inner.w + gap;
    for (size_t i = 0; i < header->n_tools; i++) {
        int width = tool_width(ui, &header->tools[i], px);
        struct look look = tool_look(ui, &header->tools[i]);
        tool_paint(ui, (struct box){x, bar.y + (bar.h - st->tool_px) / 2, width, st->tool_px},
                   &header->tools[i], px, &look);
        x += width + gap;
    }
    return bar.h;
}

static int tool_band(const struct ui *ui, struct box band, int air_px, const struct tool *tools,
                     size_t n)
{
    const struct style *st = ui->style;
    draw_rect(ui->list, band, 0, st->accent.dark);
    if (st->theme == THEME_CONTRAST) {
        draw_rect(ui->list, (struct box){band.x, band.y, band.w, st->line_px}, 0, 0xFFFFFFFF);
    }
    struct box inner = box_inset(band, part_px(ui, 28), air_px);
    int gap = st->key_gap_px, spare = inner.w - (int)(n - 1) * gap;
    for (size_t i = 0; i < n; i++) {
        spare -= tool_width(ui, &tools[i], 0);
    }
    /* Each as wide as its word, and its share of what is left over. */
    for (size_t i = 0; i < n; i++) {
        int share = spare / (int)(n - i);
        struct box at = box_cut_left(&inner, tool_width(ui, &tools[i], 0) + share);
        spare -= share;
        box_cut_left(&inner, gap);
        struct look look = tool_look(ui, &tools[i]);
        if (tools[i].kind == TOOL_PLAIN && look.border == 0) {
            look.border = st->accent.on_head;
            look.border_px = st->edge_px;
        }
        tool_paint(ui, at, &tools[i], 0, &look);
    }
    return band.h;
}

int page_tool_strip(const struct ui *ui, struct box box, const struct tool *tools, size_t n)
{
    int air = ui->style->key_gap_px;
    return tool_band(ui, box_cut_bottom(&box, ui->style->tool_px + 2 * air), air, tools, n);
}

int page_title(const struct ui *ui, struct box box, const char *title, const char *line)
{
    struct text_block first = {.utf8 = title,
                               .type = TYPE_TITLE,
                               .face = FACE_BOLD,
                               .line_height = LINES_TITLE,
                               .role = ROLE_TITLE,
                               .back = ui->style->bg};
    struct text_block second = {.utf8 = line,
                                .type = TYPE_BODY,
                                .role = ROLE_TEXT,
                                .ink = ui->style->ink2,
                                .back = ui->style->bg};
    box.h = 0;
    int height = widget_text(ui, box, &first);
    box.y += height;
    return height + widget_text(ui, box, &second);
}

int page_section(const struct ui *ui, struct box box, const char *title, const char *hint)
{
    struct text_block first = {.utf8 = title,
                               .type = TYPE_LEAD,
                               .face = FACE_BOLD,
                               .role = ROLE_TEXT,
                               .trait = TRAIT_HEADING,
                               .back = ui->style->bg};
    struct text_block second = {.utf8 = hint,
                                .type = TYPE_SMALL,
                                .role = ROLE_TEXT,
                                .ink = ui->style->ink2,
                                .back = ui->style->bg};
    box.h = 0;
    int height = widget_text(ui, box, &first);
    if (!part_has(hint)) {
        return height;
    }
    int used = part_has(title) ? widget_text_width(ui, &first) + part_px(ui, 16) : 0;
    if (used + widget_text_width(ui, &second) > box.w) {
        return height + widget_text(ui, (struct box){box.x, box.y + height, box.w, 0}, &second);
    }
    struct box beside = {box.x + used, box.y, box.w - used, height};
    int alone = widget_text(ui, beside, &second);
    return height > 0 ? height : alone;
}

static void step_bar(const struct ui *ui, struct box box, bool is_reached)
{
    const struct style *st = ui->style;
    draw_rect(ui->list, (struct box){box.x, box.y, box.w, part_px(ui, 8)}, part_px(ui, 4),
              is_reached ? st->accent.deep : st->hair);
}

/* The name is below its own bar if it fits there. */
static void step_name(const struct ui *ui, struct box whole, struct box own, const char *name)
{
    struct text_block text = {.utf8 = name,
                              .type = TYPE_SMALL,
                              .face = FACE_BOLD,
                              .line_height = LINES_TITLE,
                              .role = ROLE_TEXT,
                              .trait = TRAIT_ASIDE,
                              .max_lines = 1,
                              .ink = ui->style->accent.deep,
                              .back = ui->style->surface};
    struct box box = widget_text_width(ui, &text) <= own.w ? own : whole;
    box_cut_top(&box, part_px(ui, 8 + 8));
    widget_text(ui, box, &text);
}

int page_steps(const struct ui *ui, struct box box, const char *const *names, size_t n,
               size_t current)
{
    const struct style *st = ui->style;
    struct box bar = {box.x, box.y, box.w, st->steps_px};
    draw_rect(ui->list, bar, 0, st->surface);
    draw_rect(ui->list, (struct box){bar.x, bar.y + bar.h - st->hair_px, bar.w, st->hair_px}, 0,
              st->hair);
    struct box inner = box_inset(bar, st->margin_px, part_px(ui, 20));
    for (size_t i = 0; i < n; i++) {
        struct box at = box_column(inner, (int)i, (int)n, part_px(ui, 16));
        step_bar(ui, at, i <= current);
        if (i == current) {
            step_name(ui, inner, at, arena_printf(ui->arena, "%zu. %s", i + 1, names[i]));
        }
    }
    return bar.h;
}

/* Upright, back and home have their word under the icon, so that the answer's button stays as wide
 * beside three of them. */
static const enum type nav_type = TYPE_BODY;
static bool has_stacked_navs(const struct ui *ui)
{
    return ui->style->orientation == PORTRAIT;
}

static int nav_width(const struct ui *ui, const struct button *button)
{
    int natural = widget_button_width(ui, button), least = part_px(ui, 184);
    struct text_block word = {.utf8 = button->label, .type = nav_type, .face = FACE_BOLD};
    if (has_stacked_navs(ui)) {
        natural = widget_text_width(ui, &word) + 2 * part_px(ui, 14);
        least = part_px(ui, 132);
    }
    return natural > least ? natural : least;
}

static void nav_paint(const struct ui *ui, struct box box, const struct button *button)
{
    if (!has_stacked_navs(ui)) {
        widget_button(ui, box, button);
        return;
    }
    struct look look = part_look(ui, &button->tap, ui->style->accent.deep, ui->style->edge_px);
    look.ink = ui->style->accent.deep;
    part_surface(ui, box, ui->style->radius_button_px, &button->tap, &look);
    stack_paint(ui, box, button->icon,
                (struct text_block){.utf8 = button->label, .type = nav_type, .face = FACE_BOLD},
                &look);
    part_tap_node(ui, box, ROLE_BUTTON, &button->tap, button->label, NULL);
}

static void reach_paint(const struct ui *ui, struct box *inner, const struct button *reach)
{
    if (!part_has(reach->label)) {
        return;
    }
    const struct style *st = ui->style;
    struct text_block word = {.utf8 = reach->label, .type = TYPE_TAG, .face = FACE_BOLD};
    int width = widget_text_width(ui, &word) + 2 * part_px(ui, 10);
    width = part_max(width, part_px(ui, 112));
    struct box at = box_cut_left(inner, width);
    box_cut_left(inner, st->key_gap_px);
    struct look look = part_look(ui, &reach->tap, st->accent.deep, st->edge_px);
    look.ink = st->accent.deep;
    look.icon_fill = 0;
    part_surface(ui, at, st->radius_button_px, &reach->tap, &look);
    stack_paint(ui, at, reach->icon, word, &look);
    part_tap_node(ui, at, ROLE_BUTTON, &reach->tap, reach->label, NULL);
}

void page_alarm_corner(const struct ui *ui, struct box bar, struct box button)
{
    if (!ui->style->is_red_gold) {
        return;
    }
    int radius = part_px(ui, 44), x = button.x - part_px(ui, CORNER_PAD_PX);
    /* Its other three corners lie outside the bar. */
    draw_clip_push(ui->list, bar);
    draw_rect(ui->list, (struct box){x, bar.y, bar.x + bar.w - x + radius, bar.h + radius}, radius,
              ui->style->ink);
    draw_clip_pop(ui->list);
}

/* Emergency is at the right end of the bar, and no wider than its word needs. */
static void alarm_paint(const struct ui *ui, struct box bar, struct box *inner,
                        const struct button *alarm, int n_buttons)
{
    const struct style *st = ui->style;
    int natural = widget_button_width(ui, alarm);
    int width = part_max(natural, part_px(ui, st->orientation == LANDSCAPE ? 405 : 350));
    int most = box_column(*inner, 0, n_buttons, st->gap_px).w;
    if (n_buttons > 2) {
        most = part_max(most, natural - part_px(ui, 40));
    }
    struct box at = box_cut_right(inner, width < most ? width : most);
    box_cut_right(inner, st->is_red_gold ? part_px(ui, CORNER_PAD_PX + 14) : st->gap_px);
    page_alarm_corner(ui, bar, at);
    widget_button(ui, at, alarm);
}

/* Each button gets the width of its words if equal shares would wrap one of them. */
static void buttons_by_words_paint(const struct ui *ui, struct box box,
                                   const struct button *buttons, int n)
{
    int gap = ui->style->gap_px, spare = box.w - (n - 1) * gap, widest = 0;
    for (int i = 0; i < n; i++) {
        spare -= widget_button_width(ui, &buttons[i]);
        widest = part_max(widest, widget_button_width(ui, &buttons[i]));
    }
    /* Their padding may shrink. */
    if (n < 2 || widest <= box_column(box, 0, n, gap).w || spare < -n * part_px(ui, 44)) {
        widget_buttons(ui, box, buttons, n);
        return;
    }
    for (int i = 0; i < n; i++) {
        int width = i + 1 < n ? widget_button_width(ui, &buttons[i]) + spare / n : box.w;
        widget_button(ui, box_cut_left(&box, width), &buttons[i]);
        box_cut_left(&box, i + 1 < n ? gap : 0);
    }
}

/* Home's buttons keep to the left, well away from Emergency. */
static void home_mains_paint(const struct ui *ui, struct box bar, struct box inner,
                             const struct page_bottom *bottom)
{
    int n = (int)bottom->n_mains - 1, most = 0;
    struct box others = inner;
    struct ui dry = widget_dry(ui);
    alarm_paint(&dry, bar, &others, &bottom->mains[n], n + 1);
    for (int i = 0; i < n; i++) {
        most = part_max(most, widget_button_width(ui, &bottom->mains[i]));
    }
    most = n * (part_max(most, part_px(ui, 405)) + ui->style->gap_px);
    if (ui->style->orientation == LANDSCAPE && others.w > most) {
        others.w = most;
    }
    buttons_by_words_paint(ui, others, bottom->mains, n);
    alarm_paint(ui, bar, &inner, &bottom->mains[n], n + 1);
}

int page_bottom(const struct ui *ui, struct box box, const struct page_bottom *bottom)
{
    const struct style *st = ui->style;
    struct box bar =
        box_cut_bottom(&box, bottom->is_low ? st->button_px + 2 * st->key_gap_px : st->bottom_px);
    draw_rect(ui->list, bar, 0, st->surface);
    draw_rect(ui->list, (struct box){bar.x, bar.y, bar.w, st->hair_px}, 0, st->hair);
    struct box inner = box_inset(bar, st->margin_px, (bar.h - st->button_px) / 2);
    reach_paint(ui, &inner, &bottom->reach);
    const struct button *navs[] = {&bottom->back, &bottom->home};
    for (size_t i = 0; i < 2; i++) {
        if (!part_has(navs[i]->label)) {
            continue;
        }
        struct box at = box_cut_left(&inner, nav_width(ui, navs[i]));
        box_cut_left(&inner, st->gap_px);
        nav_paint(ui, at, navs[i]);
    }
    if (bottom->is_home && bottom->n_mains > 0 &&
        bottom->mains[bottom->n_mains - 1].kind == BUTTON_ALARM) {
        home_mains_paint(ui, bar, inner, bottom);
        return bar.h;
    }
    /* On a wide panel the buttons keep to the right half, where the hand is. */
    int most = st->orientation == LANDSCAPE ? bar.w * 11 / 20 : inner.w;
    for (size_t i = 0; i < bottom->n_mains; i++) {
        /* Unless their words need more. */
        int least = widget_button_width(ui, &bottom->mains[i]) + st->gap_px;
        most = least * (int)bottom->n_mains > most ? least * (int)bottom->n_mains : most;
    }
    if (inner.w > most) {
        box_cut_left(&inner, inner.w - most);
    }
    widget_buttons(ui, inner, bottom->mains, (int)bottom->n_mains);
    return bar.h;
}

int page_pager(const struct ui *ui, struct box box, const struct page_pager *pager)
{
    struct button down = pager->down, up = pager->up;
    down.size = up.size = BUTTON_INLINE;
    int height = ui->style->inline_button_px, gap = part_px(ui, 12);
    struct box inner = {box.x, box.y, box.w, height};
    int down_px = widget_button_width(ui, &down), up_px = widget_button_width(ui, &up);
    if (down_px + gap + up_px > box.w) { /* beside a keyboard they share what there is */
        down_px = up_px = (box.w - gap) / 2;
    }
    widget_button(ui, box_cut_right(&inner, down_px), &down);
    box_cut_right(&inner, gap);
    widget_button(ui, box_cut_right(&inner, up_px), &up);
    box_cut_right(&inner, gap);
    struct text_block line = {.utf8 = pager->line,
                              .type = TYPE_BODY,
                              .role = ROLE_TEXT,
                              .ink = ui->style->ink2,
                              .back = ui->style->bg};
    /* The buttons say enough where there is no room for the count. */
    if (widget_text_width(ui, &line) <= inner.w) {
        widget_text(ui, inner, &line);
        return height;
    }
    line.utf8 = pager->brief;
    line.is_part = true;
    if (part_has(line.utf8) && widget_text_width(ui, &line) <= inner.w) {
        part_plain_node(ui, inner, ROLE_TEXT, pager->line, NULL);
        widget_text(ui, inner, &line);
    }
    return height;
}

void page_scroll_begin(const struct ui *ui, struct box box, const struct page_scroll *scroll)
{
    struct draw_node node = {.role = ROLE_LIST,
                             .name = scroll->name,
                             .id = scroll->id,
                             .has_scroll = true,
                             .scroll = {scroll->offset_px, scroll->extent_px, box.h}};
    draw_node(ui->list, box, &node);
    draw_clip_push(ui->list, box);
}

void page_scroll_end(const struct ui *ui)
{
    draw_clip_pop(ui->list);
}
