#include "core/pages/steps.h"

#include <string.h>

#include "base/str.h"
#include "core/pages/table.h"

constexpr int PAGES_MAX = 100000;

/* Cuts off the path's last segment if it begins with `start`, and returns the rest of that segment.
 * Otherwise returns NULL. */
static char *take_last(char *path, const char *start)
{
    char *last = strrchr(path, '/');
    if (last == nullptr || !str_starts(last, start)) {
        return nullptr;
    }
    *last = '\0';
    return last + strlen(start);
}

static size_t take_page(char *path)
{
    char *last = strrchr(path, '/');
    int64_t page = 0;
    if (last == nullptr || !str_starts(last, STEP_PAGE) ||
        !str_to_int(last + strlen(STEP_PAGE), 1, PAGES_MAX, &page)) {
        return 0;
    }
    *last = '\0';
    return (size_t)page;
}

static void take_form(char *path, struct ledger_steps *steps)
{
    char *step = take_last(path, STEP_FORM);
    if (step == nullptr || step[0] == '\0' || step[1] != '-' ||
        strchr("neba", step[0]) == nullptr) {
        return;
    }
    char *end = strchr(step + 2, '-');
    if (end != nullptr) {
        *end = '\0';
        steps->move = (enum form_move)step[0];
        steps->field = step + 2;
        steps->tokens = end + 1;
    }
}

static bool ends_with_filter(const char *path)
{
    const char *last = strrchr(path, '/');
    size_t len =
        last != nullptr && last[1] == '_' ? strspn(last + 2, "abcdefghijklmnopqrstuvwxyz") : 0;
    return len > 0 && last[2 + len] == '.';
}

struct ledger_steps steps_none(void)
{
    return (struct ledger_steps){.move = FORM_NEXT, .field = "", .tokens = ""};
}

struct ledger_steps steps_take(char *path)
{
    struct ledger_steps steps = steps_none();
    steps.page = take_page(path);
    take_form(path, &steps);
    steps.chosen_filter = take_last(path, STEP_CHOOSE);
    if (take_last(path, STEP_SEARCH) != nullptr) {
        steps.chosen_filter = "";
    }
    while (ends_with_filter(path)) {
        char *name = take_last(path, "/_"), *dot = strchr(name, '.');
        *dot = '\0';
        if (steps.filters_len < STEPS_FILTERS_MAX) {
            memmove(steps.filters + 1, steps.filters, steps.filters_len++ * sizeof *steps.filters);
            steps.filters[0] = (struct step_filter){.name = name, .id = dot + 1};
        }
    }
    return steps;
}

const char *ledger_filtered(struct ledger_call *call, const char *path, const char *name,
                            const char *id)
{
    const struct ledger_steps *steps = call->steps;
    for (size_t i = 0; i < steps->filters_len; i++) {
        if (name == nullptr || !str_equal(steps->filters[i].name, name)) {
            path = LP(call, "%s/_%s.%s", path, steps->filters[i].name, steps->filters[i].id);
        }
    }
    return name != nullptr && id[0] != '\0' ? LP(call, "%s/_%s.%s", path, name, id) : path;
}

void steps_keep_filters(struct ledger_call *call)
{
    struct ledger_steps *steps = call->steps;
    size_t used = 0;
    for (size_t i = 0; i < steps->filters_len; i++) {
        if (steps->filters[i].is_used) {
            steps->filters[used++] = steps->filters[i];
        }
    }
    steps->filters_len = used;
    call->page.bare_path = call->page.path;
    call->page.path = ledger_filtered(call, call->page.path, nullptr, "");
    for (size_t i = 0; used > 0 && i < call->page.outline.n; i++) {
        struct outline_part *part = &call->parts[i];
        const struct ledger_deed *deed = part->deed;
        if ((part->kind == OUTLINE_TAB || part->kind == OUTLINE_COLUMN) && part->go != nullptr &&
            strstr(part->go, "/_") == nullptr) {
            part->go = ledger_filtered(call, part->go, nullptr, "");
        }
        if (deed != nullptr && deed->then != nullptr &&
            str_equal(deed->then, call->page.bare_path)) {
            struct ledger_deed *copy = arena_alloc(call->arena, sizeof *copy);
            *copy = *deed;
            copy->then = call->page.path;
            part->deed = copy;
        }
    }
}

struct outline steps_restart(struct ledger_call *call)
{
    struct outline former = call->page.outline;
    call->parts_room = LEDGER_PARTS_MAX;
    call->page.outline.parts = call->parts =
        arena_array(call->arena, call->parts_room, sizeof *call->parts);
    call->page.outline.n = 0;
    return former;
}
