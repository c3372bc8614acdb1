/* The tiles of a menu. */
#include "lib/ui/words.h"

/* The measures and colours of one tile. */
struct tile_form {
    struct look look;
    struct pair texts;
    colour icon_line, line_ink;
    bool is_filled;
    int pad_x, pad_y, badge_px;
};

/* The title sizes of main tiles and of other tiles, before scaling for large type. The last two are
 * the largest and the smallest size of a main tile's title in large type. */
enum { MAIN_PX = 52, PLAIN_PX = 44, MAIN_LARGE_PX = 48, PLAIN_LARGE_PX = 40 };
constexpr int TIGHT_PAD_PX = 18;
constexpr int TIGHT_TITLE_PX = 42;
constexpr int TIGHT_LINE_PX = 27;
constexpr int ICON_PX = 84;
constexpr int DISC_PX = 124; /* the disc around the icon of a main tile */

static struct look plain_look(const struct ui *ui, const struct tile *tile, const struct tap *tap,
                              enum tint tint)
{
    struct look look = part_look_card(ui, tap, tint);
    if (tile->accent != nullptr && look.lip != 0) {
        look.fill = tile->accent->tint;
        look.icon_fill = tile->accent->mid;
        look.lip = colour_mix(tile->accent->deep, tile->accent->mid, 750);
    }
    return look;
}

static struct look filled_look(const struct ui *ui, const struct tap *tap,
                               const struct accent *accent)
{
    struct look look = part_look_filled(ui, tap, accent);
    if (ui->style->lip_px > 0 && !part_is_pressed(ui, tap)) {
        look.lip = accent->fill_lip;
        look.border = 0;
    }
    return look;
}

static void set_colours(const struct ui *ui, const struct tile *tile, enum tint tint,
                        struct tile_form *form)
{
    const struct style *st = ui->style;
    const struct accent *accent = tile->accent ? tile->accent : &st->accent;
    struct tap tap = tile->tap;
    tap.state = tile->is_resting ? TAP_DISABLED : tap.state;
    form->is_filled = tile->kind == TILE_FILLED && tap.state != TAP_DISABLED;
    if (form->is_filled) {
        form->look = filled_look(ui, &tap, accent);
        form->icon_line = form->look.ink;
        form->line_ink = st->theme == THEME_CONTRAST ? form->look.ink : accent->fill_soft;
        return;
    }
    form->look = plain_look(ui, tile, &tap, tint);
    form->line_ink = st->ink2;
    form->icon_line = tile->accent != nullptr ? accent->deep : st->tints[tint].deep;
    if (tap.state == TAP_DISABLED) {
        form->icon_line = form->line_ink = st->off_ink;
    } else if (tap.state == TAP_ERROR) {
        form->icon_line = st->red.ink;
    }
}

/* Returns a tile's sizes and colours for this tint. The tint does not affect the sizes. */
static struct tile_form tinted_form(const struct ui *ui, const struct tile *tile, enum tint tint)
{
    bool is_large = tile->kind == TILE_FILLED && !part_is_large(ui);
    struct tile_form form = {.pad_x = part_px(ui, 24),
                             .pad_y = part_px(ui, part_is_large(ui) ? 16 : 20),
                             .badge_px = part_px(ui, is_large ? DISC_PX : ICON_PX)};
    set_colours(ui, tile, tint, &form);
    int plain_px = part_is_large(ui) ? PLAIN_LARGE_PX : PLAIN_PX;
    form.texts.first = (struct text_block){.utf8 = tile->title,
                                           .type = TYPE_TILE,
                                           .px = is_large ? MAIN_PX : plain_px,
                                           .face = FACE_BOLD,
                                           .line_height = LINES_TITLE,
                                           .is_part = true,
                                           .ink = form.look.ink,
                                           .back = form.look.fill};
    form.texts.second = (struct text_block){.utf8 = tile->line,
                                            .type = TYPE_SMALL,
                                            .px = is_large ? 30 : 28,
                                            .line_height = LINES_TITLE,
                                            .is_part = true,
                                            .ink = form.line_ink,
                                            .back = form.look.fill};
    return form;
}

