/* The sheets on which hand-outs are signed for. */
#include <jansson.h>

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/staff.h"
#include "features/lending/content.h"
#include "features/lending/receipts.h"
#include "hub/web/front_desk/front_desk.h"

static const char *title_of(const struct html *html, const struct supply *supply)
{
    return text_fmt(html->arena, html->lang, MSG_RECEIPTS_OF,
                    text_in(supply->article.name, html->lang));
}

static void put_link(struct html *html, const struct supply *supply, int64_t sheet,
                     const char *words)
{
    const char *href =
        html_address(html->arena, COUNTER_ROOT "/receipts/%s/%d", supply->article.id, sheet);
    html_write(html, "%s ", markup_button(html, (struct web_button){words, .href = href}));
}

static void put_table(struct html *html, const struct receipts *receipts)
{
    static const enum msg heads[] = {MSG_RECEIPTS_ROW,       MSG_FIELD_WHEN,
                                     MSG_SUPPLY_NUMBER,      MSG_RECEIPTS_N,
                                     MSG_RECEIPTS_FOR_OTHER, MSG_RECEIPTS_SIGNATURE};
    html_write(html, "<div class=\"sheet\" tabindex=\"0\">");
    html_table_begin(html, (struct web_table){"receipts", .columns = heads,
                                              .n = sizeof heads / sizeof heads[0]});
    for (int i = 0; i < RECEIPTS_A_SHEET; i++) {
        const struct receipt *line = &receipts->lines[i];
        struct date date = date_of_day(day_of_instant(line->at));
        html_write(html, "\n<tr><td>%d", (receipts->sheet - 1) * RECEIPTS_A_SHEET + i + 1);
        if (i < receipts->lines_n) {
            const char *remark = line->n == 0     ? html_say(html, MSG_CORRECTION_UNDONE)
                                 : line->is_twice ? html_say(html, MSG_SHELF_TAG_OVER_QUOTA)
                                                  : "";
            html_write(html, "<td>%s %s<td>%d<td>%d<td>%s<td>%s",
                       arena_printf(html->arena, "%d-%02d-%02d", date.year, date.month, date.day),
                       text_clock(html->arena, line->at), line->number, line->n,
                       line->is_for_other ? "✓" : "", remark);
        } else {
            html_write(html, "<td><td><td><td><td>");
        }
    }
    html_table_end(html);
    html_write(html, "</div>\n");
}

bool page_receipts(struct html *html, const json_t *answer)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    struct receipts receipts;
    receipts_take(answer, &receipts);
    const struct supply *supply = receipts_find_supply(html->store, receipts.supply, html->arena);
    const struct station *station =
        supply != NULL ? catalogue_find_station(catalogue, supply->article.station) : NULL;
    if (station == NULL) {
        return false;
    }
    html_begin_head(html, title_of(html, supply));
    struct web_button print = {html_say(html, MSG_RECEIPTS_PRINT), .classes = "primary print",
                               .more = ATTRIBUTES(" type=\"button\" hidden")};
    html_write(html, "<p class=\"muted\">%s · %s</p><p class=\"line end sheets\">%s ",
               station->name, html_say(html, MSG_RECEIPTS_SHEET, receipts.sheet, receipts.sheets),
               markup_button(html, print));
    if (receipts.sheet > 1) {
        put_link(html, supply, receipts.sheet - 1, text_get(html->lang, MSG_RECEIPTS_BEFORE));
    }
    if (receipts.sheet < receipts.sheets) {
        put_link(html, supply, receipts.sheet + 1, text_get(html->lang, MSG_RECEIPTS_AFTER));
    }
    html_write(html, "</p></div>\n");
    put_table(html, &receipts);
    return true;
}
