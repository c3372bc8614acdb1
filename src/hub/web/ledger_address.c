#include "hub/web/ledger_address.h"

#include <string.h>

#include "base/str.h"
#include "core/pages/page.h"
#include "hub/form/form.h"
#include "hub/web/counter_private.h"

constexpr int FIND_MOST = 400;

static const char *read_value(const struct turn *turn, const char *name)
{
    const char *form = turn->request->form;
    const char *value =
        form != nullptr ? form_take_pasted(form, name, false, turn->arena) : turn_query(turn, name);
    return value != nullptr ? value : "";
}

static const char *read_path(const struct turn *turn, const char *name)
{
    const char *path = read_value(turn, name);
    return ledger_path_is_good(path) ? path : "";
}

static const char *read_hex(const struct turn *turn, const char *name, size_t most)
{
    const char *hex = read_value(turn, name);
    return strlen(hex) <= most && hex[strspn(hex, "0123456789abcdef")] == '\0' ? hex : "";
}

struct ledger_address ledger_address_read(const struct turn *turn, const char *path)
{
    struct ledger_address address = {.list = path,
                                     .open = read_path(turn, "open"),
                                     .inner = "",
                                     .find = read_hex(turn, "words", FIND_MOST),
                                     .ticks = read_hex(turn, "ticks", DRAFT_TAB_SIZE - 1)};
    if (address.open[0] != '\0' && turn->request->form != nullptr) {
        address.list = read_path(turn, "list");
        address.inner = path;
    } else if (address.open[0] != '\0') {
        address.inner = read_path(turn, "in")[0] != '\0' ? read_path(turn, "in") : address.open;
    }
    return address;
}

static const char *add(struct arena *arena, const char *query, const char *name, const char *value)
{
    return value[0] != '\0'
               ? counter_add_query(arena, query, arena_printf(arena, "%s=%s", name, value))
               : query;
}

const char *ledger_address_query(struct arena *arena, const struct ledger_address *address,
                                 const char *query)
{
    query = add(arena, add(arena, query, "words", address->find), "ticks", address->ticks);
    query = add(arena, query, "open", address->open);
    return add(arena, query, "in", str_equal(address->inner, address->open) ? "" : address->inner);
}

const char *ledger_address_link(struct arena *arena, const struct ledger_address *address,
                                const char *query, const char *more)
{
    const char *link = ledger_link(arena, address->list);
    if (!str_starts(link, COUNTER_ROOT COUNTER_LEDGER "/")) {
        return link;
    }
    query = ledger_address_query(arena, address, query);
    return arena_printf(arena, "%s%s%s", link,
                        more[0] != '\0' ? counter_add_query(arena, query, more) : query,
                        address->open[0] != '\0' && more[0] == '\0' ? "#open" : "");
}

struct ledger_address ledger_address_closed(const struct ledger_address *address)
{
    return (struct ledger_address){
        .list = address->list, .open = "", .inner = "", .find = address->find, .ticks = ""};
}

static void put_some(struct html *html, const char *name, const char *value)
{
    if (value[0] != '\0') {
        html_hidden(html, name, value);
    }
}

void ledger_address_put(struct html *html, const struct ledger_address *address, bool is_inner)
{
    put_some(html, "words", address->find);
    put_some(html, "ticks", address->ticks);
    if (is_inner) {
        html_hidden(html, "list", address->list);
        html_hidden(html, "open", address->open);
    }
}
