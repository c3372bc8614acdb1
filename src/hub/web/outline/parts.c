/* The parts of outlines: the studio's pages, and the ledgers'. */
#include <string.h>

#include <jansson.h>

#include "base/base64.h"
#include "base/str.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/studio.h"
#include "core/pages/labels.h"
#include "core/pages/page.h"
#include "core/pages/ringing.h"
#include "core/pages/row.h"
#include "core/store/ops/parts.h"
#include "features/stats/map/picture.h"
#include "hub/web/drafts/draft_forms.h"
#include "hub/web/outline/ledger_answers.h"
#include "hub/web/outline/outline_drawing.h"
#include "hub/web/page_studio.h"
#include "service/public/station_pages.h"

enum { WEEK_DAYS = 7 };

const char *studio_link(struct arena *arena, const char *station, const char *path)
{
    return path == NULL                          ? ""
           : str_equal(path, STUDIO_TO_DESK)     ? COUNTER_ROOT
           : str_equal(path, STUDIO_TO_CALL_OFF) ? COUNTER_ROOT "/sessions#matter"
           : str_equal(path, STUDIO_TO_TELL)
               ? COUNTER_ROOT "/tell#matter"
               : arena_printf(arena, COUNTER_ROOT COUNTER_STUDIO "/%s/%s", station, path);
}

const char *ledger_link_with(struct arena *arena, const char *path, const char *query)
{
    const char *link = ledger_link(arena, path);
    bool is_within = str_starts(link, COUNTER_ROOT COUNTER_LEDGER "/") && strchr(link, '?') == NULL;
    return query != NULL && is_within ? arena_printf(arena, "%s%s", link, query) : link;
}

void page_warnings(struct html *html, const json_t *list)
{
    struct outline all = ledger_page_take(json_object_get(list, "reminders"), html->arena).outline;
    for (size_t i = 0; i < all.n; i++) {
        const struct outline_part *part = &all.parts[i];
        if (part->tone == OUTLINE_WRONG && part->go != NULL && !ledger_reminder_sounds(part)) {
            html_write(
                html,
                "<p class=\"reminder urgent\" role=\"alert\"><a href=\"%s\"><b>%s</b>%s</a></p>\n",
                ledger_link(html->arena, part->go), part->label,
                html_some(html, " %s", part->line));
        }
    }
}

void part_end_form(struct html *html, const char *icon, enum msg label)
{
    html_write(html, "<button class=\"chip large filled\">%s%s</button></form>\n",
               markup_icon_as(html, icon, "icon"), html_say(html, label));
}

void part_begin_form(struct html *html, const struct studio_view *view, const char *classes)
{
    html_form_with(html, view->root != NULL ? view->root : COUNTER_STUDIO, classes,
                   html_attribute(html, "id", view->form_id));
    html_hidden(html, "at",
                view->root != NULL ? view->path
                                   : arena_printf(html->arena, "%s/%s", view->station, view->path));
    html_hidden(html, "turn", view->turn);
    if (view->root != NULL && view->station != NULL) {
        html_hidden(html, "station", view->station);
    }
    if (view->tab != NULL) {
        html_hidden(html, "tab", view->tab);
    }
    if (view->address != NULL) {
        ledger_address_put(html, view->address, view->is_inner);
    }
    if (view->draft != NULL) {
        draft_put_permit(html, view->draft);
    }
}

static const char *part_mark_class(enum outline_mark mark)
{
    static const char *const of[] = {[OUTLINE_UNMARKED] = "",
                                     [OUTLINE_BLUE] = "mark-blue",
                                     [OUTLINE_YELLOW] = "mark-yellow",
                                     [OUTLINE_RED] = "mark-red"};
    return of[mark];
}

struct markup part_make_tag(struct html *html, const struct outline_part *part)
{
    if (part->mark != OUTLINE_UNMARKED && (part->tag != NULL || part->kind != OUTLINE_VALUE)) {
        return html_format(html, " <span class=\"tag marked %s\">%s</span>",
                           part_mark_class(part->mark), part->tag);
    }
    const char *tone = part->tone == OUTLINE_WRONG                                   ? "bad"
                       : part->tone == OUTLINE_CAUTION                               ? "caution"
                       : part->tone == OUTLINE_GOOD || part->state == OUTLINE_CHOSEN ? "done"
                                                                                     : "withdrawn";
    return part->tag != NULL && part->tag[0] != '\0'
               ? html_format(html, " <span class=\"tag %s\">%s</span>", tone, part->tag)
               : MARKUP("");
}

