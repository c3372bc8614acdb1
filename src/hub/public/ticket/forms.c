/* Writes the opening tag and hidden fields shared by all forms on a ticket's page. */
#include "base/url.h"
#include "hub/public/ticket/parts.h"

const char *ticket_path(const struct ticket_work *work, const char *query)
{
    return arena_printf(work->visit.html.arena, "/T/%s.%s%s", work->ticket.number,
                        url_encode(work->visit.html.arena, work->ticket.token, ""), query);
}

const char *ticket_date_query(const struct ticket_work *work, const char *date)
{
    return work->ticket.dates_n > 1 ? arena_printf(work->visit.html.arena, "?date=%s&", date) : "?";
}

void ticket_begin_form(struct ticket_work *work, const char *move, const char *classes,
                       bool has_photos)
{
    struct html *html = &work->visit.html;
    public_put_form(&work->visit,
                    ticket_path(work, ticket_date_query(work, work->ticket.view.ticket)), classes,
                    has_photos);
    html_hidden(html, "seen_at", text_number(html->arena, html->now));
    if (move != nullptr) {
        html_hidden(html, "move", move);
    }
}

void ticket_begin_ask(struct html *html, const char *id, const char *icon, enum msg label,
                      bool is_open)
{
    html_write(html,
               "<details class=\"ask\" id=\"%s\"%a><summary class=\"btn full\">%s%s</summary>", id,
               html_flag(is_open, "open"), markup_icon(html, icon), html_say(html, label));
}
