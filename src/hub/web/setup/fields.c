/* The fields of the wizard's steps. */
#include <string.h>

#include "base/str.h"
#include "hub/form/form.h"
#include "hub/web/setup/promises.h"
#include "hub/web/setup/steps.h"

struct cell_field {
    const struct setup_answers *answers;
    enum setup_table table;
    size_t row, column;
    bool takes_focus;
};

static void put_grids(struct html *html, const struct setup_answers *answers, const char *chosen)
{
    for (size_t row = 0; row < setup_layouts[SETUP_GRIDS].rows_max; row++) {
        const char *value = text_number(html->arena, (int64_t)row);
        if (!setup_row_is_empty(answers, SETUP_GRIDS, row)) {
            html_option(html, value, setup_text(answers, SETUP_GRIDS, row, SETUP_NAME),
                        str_equal(value, chosen));
        }
    }
}

/* An estate whose grid was removed is not moved to another one unasked. */
static void put_grid_list(struct html *html, const struct cell_field *field, const char *chosen)
{
    int64_t row = 0;
    if (!setup_row_is_empty(field->answers, SETUP_ESTATES, field->row) &&
        (!str_to_int(chosen, 0, SETUP_ROWS_MAX - 1, &row) ||
         setup_row_is_empty(field->answers, SETUP_GRIDS, (size_t)row))) {
        html_option(html, "", html_say(html, MSG_SETUP_CHOOSE), false);
    }
    put_grids(html, field->answers, chosen);
}

static void put_field(struct html *html, const struct cell_field *field)
{
    const struct setup_layout *layout = &setup_layouts[field->table];
    const struct setup_column *column = &layout->columns[field->column];
    const char *name = step_field(html->arena, field->table, field->row, field->column);
    const char *word = arena_printf(html->arena, "%s_%s", layout->word, column->key);
    const char *problem = field->answers->cells[field->table][field->row][field->column].problem;
    const char *text = setup_text(field->answers, field->table, field->row, field->column);
    bool is_optional = !column->is_required && field->table != SETUP_ESTATES;
    struct web_field box = {html_say_word(html, "setup_field", word),
                            name,
                            text,
                            .id = name,
                            .error = problem,
                            .help = text_word(html->lang, "setup_hint", word),
                            .classes = arena_printf(html->arena, "is-%s", column->key),
                            .beside =
                                html_some(html, "<small>%s</small>",
                                          is_optional ? html_say(html, MSG_SETUP_OPTIONAL) : NULL),
                            .more = html_flag(field->takes_focus, "autofocus")};
    if (field->table == SETUP_ESTATES && field->column == SETUP_ESTATE_GRID) {
        html_select_begin(html, &box);
        put_grid_list(html, field, text);
        html_select_end(html, &box);
    } else {
        const char *type = strstr(column->key, "phone") != NULL ? "tel" : NULL;
        box.more = html_attributes(html, "%a%a maxlength=\"200\"", box.more,
                                   html_attribute(html, "type", type));
        html_input(html, box);
    }
}

void step_put_table(struct html *html, const struct setup_answers *answers, enum setup_table table,
                    size_t rows)
{
    const struct setup_layout *layout = &setup_layouts[table];
    bool has_focus = false;
    for (size_t row = 0; row < rows; row++) {
        html_write(html, "<div class=\"body setup-row of-%s\" role=\"group\" aria-label=\"%s\">",
                   layout->word, html_say(html, MSG_SETUP_ROW, row + 1));
        for (size_t column = 0; layout->columns[column].key != NULL; column++) {
            bool has_problem = answers->cells[table][row][column].problem != NULL;
            put_field(html,
                      &(struct cell_field){answers, table, row, column, has_problem && !has_focus});
            has_focus = has_focus || has_problem;
        }
        html_write(html, "</div>\n");
    }
}

bool step_put_programmes(struct html *html, const char *fields)
{
    struct examples examples;
    size_t len = 0;
    if (examples_read(html->store, day_of_instant(html->now), html->lang, html->arena, &examples) !=
        OK) {
        return false;
    }
    for (size_t i = 0; i < examples.programmes_len; i++) {
        const struct programme *one = &examples.programmes[i];
        const char *name = arena_printf(html->arena, SETUP_TAKE "%s", one->key);
        bool is_ticked = fields[0] != '\0' ? form_find(fields, name, &len) != NULL : one->is_ticked;
        if (i == 0 || !str_equal(one->group, one[-1].group)) {
            html_write(html,
                       "<div class=\"body\"><fieldset><legend><b>%s</b></legend>"
                       "<div class=\"programmes\">",
                       one->group);
        }
        if (one->asks == NULL) {
            html_write(html,
                       "<label class=\"check\"><input type=\"checkbox\" value=\"1\" name=\"%s\"%a>"
                       "<span>%s%s%s</span></label>\n",
                       name, html_flag(is_ticked, "checked"), one->name,
                       html_some(html, "<small>%s</small>", one->line),
                       html_some(html, "<small>%s</small>", one->when));
        }
        if (i + 1 == examples.programmes_len || !str_equal(one->group, one[1].group)) {
            html_write(html, "</div></fieldset></div>\n");
        }
    }
    return true;
}

enum status step_put_promises(const struct turn *turn, struct html *html,
                              const struct setup_answers *answers)
{
    struct setup_order order = {.answers = answers, .today = day_of_instant(html->now)};
    struct addition made;
    const char *station = NULL;
    step_read_programmes(step_draft(turn, STEP_PROGRAMMES).fields, html->arena, &order);
    enum status status = setup_make_station(html->store, &order, html->arena, &station, &made);
    if (status != OK) {
        return status;
    }
    for (size_t i = 0; i < order.programmes_len; i++) {
        html_hidden(html, arena_printf(html->arena, SETUP_TAKE "%s", order.programmes[i]), "1");
    }
    html_write(html, "<div class=\"body promises\">");
    promises_put(html, NULL, &made);
    html_write(html, "</div>");
    addition_fini(&made);
    return OK;
}
