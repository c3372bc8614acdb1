/* A page's parts as the house's widgets. */
#include <string.h>

#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/studio.h"
#include "kiosk/screens/pages/arrange.h"

enum { WEEK_DAYS = 7, ICON_LEAST_PX = 150 };
enum { MAP_PERMILLE = 560 }; /* of a wide window that a map takes at most */

static bool is_touchable(const struct outline_part *part)
{
    return part->go != NULL || part->deed != NULL;
}

struct tap part_tap_of(const struct outline_part *part)
{
    return (struct tap){.id = part->id,
                        .action = {is_touchable(part) ? ACT_PART : ACT_NONE, 0,
                                   is_touchable(part) ? part->id : NULL},
                        .state = part->state == OUTLINE_CHOSEN     ? TAP_CHOSEN
                                 : part->state == OUTLINE_DISABLED ? TAP_DISABLED
                                                                   : TAP_NORMAL,
                        .is_submit = part->is_final,
                        .secrecy = part->is_personal ? SECRECY_ALL : SECRECY_NONE};
}

struct banner part_banner_of(const struct outline_part *part)
{
    static const struct banner of[] = {[OUTLINE_INFO] = {.tone = TONE_BLUE, .icon = "info"},
                                       [OUTLINE_GOOD] = {.tone = TONE_GOOD, .icon = "check"},
                                       [OUTLINE_CAUTION] = {.tone = TONE_YELLOW, .icon = "alert"},
                                       [OUTLINE_WRONG] = {.tone = TONE_RED, .icon = "alert"}};
    return (struct banner){of[part->tone].tone, of[part->tone].icon, part->label, part->line};
}

struct tag part_mark_of(const struct outline_part *part)
{
    static const struct tag of[] = {[OUTLINE_UNMARKED] = {.tone = TONE_GREY},
                                    [OUTLINE_BLUE] = {.icon = "mark-blue", .tone = TONE_BLUE},
                                    [OUTLINE_YELLOW] = {.icon = "mark-yellow", .tone = TONE_YELLOW},
                                    [OUTLINE_RED] = {.icon = "mark-red", .tone = TONE_RED}};
    return (struct tag){
        .label = part->tag, .icon = of[part->mark].icon, .tone = of[part->mark].tone};
}

/* Without a label where the page has none. */
static struct button main_of(const struct outline *page)
{
    struct button button = {0};
    for (size_t i = 0; i < page->n; i++) {
        const struct outline_part *part = &page->parts[i];
        if (part->kind == OUTLINE_MAIN) {
            button = (struct button){.tap = part_tap_of(part),
                                     .label = part->label,
                                     .icon = part->icon,
                                     .kind = part->is_aside ? BUTTON_OUTLINE : BUTTON_FILLED};
        }
    }
    return button;
}

void parts_put_bottom(const struct canvas *canvas, struct box *rest, const struct outline *page)
{
    struct button button = main_of(page);
    chrome_bottom(canvas, rest, &button, button.label != NULL ? 1 : 0);
}

/* ---- runs of one kind ---- */

static struct row row_of(const struct outline_part *part)
{
    struct row row = {.tap = part_tap_of(part),
                      .icon = part->icon,
                      .title = part->label,
                      .line = part->line,
                      .end = part->go != NULL ? ROW_CHEVRON : ROW_PLAIN};
    row.tap.state = TAP_NORMAL;
    row.tag = (struct tag){.label = part->tag,
                           .tone = part->tone != OUTLINE_INFO      ? part_banner_of(part).tone
                                   : part->state == OUTLINE_CHOSEN ? TONE_GOOD
                                                                   : TONE_GREY};
    if (part->mark != OUTLINE_UNMARKED) {
        row.tag = part_mark_of(part);
    }
    return row;
}

static void put_rows(const struct canvas *canvas, struct column *column, const char *heading,
                     const struct outline_part *parts, size_t n)
{
    struct row *rows = arena_array(canvas->arena, n, sizeof *rows);
    size_t len = 0;
    for (size_t i = 0; i < n; i++) {
        if (parts[i].kind != OUTLINE_BUTTON) {
            rows[len++] = row_of(&parts[i]);
            continue;
        }
        struct button *button = arena_alloc(canvas->arena, sizeof *button);
        *button = (struct button){
            .tap = part_tap_of(&parts[i]), .label = parts[i].label, .size = BUTTON_INLINE};
        /* Its own word tells of nobody; whose it is, is told by the row's number then. */
        button->tap.secrecy = SECRECY_NONE;
        button->tap.about = rows[len - 1].tap.secrecy != SECRECY_NONE ? TN(canvas, (int64_t)len)
                                                                      : rows[len - 1].title;
        rows[len - 1].button = button;
    }
    if (heading != NULL) {
        column_titled_rows(column, heading, rows, len);
    } else {
        column_rows(column, rows, len);
    }
}

