#include "kiosk/screens/tickets/ticket_party.h"

#include "base/str.h"
#include "core/i18n/passed_words.h"

void ticket_put_party(const struct canvas *canvas, struct column *column)
{
    const struct lookup_ticket *ticket = &canvas->app->visit.lookup.ticket;
    if (ticket->view.status.passed == PASSED_NO || ticket->is_pending) {
        return;
    }
    struct passed_words words =
        passed_say(canvas->arena, canvas->lang, ticket->view.status.passed,
                   canvas->lang == LANG_EN ? ticket->view.party_en : ticket->view.party,
                   ticket->view.party_comes_at, canvas->app->setup.now);
    column_banner(
        column,
        &(struct banner){ticket->view.status.passed == PASSED_FINISHED ? TONE_YELLOW : TONE_BLUE,
                         "building", words.title, words.line});
}

bool ticket_had_job(const struct lookup_ticket *ticket)
{
    for (int i = 0; i < ticket->events_n; i++) {
        if (str_starts(ticket->events[i].kind, JOB_EVENT_START)) {
            return true;
        }
    }
    return false;
}

bool ticket_was_disputed(const struct lookup_ticket *ticket)
{
    return ticket->events_n > 0 &&
           str_equal(ticket->events[ticket->events_n - 1].kind, JOB_EVENT_NOT_MENDED);
}
