#include "kiosk/layout/menu.h"

#include "base/str.h"
#include "core/content/catalogue/ended.h"
#include "core/content/catalogue/groups.h"
#include "core/i18n/msg/home_tile.h"
#include "kiosk/layout/booked.h"
#include "kiosk/layout/promise_text.h"

bool menu_shows_item(const struct app *app, const struct menu *menu, const struct menu_item *item)
{
    return menu_item_is_shown(item, app->setup.now) &&
           ended_find_offer(app->setup.catalogue, app->setup.station, item, app->setup.now) ==
               TILE_ON_OFFER &&
           !ended_is_repetition(app->setup.catalogue, app->setup.station, menu, item,
                                app->setup.now);
}

/* One without a line of its own says what it holds, or when it is next. */
static const char *line_of(const struct canvas *canvas, const struct menu_item *item)
{
    const struct app_setup *setup = &canvas->app->setup;
    if (item->holds != NULL && text_is_empty(item->line)) {
        return groups_say_held(setup->catalogue, item, setup->station, setup->now, canvas->lang,
                               canvas->arena);
    }
    const struct service *service =
        item->target == MENU_SERVICE
            ? catalogue_find_service(canvas->app->setup.catalogue, item->ref)
            : NULL;
    const struct request_kind *kind =
        item->target == MENU_REQUEST
            ? catalogue_find_request(canvas->app->setup.catalogue, item->ref)
            : NULL;
    if (!text_is_empty(item->line)) {
        return promise_text_line(canvas, kind, canvas_text(canvas, item->line));
    }
    if (item->target == MENU_SERIES) {
        return series_next_words(canvas, item->ref);
    }
    if (item->target == MENU_ACTIVITIES && canvas->app->style.type_scale == SCALE_NORMAL) {
        return T(canvas, MSG_HOME_TILE_EVENTS);
    }
    return service != NULL ? service_next_words(canvas, service) : NULL;
}

struct tile menu_tile_of(const struct canvas *canvas, const struct menu_item *item)
{
    struct accent *accent = NULL;
    if (item->has_colour) {
        accent = arena_alloc(canvas->arena, sizeof *accent);
        *accent = style_accent(&canvas->app->style, visitor_audience(item->colour));
    }
    return (struct tile){.title = canvas_text(canvas, item->name),
                         .line = line_of(canvas, item),
                         .icon = item->icon,
                         .kind = item->size == MENU_SIZE_LARGE ? TILE_FILLED : TILE_PLAIN,
                         .accent = accent};
}

/* A wide window has room for four; three, where they leave fewer gaps in the last row; a few, which
 * would become towers, lie one below the other. */
int menu_columns(const struct style *style, int n)
{
    enum { FEW = 3 };
    if (n <= FEW + 1) {
        return n <= FEW ? 1 : 2;
    }
    bool is_four = style->orientation == LANDSCAPE && (4 - n % 4) % 4 < (3 - n % 3) % 3;
    return is_four ? 4 : 3;
}

struct box menu_cell(const struct style *style, struct box box, int columns, int n, int i)
{
    int rows = (n + columns - 1) / columns, row = 0, across = (n + rows - 1) / rows;
    while (i >= across) {
        i -= across;
        n -= across;
        row++;
        across = (n + rows - row - 1) / (rows - row);
    }
    return box_column(box_row(box, row, rows, style->gap_px), i, across, style->gap_px);
}

bool menu_has_large_column(const struct style *style, int large, int plain)
{
    return style->orientation == LANDSCAPE && large == 2 && plain >= 4 && plain <= 9;
}

int menu_count_beside(int plain)
{
    return plain > 4 ? 3 : 2;
}

struct box menu_box(const struct style *style, struct box box, size_t large, size_t n, size_t i)
{
    int gap = style->gap_px, plain = (int)(n - large), at = (int)i - (int)large;
    int columns = menu_columns(style, plain), rows = (plain + columns - 1) / columns;
    if (menu_has_large_column(style, (int)large, plain) && 2 * box.w > 3 * box.h) {
        columns = menu_count_beside(plain);
        struct box left = box_cut_left(&box, (box.w - columns * gap) * 11 / (11 + 10 * columns));
        box_cut_left(&box, gap);
        return i < large ? box_row(left, (int)i, (int)large, gap)
                         : menu_cell(style, box, columns, plain, at);
    }
    if (columns < 3 && plain > 0 && box.h + gap < (rows + (large > 0)) * (style->touch_px + gap)) {
        columns = plain; /* Their rows would be too low for a finger. */
        rows = 1;
    } else if (large == 0 && rows > 3 && style->orientation == LANDSCAPE &&
               box.h + gap < rows * (style->touch_px + gap)) {
        columns = (plain + 2) / 3; /* A wide window always has the height for three rows. */
    }
    if (large > 0) {
        /* The large ones have their icons beside the words, and so need a little less height. */
        int share = (box.h - rows * gap) * 9 / (9 + rows * 10);
        int most = box.h - rows * (gap + style->touch_px);
        share = share > most && most >= style->touch_px ? most : share;
        struct box top = rows > 0 ? box_cut_top(&box, share) : box;
        box_cut_top(&box, gap);
        if (i < large) {
            return box_column(top, (int)i, (int)large, gap);
        }
    }
    return menu_cell(style, box, columns, plain, at);
}

const char *menu_title(const struct canvas *canvas, enum menu_target target, const char *ref,
                       const char *otherwise)
{
    const struct app *app = canvas->app;
    const struct menu *menu =
        catalogue_menu_of_day(app->setup.catalogue, app->setup.station, app->visit.visitor,
                              day_of_instant(app->setup.now));
    for (size_t i = 0; menu && app->visit.trail.n == 2 && i < menu->items_len; i++) {
        const struct menu_item *item = &menu->items[i];
        if (item->target == target && str_equal(item->ref, ref) &&
            menu_item_is_shown(item, app->setup.now)) {
            return canvas_text(canvas, item->name);
        }
    }
    return otherwise;
}