static void put_facts(const struct canvas *canvas, struct column *column,
                      const struct outline_part *parts, size_t n)
{
    struct fact *facts = arena_array(canvas->arena, n, sizeof *facts);
    for (size_t i = 0; i < n; i++) {
        facts[i] = (struct fact){.icon = parts[i].icon,
                                 .label = parts[i].label,
                                 .value = parts[i].line != NULL ? parts[i].line : "",
                                 .secrecy = parts[i].is_personal ? SECRECY_VALUE : SECRECY_NONE};
    }
    column_facts(column, FACTS_TIGHT, facts, n);
}

/* As tiles stand on home; of a menu with a chosen one just that, so that its tools are beside it.
 */
static void put_tiles(const struct canvas *canvas, struct column *column,
                      const struct outline_part *parts, size_t n)
{
    static const enum menu_size sizes[] = {MENU_SIZE_LARGE, MENU_SIZE_NORMAL, MENU_SIZE_BAR};
    struct row *rows = arena_array(canvas->arena, n, sizeof *rows);
    size_t len = 0, chosen = n;
    for (size_t k = 0; k < MENU_SIZE_COUNT; k++) {
        for (size_t i = 0; i < n; i++) {
            if (parts[i].tile->size == sizes[k]) {
                chosen = parts[i].state == OUTLINE_CHOSEN ? len : chosen;
                rows[len] = row_of(&parts[i]);
                rows[len].title = arena_printf(canvas->arena, "%zu. %s", len + 1, parts[i].label);
                len++;
            }
        }
    }
    column_rows(column, chosen < n ? &rows[chosen] : rows, chosen < n ? 1 : len);
}

static void put_chips(const struct canvas *canvas, struct column *column,
                      const struct outline_part *parts, size_t n)
{
    struct chip *chips = arena_array(canvas->arena, n, sizeof *chips);
    size_t len = 0;
    for (size_t i = 0; i < n; i++) {
        chips[len++] = (struct chip){
            .tap = part_tap_of(&parts[i]), .label = parts[i].label, .icon = parts[i].icon};
    }
    column_chips(column, chips, len);
}

static void put_choices(const struct canvas *canvas, struct column *column, const char *title,
                        const struct outline_part *parts, size_t n)
{
    struct choice *choices = arena_array(canvas->arena, n, sizeof *choices);
    for (size_t i = 0; i < n; i++) {
        choices[i] = (struct choice){.tap = part_tap_of(&parts[i]),
                                     .kind = parts[i].tick != NULL ? CHOICE_CHECK : CHOICE_RADIO,
                                     .label = parts[i].label,
                                     .line = parts[i].line};
    }
    if (title != NULL) {
        column_question(column, title, choices, n, 1);
    } else {
        column_space(column);
        column_choices(column, choices, n, parts[0].tick != NULL ? 2 : 1);
    }
}

static void put_icons(const struct canvas *canvas, struct column *column,
                      const struct outline_part *parts, size_t n)
{
    int columns = column->box.w / style_type_px(&canvas->app->style, TYPE_SMALL, ICON_LEAST_PX);
    struct cell *cells = arena_array(canvas->arena, n, sizeof *cells);
    columns = columns < 1 ? 1 : columns;
    for (size_t i = 0; i < n; i++) {
        cells[i] = (struct cell){
            .tap = part_tap_of(&parts[i]), .icon = parts[i].icon, .label = parts[i].label};
    }
    for (size_t at = 0; at < n; at += (size_t)columns) {
        column_space(column);
        column_put(column, card_cells, cells + at,
                   n - at < (size_t)columns ? n - at : (size_t)columns, columns);
    }
}

/* Each day in its weekday's column; with `has_names` those stand above. */
static int put_week(const struct ui *ui, struct box box, const struct canvas *canvas,
                    const struct outline_part *days, size_t n, bool has_names)
{
    int gap = ui->style->key_gap_px, top = 0, height = 0;
    for (int i = 0; has_names && i < WEEK_DAYS; i++) {
        struct box at = box_column((struct box){box.x, box.y, box.w, 0}, i, WEEK_DAYS, gap);
        top = widget_text(ui, box_inset(at, -gap, 0),
                          &(struct text_block){.utf8 = T(canvas, (enum msg)(MSG_DAY_MON + i)),
                                               .type = TYPE_TAG,
                                               .align = ALIGN_CENTRE,
                                               .ink = ui->style->ink2,
                                               .back = ui->style->bg});
    }
    for (size_t i = 0; i < n; i++) {
        struct box at =
            box_column((struct box){box.x, box.y + top, box.w, 0}, days[i].column, WEEK_DAYS, gap);
        struct word_key key = {part_tap_of(&days[i]), days[i].label};
        key.tap.about = days[i].line;
        height = input_words(ui, at, &key, 1, 1);
    }
    return top + height + gap;
}

