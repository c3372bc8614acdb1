/* Converts a staff page's table for a kiosk: each table row becomes a list row with one line of
 * details and at most one button. */
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/pages/row.h"
#include "core/pages/steps.h"

static bool is_given(const char *text)
{
    return text != nullptr && text[0] != '\0';
}

static const char *join(struct ledger_call *call, const char *text, const char *between,
                        const char *more)
{
    if (!is_given(more)) {
        return text;
    }
    if (!is_given(text)) {
        return more;
    }
    return LP(call, "%s%s%s", text, between, more);
}

static bool belongs_to_row(const struct outline_part *part)
{
    return part->kind == OUTLINE_VALUE || part->kind == OUTLINE_BUTTON ||
           part->kind == OUTLINE_REMARK;
}

/* Joins the cells of the row that begins `parts` into one line. A cell that is only a number gets
 * its column's head, because it would mean nothing alone. */
static const char *join_values(struct ledger_call *call, const struct outline_part *parts, size_t n,
                               const struct outline_part *heads, size_t columns)
{
    const char *line = nullptr;
    size_t column = 0;
    for (size_t i = 1; i < n && belongs_to_row(&parts[i]); i++) {
        if (parts[i].kind != OUTLINE_VALUE) {
            continue;
        }
        column += column == (size_t)parts[0].column;
        const struct outline_part *head = column < columns ? &heads[column] : nullptr;
        const char *text =
            join(call, join(call, parts[i].label, " ", parts[i].line), " ", parts[i].tag);
        if (head != nullptr && head->is_number && is_given(text)) {
            text = join(call, head->label, " ", text);
        }
        line = parts[i].is_for_browser ? line : join(call, line, " \xc2\xb7 ", text);
        column++;
    }
    return line;
}

static void add_part(struct ledger_call *call, struct outline_part part)
{
    const struct ledger_deed *deed = part.deed;
    if (deed != nullptr && deed->next != nullptr) {
        part.deed = nullptr;
        part.state = OUTLINE_DISABLED;
        part.label = say(call, MSG_FIELDS_AT_PC);
    }
    ledger_add(call, part);
}

/* Adds the table row that begins `parts` as a kiosk's row with at most one button. Further buttons,
 * and a button that undoes an action, become rows of their own. Returns how many parts it has
 * used. */
static size_t add_row(struct ledger_call *call, const struct outline_part *parts, size_t n,
                      const struct outline_part *heads, size_t columns)
{
    struct outline_part row = parts[0];
    size_t len = 1;
    bool has_button = false, is_hidden = row.is_for_browser;
    row.line = row.line != nullptr ? row.line : join_values(call, parts, n, heads, columns);
    row.column = 0;
    if (!is_hidden) {
        add_part(call, row);
    }
    for (; len < n && belongs_to_row(&parts[len]); len++) {
        struct outline_part part = parts[len];
        if (part.kind == OUTLINE_REMARK) {
            is_hidden = row.is_for_browser || part.is_for_browser;
            has_button = false;
        }
        if (is_hidden || part.is_for_browser || part.kind == OUTLINE_VALUE) {
            continue;
        }
        bool undoes = part.kind == OUTLINE_BUTTON && part.undoes;
        bool is_extra = part.kind == OUTLINE_BUTTON && (has_button || undoes);
        has_button = has_button || part.kind == OUTLINE_BUTTON;
        if (is_extra || part.kind == OUTLINE_REMARK) {
            if (!is_extra) {
                part.icon = part.tone >= OUTLINE_CAUTION ? "alert" : "info";
            } else if (!undoes) {
                part.icon = "next";
            }
            part.line = is_extra ? row.label : part.line;
            part.is_personal = part.is_personal || row.is_personal;
            part.kind = OUTLINE_ROW;
        }
        part.is_aside = false;
        add_part(call, part);
    }
    return len;
}

void rows_flatten(struct ledger_call *call)
{
    const struct outline all = steps_restart(call);
    const struct outline_part *heads = nullptr;
    size_t columns = 0;
    for (size_t i = 0, len; i < all.n; i += len) {
        const struct outline_part *part = &all.parts[i];
        len = 1;
        if (part->kind == OUTLINE_COLUMN) {
            bool is_first = i == 0 || part[-1].kind != OUTLINE_COLUMN;
            heads = is_first ? part : heads;
            columns = is_first ? 1 : columns + 1;
        } else if (part->kind == OUTLINE_ROW) {
            len = add_row(call, part, all.n - i, heads, columns);
        } else if (!part->is_for_browser && !part->takes_ticks && part->kind != OUTLINE_VALUE) {
            add_part(call, *part);
        }
    }
}