static struct markup make_words(struct html *html, const struct outline_part *part)
{
    return html_format(
        html, "%s<span class=\"words\">%s%s</span>%s", markup_icon_as(html, part->icon, "icon"),
        html_some(html, "<b>%s</b>", part->label),
        html_some(html, " <span>%s</span>", part->kind != OUTLINE_DAY ? part->line : NULL),
        part_make_tag(html, part));
}

static bool can_open(const struct studio_view *view, const struct outline_part *part)
{
    return part->opens_here && part->go != NULL && view->address != NULL &&
           !str_starts(part->go, "out/");
}

bool part_is_open(const struct studio_view *view, const struct outline_part *part)
{
    return can_open(view, part) && !view->is_inner && str_equal(part->go, view->address->open);
}

struct markup parts_take_opened(const struct studio_view *view, const struct outline_part *parts,
                                size_t n)
{
    struct markup opened = MARKUP("");
    for (size_t i = 0; view->opened != NULL && i < n; i++) {
        if (part_is_open(view, &parts[i])) {
            opened = *view->opened;
            *view->opened = MARKUP("");
            break;
        }
    }
    return opened;
}

const char *part_link(struct arena *arena, const struct studio_view *view,
                      const struct outline_part *part)
{
    if (view->address == NULL) {
        return view->root != NULL ? ledger_link_with(arena, part->go, view->query)
                                  : studio_link(arena, view->station, part->go);
    }
    struct ledger_address next = ledger_address_closed(view->address);
    if (can_open(view, part) && view->is_inner) {
        next = *view->address;
        next.inner = part->go;
    } else if (can_open(view, part) && !part_is_open(view, part)) {
        next.open = next.inner = part->go;
    } else if (!can_open(view, part)) {
        bool is_same_list =
            !view->is_inner && (part->kind == OUTLINE_TAB || part->kind == OUTLINE_COLUMN);
        next.list = part->go;
        next.find = is_same_list ? next.find : "";
        next.ticks = view->is_inner || view->address->open[0] == '\0' ? view->address->ticks : "";
    }
    return ledger_address_link(arena, &next, view->query, "");
}

void part_put(struct html *html, const struct studio_view *view, const struct outline_part *part,
              const char *classes)
{
    const char *chosen = part->state == OUTLINE_CHOSEN ? "true" : NULL;
    struct markup words = make_words(html, part);
    struct attributes own = html_attributes(
        html, "%a%a class=\"%s%s\"", html_attribute(html, "data-part", part->id),
        html_attribute(html, "aria-label", part->kind == OUTLINE_DAY ? part->line : NULL), classes,
        part->is_final ? " final" : "");
    if (part->state == OUTLINE_DISABLED) {
        html_write(html, "<button disabled%a>%s</button>", own, words);
    } else if (part->go != NULL) {
        html_write(html, "<a href=\"%s\"%a%a%a>%s</a>", part_link(html->arena, view, part),
                   html_attribute(html, "aria-current", chosen),
                   html_attribute(html, "aria-expanded", part_is_open(view, part) ? "true" : NULL),
                   own, words);
    } else if (part->deed != NULL) {
        /* With the permit, this form's lack of answers would replace the draft of the page's form.
         */
        struct studio_view plain = *view;
        plain.draft = answers_are_asked(&view->outline) ? NULL : view->draft;
        part_begin_form(html, &plain, "deed");
        html_hidden(html, "part", part->id);
        if (view->root != NULL) {
            html_hidden(html, "deed", ledger_deed_mark(html->arena, part));
        }
        html_write(html, "<button%a%a>%s</button></form>",
                   html_attribute(html, "aria-pressed", chosen), own, words);
    } else {
        html_write(html, "<div%a>%s</div>", own, words);
    }
}

/* ---- runs of one kind ---- */

