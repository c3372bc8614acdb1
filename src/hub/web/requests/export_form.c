#include "hub/web/requests/export_form.h"

#include "core/domain/calendar.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/work_orders.h"
#include "core/parse/moment.h"
#include "hub/html/moment_field.h"
#include "hub/web/counter_private.h"

/* Writes the list's other filters as hidden fields, so that the export keeps them. The page shows
 * them below the card. */
static void put_filters(struct html *html, const struct request_choice *choice)
{
    const struct request_filter *filter = &choice->filter;
    const char *const kept[][2] = {{"export", "1"},
                                   {"view", "all"},
                                   {"date", "own"},
                                   {"q", choice->encrypted},
                                   {"station", filter->station},
                                   {"grid", filter->grid},
                                   {"kind", filter->kind},
                                   {"who", filter->handler},
                                   {"source", filter->source}};
    for (size_t i = 0; i < sizeof kept / sizeof kept[0]; i++) {
        if (kept[i][1][0] != '\0') {
            html_hidden(html, kept[i][0], kept[i][1]);
        }
    }
}

/* Writes a date field. A date that could not be parsed stays as it was typed. */
static void put_day(const struct turn *turn, struct html *html, enum msg label, const char *name,
                    day_number usual)
{
    const char *typed = turn_query(turn, name);
    html_input(html,
               (struct web_field){html_say(html, label), name,
                                  typed != nullptr ? typed : moment_write_day(usual, html->arena),
                                  .more = html_moment(html, MOMENT_DAY)});
}

void export_form_put(const struct turn *turn, struct html *html,
                     const struct request_choice *choice)
{
    const struct request_filter *filter = &choice->filter;
    day_number today = day_of_instant(html->now), first = today - date_of_day(today).day + 1;
    html_card_begin(html,
                    (struct web_card){html_say(html, MSG_REQUEST_EXPORT_TITLE), .id = "export"});
    html_write(html, "<form class=\"body stack close\" action=\"" COUNTER_ROOT
                     "/requests.xlsx\" autocomplete=\"off\"><div class=\"visit-hours\">");
    put_filters(html, choice);
    put_day(turn, html, MSG_REQUESTS_FROM, "from",
            filter->filed_from != 0 ? day_of_instant(filter->filed_from) : first);
    put_day(turn, html, MSG_REQUESTS_TO, "to",
            filter->filed_before != 0 ? day_of_instant(filter->filed_before) - 1 : today);
    html_write(
        html,
        "</div><p class=\"small\">%s</p><div class=\"line\">%s<a id=\"export-listed\" href=\"%s\">%s</a></div></form>",
        html_say(html, MSG_REQUEST_EXPORT_HINT),
        markup_button(html, (struct web_button){html_say(html, MSG_REQUEST_EXPORT_DO), "doc",
                                                .classes = "primary"}),
        arena_printf(html->arena, COUNTER_ROOT "/requests.xlsx%s",
                     request_choice_query(html->arena, choice, choice->tab, 1)),
        html_say(html, MSG_REQUEST_EXPORT_LISTED));
    html_card_end(html);
}
