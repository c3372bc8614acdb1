/* Draws a list as a table, with its filters above, and its actions for ticked rows and its page
 * links below. */
#include "base/str.h"
#include "core/i18n/msg/tables.h"
#include "hub/web/outline/outline_drawing.h"

constexpr int METER_WIDTH = 100;

struct table {
    struct html *html;
    const struct studio_view *view;
    const struct outline_part *heads;
    /* The first `columns` parts are the column headings, and the rows follow them. */
    size_t columns, parts_len;
    bool has_ticks, has_actions;
};

static bool is_given(const char *text)
{
    return text != nullptr && text[0] != '\0';
}

static const char *name_ticks_form(const struct studio_view *view)
{
    return view->is_inner ? "inner-ticks" : "ticks";
}

/* ---- cells ---- */

static const char *colour_of(const struct outline_part *part)
{
    static const char *const marks[] = {
        [OUTLINE_BLUE] = "blue", [OUTLINE_YELLOW] = "yellow", [OUTLINE_RED] = "red"};
    static const char *const tones[] = {
        [OUTLINE_GOOD] = "green", [OUTLINE_CAUTION] = "yellow", [OUTLINE_WRONG] = "red"};
    return part->mark != OUTLINE_UNMARKED ? marks[part->mark] : tones[part->tone];
}

/* Returns the markup of a table cell's label. A cell with a status mark gets the icon that belongs
 * to the mark's colour; any other keeps the part's own icon, if it has one. */
static struct markup make_label(struct html *html, const struct outline_part *part)
{
    const char *colour = colour_of(part);
    bool is_marked = part->mark != OUTLINE_UNMARKED;
    struct markup icon =
        markup_icon(html, is_marked ? arena_printf(html->arena, "mark-%s", colour) : part->icon);
    if (!is_given(part->label)) {
        return MARKUP("");
    }
    if (colour == nullptr) {
        return html_format(html, "%s%s", icon, part->label);
    }
    return html_format(html, "<span class=\"%s %s\">%s%s</span>", is_marked ? "mark" : "toned",
                       colour, icon, part->label);
}

static struct markup make_meter(struct html *html, const struct outline_part *value)
{
    if (value->most <= 0) {
        return MARKUP("");
    }
    int amount = value->amount;
    if (amount < 0) {
        amount = 0;
    } else if (amount > value->most) {
        amount = value->most;
    }
    return html_format(html,
                       "<svg class=\"meter%s\" viewBox=\"0 0 %d 1\" preserveAspectRatio=\"none\""
                       " aria-hidden=\"true\"><rect width=\"%d\" height=\"1\"/></svg> ",
                       value->tone >= OUTLINE_CAUTION ? " low" : "", METER_WIDTH,
                       (int64_t)amount * METER_WIDTH / value->most);
}

static struct attributes describe_column(const struct table *table, size_t column)
{
    const struct outline_part *head = &table->heads[column];
    return html_attributes(
        table->html, "%a%a",
        html_attribute(table->html, "class", head->is_number ? "right" : nullptr),
        html_attribute(table->html, "data-head", head->is_number ? head->label : nullptr));
}

static void put_value(const struct table *table, size_t column, const struct outline_part *value)
{
    struct html *html = table->html;
    struct markup words =
        html_format(html, "%s%s%s%s", make_meter(html, value), make_label(html, value),
                    html_some(html, " <small>%s</small>", value->line), part_make_tag(html, value));
    if (value->go != nullptr && !markup_is_empty(words)) {
        words =
            html_format(html, "<a href=\"%s\"%a>%s</a>", part_link(html->arena, table->view, value),
                        html_attribute(html, "data-part", value->id), words);
    }
    html_write(html, "<td%a>%s</td>", describe_column(table, column), words);
}

static void put_name(const struct table *table, const struct outline_part *row)
{
    struct html *html = table->html;
    struct outline_part name = *row;
    name.icon = name.line = name.tag = nullptr;
    name.mark = OUTLINE_UNMARKED;
    html_write(html, "<th scope=\"row\">");
    part_put(html, table->view, &name,
             row->go != nullptr || row->deed != nullptr ? "open" : "name");
    html_write(html, "%s</th>", part_make_tag(html, row));
}

