/* Arranges the parts of an outline (a page model) on a wide page: tools go into the page's head,
 * each heading's parts onto a card, fields into one form, and side notes into the right column. */
#include "hub/web/outline/outline_drawing.h"

constexpr int HEAD_TOOLS_MOST = 5;

enum place { AT_HEAD, AT_START, AT_FORM, AT_SUBMITS, AT_END, AT_ASIDE, AT_TICKS, AT_LAST, PLACES };

struct layout {
    struct outline places[PLACES];
};

static bool has_kind(const struct outline_part *parts, size_t n, unsigned kinds)
{
    for (size_t i = 0; i < n; i++) {
        if ((kinds >> parts[i].kind & 1U) != 0) {
            return true;
        }
    }
    return false;
}

/* Returns whether this run of tool buttons moves into the page's head. Tools that show a choice, or
 * that belong to a heading, stay where they are. */
static bool are_page_tools(const struct outline *page, size_t at, size_t len)
{
    const struct outline_part *parts = page->parts;
    size_t n = 0;
    for (size_t i = at; i < at + len; i++) {
        if (parts[i].state != OUTLINE_PLAIN) {
            return false;
        }
        n += !parts[i].takes_ticks && !parts[i].submits;
    }
    bool is_last = !has_kind(parts + at + len, page->n - at - len, ~(1U << OUTLINE_MAIN));
    return n <= HEAD_TOOLS_MOST && (at == 0 || parts[at - 1].kind != OUTLINE_HEADING) &&
           (is_last || !has_kind(parts, at, 1U << OUTLINE_HEADING));
}

/* Returns whether any of these parts needs its own <form>, and so cannot be placed inside the
 * page's form. */
static bool needs_own_form(const struct outline_part *parts, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if ((parts[i].deed != nullptr && !parts[i].submits) || parts[i].opens_here ||
            parts[i].kind == OUTLINE_FILTER) {
            return true;
        }
    }
    return false;
}

/* Returns where on the page the section that begins at index `at` is placed. A section is the parts
 * from a heading, or from the page's beginning, up to the next heading. */
static enum place place_section(const struct outline *page, size_t at)
{
    const struct outline_part *parts = page->parts;
    size_t end = at + 1;
    while (end < page->n && parts[end].kind != OUTLINE_HEADING) {
        end++;
    }
    if (has_kind(parts + at, end - at, 1U << OUTLINE_FIELD)) {
        return AT_FORM;
    }
    if (parts[at].kind == OUTLINE_HEADING && parts[at].is_aside) {
        return AT_ASIDE;
    }
    if (has_kind(parts, at, 1U << OUTLINE_FIELD)) {
        return AT_END;
    }
    return AT_START;
}

static void find_places(const struct studio_view *view, enum place *places)
{
    const struct outline *page = &view->outline;
    const struct outline_part *parts = page->parts;
    /* On a page with choices or a map, a button after them is the last step of choosing, not a
     * general tool. */
    bool is_step =
        has_kind(parts, page->n,
                 1U << OUTLINE_CHOICE | 1U << OUTLINE_ICON | 1U << OUTLINE_DAY | 1U << OUTLINE_MAP);
    bool has_head = !view->is_inner && !view->is_live;
    bool has_form = has_kind(parts, page->n, 1U << OUTLINE_FIELD);
    enum place section = AT_START;
    for (size_t at = 0, len = 0; at < page->n; at += len) {
        len = parts_run(view, parts + at, page->n - at);
        section = at == 0 || parts[at].kind == OUTLINE_HEADING ? place_section(page, at) : section;
        enum place place = section == AT_FORM && needs_own_form(parts + at, len) ? AT_END : section;
        if (parts[at].kind == OUTLINE_MAIN) {
            place = has_head && !is_step && parts[at].deed == nullptr ? AT_HEAD : AT_LAST;
        } else if (parts[at].kind == OUTLINE_TOOL && has_head && !is_step &&
                   are_page_tools(page, at, len)) {
            place = AT_HEAD;
        } else if (parts[at].kind == OUTLINE_TAB && section == AT_FORM) {
            place = AT_START;
        }
        for (size_t i = at; i < at + len; i++) {
            if (parts[i].submits && has_form) {
                places[i] = AT_SUBMITS;
            } else if (parts[i].takes_ticks) {
                places[i] = AT_TICKS;
            } else {
                places[i] = place;
            }
        }
    }
}

static struct layout lay_out(struct arena *arena, const struct studio_view *view)
{
    const struct outline *page = &view->outline;
    enum place *places = arena_array(arena, page->n, sizeof *places);
    struct outline_part *sorted = arena_array(arena, page->n, sizeof *sorted);
    struct layout layout = {};
    find_places(view, places);
    for (enum place place = 0; place < PLACES; place++) {
        size_t n = 0;
        for (size_t i = 0; i < page->n; i++) {
            if (places[i] == place) {
                sorted[n++] = page->parts[i];
            }
        }
        layout.places[place] = (struct outline){.parts = sorted, .n = n};
        sorted += n;
    }
    return layout;
}

