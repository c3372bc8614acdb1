/* Shows, beside a booking's slip, the changes that its holder has made from a phone. */
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/correcting.h"
#include "features/booking/by_phone.h"
#include "hub/web/front_desk/front_desk.h"

static const char *say_moment(const struct html *html, instant at)
{
    return arena_printf(html->arena, "%s %s", text_day(html->arena, html->lang, at),
                        text_clock(html->arena, at));
}

static const char *describe(const struct html *html, const struct phone_change *change)
{
    const char *date = say_moment(html, change->date_at);
    switch (change->kind) {
    case OP_REBOOK:
        return html_say(html, MSG_PHONE_CHANGE_REBOOK, date, change->seats);
    case OP_CANCEL:
        return html_say(html, MSG_PHONE_CHANGE_CANCEL, date);
    case OP_ACCEPT:
        return html_say(html, MSG_PHONE_CHANGE_ACCEPT, date);
    case OP_ADD_WORDS:
        return html_say(html,
                        change->is_number ? MSG_RENUMBER_CHANGED : MSG_CORRECTING_CHANGED_ANSWER);
    case OP_RENAME:
        if (change->is_number) {
            return html_say(html, MSG_RENUMBER_CHANGED);
        }
        return html_say(html, change->is_adult ? MSG_PHONE_CHANGE_NAME : MSG_PHONE_CHANGE_CHILDREN);
    default:
        return html_say(html,
                        change->is_adult ? MSG_PHONE_CHANGE_COLLECTOR : MSG_PHONE_CHANGE_CHILD);
    }
}

void page_put_phone_changes(struct html *html, const char *ticket)
{
    struct phone_change *changes = nullptr;
    size_t n = by_phone_list_changes(html->store, ticket, html->arena, &changes);
    if (n == 0) {
        return;
    }
    html_card_begin(html,
                    (struct web_card){html_say(html, MSG_PHONE_CHANGE_TITLE), .id = "by-phone"});
    html_write(html, "<ul class=\"rows\">\n");
    for (size_t i = 0; i < n; i++) {
        html_write(html, "<li><span class=\"grow\">%s<small>%s</small></span></li>\n",
                   describe(html, &changes[i]), say_moment(html, changes[i].at));
    }
    html_write(html, "</ul>");
    html_card_end(html);
}