static struct tile_form tile_form(const struct ui *ui, const struct tile *tile)
{
    return tinted_form(ui, tile, TINT_WHITE);
}

/* A tile that is ROW_LIKE times as wide as high is drawn like a row, with an arrow at its end,
 * unless the arrow would make its text wrap. */
enum { ROW_LIKE = 3, ARROW_PX = 40 };

static bool is_row_like(const struct ui *ui, struct box box, const struct tile_form *form)
{
    int taken = 2 * form->pad_x + form->badge_px + part_px(ui, 2 * 20 + ARROW_PX);
    int first = widget_text_width(ui, &form->texts.first);
    int second = widget_text_width(ui, &form->texts.second);
    return box.w > ROW_LIKE * box.h && first <= box.w - taken && second <= box.w - taken;
}

/* Returns whether the title fits beside an icon badge of this size without being made smaller. */
static bool has_room_beside(const struct ui *ui, struct box inner, const struct tile_form *form,
                            int badge_px)
{
    int width = inner.w - badge_px;
    return width > part_px(ui, 180) && words_keep_size(ui, width, &form->texts.first);
}

/* What all tiles of one grid have in common. */
struct tile_plan {
    enum { BADGE_ABOVE, BADGE_BESIDE, BADGE_NONE } badge;
    bool has_lines;
    bool has_arrows;
    bool is_tight;                 /* The words and the padding are a little smaller. */
    int badge_px, pad_y, texts_px; /* used only with BADGE_ABOVE */
    int title_px;                  /* the title size of main tiles in large type */
};

static int badge_beside_px(struct box box, const struct tile_form *form)
{
    int room = box.h - 2 * form->pad_y;
    return form->badge_px < room ? form->badge_px : room;
}

/* Widens the text box into the padding if a word of the title would otherwise be broken. */
static struct box widen_for_title(const struct ui *ui, struct box box, const struct tile_form *form)
{
    bool is_torn = part_has(form->texts.first.utf8) &&
                   widget_text_lines(ui, box.w, &form->texts.first).is_torn;
    return is_torn ? box_inset(box, -form->pad_x * 2 / 3, 0) : box;
}

static void tile_content_low(const struct ui *ui, struct box box, const struct tile *tile,
                             const struct tile_form *form, const struct tile_plan *plan)
{
    struct box inner = box_inset(box, form->pad_x, form->pad_y);
    int badge = badge_beside_px(box, form);
    /* This centres the content on the tile's face, which excludes the lip at its bottom. */
    inner.y -= ui->style->lip_px / 2;
    if (part_has(tile->icon) && plan->badge == BADGE_BESIDE) {
        struct box at = box_cut_left(&inner, badge);
        box_cut_left(&inner, part_px(ui, 20));
        at.y += (at.h - badge) / 2;
        at.h = badge;
        if (form->is_filled && ui->style->theme == THEME_LIGHT) {
            const struct tint_colours *disc = &ui->style->disc;
            part_badge(ui, at, tile->icon, disc->fill, disc->deep, disc->mid);
        } else {
            part_icon(ui, at, at.w, tile->icon, form->icon_line, form->look.icon_fill);
        }
    }
    if (plan->has_arrows) {
        int arrow = part_px(ui, ARROW_PX);
        part_icon(ui, box_cut_right(&inner, arrow), arrow, "next", form->texts.second.ink, 0);
    }
    words_pair(ui, widen_for_title(ui, inner, form), &form->texts);
}

enum { BADGE_LEAST_PX = 52 };

/* Returns how large the icon badge can be above the texts, and sets *inner to the area of both. The
 * vertical padding shrinks before the badge is dropped, because visitors who cannot read know a
 * tile by its icon. */