static void put_tick(const struct table *table, const struct outline_part *row)
{
    struct html *html = table->html;
    const char *ticked = table->view->ticked;
    html_write(html, "<td class=\"tick\">");
    if (row->tick != nullptr) {
        html_write(html,
                   "<label><input type=\"checkbox\" form=\"%s\" name=\"tick.%s\" value=\"1\""
                   " aria-label=\"%s\"%a></label>",
                   name_ticks_form(table->view), row->tick,
                   html_say(html, MSG_TABLE_TICK, row->label),
                   html_flag(ticked != nullptr && ledger_value_has(ticked, row->tick), "checked"));
    }
    html_write(html, "</td>");
}

/* ---- rows ---- */

struct markup table_make_remark(struct html *html, const struct studio_view *view,
                                const struct outline_part *parts, size_t n)
{
    size_t mark = html_mark(html);
    html_write(html, "<div class=\"line\">%s%s<div class=\"line end\">", make_label(html, parts),
               html_some(html, "<span>%s</span>", parts[0].line));
    parts_put_buttons(html, view, parts + 1, n - 1);
    html_write(html, "</div></div>");
    return html_cut(html, mark);
}

static void put_under(const struct table *table, const char *classes, struct markup content)
{
    if (!markup_is_empty(content)) {
        html_write(table->html, "<tr class=\"%s\"><td colspan=\"%d\">%s</td></tr>\n", classes,
                   table->columns + table->has_ticks + table->has_actions, content);
    }
}

static const char *choose_tint(const struct outline_part *row, struct markup opened,
                               bool is_doubtful)
{
    if (!markup_is_empty(opened)) {
        return "current";
    }
    if (row->mark == OUTLINE_RED || row->tone == OUTLINE_WRONG) {
        return "wrong";
    }
    if (is_doubtful) {
        return "doubt";
    }
    return "";
}

static void put_row(const struct table *table, const struct outline_part *parts, size_t n)
{
    struct html *html = table->html;
    struct markup opened = parts_take_opened(table->view, parts, n);
    size_t own = (size_t)parts[0].column < table->columns ? (size_t)parts[0].column : 0, at = 1;
    bool is_doubtful = false;
    for (size_t i = 1; i < n; i++) {
        is_doubtful =
            is_doubtful || (parts[i].kind == OUTLINE_REMARK && parts[i].tone >= OUTLINE_CAUTION);
    }
    const char *tint = choose_tint(&parts[0], opened, is_doubtful);
    html_write(html, "<tr%a>", html_attribute(html, "class", tint));
    if (table->has_ticks) {
        put_tick(table, parts);
    }
    for (size_t column = 0; column < table->columns; column++) {
        while (at < n && parts[at].kind != OUTLINE_VALUE) {
            at++;
        }
        if (column == own) {
            put_name(table, parts);
        } else if (at < n) {
            put_value(table, column, &parts[at++]);
        } else {
            html_write(html, "<td></td>");
        }
    }
    if (table->has_actions) {
        html_write(html, "<td class=\"acts\">");
        parts_put_buttons(html, table->view, parts + 1, n - 1);
        html_write(html, "</td>");
    }
    html_write(html, "</tr>\n");
    for (size_t i = 1; i < n; i++) {
        if (parts[i].kind == OUTLINE_REMARK) {
            put_under(table, arena_printf(html->arena, "remark %s", tint),
                      table_make_remark(html, table->view, parts + i, n - i));
        }
    }
    put_under(table, "within", opened);
}