/* A phone number can be dialled, and the address of a page for residents can be copied. */
static struct markup make_fact(struct html *html, const struct outline_part *fact)
{
    if (fact->tag != NULL) {
        return html_format(html, "<a href=\"tel:%s\">%s</a>", fact->tag, fact->line);
    }
    if (fact->line == NULL || !str_starts(fact->line, "http") ||
        strstr(fact->line, STATION_PAGES_PATH) == NULL) {
        return html_format(html, "%s", fact->line);
    }
    const struct web_button copy = {
        html_say(html, MSG_JOB_PAGE_SLIP_COPY), .classes = "little copies",
        .more = html_attributes(html, " type=\"button\" hidden data-done=\"%s\"",
                                html_say(html, MSG_JOB_PAGE_SLIP_COPIED))};
    return html_format(html, "<span class=\"line\"><span class=\"grow text\">%s</span>%s</span>",
                       fact->line, markup_button(html, copy));
}

void part_put_note(struct html *html, const struct studio_view *view,
                   const struct outline_part *part)
{
    static const struct {
        const char *classes, *icon;
    } tones[] = {[OUTLINE_INFO] = {"", "info"},
                 [OUTLINE_GOOD] = {"good", "check"},
                 [OUTLINE_CAUTION] = {"caution", "alert"},
                 [OUTLINE_WRONG] = {"bad", "alert"}};
    const struct outline_part words = {
        .icon = tones[part->tone].icon, .label = part->label, .line = part->line};
    size_t mark = html_mark(html);
    html_write(html, "%s", make_words(html, &words));
    if (part->go != NULL) {
        part_put(html, view,
                 &(struct outline_part){.id = part->id,
                                        .icon = "pen",
                                        .label = text_get(html->lang, MSG_STUDIO_MEND),
                                        .go = part->go},
                 "chip");
    }
    html_notice_box(html, (struct web_notice){tones[part->tone].classes, html_cut(html, mark),
                                              .is_outcome = true, .has_blocks = true});
}

void parts_put_buttons(struct html *html, const struct studio_view *view,
                       const struct outline_part *parts, size_t n)
{
    for (size_t i = 0; i < n && parts[i].kind != OUTLINE_REMARK; i++) {
        if (parts[i].kind == OUTLINE_BUTTON) {
            part_put(html, view, &parts[i],
                     parts[i].undoes     ? "btn little plain undoes"
                     : parts[i].is_aside ? "btn little plain"
                                         : "btn little");
        }
    }
}

size_t parts_of_row(const struct outline_part *parts, size_t n)
{
    size_t len = 1;
    while (len < n && parts[0].kind == OUTLINE_ROW &&
           (parts[len].kind == OUTLINE_VALUE || parts[len].kind == OUTLINE_BUTTON ||
            parts[len].kind == OUTLINE_REMARK)) {
        len++;
    }
    return len;
}

static void put_rows(struct html *html, const struct studio_view *view,
                     const struct outline_part *parts, size_t n)
{
    html_write(html, "<ul class=\"lines\">\n");
    for (size_t at = 0, len = 0; at < n; at += len) {
        const struct outline_part *row = &parts[at];
        len = parts_of_row(row, n - at);
        html_write(html, "<li>");
        part_put(html, view, row, row->kind == OUTLINE_CHOICE ? "item option" : "item");
        parts_put_buttons(html, view, row + 1, len - 1);
        html_write(html, "</li>\n");
        for (size_t i = 1; i < len; i++) {
            if (row[i].kind == OUTLINE_REMARK) {
                html_write(html, "<li class=\"remark\">%s</li>\n",
                           table_make_remark(html, view, row + i, len - i));
            }
        }
        html_write(
            html, "%s",
            html_some(html, "<li class=\"within\">%s</li>\n", parts_take_opened(view, row, len)));
    }
    html_write(html, "</ul>\n");
}