static void put_weeks(const struct canvas *canvas, struct column *column,
                      const struct outline_part *parts, size_t n)
{
    bool has_names = true;
    column_space(column);
    for (size_t at = 0, len; at < n; at += len) {
        len = (size_t)(WEEK_DAYS - parts[at].column);
        len = len < n - at ? len : n - at;
        if (parts[at + len - 1].state == OUTLINE_DISABLED && parts[at].state == OUTLINE_DISABLED) {
            continue; /* a week that is over */
        }
        has_names = has_names || column_height(column, put_week, canvas, parts + at, len, false) >
                                     column_room(column);
        column_put(column, put_week, canvas, parts + at, len, has_names);
        has_names = false;
    }
}

/* A month that the left column does not hold begins in the right one. */
static void put_days(const struct canvas *canvas, struct column *column,
                     const struct outline_part *parts, size_t n)
{
    struct column trial = column_trial(column);
    put_weeks(canvas, &trial, parts, n);
    if (column_left(column) > 0 && trial.chunk != column->chunk) {
        column_break(column);
    }
    put_weeks(canvas, column, parts, n);
}

/* One that leads somewhere is a row. */
/* Up to and with the end of its first sentence, or of a part of one. */
static size_t sentence_len(const char *text)
{
    static const char *const ends[] = {". ", "; ", "\xe3\x80\x82", "\xef\xbc\x9b"};
    size_t len = strlen(text);
    for (size_t i = 0; i < sizeof ends / sizeof ends[0]; i++) {
        const char *at = strstr(text, ends[i]);
        if (at != NULL && (size_t)(at - text) < len) {
            len = (size_t)(at - text) + strlen(ends[i]);
        }
    }
    return len;
}

/* A long sentence, such as a list of names, is divided after a comma. */
static size_t piece_len(const char *text)
{
    enum { LONG_BYTES = 120 };
    size_t len = sentence_len(text);
    const char *comma = len > LONG_BYTES ? strstr(text + LONG_BYTES, ", ") : NULL;
    return comma != NULL && comma < text + len ? (size_t)(comma - text) + strlen(", ") : len;
}

/* A note that is higher than a page goes on in the next column. */
static void put_long_note(const struct canvas *canvas, struct column *column,
                          const struct outline_part *part)
{
    column_section(column, part->label, NULL);
    for (const char *at = part->line; at[0] != '\0'; at += piece_len(at)) {
        column_text(column,
                    &(struct text_block){.utf8 = arena_strndup(canvas->arena, at, piece_len(at)),
                                         .type = TYPE_BODY,
                                         .role = ROLE_TEXT,
                                         .ink = canvas->app->style.ink});
    }
}

static void put_note(const struct canvas *canvas, struct column *column,
                     const struct outline_part *part)
{
    struct banner banner = part_banner_of(part);
    if (part->id != NULL && strcmp(part->id, STUDIO_DRAG_HINT) == 0) {
        banner.title = T(canvas, MSG_STUDIO_HINT_LIST);
    }
    if (part->line != NULL && !part->is_personal &&
        column_height(column, widget_banner, &banner) > column->box.h) {
        put_long_note(canvas, column, part);
    } else {
        column_banner(column, &banner);
    }
    if (part->go != NULL) {
        struct chip chip = {
            .tap = part_tap_of(part), .label = T(canvas, MSG_STUDIO_MEND), .icon = "pen"};
        column_chips(column, &chip, 1);
    }
}

/* Below the title rather than on a page of its own, with room for buttons that move a pin; a wide
 * window has it beside the column. */
static void put_map(const struct canvas *canvas, struct column *column,
                    const struct outline_part *parts, size_t n)
{
    const struct style *style = &canvas->app->style;
    struct ui dry = column_measuring(column);
    if (style->orientation == LANDSCAPE) {
        return;
    }
    column_space(column);
    struct box box = column_natural(column);
    box.h = column_room(column) - (parts->go != NULL ? style->chip_px + 2 * style->gap_px : 0);
    box.h = box.h >= column->box.h / 2 ? box.h : column->box.h;
    box = column_take(column, map_put(canvas, &dry, box, parts, n).h);
    map_put(canvas, &column->ui, box, parts, n);
}

