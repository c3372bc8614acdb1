#include "core/pages/row.h"

#include "core/i18n/msg/teams.h"
#include "core/i18n/say.h"

void row_add_heads(struct ledger_call *call, const enum msg *heads, size_t n)
{
    for (size_t i = 0; call->is_browser && i < n; i++) {
        ledger_column(call, say(call, heads[i]));
    }
}

void row_add(struct ledger_call *call, struct outline_part row, const char *const *values, size_t n)
{
    if (!call->is_browser) {
        ledger_add(call, row);
        return;
    }
    struct outline_part last = {.kind = OUTLINE_VALUE, .tag = row.tag, .tone = row.tone};
    row.tag = nullptr;
    row.tone = OUTLINE_INFO;
    ledger_add(call, row);
    for (size_t i = 0; i < n; i++) {
        ledger_value(call, values[i]);
    }
    ledger_add(call, last);
}

void row_add_opener(struct ledger_call *call, const struct outline_part *row, const char *word,
                    const char *label, const char *go)
{
    if (call->is_browser) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_BUTTON,
                                               .id = LP(call, "%s.%s", row->id, word),
                                               .label = label,
                                               .go = go,
                                               .opens_here = true});
    }
}

void row_add_doing(struct ledger_call *call, struct outline_part row, enum msg label,
                   const char *const *values, size_t n)
{
    struct outline_part button = {.kind = OUTLINE_BUTTON,
                                  .id = row.id,
                                  .label = say(call, label),
                                  .icon = label == MSG_ROSTER_UNDO ? "undo" : nullptr,
                                  .undoes = label == MSG_ROSTER_UNDO,
                                  .deed = row.deed};
    bool has_button = call->is_browser && row.deed != nullptr;
    if (has_button) {
        row.id = LP(call, "%s.row", row.id);
        row.deed = nullptr;
    }
    row_add(call, row, values, n);
    if (has_button) {
        ledger_add(call, button);
    }
}