static void put_group(struct html *html, const struct studio_view *view,
                      const struct outline_part *parts, size_t n)
{
    enum outline_part_kind kind = parts[0].kind;
    bool is_beside_tiles = view->page != NULL && view->page->look != STUDIO_LIST;
    bool is_chip = is_beside_tiles || kind == OUTLINE_DAY || kind == OUTLINE_ICON;
    html_write(html, "<div class=\"%s\">",
               kind == OUTLINE_DAY    ? "days"
               : kind == OUTLINE_ICON ? "icons"
               : kind == OUTLINE_TAB  ? (is_chip ? "chips tabs" : "tabs")
                                      : "chips");
    for (int i = 0; kind == OUTLINE_DAY && i < WEEK_DAYS + parts[0].column; i++) {
        html_write(html, "<span aria-hidden=\"true\">%s</span>",
                   i < WEEK_DAYS ? html_say(html, MSG_DAY_MON + i) : "");
    }
    for (size_t i = 0; i < n; i++) {
        part_put(html, view, &parts[i], is_chip ? "chip" : kind == OUTLINE_TAB ? "tab" : "btn");
    }
    html_write(html, "</div>\n");
}

/* Writes the cells of the row that begins at `at`, and returns where the next row begins. */
static size_t put_cells(struct html *html, const struct studio_view *view,
                        const struct outline_part *parts, size_t at, size_t n)
{
    size_t i = at;
    for (int column = 0; i < n && (i == at || parts[i].column != 0); i++, column++) {
        const struct outline_part *cell = &parts[i];
        for (; column < cell->column; column++) {
            html_write(html, "<td></td>");
        }
        bool is_head = (at == 0 || column == 0) && cell->label != NULL && cell->label[0] != '\0';
        if (is_head) {
            html_write(html, "<th scope=\"%s\" class=\"%s\">", at == 0 ? "col" : "row",
                       part_mark_class(cell->mark));
        } else {
            html_write(html, "<td class=\"%s\">", part_mark_class(cell->mark));
        }
        part_put(html, view, cell, "cell");
        html_write(html, "%s", is_head ? MARKUP("</th>") : MARKUP("</td>"));
    }
    return i;
}

/* Where it is too wide it scrolls by itself, also by keys. */
static void put_table(struct html *html, const struct studio_view *view,
                      const struct outline_part *parts, size_t n)
{
    html_write(html, "<div class=\"cells\" tabindex=\"0\">");
    size_t mark = html_mark(html), at = put_cells(html, view, parts, 0, n);
    html_table_begin(
        html, (struct web_table){.caption = view->outline.title, .cells = html_cut(html, mark)});
    while (at < n) {
        html_write(html, "<tr>");
        at = put_cells(html, view, parts, at, n);
        html_write(html, "</tr>\n");
    }
    html_table_end(html);
    html_write(html, "</div>\n");
}

/* ---- a map ---- */

/* In the units of its drawing, which is shown with about one dot for each. */
enum { MAP_WIDTH = 800, MAP_EM = 15, MAP_LINE = 19, MAP_PAD = 7, MAP_MARK = 17, MAP_LEAST = 26 };

/* Browsers have their own faces: a little more than any of them needs. */
static int width_of(const char *text)
{
    int tenths = 0;
    for (const unsigned char *at = (const unsigned char *)text; at != NULL && *at != '\0'; at++) {
        tenths += *at >= 0xC0 ? 10 : *at < 0x80 ? 6 : 0;
    }
    return MAP_EM * tenths / 10;
}

static struct label label_of(const struct outline_part *pin, bool is_named)
{
    int name = is_named || pin->line == NULL ? width_of(pin->label) : 0;
    int number = width_of(pin->line) + (pin->mark != OUTLINE_UNMARKED ? MAP_MARK : 0);
    int width = (name > number ? name : number) + 2 * MAP_PAD;
    return (struct label){.w = width > MAP_LEAST ? width : MAP_LEAST,
                          .h = MAP_LINE * (name > 0 && pin->line != NULL ? 2 : 1) + MAP_PAD};
}

/* Around x and y. */
static void put_mark(struct html *html, enum outline_mark mark, int x, int y)
{
    static const char *const shapes[] = {[OUTLINE_UNMARKED] = "m-7 0a7 7 0 1 0 0-.1z",
                                         [OUTLINE_BLUE] = "m-6 0a6 6 0 1 0 0-.1z",
                                         [OUTLINE_YELLOW] = "m0-7 7 13h-14z",
                                         [OUTLINE_RED] = "m-3-7h6l4 4v6l-4 4h-6l-4-4v-6z"};
    html_write(html, "<path d=\"M%d %d%s\"/>", x, y, shapes[mark]);
}

