/* Asks about the errands and notes that came from earlier imports and are missing from the list
 * being imported. */
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/diff/copy.h"
#include "core/i18n/msg/errands.h"
#include "features/errands/cells.h"
#include "features/errands/decision.h"
#include "features/errands/planning.h"

static void remove_errand(struct planning *planning, const char *id)
{
    (void)copy_set(planning->plan.after, &(struct thing){"page", id, "", ""}, nullptr);
    planning->plan.removed++;
}

static bool is_bracket(uint32_t point)
{
    return point == '(' || point == '[' || point == U'\uFF08' || point == 0x3010;
}

/* Returns whether the spreadsheet marks an errand of this name as no longer offered. The name in
 * the row may be followed by a remark in brackets. */
static bool is_withdrawn(const struct errand_list *list, const char *name)
{
    for (const struct errand_row *row = list->rows; row < list->rows + list->n; row++) {
        const char *listed = row->fields[ERRAND_NAME];
        if (!errand_row_is_void(list, row) || !str_starts(listed, name)) {
            continue;
        }
        size_t bytes = 0;
        const char *rest = listed + strlen(name);
        if (rest[0] == '\0' || is_bracket(utf8_next(rest, strlen(rest), &bytes))) {
            return true;
        }
    }
    return false;
}

void errand_planning_ask_withdrawn(struct planning *planning)
{
    struct errand_list *list = planning->list;
    for (size_t i = 0; i < json_array_size(planning->errands); i++) {
        const json_t *page = json_array_get(planning->errands, i);
        const char *name = errand_plan_get_field(page, ERRAND_NAME), *id = json_word(page, "id");
        if (!errand_planning_owns(planning, page) || !errand_planning_is_free(planning, page) ||
            errand_planning_get_digest(page, ERRAND_NAME, list->arena) == nullptr ||
            !is_withdrawn(list, name)) {
            continue;
        }
        json_object_set_new(planning->claimed, id, json_true());
        if (!errand_list_ask_whether(list, arena_printf(list->arena, "withdrawn.%s", id),
                                     ERRAND_SAY(list, MSG_ERRAND_PLAN_ASK_WITHDRAWN, name),
                                     MSG_ERRAND_PLAN_REMOVE_WITHDRAWN,
                                     MSG_ERRAND_PLAN_KEEP_WITHDRAWN)) {
            remove_errand(planning, id);
        }
    }
}

/* Returns whether the stored errand for row `i` still has the unedited note from an earlier import,
 * while this spreadsheet has no column for notes. */
static bool has_old_note(const struct planning *planning, size_t i)
{
    const struct errand_row *row = &planning->list->rows[i];
    const char *note = errand_plan_get_field(planning->stored[i], ERRAND_NOTE);
    const char *loaded =
        errand_planning_get_digest(planning->stored[i], ERRAND_NOTE, planning->list->arena);
    return row->is_taken && row->fields[ERRAND_NOTE] == nullptr && note[0] != '\0' &&
           loaded != nullptr &&
           str_equal(errand_planning_make_digest(note, planning->list->arena), loaded);
}

void errand_planning_ask_old_notes(struct planning *planning)
{
    struct errand_list *list = planning->list;
    const char **names = arena_array(list->arena, list->n + 1, sizeof *names), *example = nullptr;
    size_t n = 0;
    for (size_t i = 0; i < list->n; i++) {
        if (has_old_note(planning, i)) {
            names[n++] = list->rows[i].fields[ERRAND_NAME];
            example = errand_plan_get_field(planning->stored[i], ERRAND_NOTE);
        }
    }
    if (n == 0 ||
        !errand_list_ask_whether(list, "old_notes",
                                 ERRAND_SAY(list, MSG_ERRAND_PLAN_ASK_OLD_NOTES,
                                            errand_planning_say_names(list, names, n),
                                            errand_cell_quote(example, list->arena)),
                                 MSG_ERRAND_PLAN_KEEP_MISSING, MSG_ERRAND_PLAN_REMOVE_MISSING)) {
        return;
    }
    for (size_t i = 0; i < list->n; i++) {
        if (has_old_note(planning, i)) {
            list->rows[i].fields[ERRAND_NOTE] = "";
        }
    }
}

void errand_planning_ask_missing(struct planning *planning)
{
    struct errand_list *list = planning->list;
    size_t n = 0, most = json_array_size(planning->errands) + 1;
    const char **names = arena_array(list->arena, most, sizeof *names);
    const char **ids = arena_array(list->arena, most, sizeof *ids);
    for (size_t i = 0; i < json_array_size(planning->errands); i++) {
        const json_t *page = json_array_get(planning->errands, i);
        const char *name = errand_plan_get_field(page, ERRAND_NAME);
        if (errand_planning_owns(planning, page) && errand_planning_is_free(planning, page) &&
            errand_planning_get_digest(page, ERRAND_NAME, list->arena) != nullptr) {
            names[n] = name;
            ids[n++] = json_word(page, "id");
        }
    }
    if (n > 0 &&
        errand_list_ask_whether(list, "missing",
                                ERRAND_SAY(list, MSG_ERRAND_PLAN_ASK_MISSING,
                                           errand_planning_say_names(list, names, n)),
                                MSG_ERRAND_PLAN_KEEP_MISSING, MSG_ERRAND_PLAN_REMOVE_MISSING)) {
        for (size_t i = 0; i < n; i++) {
            remove_errand(planning, ids[i]);
        }
    }
}
