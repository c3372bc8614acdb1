/* Writes the rows of the preview of an imported list of errands. Each shows the spreadsheet's cells
 * beside what a resident will read, with the controls for the decisions of
 * features/errands/decision.h. */
#include "base/str.h"
#include "core/i18n/msg/errand_import.h"
#include "core/i18n/msg/errands.h"
#include "features/errands/cells.h"
#include "features/errands/decision.h"
#include "hub/web/errands/preview.h"
#include "service/describe/errand.h"

constexpr int OPEN_ROWS_MOST = 20;
/* The section for doubtful rows, which is shown before the sections of enum errand_outcome. */
constexpr int DOUBTFUL = ERRAND_OUTCOMES;

static const char *get_text(const struct list_preview *preview, size_t i, int field)
{
    const json_t *page = preview->plan.changes[i].page;
    const char *text =
        page != nullptr ? errand_plan_get_field(page, field) : preview->list.rows[i].fields[field];
    return text != nullptr ? text : "";
}

static void put_errand(const struct list_preview *preview, struct html *html, size_t i)
{
    struct page errand = {.id = "",
                          .station = preview->turn->station,
                          .name = {get_text(preview, i, ERRAND_NAME), ""},
                          .photo = "",
                          .is_errand = true,
                          .card.checked = day_of_instant(html->now)};
    for (int fact = 0; fact < ERRAND_FACTS; fact++) {
        errand.card.facts[fact] = (struct text){get_text(preview, i, fact), ""};
    }
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct describer by = {catalogue,     catalogue_find_station(catalogue, errand.station),
                                 READ_ON_PHONE, html->lang,
                                 html->now,     .arena = html->arena};
    struct description words = {};
    errand_add_facts(&by, &words, &errand);
    html_write(html, "<div><small>%s</small><dl class=\"facts typed\">",
               html_say(html, MSG_ERRAND_PREVIEW_FOR_RESIDENTS));
    for (size_t k = 0; k < words.n; k++) {
        const struct description_line *line = &words.lines[k];
        html_fact(
            html, line->label,
            errand_cell_append(line->value, line->note != nullptr ? line->note : "", html->arena));
    }
    html_write(html, "</dl></div>");
}

static const char *name_field(struct html *html, const char *answer)
{
    return arena_printf(html->arena, ERRANDS_ANSWER "%s", answer);
}

/* Writes a text box for each of the row's texts that is doubtful or corrected, or for all of them
 * if the row is opened. */
static void put_corrections(struct html *html, const struct errand_row *row, bool is_opened)
{
    for (int k = 0; k < ERRAND_FIELDS; k++) {
        /* Rotate the order of the row's fields, so that the errand's topic and name come first. */
        int field = (k + ERRAND_TOPIC) % ERRAND_FIELDS;
        if (is_opened || row->is_corrected[field] || row->doubts[field] != nullptr ||
            row->faults[field] != nullptr) {
            html_textarea(html,
                          (struct web_field){
                              errand_list_label_field(field, html->lang),
                              name_field(html, errand_row_name_correction(row, field, html->arena)),
                              row->fields[field],
                              .more = html_flag(is_opened && field == ERRAND_NAME, "autofocus")});
        }
    }
}

static void put_tick(const struct list_preview *preview, struct html *html, const char *answer,
                     enum msg label)
{
    html_write(
        html,
        "<label class=\"check\"><input type=\"checkbox\" name=\"%s\" value=\"yes\"%a>%s</label>",
        name_field(html, answer),
        html_flag(errand_list_has_answer(&preview->list, answer), "checked"),
        html_say(html, label));
}

static void put_controls(const struct list_preview *preview, struct html *html,
                         const struct errand_row *row)
{
    bool is_opened = str_equal(row->key, preview->opened);
    put_corrections(html, row, is_opened);
    html_write(html, "<div class=\"line\">");
    if (errand_row_has_doubt(row)) {
        put_tick(preview, html, errand_row_name_consent(row, html->arena), MSG_ERRAND_PREVIEW_TAKE);
    } else {
        put_tick(preview, html, errand_row_name_refusal(row, html->arena), MSG_ERRAND_PREVIEW_SKIP);
    }
    if (is_opened) {
        html_button(html, (struct web_button){.label = html_say(html, MSG_ERRAND_PAGE_AGAIN)});
    } else {
        html_button(html, (struct web_button){html_say(html, MSG_ERRAND_PREVIEW_EDIT),
                                              .name = "edit", .value = row->key});
    }
    html_write(html, "</div>");
}

static void put_row(const struct list_preview *preview, struct html *html, size_t i)
{
    const struct errand_row *row = &preview->list.rows[i];
    const char *name = get_text(preview, i, ERRAND_NAME);
    html_write(
        html, "<li><fieldset class=\"grow stack close\"><legend><b>%s</b>%s</legend>",
        name[0] != '\0' ? name : row->place,
        html_some(html, " <span class=\"tag\">%s</span>", get_text(preview, i, ERRAND_TOPIC)));
    for (int field = ERRAND_FIELDS; field >= 0; field--) {
        html_notice(html, "bad", field < ERRAND_FIELDS ? row->faults[field] : nullptr);
        html_notice(html, "warn", row->doubts[field]);
    }
    html_write(html,
               "%s<div class=\"compared\"><div><small>%s</small><p class=\"typed\">%s</p></div>",
               html_some(html, "<p class=\"typed\">%s</p>", preview->plan.changes[i].lines),
               html_say(html, MSG_ERRAND_PREVIEW_IN_LIST, row->place), row->cells);
    put_errand(preview, html, i);
    html_write(html, "</div>");
    put_controls(preview, html, row);
    html_write(html, "</fieldset></li>\n");
}

static int find_section(const struct list_preview *preview, size_t i)
{
    const struct errand_row *row = &preview->list.rows[i];
    return errand_row_has_doubt(row) || errand_row_has_fault(row)
               ? DOUBTFUL
               : (int)preview->plan.changes[i].outcome;
}

static void put_section(const struct list_preview *preview, struct html *html, int section,
                        enum msg title)
{
    size_t n = 0, mark = html_mark(html);
    bool is_open = section == DOUBTFUL;
    for (size_t i = 0; i < preview->list.n; i++) {
        if (find_section(preview, i) == section) {
            put_row(preview, html, i);
            n++;
            is_open = is_open || str_equal(preview->list.rows[i].key, preview->opened) ||
                      (section != ERRAND_NEW && preview->plan.changes[i].lines != nullptr);
        }
    }
    struct markup rows = html_cut(html, mark);
    if (n > 0) {
        html_write(
            html,
            "<details class=\"fold\"%a><summary>%s%s</summary><ul class=\"card rows\">%s</ul></details>\n",
            html_flag(is_open || (section != ERRAND_SAME && n <= OPEN_ROWS_MOST), "open"),
            html_say(html, title, n), markup_icon_as(html, "down", "i caret"), rows);
    }
}

void errands_put_rows(const struct list_preview *preview, struct html *html)
{
    put_section(preview, html, DOUBTFUL, MSG_ERRAND_PREVIEW_DOUBTFUL);
    put_section(preview, html, ERRAND_LEFT_OUT, MSG_ERRAND_PREVIEW_SKIPPED);
    put_section(preview, html, ERRAND_CHANGED, MSG_ERRAND_PAGE_CHANGED);
    put_section(preview, html, ERRAND_NEW, MSG_ERRAND_PAGE_NEW);
    put_section(preview, html, ERRAND_SAME, MSG_ERRAND_PAGE_SAME);
}