static bool is_vacant(const struct table *table, size_t column)
{
    size_t own = 0, at = 0;
    for (size_t i = table->columns; i < table->parts_len; i++) {
        const struct outline_part *part = &table->heads[i];
        if (part->kind == OUTLINE_ROW) {
            own = (size_t)part->column < table->columns ? (size_t)part->column : 0;
            at = 0;
            if (own == column) {
                return false;
            }
        } else if (part->kind == OUTLINE_VALUE) {
            at += at == own;
            if (at++ == column && (is_given(part->label) || is_given(part->line) ||
                                   is_given(part->tag) || part->most > 0)) {
                return false;
            }
        }
    }
    return true;
}

/* Returns the column headings, with a hidden "select all" checkbox that outline.js reveals. */
static struct markup make_heads(const struct table *table)
{
    struct html *html = table->html;
    size_t mark = html_mark(html);
    if (table->has_ticks) {
        html_write(html,
                   "<td class=\"tick\"><label hidden><input type=\"checkbox\" aria-label=\"%s\">"
                   "</label></td>",
                   html_say(html, MSG_TABLE_TICK_ALL));
    }
    for (size_t i = 0; i < table->columns; i++) {
        const struct outline_part *head = &table->heads[i];
        bool sorts = head->state == OUTLINE_CHOSEN;
        struct markup words = html_format(
            html, "%s%s", head->label, markup_icon_as(html, sorts ? "down" : nullptr, "i caret"));
        if (head->go != nullptr) {
            words = html_format(html, "<a href=\"%s\"%a>%s</a>",
                                part_link(html->arena, table->view, head),
                                html_attribute(html, "data-part", head->id), words);
        } else if (is_vacant(table, i)) {
            words = html_format(html, "<span class=\"vacant\">%s</span>", words);
        }
        if (is_given(head->label)) {
            html_write(html, "<th scope=\"col\"%a%a>%s</th>",
                       html_attribute(html, "class", head->is_number ? "right" : nullptr),
                       html_attribute(html, "aria-sort", sorts ? "other" : nullptr), words);
        } else {
            html_write(html, "<td></td>");
        }
    }
    if (table->has_actions) {
        html_write(html, "<th scope=\"col\"><span class=\"unseen\">%s</span></th>",
                   html_say(html, MSG_TABLE_ACTIONS));
    }
    return html_cut(html, mark);
}

static bool is_filtered(const struct outline *page)
{
    for (size_t i = 0; i < page->n; i++) {
        if (page->parts[i].kind == OUTLINE_FILTER && page->parts[i].field->value[0] != '\0') {
            return true;
        }
    }
    return false;
}

void table_put_list(struct html *html, const struct studio_view *view,
                    const struct outline_part *parts, size_t n)
{
    struct table table = {.html = html, .view = view, .heads = parts, .parts_len = n};
    bool has_tool = false, is_remark = false;
    while (table.columns < n && parts[table.columns].kind == OUTLINE_COLUMN) {
        table.columns++;
    }
    if (table.columns == n) {
        html_write(
            html, "%s",
            html_some(html, "<p class=\"body muted\">%s</p>\n",
                      is_filtered(&view->outline) ? html_say(html, MSG_TABLE_NO_MATCH) : nullptr));
        return;
    }
    for (size_t i = 0; i < view->outline.n; i++) {
        has_tool = has_tool || view->outline.parts[i].takes_ticks;
    }
    for (size_t i = table.columns; i < n; i++) {
        is_remark = parts[i].kind == OUTLINE_REMARK || (is_remark && parts[i].kind != OUTLINE_ROW);
        table.has_ticks = table.has_ticks || (has_tool && parts[i].tick != nullptr);
        table.has_actions = table.has_actions || (parts[i].kind == OUTLINE_BUTTON && !is_remark);
    }
    html_table_begin(html, (struct web_table){.classes = "stacks listed",
                                              .caption = view->outline.title,
                                              .cells = make_heads(&table)});
    for (size_t at = table.columns, len = 0; at < n; at += len) {
        len = parts_of_row(parts + at, n - at);
        put_row(&table, parts + at, len);
    }
    html_table_end(html);
}

/* ---- above and below ---- */