/* ---- cards ---- */

static bool is_list(enum outline_part_kind kind)
{
    return kind == OUTLINE_ROW || kind == OUTLINE_COLUMN || kind == OUTLINE_CHOICE ||
           kind == OUTLINE_CELL || kind == OUTLINE_TILE;
}

/* Returns whether parts of this kind reach to the edges of their card. */
static bool fills_card(enum outline_part_kind kind)
{
    return is_list(kind) || kind == OUTLINE_TAB || kind == OUTLINE_FILTER;
}

/* Writes the parts on cards. If `tools` is not NULL, the footer of the page's list is written under
 * the last list among these parts. */
static void put_cards(struct html *html, const struct studio_view *view, const struct outline *all,
                      const struct outline *tools)
{
    bool is_open = false;
    size_t last_list = 0;
    for (size_t i = 0; i < all->n; i++) {
        last_list =
            is_list(all->parts[i].kind) || all->parts[i].kind == OUTLINE_FACT ? i : last_list;
    }
    for (size_t at = 0, len = 0; at < all->n; at += len) {
        const struct outline_part *part = &all->parts[at];
        len = parts_run(view, part, all->n - at);
        if (is_open && (part->kind == OUTLINE_HEADING || part->kind == OUTLINE_MAP)) {
            html_card_end(html);
            is_open = false;
        }
        if (part->kind == OUTLINE_HEADING) {
            bool has_title = part->label != nullptr && part->label[0] != '\0';
            html_card_begin(html, (struct web_card){
                                      .title = has_title ? part->label : nullptr,
                                      .beside = html_some(html, "<small>%s</small>", part->line)});
            is_open = true;
            continue;
        }
        if (!is_open && (fills_card(part->kind) || part->kind == OUTLINE_FACT)) {
            html_card_begin(html, (struct web_card){.title = nullptr});
            is_open = true;
        }
        bool is_padded = is_open && !fills_card(part->kind);
        html_write(html, "%s", is_padded ? MARKUP("<div class=\"body\">") : MARKUP(""));
        parts_put_run(html, view, part, len);
        html_write(html, "%s", is_padded ? MARKUP("</div>") : MARKUP(""));
        if (tools != nullptr && at <= last_list && last_list < at + len) {
            table_put_footer(html, view, tools);
        }
        html_write(html, "%s", parts_take_opened(view, part, len));
    }
    if (is_open) {
        html_card_end(html);
    }
}

/* ---- the page ---- */

void outline_put_tools(struct html *html, const struct studio_view *view)
{
    struct outline tools = lay_out(html->arena, view).places[AT_HEAD];
    for (size_t i = 0; i < tools.n; i++) {
        if (tools.parts[i].kind == OUTLINE_TOOL) {
            part_put(html, view, &tools.parts[i], "btn");
        }
    }
    for (size_t i = 0; i < tools.n; i++) {
        if (tools.parts[i].kind == OUTLINE_MAIN) {
            part_put(html, view, &tools.parts[i], tools.parts[i].is_aside ? "btn" : "btn primary");
        }
    }
}

void outline_put(struct html *html, const struct studio_view *view)
{
    struct layout layout = lay_out(html->arena, view);
    const struct outline *places = layout.places;
    bool is_split = places[AT_ASIDE].n > 0 && !view->is_inner;
    bool has_end = places[AT_END].n > 0;
    size_t mark = html_mark(html);
    html_write(html, "%s", is_split ? MARKUP("<div class=\"split narrow\"><div>") : MARKUP(""));
    put_cards(html, view, &places[AT_START], has_end ? nullptr : &places[AT_TICKS]);
    if (places[AT_FORM].n > 0) {
        form_put(html, view, &places[AT_FORM], &places[AT_SUBMITS]);
    }
    put_cards(html, view, &places[AT_END], &places[AT_TICKS]);
    html_write(html, "%s", is_split ? MARKUP("</div><div>") : MARKUP(""));
    put_cards(html, view, &places[AT_ASIDE], nullptr);
    html_write(html, "%s", is_split ? MARKUP("</div></div>\n") : MARKUP(""));
    for (size_t i = 0; i < places[AT_LAST].n; i++) {
        parts_put_run(html, view, &places[AT_LAST].parts[i], 1);
    }
    /* If a page is open within this one but no row has drawn it, put it first. It was opened by a
     * button in the page's head, or its row is gone. */
    struct markup cards = html_cut(html, mark);
    html_write(html, "%s%s", view->opened != nullptr ? *view->opened : MARKUP(""), cards);
}
