#include "core/pages/paging.h"

#include <string.h>

#include "core/i18n/msg/common.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/pages/steps.h"

enum {
    /* Room for the title, the paths and the parts that paging adds. */
    SPARE_BYTES = 12 * 1024,
    SPARE_PARTS = 4,
    LIST_BYTES_LEAST = 16 * 1024,
};

struct size {
    size_t parts, cells, bytes;
};

/* Estimates the bytes that a text takes as a member of a JSON object, with its name and a few
 * escapes. */
static size_t bytes_of(const char *text)
{
    return text != nullptr ? strlen(text) + strlen(text) / 8 + 10 : 0;
}

static bool belongs_to_row(const struct outline_part *part)
{
    return part->kind == OUTLINE_BUTTON || part->kind == OUTLINE_VALUE ||
           part->kind == OUTLINE_REMARK;
}

/* Adds one part to a page's size. For a browser only rows count, because it has no limit on
 * bytes. */
static void add_size(struct size *size, const struct outline_part *part, bool is_browser)
{
    const struct ledger_deed *deed = part->deed;
    bool is_cell = part->kind == OUTLINE_CELL || part->kind == OUTLINE_PIN;
    size->cells += is_cell;
    if (is_browser) {
        size->parts += !is_cell && !belongs_to_row(part);
        return;
    }
    size->parts += !is_cell;
    size->bytes += 40 + bytes_of(part->id) + bytes_of(part->label) + bytes_of(part->line) +
                   bytes_of(part->icon) + bytes_of(part->tag) + bytes_of(part->go);
    if (deed != nullptr) {
        size->bytes += 40 + bytes_of(deed->body) + bytes_of(deed->personal) + bytes_of(deed->then) +
                       bytes_of(deed->said);
    }
}

static bool is_on_every_page(const struct outline_part *part)
{
    return part->kind == OUTLINE_TAB || part->kind == OUTLINE_MAIN || part->kind == OUTLINE_FIELD ||
           part->kind == OUTLINE_FILTER || part->takes_ticks || part->submits;
}

/* Returns whether a page may begin at parts[i]. A break must not separate a row from its buttons, a
 * table row from its cells, a map from its pins, or a heading from its first row. */
static bool can_begin_page(const struct outline_part *parts, size_t i)
{
    enum outline_part_kind kind = parts[i].kind;
    return !belongs_to_row(&parts[i]) && kind != OUTLINE_PIN && kind != OUTLINE_LEGEND &&
           !(kind == OUTLINE_CELL && parts[i].column > 0) && !is_on_every_page(&parts[i]) &&
           (i == 0 ||
            (parts[i - 1].kind != OUTLINE_HEADING && parts[i - 1].kind != OUTLINE_COLUMN));
}

static size_t bytes_for_parts(const struct ledger_paper *paper)
{
    size_t taken = SPARE_BYTES;
    for (size_t i = 0; i < paper->n; i++) {
        taken += bytes_of(paper->lines[i].label) + bytes_of(paper->lines[i].text);
    }
    return taken + LIST_BYTES_LEAST < LEDGER_PAGE_SIZE ? LEDGER_PAGE_SIZE - taken
                                                       : LIST_BYTES_LEAST;
}

static struct size size_on_every_page(const struct ledger_call *call)
{
    struct size size = {.parts = SPARE_PARTS};
    for (size_t i = 0; i < call->page.outline.n; i++) {
        if (is_on_every_page(&call->parts[i])) {
            add_size(&size, &call->parts[i], call->is_browser);
        }
    }
    return size;
}

/* Returns the index at which the page that begins at `from` ends. `size` is that of the parts that
 * every page repeats. */
static size_t end_of_page(const struct ledger_call *call, struct size size, size_t from)
{
    const struct outline *all = &call->page.outline;
    size_t end = from, bytes = bytes_for_parts(&call->page.paper);
    size.cells += from > 0 ? OUTLINE_COLUMNS_MAX : 0;
    for (size_t i = from; i < all->n; i++) {
        end = i > from && can_begin_page(all->parts, i) ? i : end;
        if (!is_on_every_page(&all->parts[i])) {
            add_size(&size, &all->parts[i], call->is_browser);
        }
        if (end > from && (size.parts > LEDGER_PARTS_MAX || size.cells > LEDGER_CELLS_MAX ||
                           size.bytes > bytes)) {
            return end;
        }
    }
    return all->n;
}

