#include "hub/web/shell/chat_text.h"

#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/desk_work.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/msg/jobs.h"
#include "service/staff_api/session_offers.h"

void chat_text_put(struct html *html, struct chat_text text)
{
    struct web_button copy = {.label = html_say(html, MSG_ANNOUNCE_COPY),
                              .classes = "copies",
                              .more =
                                  html_attributes(html, " type=\"button\" hidden data-done=\"%s\"",
                                                  html_say(html, MSG_JOB_PAGE_SLIP_COPIED))};
    html_card_begin(html,
                    (struct web_card){.title = html_say(html, text.title), .classes = "chat-text"});
    html_write(html, "<div class=\"body stack close\"><p%a id=\"%s\">%s</p>%s%s</div>",
               html_flag(text.is_live, "data-live"), text.id, text.text, markup_button(html, copy),
               html_some(html, "<p class=\"small\">%s</p>", text.hint));
    html_card_end(html);
}

const char *chat_text_begin(const struct html *html, const char *station, const char *title)
{
    const struct station *found = catalogue_find_station(store_catalogue(html->store), station);
    return found != nullptr
               ? html_say(html, MSG_ANNOUNCE_HEADLINE, text_in(found->name, html->lang), title)
               : title;
}

const char *chat_text_add(const struct html *html, const char *text, const char *line)
{
    return line != nullptr && line[0] != '\0' ? arena_printf(html->arena, "%s\n%s", text, line)
                                              : text;
}

const char *chat_text_say_places(const struct html *html, const struct session_offer *offer)
{
    if (offer->offer.verdict.code == VERDICT_ACCEPTED) {
        return html_say(html, MSG_CHAT_TEXT_LEFT, offer->offer.left);
    }
    return html_say(html, offer->offer.verdict.code == VERDICT_REFUSED ? MSG_SESSION_FULL
                                                                       : MSG_SESSION_FULL_WAIT);
}