static int badge_above_px(const struct ui *ui, struct box box, const struct tile_form *form,
                          struct box *inner)
{
    *inner = box_inset(box, form->pad_x, form->pad_y);
    int left = inner->h - words_pair_height(ui, inner->w, &form->texts) - part_px(ui, 4);
    int lacks = part_px(ui, BADGE_LEAST_PX) - left;
    if (lacks > 0 && lacks <= form->pad_y &&
        !has_room_beside(ui, *inner, form, form->badge_px + part_px(ui, 20))) {
        *inner = box_inset(box, form->pad_x, form->pad_y - (lacks + 1) / 2);
        left += lacks;
    }
    return form->badge_px < left ? form->badge_px : left;
}

static void tile_content_high(const struct ui *ui, struct box box, const struct tile *tile,
                              const struct tile_form *form, const struct tile_plan *plan)
{
    struct box inner = box_inset(box, form->pad_x, plan->pad_y);
    int most = part_px(ui, ICON_PX), px = plan->badge_px < most ? plan->badge_px : most;
    part_icon(ui, (struct box){inner.x, inner.y, px, px}, px, tile->icon, form->icon_line,
              form->look.icon_fill);
    /* The titles of a row of tiles are on one level, however long the subtitles below them are. */
    struct box texts = widen_for_title(ui, box_cut_bottom(&inner, plan->texts_px), form);
    texts.h = words_pair_height(ui, texts.w, &form->texts);
    words_pair(ui, texts, &form->texts);
}

/* Returns the width that is left for the texts when the icon badge is beside them. */
static int tile_text_px(const struct ui *ui, int width_px, const struct tile_form *form)
{
    return width_px - 2 * form->pad_x - form->badge_px - part_px(ui, 20);
}

int widget_tile_least_px(const struct ui *ui, int width_px, const struct tile *tile)
{
    struct tile_form form = tile_form(ui, tile);
    return words_pair_height(ui, tile_text_px(ui, width_px, &form), &form.texts) +
           2 * part_px(ui, 6) + ui->style->lip_px;
}

static struct tile_form planned_form(const struct ui *ui, const struct tile *tile,
                                     const struct tile_plan *plan, enum tint tint)
{
    struct tile_form form = tinted_form(ui, tile, tint);
    form.texts.second.utf8 = plan->has_lines ? tile->line : NULL;
    if (plan->is_tight) {
        form.pad_x = part_px(ui, TIGHT_PAD_PX);
        form.texts.first.px = TIGHT_TITLE_PX;
        form.texts.second.px = TIGHT_LINE_PX;
    }
    if (tile->kind == TILE_FILLED && plan->title_px > 0) {
        form.texts.first.px = plan->title_px;
    }
    return form;
}

/* Returns whether every tile has room for the layout in `plan`, and fills in the plan's sizes. */
static bool try_plan(const struct ui *ui, const struct box *boxes, const struct tile *tiles,
                     size_t n, struct tile_plan *plan)
{
    bool fits = true, has_icons = false;
    plan->has_arrows = true;
    plan->badge_px = plan->pad_y = boxes[0].h;
    plan->texts_px = 0;
    for (size_t i = 0; i < n; i++) {
        struct tile_form form = planned_form(ui, &tiles[i], plan, TINT_WHITE);
        struct box inner = box_inset(boxes[i], form.pad_x, form.pad_y);
        int taken = badge_beside_px(boxes[i], &form) + part_px(ui, 20);
        has_icons = has_icons || part_has(tiles[i].icon);
        plan->has_arrows = plan->has_arrows && is_row_like(ui, boxes[i], &form);
        if (plan->badge == BADGE_ABOVE) {
            int badge = badge_above_px(ui, boxes[i], &form, &inner);
            plan->badge_px = badge < plan->badge_px ? badge : plan->badge_px;
            plan->pad_y = inner.y - boxes[i].y < plan->pad_y ? inner.y - boxes[i].y : plan->pad_y;
        } else if (plan->badge == BADGE_BESIDE && part_has(tiles[i].icon)) {
            fits = fits && has_room_beside(ui, inner, &form, taken);
            inner.w -= taken;
        }
        int texts = words_pair_height(ui, inner.w, &form.texts);
        plan->texts_px = texts > plan->texts_px ? texts : plan->texts_px;
        fits = fits && texts <= boxes[i].h - 2 * part_px(ui, 6) - ui->style->lip_px;
    }
    bool has_height = plan->badge_px >= part_px(ui, BADGE_LEAST_PX) && !plan->has_arrows;
    return fits && (plan->badge != BADGE_ABOVE || has_height || !has_icons);
}