static void put_label(struct html *html, const struct outline_part *pin, struct label label)
{
    int x = label.x + label.w / 2, y = label.y + (MAP_PAD + MAP_LINE) / 2;
    html_write(html, "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"6\"/>", label.x,
               label.y, label.w, label.h);
    if (pin->line == NULL || label.h > 2 * MAP_LINE) {
        html_write(html, "<text x=\"%d\" y=\"%d\">%s</text>", x, y, pin->label);
        y += MAP_LINE;
    }
    if (pin->mark != OUTLINE_UNMARKED) {
        put_mark(html, pin->mark, x - width_of(pin->line) / 2 - 2, y);
        x += MAP_MARK / 2;
    }
    if (pin->line != NULL && pin->line[0] != '\0') {
        html_write(html, "<text class=\"amount\" x=\"%d\" y=\"%d\">%s</text>", x, y, pin->line);
    }
}

static void put_pin(struct html *html, const struct outline_part *pin, struct label label,
                    int height)
{
    struct attributes own = html_attributes(
        html, "%a class=\"map-pin shade-%d %s%s\"", html_attribute(html, "data-part", pin->id),
        pin->shade, part_mark_class(pin->mark), pin->state == OUTLINE_CHOSEN ? " chosen" : "");
    html_write(html, "%s<title>%s%s%s</title>",
               pin->go != NULL
                   ? html_format(html, "<a href=\"%s\"%a>", ledger_link(html->arena, pin->go), own)
                   : html_format(html, "<g%a>", own),
               pin->label, html_some(html, " %s", pin->line), html_some(html, " %s", pin->tag));
    if (label.has_room) {
        put_label(html, pin, label);
    } else {
        put_mark(html, pin->mark, MAP_WIDTH * pin->x / OUTLINE_PERMILLE,
                 height * pin->y / OUTLINE_PERMILLE);
    }
    html_write(html, "%s\n", pin->go != NULL ? MARKUP("</a>") : MARKUP("</g>"));
}

/* Within the page, so that only who may see that gets it. */
static void put_picture(struct html *html, const char *hash, int height)
{
    struct buf bytes = {0}, text = {0};
    int64_t size = 0;
    if (hash != NULL && picture_get(html->store, hash, 0, INT32_MAX, &bytes, &size) &&
        bytes.len > 0) {
        base64_put(bytes.data, bytes.len, &text);
        html_write(html, "<image width=\"%d\" height=\"%d\" href=\"data:image/%s;base64,%s\"/>\n",
                   MAP_WIDTH, height, (unsigned char)bytes.data[0] == 0xFF ? "jpeg" : "png",
                   ENCODED(text.data));
    }
    buf_fini(&text);
    buf_fini(&bytes);
}

/* Its pins follow it. studio.js makes a path of a click on it. */
static void put_map(struct html *html, const struct outline_part *map, size_t n)
{
    struct map_picture picture = map_picture_of(store_catalogue(html->store), map);
    struct labels_room room = {MAP_WIDTH,
                               (int)((int64_t)MAP_WIDTH * picture.height / picture.width), 2};
    struct label *labels = arena_array(html->arena, n, sizeof *labels);
    for (size_t turn = 0, lacking = 1; turn < 2 && lacking > 0; turn++) {
        for (size_t i = 0; i < n; i++) {
            labels[i] = label_of(&map[1 + i], turn == 0);
        }
        lacking = labels_place(map + 1, labels, n, room);
    }
    html_write(html, "<svg role=\"group\" viewBox=\"0 0 %d %d\"%a%a%a>\n", room.w, room.h,
               html_attribute(html, "aria-label", map->label),
               html_attribute(html, "data-part", map->id),
               html_attribute(html, "data-go",
                              map->go != NULL ? ledger_link(html->arena, map->go) : NULL));
    put_picture(html, picture.hash, room.h);
    for (size_t i = 0; i < 2 * n; i++) {
        if (labels[i % n].has_room == (i >= n)) { /* dots lie below labels */
            put_pin(html, &map[1 + i % n], labels[i % n], room.h);
        }
    }
    html_write(html, "</svg>\n");
}

