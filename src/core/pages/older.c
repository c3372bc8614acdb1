#include "core/pages/older.h"

#include "core/pages/steps.h"

static const char *any(const char *text)
{
    return text != NULL ? text : "";
}

static const char *with(struct arena *arena, const char *text, const char *between,
                        const char *more)
{
    return any(more)[0] == '\0'   ? text
           : any(text)[0] == '\0' ? more
                                  : arena_printf(arena, "%s%s%s", text, between, more);
}

/* The row leads where its head does, or else its last cell. */
static void add_cell(struct outline_part *row, const struct outline_part *cell, const char *head,
                     bool may_lead, struct arena *arena)
{
    const char *said = with(arena, with(arena, head, " ", cell->label), " ", cell->tag);
    row->line = with(arena, row->line, " \xc2\xb7 ", with(arena, said, " ", cell->line));
    if (may_lead && cell->go != NULL) {
        row->id = cell->id;
        row->go = cell->go;
    }
}

size_t older_parts(struct outline_part *parts, size_t n, struct arena *arena)
{
    const char *heads[OUTLINE_COLUMNS_MAX] = {0};
    size_t len = 0, row = 0;
    bool may_lead = false;
    for (size_t i = 0; i < n; i++) {
        struct outline_part part = parts[i];
        row = part.kind != OUTLINE_CELL ? 0 : row + (row == 0 || part.column == 0);
        if (row == 1) {
            heads[part.column] = part.label;
        } else if (row > 1 && part.column > 0) {
            add_cell(&parts[len - 1], &part, heads[part.column], may_lead, arena);
        } else if (row > 1) {
            may_lead = part.go == NULL;
            part.kind = OUTLINE_ROW;
            parts[len++] = part;
        } else if (part.kind != OUTLINE_MAP && part.kind != OUTLINE_PIN &&
                   part.kind != OUTLINE_LEGEND) {
            parts[len++] = part;
        }
    }
    return len;
}

void older_choose_filter(struct ledger_call *call, const char *name, const char *id)
{
    struct ledger_steps *steps = call->steps;
    if (id[0] != '\0' && steps->filters_len < STEPS_FILTERS_MAX) {
        steps->filters[steps->filters_len++] = (struct step_filter){.name = name, .id = id};
    }
}
