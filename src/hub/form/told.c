#include "hub/form/told.h"

#include "base/str.h"
#include "core/content/catalogue/timetable.h"

const char *told_put_facts(struct html *html, const struct ticket_view *view)
{
    struct instructions told = instructions_read(html->store, view, html->arena);
    html_fact(html, html_say(html, MSG_FIELD_WHERE), text_in(told.where, html->lang));
    html_fact(html, html_say(html, MSG_SLIP_BY), text_in(told.who, html->lang));
    html_fact(html, html_say(html, MSG_SLIP_BRING), text_in(told.bring, html->lang));
    html_fact(html, html_say(html, MSG_SLIP_COST), text_in(told.cost, html->lang));
    const struct series *series =
        view->is_request ? NULL
                         : timetable_series_of(store_catalogue(html->store), NULL, view->session);
    if (series != NULL && view->ends_at > html->now && str_equal(view->state, "booked")) {
        html_fact(html, html_say(html, MSG_SLIP_ARRIVAL),
                  instructions_say_arrival(html->arena, html->lang, series,
                                           view->turn_at != 0 ? view->turn_at : view->starts_at));
    }
    if (series != NULL && series->is_collected) {
        html_fact(html, html_say(html, MSG_SLIP_COLLECTING), html_say(html, MSG_SLIP_COLLECTED));
    }
    return text_in(told.warning, html->lang);
}
