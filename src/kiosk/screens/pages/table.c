/* A menu on the glass: its tiles where home has them, to be touched and dragged, and beside them
 * what is done with them. Tiles and tools keep their places whatever is chosen or said. */
#include "kiosk/screens/pages/arrange.h"

#include "base/str.h"
#include "kiosk/layout/menu.h"

enum { TILES_MOST = 16, TOOLS_A_ROW = 5, SIDE_PERMILLE = 440, TILE_LEAST_PX = 104, NOTE_PX = 124 };

struct table {
    const struct outline_part *tiles[TILES_MOST], *bar, *note;
    size_t n, large;
    struct chip tabs[VISITOR_COUNT];
    size_t tabs_n;
    struct cell tools[2][TOOLS_A_ROW];
    size_t tools_n[2];
};

static void add_tiles(struct table *table, const struct studio_page *page, enum menu_size size)
{
    for (size_t i = 0; i < page->n && table->n < TILES_MOST; i++) {
        if (page->parts[i].kind == OUTLINE_TILE && page->parts[i].tile->size == size) {
            table->tiles[table->n++] = &page->parts[i];
        }
    }
}

static struct table table_of(const struct studio_page *page)
{
    struct table table = {0};
    add_tiles(&table, page, MENU_SIZE_LARGE);
    table.large = table.n;
    add_tiles(&table, page, MENU_SIZE_NORMAL);
    for (size_t i = 0; i < page->n; i++) {
        const struct outline_part *part = &page->parts[i];
        size_t *tools_n = &table.tools_n[part->column != 0];
        if (part->kind == OUTLINE_TILE && part->tile->size == MENU_SIZE_BAR) {
            table.bar = part;
        } else if (part->kind == OUTLINE_NOTE && table.note == NULL) {
            table.note = part;
        } else if (part->kind == OUTLINE_TAB && table.tabs_n < VISITOR_COUNT) {
            table.tabs[table.tabs_n++] =
                (struct chip){.tap = part_tap_of(part), .label = part->label};
        } else if (part->kind == OUTLINE_TOOL && *tools_n < TOOLS_A_ROW) {
            table.tools[part->column != 0][(*tools_n)++] =
                (struct cell){.tap = part_tap_of(part),
                              .icon = part->icon,
                              .label = part->label,
                              .is_out = part->state == OUTLINE_DISABLED};
        }
    }
    return table;
}

/* Whose menu it is, and the one thing to know now; takes that off *box. */
static void put_head(const struct ui *ui, struct box *box, const struct studio_page *page,
                     const struct table *table)
{
    int gap = ui->style->gap_px / 2;
    struct banner banner = part_banner_of(table->note);
    box_cut_top(box,
                page_section(ui, (struct box){box->x, box->y, box->w, 0}, page->title, page->line) +
                    gap);
    if (table->tabs_n > 1) {
        box_cut_top(box, widget_chips(ui, (struct box){box->x, box->y, box->w, 0}, table->tabs,
                                      table->tabs_n) +
                             gap);
    }
    struct ui dry = widget_dry(ui);
    int least = style_px(ui->style, NOTE_PX),
        height = widget_banner(&dry, (struct box){0, 0, box->w, 0}, &banner);
    widget_banner(ui, box_cut_top(box, height > least ? height : least), &banner);
    box_cut_top(box, ui->style->gap_px);
}

static void put_tools(const struct ui *ui, struct box *box, const struct table *table)
{
    struct ui dry = widget_dry(ui);
    for (size_t row = 2; row-- > 0;) {
        int height = card_cells(&dry, (struct box){0, 0, box->w, 0}, table->tools[row],
                                table->tools_n[row], TOOLS_A_ROW);
        card_cells(ui, box_cut_bottom(box, height), table->tools[row], table->tools_n[row],
                   TOOLS_A_ROW);
        box_cut_bottom(box, row > 0 ? ui->style->key_gap_px : ui->style->gap_px);
    }
}

static struct tile tile_of(const struct canvas *canvas, const struct outline_part *part)
{
    struct tile tile = menu_tile_of(canvas, part->tile);
    tile.tap = (struct tap){.id = part->id, .action = {ACT_TILE, 0, part->id}};
    tile.line = part->line;
    tile.is_resting = part->is_resting;
    return tile;
}

static void put_ring(const struct ui *ui, struct box box, enum rect_edge edge)
{
    int width = ui->style->gap_px / 3;
    draw_frame(ui->list, box_inset(box, -width - 2, -width - 2), ui->style->radius_card_px + width,
               0, ui->style->ring, width, edge);
}