static void put_filter(struct html *html, const struct outline_part *part)
{
    const struct ledger_field *field = part->field;
    struct attributes own = html_attributes(
        html, " name=\"filter.%s\" data-part=\"%s\" aria-label=\"%s\"%a", field->name, part->id,
        field->label, html_attribute(html, "class", field->value[0] != '\0' ? "set" : nullptr));
    if (field->kind != LEDGER_FIELD_ONE) {
        html_write(html, "<input type=\"search\"%a placeholder=\"%s\" value=\"%s\">", own,
                   field->label, field->value);
        return;
    }
    html_write(html, "<select%a>", own);
    html_option(html, "", field->hint, false);
    for (size_t i = 0; i < field->options_len; i++) {
        const struct ledger_option *option = &field->options[i];
        html_option(html, option->id, option->label, str_equal(option->id, field->value));
    }
    html_write(html, "</select>");
}

/* Writes the list's filters. They are posted as a form, because an address with a searched name in
 * it would stay in browsers and logs. */
void table_put_filters(struct html *html, const struct studio_view *view,
                       const struct outline_part *parts, size_t n)
{
    struct studio_view plain = *view;
    plain.draft = nullptr;
    part_begin_form(html, &plain, "filters");
    html_hidden(html, "part", PART_FILTER);
    for (size_t i = 0; i < n; i++) {
        put_filter(html, &parts[i]);
    }
    html_button(html, (struct web_button){html_say(html, MSG_TABLE_FILTER), .classes = "little",
                                          .more = ATTRIBUTES(" data-part=\"" PART_FILTER "\"")});
    if (is_filtered(&view->outline)) {
        part_put(html, view,
                 &(struct outline_part){.id = "filter-clear",
                                        .label = html_say(html, MSG_TABLE_CLEAR),
                                        .go = view->ledger->bare_path,
                                        .opens_here = view->is_inner},
                 "btn plain little");
    }
    html_write(html, "</form>\n");
}

static void put_page_link(struct html *html, const struct studio_view *view, const char *id,
                          enum msg label, const char *path)
{
    /* The link is drawn as a tab, so that it keeps the list's search text. */
    if (path != nullptr) {
        part_put(html, view,
                 &(struct outline_part){.kind = OUTLINE_TAB,
                                        .id = id,
                                        .label = html_say(html, label),
                                        .go = path,
                                        .opens_here = view->is_inner},
                 "btn little");
    }
}

void table_put_footer(struct html *html, const struct studio_view *view,
                      const struct outline *tools)
{
    const struct ledger_pager *pager = view->ledger != nullptr ? &view->ledger->pager : nullptr;
    bool has_pages = pager != nullptr && pager->count > 1, has_ticks = false;
    for (size_t i = 0; tools->n > 0 && i < view->outline.n; i++) {
        has_ticks = has_ticks || view->outline.parts[i].tick != nullptr;
    }
    if (!has_ticks && !has_pages) {
        return;
    }
    html_write(html, "<footer%a>", html_attribute(html, "class", has_ticks ? "picked" : nullptr));
    if (has_ticks) {
        struct studio_view plain = *view;
        plain.draft = nullptr;
        plain.form_id = name_ticks_form(view);
        part_begin_form(html, &plain, "line");
        html_write(html, "<b>%s<output></output></b>", html_say(html, MSG_TABLE_TICKED));
        for (size_t i = 0; i < tools->n; i++) {
            const struct outline_part *tool = &tools->parts[i];
            html_button(html,
                        (struct web_button){tool->label, tool->icon, "little", .name = "part",
                                            .value = tool->id,
                                            .more = html_attribute(html, "data-part", tool->id)});
        }
        html_write(html, "</form>");
    }
    if (has_pages) {
        html_write(html, "<span class=\"small end\">%s</span>",
                   html_say(html, MSG_TABLE_PAGE, pager->index + 1, pager->count));
        put_page_link(html, view, "page.previous", MSG_TABLE_PREVIOUS, pager->previous);
        put_page_link(html, view, "page.next", MSG_TABLE_NEXT, pager->next);
    }
    html_write(html, "</footer>\n");
}
