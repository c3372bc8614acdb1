#include "core/pages/table.h"

#include <string.h>

#include "base/str.h"
#include "core/pages/steps.h"

/* The number of rows of a long list on one kiosk page. That many must fit together with their
 * buttons and remarks. */
constexpr int KIOSK_WINDOW_ROWS = 40;
constexpr int SEARCH_MOST = 40;

void ledger_column(struct ledger_call *call, const char *label)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_COLUMN, .label = label});
}

void ledger_value(struct ledger_call *call, const char *label)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_VALUE, .label = label});
}

/* ---- filters ---- */

static const char *add_filter(struct ledger_call *call, struct ledger_field wanted)
{
    struct ledger_field *field = arena_alloc(call->arena, sizeof *field);
    *field = wanted;
    field->is_optional = true;
    ledger_add(call, (struct outline_part){.kind = OUTLINE_FILTER,
                                           .id = LP(call, "filter.%s", field->name),
                                           .label = field->label,
                                           .field = field});
    return field->value;
}

const char *ledger_filter(struct ledger_call *call, const char *name, const char *label,
                          const char *all, const struct ledger_option *options, size_t n)
{
    struct ledger_option *copies = arena_array(call->arena, n, sizeof *copies);
    const char *value = "";
    for (size_t i = 0; i < n; i++) {
        copies[i] = options[i];
        for (size_t k = 0; value[0] == '\0' && k < call->steps->filters_len; k++) {
            struct step_filter *step = &call->steps->filters[k];
            if (str_equal(step->name, name) && str_equal(step->id, options[i].id)) {
                step->is_used = true;
                value = step->id;
            }
        }
    }
    return add_filter(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                  .name = name,
                                                  .label = label,
                                                  .hint = all,
                                                  .options = copies,
                                                  .options_len = n,
                                                  .value = value});
}

const char *ledger_search(struct ledger_call *call, const char *label)
{
    /* one fixed name, so that all tabs of a list share the search */
    static const char name[] = "find";
    const char *words = call->memory != nullptr ? call->memory->words : kept_text(call, name);
    if (call->memory == nullptr && words != nullptr && words[0] != '\0') {
        ledger_keep(call);
    }
    return add_filter(call, (struct ledger_field){.kind = LEDGER_FIELD_TEXT,
                                                  .name = name,
                                                  .label = label,
                                                  .most = SEARCH_MOST,
                                                  .value = words != nullptr ? words : ""});
}

/* ---- long lists ---- */

/* Allocates the parts for all rows at once, because growing by doubling would take several times
 * the memory of a large export. */
static void reserve_rows(struct ledger_call *call, size_t rows)
{
    size_t columns = 1, n = call->page.outline.n;
    for (size_t i = 0; i < n; i++) {
        columns += call->parts[i].kind == OUTLINE_COLUMN;
    }
    call->parts_room = n + rows * columns + LEDGER_PARTS_MAX;
    struct outline_part *parts = arena_array(call->arena, call->parts_room, sizeof *parts);
    call->page.outline.parts = call->parts = memcpy(parts, call->parts, n * sizeof *parts);
}

struct ledger_window ledger_window(struct ledger_call *call, size_t total)
{
    if (call->is_export) {
        reserve_rows(call, total);
        return (struct ledger_window){0, total};
    }
    size_t rows = call->is_browser ? LEDGER_WINDOW_ROWS : KIOSK_WINDOW_ROWS;
    size_t count = total > 0 ? (total + rows - 1) / rows : 1;
    size_t index = call->steps->page < count ? call->steps->page : count - 1;
    call->steps->has_window = true;
    call->page.pager = (struct ledger_pager){.index = index, .count = count};
    return (struct ledger_window){index * rows, index + 1 < count ? (index + 1) * rows : total};
}

void ledger_offer_export(struct ledger_call *call, const char *label)
{
    call->page.export_label = label;
}

/* ---- ticked rows ---- */

struct ledger_ticks ledger_ticks(struct ledger_call *call)
{
    const char **ids = arena_array(call->arena, LEDGER_TICKS_MAX, sizeof *ids);
    const char *at =
        call->memory != nullptr && call->memory->ticks != nullptr ? call->memory->ticks : "";
    size_t n = 0;
    for (; *at != '\0' && n < LEDGER_TICKS_MAX; at += *at == ',') {
        size_t len = strcspn(at, ",");
        ids[n++] = arena_strndup(call->arena, at, len);
        at += len;
    }
    return (struct ledger_ticks){ids, n};
}

struct ledger_deed *ledger_deed_join(struct ledger_deed *first, struct ledger_deed *next)
{
    struct ledger_deed **end = &first;
    while (*end != nullptr) {
        end = &(*end)->next;
    }
    *end = next;
    return first;
}