static bool has_wrapped_title(const struct ui *ui, const struct box *boxes,
                              const struct tile *tiles, size_t n, const struct tile_plan *plan)
{
    for (size_t i = 0; i < n; i++) {
        struct tile_form form = planned_form(ui, &tiles[i], plan, TINT_WHITE);
        if (widget_text_width(ui, &form.texts.first) > boxes[i].w - 2 * form.pad_x) {
            return true;
        }
    }
    return false;
}

/* Chooses one layout for all tiles. Subtitles are dropped before icons, because visitors who cannot
 * read know a tile by its icon. */
static struct tile_plan plan_tiles(const struct ui *ui, const struct box *boxes,
                                   const struct tile *tiles, size_t n)
{
    static const struct tile_plan plans[] = {
        {.badge = BADGE_ABOVE, .has_lines = true},
        {.badge = BADGE_BESIDE, .has_lines = true},
        {.badge = BADGE_BESIDE},
        {.badge = BADGE_ABOVE},
        {.badge = BADGE_NONE, .has_lines = true},
        {.badge = BADGE_NONE},
    };
    struct tile_plan plan = plans[0];
    struct tile_plan tight = {.badge = BADGE_ABOVE, .has_lines = true, .is_tight = true};
    if (ui->style->orientation == LANDSCAPE && !part_is_large(ui) && tiles[0].kind == TILE_PLAIN &&
        has_wrapped_title(ui, boxes, tiles, n, &plan) &&
        !has_wrapped_title(ui, boxes, tiles, n, &tight) && try_plan(ui, boxes, tiles, n, &tight)) {
        return tight;
    }
    /* A main tile that is broad enough has its icon on a disc beside the words. */
    size_t first =
        tiles[0].kind == TILE_FILLED && 2 * boxes[0].w >= 3 * boxes[0].h &&
                try_plan(ui, boxes, tiles, n, &(struct tile_plan){BADGE_BESIDE, .has_lines = true})
            ? 1
            : 0;
    for (size_t i = first; i < sizeof plans / sizeof plans[0]; i++) {
        plan = plans[i];
        if (try_plan(ui, boxes, tiles, n, &plan)) {
            break;
        }
    }
    /* In large type the titles of main tiles grow as far as the same plan still fits. */
    for (int px = MAIN_LARGE_PX; part_is_large(ui) && px > PLAIN_LARGE_PX; px -= 2) {
        struct tile_plan grown = plan;
        grown.title_px = px;
        if (try_plan(ui, boxes, tiles, n, &grown)) {
            return grown;
        }
    }
    return plan;
}

/* Returns whether a title is longer than the usual four Chinese characters. It is compared with
 * eight digits, which are a little wider. */
static bool has_long_title(const struct ui *ui, const struct tile *tile)
{
    struct text_block title = tile_form(ui, tile).texts.first, usual = title;
    usual.utf8 = "00000000";
    return widget_text_width(ui, &title) > widget_text_width(ui, &usual);
}

/* Returns the layout that suits just the tiles with titles of usual length. Returns `all`, the
 * layout for all tiles, if the new one would show no more. */