/* Adds again the heading and the table head under which parts[from] belongs. */
static void repeat_heads(struct ledger_call *call, const struct outline_part *parts, size_t from)
{
    size_t heading = from, head = from;
    while (heading > 0 && parts[heading].kind != OUTLINE_HEADING) {
        heading--;
    }
    if (heading < from && parts[heading].kind == OUTLINE_HEADING) {
        ledger_add(call, parts[heading]);
    }
    size_t rows = from;
    while (rows > 0 && (parts[rows - 1].kind == OUTLINE_ROW || belongs_to_row(&parts[rows - 1]))) {
        rows--;
    }
    size_t columns = rows;
    while (columns > 0 && parts[columns - 1].kind == OUTLINE_COLUMN) {
        columns--;
    }
    for (; parts[from].kind == OUTLINE_ROW && columns < rows; columns++) {
        ledger_add(call, parts[columns]);
    }
    while (head > 0 && parts[head].kind == OUTLINE_CELL && parts[head - 1].kind == OUTLINE_CELL) {
        head--;
    }
    for (size_t i = head; i < from && (i == head || parts[i].column > 0); i++) {
        ledger_add(call, parts[i]);
    }
}

static const char *path_of(struct ledger_call *call, size_t page)
{
    return page == 0 ? call->page.path : LP(call, "%s" STEP_PAGE "%zu", call->page.path, page);
}

static void add_link(struct ledger_call *call, const char *id, const char *icon, const char *label,
                     size_t page)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = id,
                                           .icon = icon,
                                           .label = label,
                                           .go = path_of(call, page)});
}

static void set_pager(struct ledger_call *call, size_t index, size_t count)
{
    call->page.pager =
        (struct ledger_pager){.index = index,
                              .count = count,
                              .previous = index > 0 ? path_of(call, index - 1) : nullptr,
                              .next = index + 1 < count ? path_of(call, index + 1) : nullptr};
    call->page.path = path_of(call, index);
}

/* Adds a kiosk's links to the previous and next page, for a long list of which the page's builder
 * has added only the current page's rows (see ledger_window). */
static void link_window(struct ledger_call *call)
{
    struct ledger_pager pager = call->page.pager;
    if (!call->is_browser && pager.index > 0) {
        add_link(call, "page.previous", "back", say(call, MSG_TABLE_PREVIOUS), pager.index - 1);
    }
    if (!call->is_browser && pager.index + 1 < pager.count) {
        add_link(call, "page.next", "next", say(call, MSG_TABLE_NEXT), pager.index + 1);
    }
    set_pager(call, pager.index, pager.count);
}

void paging_select(struct ledger_call *call)
{
    if (call->steps->has_window) {
        link_window(call);
        return;
    }
    const struct outline all = call->page.outline;
    const struct size common = size_on_every_page(call);
    size_t page = 0, from = 0, until = end_of_page(call, common, 0);
    int64_t more = 0;
    for (; page < call->steps->page && until < all.n; page++) {
        from = until;
        until = end_of_page(call, common, from);
    }
    if (from == 0 && until == all.n) {
        return;
    }
    size_t count = page + 1;
    for (size_t at = until; call->is_browser && at < all.n; count++) {
        at = end_of_page(call, common, at);
    }
    (void)steps_restart(call);
    for (size_t i = 0; i < all.n; i++) {
        if (i == from && page > 0 && !call->is_browser) {
            add_link(call, "page.previous", "back", say(call, MSG_LIST_PREVIOUS), page - 1);
        }
        if (i == from && page > 0) {
            repeat_heads(call, all.parts, from);
        }
        if ((i >= from && i < until) || is_on_every_page(&all.parts[i])) {
            ledger_add(call, all.parts[i]);
        }
        more += i >= until && can_begin_page(all.parts, i);
    }
    if (more > 0 && !call->is_browser) {
        add_link(call, "page.next", "next", say(call, MSG_LIST_NEXT, more), page + 1);
    }
    set_pager(call, page, count);
}
