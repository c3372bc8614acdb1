#include "hub/public/ticket/calendar.h"

#include <string.h>

#include "service/public/calendar_file.h"

bool ticket_is_in_wechat(const struct public_visit *visit)
{
    return visit->origin.agent != nullptr &&
           strstr(visit->origin.agent, "MicroMessenger") != nullptr;
}

bool ticket_send_calendar(struct ticket_work *work)
{
    struct route_call *call = work->visit.call;
    const struct html *html = &work->visit.html;
    if (route_query(call, "calendar")[0] == '\0' || ticket_is_in_wechat(&work->visit) ||
        !calendar_file_is_offered(&work->ticket, html->now)) {
        return false;
    }
    (void)route_answer(
        call, 200, "text/calendar; charset=utf-8",
        calendar_file_write(html->store, &work->ticket, html->lang, html->now, html->arena));
    call->answer.disposition = "attachment; filename=\"booking.ics\"";
    return true;
}
