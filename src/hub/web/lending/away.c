/* The lending page's card about other stations: items that are at the wrong station, and loans from
 * elsewhere that may be returned here. */
#include "features/lending/away.h"

#include "base/str.h"
#include "core/i18n/msg/lending.h"
#include "hub/web/lending/parts.h"

const char *lending_name_station(const struct lending_place *place, const char *id)
{
    const struct station *station = catalogue_find_station(place->catalogue, id);
    return station != nullptr ? text_in(station->name, place->turn->lang) : id;
}

static void put_away(struct lending_place *place, const struct away_item *item)
{
    struct html *html = &place->html;
    bool is_here = str_equal(item->lies_at, place->station->id), has_code = item->code[0] != '\0';
    html_write(html, "<li><span class=\"grow\">%s<small>%s</small></span>",
               has_code ? lending_link_item(place, item->group, item->code, 1)
                        : html_format(html, "<b>%s × %d</b>", lending_name(place, item->group, ""),
                                      item->n),
               html_say(html, is_here ? MSG_SHELF_LINE_FOREIGN : MSG_SHELF_LINE_AWAY,
                        lending_name_station(place, is_here ? item->home : item->lies_at)));
    if (!is_here && !has_code) {
        lending_begin_form(place, "");
        html_hidden(html, "group", item->group);
        html_hidden(html, "from", item->lies_at);
        html_hidden(html, "n", text_number(html->arena, item->n));
        html_button(html,
                    (struct web_button){html_say(html, MSG_LOAN_DESK_FETCHED), .classes = "little",
                                        .name = "move", .value = "fetch"});
        html_write(html, "</form>");
    }
    html_write(html, "</li>\n");
}

void lending_put_away(struct lending_place *place)
{
    struct html *html = &place->html;
    const char *station = place->station->id;
    const struct away_item *items = away_list(html->store, station, html->arena);
    const struct stock_row *groups = nullptr;
    size_t n = stock_list_returnable(html->store, place->catalogue, station, html->arena, &groups);
    html_write(html, "<div id=\"away\" data-live>");
    if (items != nullptr || n > 0) {
        html_card_begin(html, (struct web_card){.title = html_say(html, MSG_LOAN_DESK_AWAY)});
        html_write(html, "<ul class=\"rows\">");
        for (; items != nullptr; items = items->next) {
            put_away(place, items);
        }
        for (size_t i = 0; i < n; i++) {
            struct loan_row loan;
            bool is_out = loan_list_find_counted(html->store, groups[i].group, &loan);
            html_write(html, "<li><span class=\"grow\"><b>%s</b><small>%s</small></span>",
                       lending_name(place, groups[i].group, ""),
                       html_say(html, is_out ? MSG_LEND_RETURN_HERE : MSG_LOAN_DESK_NONE_OUT));
            if (is_out) {
                lending_put_moves(place, &loan, false);
            }
            html_write(html, "</li>\n");
        }
        html_write(html, "</ul>");
        html_card_end(html);
    }
    html_write(html, "</div>\n");
}