static struct tile_plan plan_usual_tiles(const struct ui *ui, const struct box *boxes,
                                         const struct tile *tiles, size_t n, struct tile_plan all)
{
    struct box *kept_boxes = arena_array(ui->arena, n, sizeof *kept_boxes);
    struct tile *kept = arena_array(ui->arena, n, sizeof *kept);
    size_t len = 0;
    for (size_t i = 0; i < n; i++) {
        if (!has_long_title(ui, &tiles[i])) {
            kept_boxes[len] = boxes[i];
            kept[len++] = tiles[i];
        }
    }
    struct tile_plan usual = len > 0 && len < n ? plan_tiles(ui, kept_boxes, kept, len) : all;
    return usual.has_lines != all.has_lines ||
                   (all.badge == BADGE_NONE && usual.badge != BADGE_NONE)
               ? usual
               : all;
}

static bool are_neighbours(struct box a, struct box b, int gap_px)
{
    struct box across = box_inset(a, -2 * gap_px, gap_px), down = box_inset(a, gap_px, -2 * gap_px);
    return !box_is_empty(box_intersect(across, b)) || !box_is_empty(box_intersect(down, b));
}

/* Chooses the colour of tile i, and stores it in tints[i]. It is the tint of the tile's icon,
 * unless an earlier neighbouring tile already has that tint. */
static enum tint choose_tint(const struct box *boxes, const struct tile *tiles, size_t i,
                             enum tint *tints)
{
    unsigned taken = 0;
    for (size_t k = 0; k < i; k++) {
        taken |= are_neighbours(boxes[i], boxes[k], boxes[i].h / 6) ? 1U << tints[k] : 0;
    }
    enum tint tint = part_find_tint(tiles[i].icon);
    for (int tries = 1; tries < TINT_COUNT && (taken & 1U << tint) != 0; tries++) {
        tint = tint + 1 < TINT_COUNT ? tint + 1 : TINT_WHITE + 1;
    }
    tints[i] = tint;
    return tint;
}

/* Draws the tiles in a common layout. A tile whose long title does not fit that layout gets one of
 * its own. */
void widget_tiles(const struct ui *ui, const struct box *boxes, const struct tile *tiles, size_t n)
{
    if (n == 0) {
        return;
    }
    struct tile_plan all = plan_tiles(ui, boxes, tiles, n);
    struct tile_plan usual =
        all.has_lines && all.badge != BADGE_NONE ? all : plan_usual_tiles(ui, boxes, tiles, n, all);
    enum tint *tints = arena_array(ui->arena, n, sizeof *tints);
    bool is_shared = usual.has_lines == all.has_lines && usual.badge == all.badge;
    for (size_t i = 0; i < n; i++) {
        const struct tile *tile = &tiles[i];
        struct tile_plan plan = usual, own = usual;
        if (!is_shared && has_long_title(ui, tile)) {
            if (!try_plan(ui, &boxes[i], tile, 1, &own)) {
                plan = plan_tiles(ui, &boxes[i], tile, 1);
            } else if (own.texts_px > usual.texts_px || (usual.has_arrows && !own.has_arrows)) {
                plan = own;
            }
        }
        struct tile_form form = planned_form(ui, tile, &plan, choose_tint(boxes, tiles, i, tints));
        part_surface(ui, boxes[i], ui->style->radius_card_px, &tile->tap, &form.look);
        if (plan.badge == BADGE_ABOVE) {
            tile_content_high(ui, boxes[i], tile, &form, &plan);
        } else {
            tile_content_low(ui, boxes[i], tile, &form, &plan);
        }
        struct tap tap = tile->tap;
        tap.trait = TRAIT_TILE;
        part_tap_node(ui, boxes[i], ROLE_BUTTON, &tap, tile->title, tile->line);
    }
}

int widget_tile(const struct ui *ui, struct box box, const struct tile *tile)
{
    if (box.h <= 0) {
        struct tile_form form = tile_form(ui, tile);
        box.h = 2 * form.pad_y + form.badge_px + part_px(ui, 16) +
                words_pair_height(ui, box.w - 2 * form.pad_x, &form.texts);
        if (box.h < part_px(ui, 200)) {
            box.h = part_px(ui, 200);
        }
    }
    widget_tiles(ui, &box, tile, 1);
    return box.h;
}