static void put_figure(struct html *html, const struct outline_part *parts, size_t n)
{
    size_t pins = labels_run(parts + 1, n - 1, OUTLINE_PIN);
    html_write(html, "<div class=\"map\">");
    put_map(html, parts, pins);
    html_write(html, "<p class=\"legend\">");
    for (size_t i = 1 + pins; i < n; i++) {
        html_write(html, "<span class=\"tag shade-%d %s %s\">%s</span> ", parts[i].shade,
                   parts[i].mark != OUTLINE_UNMARKED ? "marked" : "",
                   part_mark_class(parts[i].mark), parts[i].label);
    }
    html_write(html, "</p></div>\n");
}

/* ---- all ---- */

/* Tools that change with the choice of a tile stand apart from those that stay. */
size_t parts_run(const struct studio_view *view, const struct outline_part *parts, size_t n)
{
    enum outline_part_kind kind = parts[0].kind;
    size_t len = 1;
    if (kind == OUTLINE_MAP) {
        len += labels_run(parts + len, n - len, OUTLINE_PIN);
        return len + labels_run(parts + len, n - len, OUTLINE_LEGEND);
    }
    if (kind == OUTLINE_COLUMN || kind == OUTLINE_ROW) {
        len = labels_run(parts, n, OUTLINE_COLUMN);
        while (len < n && parts[len].kind == OUTLINE_ROW) {
            len += parts_of_row(parts + len, n - len);
        }
        return len;
    }
    while (len < n && kind != OUTLINE_NOTE && kind != OUTLINE_HEADING && parts[len].kind == kind &&
           (kind != OUTLINE_TOOL || view->page == NULL || view->page->look == STUDIO_LIST ||
            parts[len].column == parts[0].column)) {
        len++;
    }
    return len;
}

void parts_put_run(struct html *html, const struct studio_view *view,
                   const struct outline_part *parts, size_t n)
{
    switch (parts[0].kind) {
    case OUTLINE_NOTE:
        part_put_note(html, view, parts);
        break;
    case OUTLINE_HEADING:
        html_write(html, "%s", html_some(html, "<h2>%s</h2>\n", parts[0].label));
        break;
    case OUTLINE_FACT:
        html_write(html, "<dl class=\"facts\">\n");
        for (size_t i = 0; i < n; i++) {
            html_fact_markup(html, parts[i].label, make_fact(html, &parts[i]));
        }
        html_write(html, "</dl>\n");
        break;
    case OUTLINE_ROW:
    case OUTLINE_CHOICE:
    case OUTLINE_TILE:
        put_rows(html, view, parts, n);
        break;
    case OUTLINE_BUTTON:
    case OUTLINE_TAB:
    case OUTLINE_TOOL:
    case OUTLINE_ICON:
    case OUTLINE_DAY:
        put_group(html, view, parts, n);
        break;
    case OUTLINE_CELL:
        put_table(html, view, parts, n);
        break;
    case OUTLINE_MAP:
        put_figure(html, parts, n);
        break;
    case OUTLINE_COLUMN:
        table_put_list(html, view, parts, n);
        break;
    case OUTLINE_FILTER:
        table_put_filters(html, view, parts, n);
        break;
    case OUTLINE_PIN:
    case OUTLINE_LEGEND:
    case OUTLINE_VALUE:
    case OUTLINE_REMARK:
    case OUTLINE_FIELD:
        break;
    case OUTLINE_MAIN:
        html_write(html, "<div class=\"%s\">", view->is_inner ? "chips" : "last");
        part_put(html, view, parts, parts[0].is_aside ? "chip large" : "chip large filled");
        html_write(html, "</div>\n");
        break;
    }
}

void parts_put(struct html *html, const struct studio_view *view, unsigned kinds)
{
    const struct outline *page = &view->outline;
    for (size_t at = 0, len; at < page->n; at += len) {
        len = parts_run(view, &page->parts[at], page->n - at);
        if ((kinds >> page->parts[at].kind & 1U) != 0) {
            parts_put_run(html, view, &page->parts[at], len);
        }
    }
}
