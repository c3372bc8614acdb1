#include "core/pages/paging.h"

#include <string.h>

#include "base/str.h"

#define STEP "/_p"

enum {
    PAGES_MAX = 100000,
    /* Room for the title, the paths and the parts that paging adds. */
    SPARE_BYTES = 12 * 1024,
    SPARE_PARTS = 4,
    LIST_BYTES_LEAST = 16 * 1024,
};

struct size {
    size_t parts, cells, bytes;
};

size_t paging_take_step(char *path)
{
    char *last = strrchr(path, '/');
    int64_t page = 0;
    if (last == NULL || !str_starts(last, STEP) ||
        !str_to_int(last + strlen(STEP), 1, PAGES_MAX, &page)) {
        return 0;
    }
    *last = '\0';
    return (size_t)page;
}

/* As a member of a JSON object, with its name and a few escapes. */
static size_t bytes_of(const char *text)
{
    return text != NULL ? strlen(text) + strlen(text) / 8 + 10 : 0;
}

static void add_size(struct size *size, const struct outline_part *part)
{
    const struct ledger_deed *deed = part->deed;
    bool is_cell = part->kind == OUTLINE_CELL || part->kind == OUTLINE_PIN;
    size->cells += is_cell;
    size->parts += !is_cell;
    size->bytes += 40 + bytes_of(part->id) + bytes_of(part->label) + bytes_of(part->line) +
                   bytes_of(part->icon) + bytes_of(part->tag) + bytes_of(part->go);
    if (deed != NULL) {
        size->bytes += 40 + bytes_of(deed->body) + bytes_of(deed->personal) + bytes_of(deed->then) +
                       bytes_of(deed->said);
    }
}

static bool is_on_every_page(const struct outline_part *part)
{
    return part->kind == OUTLINE_TAB || part->kind == OUTLINE_MAIN;
}

/* A row keeps its buttons, a table row its cells, a map its pins, and a heading its first row. */
static bool can_begin_page(const struct outline_part *parts, size_t i)
{
    enum outline_part_kind kind = parts[i].kind;
    return kind != OUTLINE_BUTTON && kind != OUTLINE_PIN && kind != OUTLINE_LEGEND &&
           !(kind == OUTLINE_CELL && parts[i].column > 0) && !is_on_every_page(&parts[i]) &&
           (i == 0 || parts[i - 1].kind != OUTLINE_HEADING);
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

/* Where the page that begins at `from` ends. */
static size_t end_of_page(const struct ledger_page *page, size_t from)
{
    const struct outline *all = &page->outline;
    struct size size = {.parts = SPARE_PARTS, .cells = from > 0 ? OUTLINE_COLUMNS_MAX : 0};
    size_t end = from, bytes = bytes_for_parts(&page->paper);
    for (size_t i = 0; i < all->n; i++) {
        if (is_on_every_page(&all->parts[i])) {
            add_size(&size, &all->parts[i]);
        }
    }
    for (size_t i = from; i < all->n; i++) {
        end = i > from && can_begin_page(all->parts, i) ? i : end;
        if (!is_on_every_page(&all->parts[i])) {
            add_size(&size, &all->parts[i]);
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
    while (head > 0 && parts[head].kind == OUTLINE_CELL && parts[head - 1].kind == OUTLINE_CELL) {
        head--;
    }
    for (size_t i = head; i < from && (i == head || parts[i].column > 0); i++) {
        ledger_add(call, parts[i]);
    }
}

static const char *path_of(struct ledger_call *call, size_t page)
{
    return page == 0 ? call->page.path : LP(call, "%s" STEP "%zu", call->page.path, page);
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

void paging_select(struct ledger_call *call, size_t wanted)
{
    const struct outline all = call->page.outline;
    size_t page = 0, from = 0, until = end_of_page(&call->page, 0);
    int64_t more = 0;
    for (; page < wanted && until < all.n; page++) {
        from = until;
        until = end_of_page(&call->page, from);
    }
    if (from == 0 && until == all.n) {
        return;
    }
    call->page.outline.parts = call->parts = arena_array(call->arena, 1, sizeof *call->parts);
    call->parts_room = 1;
    call->page.outline.n = 0;
    for (size_t i = 0; i < all.n; i++) {
        if (i == from && page > 0) {
            add_link(call, "page.previous", "back", LT(call, MSG_LIST_PREVIOUS), page - 1);
            repeat_heads(call, all.parts, from);
        }
        if ((i >= from && i < until) || is_on_every_page(&all.parts[i])) {
            ledger_add(call, all.parts[i]);
        }
        more += i >= until && can_begin_page(all.parts, i);
    }
    if (more > 0) {
        add_link(call, "page.next", "next", LF(call, MSG_LIST_NEXT, LN(call, more)), page + 1);
    }
    call->page.path = path_of(call, page);
}