/* The one that is dragged goes along above all else, and cannot be touched there. */
static void put_lifted(const struct canvas *canvas, const struct ui *ui,
                       const struct outline_part *part, struct box box)
{
    const struct drag *drag = &canvas->app->visit.touch.drag;
    struct tile tile = tile_of(canvas, part);
    struct box window = ui->list->window,
               at = {drag->x - box.w / 2, drag->y - box.h / 2, box.w, box.h};
    at.x = at.x < 0 ? 0 : at.x + at.w > window.w ? window.w - at.w : at.x;
    at.y = at.y < 0 ? 0 : at.y + at.h > window.h ? window.h - at.h : at.y;
    tile.tap = (struct tap){0};
    draw_shadow(ui->list, at, ui->style->radius_card_px, style_px(ui->style, 12),
                style_px(ui->style, 32), ui->style->shadow);
    widget_tile(ui, at, &tile);
    ui->list->n -= ui->list->cmds[ui->list->n - 1].kind == DRAW_NODE;
}

static void put_tiles(const struct canvas *canvas, const struct studio_page *page,
                      const struct table *table, const struct box *boxes)
{
    const struct drag *drag = &canvas->app->visit.touch.drag;
    struct style style = canvas->app->style;
    struct ui ui = canvas->ui;
    size_t n = table->n + (table->bar != NULL), lifted = n;
    style.accent = style_accent(&style, visitor_audience(page->menu->visitor));
    ui.style = &style;
    for (size_t i = 0; i < n; i++) {
        const struct outline_part *part = i < table->n ? table->tiles[i] : table->bar;
        struct tile tile = tile_of(canvas, part);
        lifted = str_equal(drag->tile, part->id) ? i : lifted;
        tile.is_resting = tile.is_resting || lifted == i;
        tile.line = i < table->n || part->is_resting ? tile.line : NULL;
        widget_tile(&ui, boxes[i], &tile);
        if (str_equal(drag->onto, part->id) && lifted != i) {
            put_ring(&ui, boxes[i], EDGE_DASHED);
        } else if (part->state == OUTLINE_CHOSEN) {
            put_ring(&ui, boxes[i], EDGE_SOLID);
        }
    }
    if (lifted < n) {
        put_lifted(canvas, &ui, lifted < table->n ? table->tiles[lifted] : table->bar,
                   boxes[lifted]);
    }
}

/* Head and tools around the tiles, or beside them in a wide window; what is left for those. Empty:
 * there is no room even for the two. */
static struct box put_around(const struct ui *ui, struct box box, const struct studio_page *page,
                             const struct table *table)
{
    struct box side = box;
    if (ui->style->orientation == LANDSCAPE) {
        side = box_cut_right(&box, box.w * SIDE_PERMILLE / 1000);
        box_cut_right(&box, ui->style->margin_px);
    }
    put_head(ui, &side, page, table);
    put_tools(ui, &side, table);
    return ui->style->orientation == PORTRAIT ? side
           : side.h >= -ui->style->gap_px     ? box
                                              : (struct box){0};
}

/* With all its words; of one that rests the second line says when. */
static bool has_room(const struct canvas *canvas, const struct outline_part *part, struct box box)
{
    const struct style *style = &canvas->app->style;
    struct tile tile = tile_of(canvas, part);
    tile.line = part->is_resting ? tile.line : NULL;
    return box.h >= style->touch_px && box.h >= style_px(style, TILE_LEAST_PX) &&
           box.h >= widget_tile_least_px(&canvas->ui, box.w, &tile);
}

bool table_put(const struct canvas *canvas, struct box rest, const struct studio_page *page)
{
    const struct style *style = &canvas->app->style;
    struct table table = table_of(page);
    struct box boxes[TILES_MOST + 1];
    struct ui dry = widget_dry(&canvas->ui);
    rest = box_inset(rest, style->margin_px, style->gap_px);
    struct box area = put_around(&dry, rest, page, &table);
    bool fits = style->type_scale == SCALE_NORMAL && !box_is_empty(area);
    if (table.bar != NULL) {
        boxes[table.n] = box_cut_bottom(&area, style->inline_button_px);
        box_cut_bottom(&area, style->gap_px);
    }
    for (size_t i = 0; fits && i < table.n; i++) {
        boxes[i] = menu_box(style, area, table.large, table.n, i);
        fits = has_room(canvas, table.tiles[i], boxes[i]);
    }
    if (fits) {
        (void)put_around(&canvas->ui, rest, page, &table);
        put_tiles(canvas, page, &table, boxes);
    }
    return fits;
}
