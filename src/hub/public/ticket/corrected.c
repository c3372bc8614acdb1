#include "hub/public/ticket/corrected.h"

#include "base/str.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/correcting.h"
#include "features/contacts/correcting_op.h"
#include "hub/public/ticket/correction.h"
#include "service/intent/correction.h"

void ticket_put_corrections(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    const struct ticket_reading *reading = &work->reading;
    struct correction_item items[CORRECTION_ITEMS_MAX];
    size_t n = correction_list(reading, items);
    /* Leave out the phone number on a new booking's page, which has its own form for a mistyped
     * number. */
    if (n > 0 && work->is_confirmation && !reading->view.is_request &&
        str_equal(items[n - 1].id, CORRECTING_PHONE)) {
        n--;
    }
    if (n == 0) {
        return;
    }
    enum msg for_booking =
        correction_is_only_phone(reading) ? MSG_RENUMBER_TITLE : MSG_ADDITION_OR_CORRECT;
    ticket_begin_ask(html, TICKET_CORRECT_QUERY, "pencil",
                     reading->view.is_request ? MSG_CORRECTING_TITLE : for_booking, false);
    html_write(html, "<div class=\"card\"><div class=\"body stack close\"><p>%s</p>",
               html_say(html, MSG_CORRECTING_WHICH));
    for (size_t i = 0; i < n; i++) {
        const char *query =
            arena_printf(html->arena, "%s" TICKET_CORRECT_QUERY "=%s",
                         ticket_date_query(work, reading->view.ticket), items[i].id);
        html_button(
            html, (struct web_button){items[i].label, items[i].icon, "full wraps",
                                      .href = public_link(&work->visit, ticket_path(work, query))});
    }
    if (!reading->view.is_request && reading->series != nullptr && reading->series->is_collected) {
        html_write(html, "<p class=\"small\">%s</p>", html_say(html, MSG_CORRECTING_CHILD_PHONE));
    }
    html_write(html, "</div></div></details>\n");
}

/* Returns a sentence that confirms the correction just sent from this phone, or NULL. Anybody can
 * edit a URL, so its `did` parameter is not enough: the ticket's records must also show a
 * correction within the last hour. */
const char *ticket_say_corrected(const struct ticket_work *work)
{
    const struct html *html = &work->visit.html;
    struct correcting_outcome last;
    bool has_sent = str_equal(route_query(work->visit.call, "did"), op_kind_word(OP_ADD_WORDS)) &&
                    correcting_find_by_phone(html->store, work->ticket.view.ticket, &last) &&
                    last.corrects[0] != '\0' && html->now < last.at + HOUR_S;
    return has_sent ? correction_say_outcome(&work->reading, last.corrects, last.waits) : nullptr;
}