static size_t run_of(const struct outline_part *parts, size_t n)
{
    enum outline_part_kind kind = parts[0].kind;
    size_t len = 1;
    if (kind == OUTLINE_MAP) {
        return map_parts(parts, n);
    }
    while (
        len < n && kind != OUTLINE_NOTE && kind != OUTLINE_HEADING &&
        (parts[len].kind == kind || (kind == OUTLINE_ROW && parts[len].kind == OUTLINE_BUTTON))) {
        len++;
    }
    return len;
}

static void put_run(const struct canvas *canvas, struct column *column,
                    const struct outline_part *parts, size_t n, const char *heading)
{
    if (heading != NULL && parts[0].kind != OUTLINE_CHOICE && parts[0].kind != OUTLINE_ROW) {
        column_section(column, heading, NULL);
    }
    switch (parts[0].kind) {
    case OUTLINE_NOTE:
        put_note(canvas, column, parts);
        break;
    case OUTLINE_ROW:
        put_rows(canvas, column, heading, parts, n);
        break;
    case OUTLINE_FACT:
        put_facts(canvas, column, parts, n);
        break;
    case OUTLINE_TILE:
        put_tiles(canvas, column, parts, n);
        break;
    case OUTLINE_CHOICE:
        put_choices(canvas, column, heading, parts, n);
        break;
    case OUTLINE_TAB:
    case OUTLINE_TOOL:
        put_chips(canvas, column, parts, n);
        break;
    case OUTLINE_ICON:
        put_icons(canvas, column, parts, n);
        break;
    case OUTLINE_DAY:
        put_days(canvas, column, parts, n);
        break;
    case OUTLINE_CELL:
        cells_put(column, parts, n);
        break;
    case OUTLINE_MAP:
        put_map(canvas, column, parts, n);
        break;
    case OUTLINE_PIN:
    case OUTLINE_LEGEND:
    case OUTLINE_COLUMN:
    case OUTLINE_VALUE:
    case OUTLINE_REMARK:
    case OUTLINE_FIELD:
    case OUTLINE_FILTER:
    case OUTLINE_HEADING:
    case OUTLINE_BUTTON:
    case OUTLINE_MAIN:
        break;
    }
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct outline *page = canvas->subject;
    const char *heading = NULL;
    column_title(column, page->title, page->line);
    column_content(column);
    for (size_t at = 0, len; at < page->n; at += len) {
        const struct outline_part *part = &page->parts[at];
        len = run_of(part, page->n - at);
        put_run(canvas, column, part, len, heading);
        if (part->kind == OUTLINE_CHOICE) {
            column_gap(column, canvas->app->style.key_gap_px);
        }
        heading = part->kind == OUTLINE_HEADING ? part->label : NULL;
    }
}

/* The map stays while the rest is turned beside it. */
static void put_beside_map(const struct canvas *canvas, struct box rest, const char *id, size_t at)
{
    const struct outline *page = canvas->subject;
    const struct style *style = &canvas->app->style;
    const struct outline_part *map = &page->parts[at];
    size_t n = map_parts(map, page->n - at);
    struct ui dry = widget_dry(&canvas->ui);
    parts_put_bottom(canvas, &rest, page);
    struct box box = box_inset(rest, style->margin_px, style->gap_px);
    box.w = box.w * MAP_PERMILLE / 1000;
    int width = map_put(canvas, &dry, box, map, n).w;
    box.w = width > box.w * 3 / 4 ? width : box.w * 3 / 4;
    box_cut_left(&rest, style->margin_px + box.w);
    chrome_column(canvas, rest, id, page->title, body);
    map_put(canvas, &canvas->ui, box, map, n);
}

void parts_put_list(const struct canvas *canvas, struct box rest, const char *id,
                    const struct outline *page, const struct button *beside)
{
    struct canvas own = *canvas;
    own.subject = page;
    for (size_t i = 0; i < page->n; i++) {
        own.is_one_column = own.is_one_column || page->parts[i].kind == OUTLINE_CELL;
        if (page->parts[i].kind == OUTLINE_MAP && canvas->app->style.orientation == LANDSCAPE) {
            own.is_one_column = true;
            put_beside_map(&own, rest, id, i);
            return;
        }
    }
    struct button buttons[2];
    size_t n = 0;
    if (beside != NULL) {
        buttons[n++] = *beside;
    }
    buttons[n] = main_of(page);
    n += buttons[n].label != NULL;
    chrome_column_submit(&own, rest, id, page->title, body, buttons, n);
}
