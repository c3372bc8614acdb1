/* Asks the visitor before putting a booking on a waiting list. The form showed free places, but
 * they are too few for the number of people, or have been taken since. */
#include "base/str.h"
#include "core/i18n/msg/bookings.h"
#include "hub/public/station/station.h"

#define FIELD_WAITING "waiting"
#define UNASKED "unasked"
#define AGREED "agreed"

static bool has_posted(const struct station_visit *page, const char *value)
{
    const struct public_visit *visit = &page->visit;
    return visit->is_post &&
           str_equal(public_posted_text(&visit->form, FIELD_WAITING, visit->html.arena), value);
}

/* Returns a text with the session's day and its free places if a booking for `seats` people would
 * go on the waiting list, or else NULL. */
static const char *say_shortage(const struct station_visit *page, const char *session,
                                int32_t seats)
{
    const struct html *html = &page->visit.html;
    struct agenda_source source = station_make_source(page);
    struct session_info info;
    if (!agenda_find(&source, session, &info) ||
        session_mark_for(&info, seats, html->now) != SESSION_WAITING) {
        return nullptr;
    }
    int32_t room = booking_count_room(&info.facts);
    return html_say(html, MSG_SESSION_DAY_PLACES, text_day(html->arena, html->lang, info.starts_at),
                    room > 0 ? html_say(html, MSG_SESSION_LEFT, room)
                             : html_say(html, MSG_SESSION_FULL));
}

bool waiting_ask(struct station_visit *page, struct phone_form *form, const struct intent *intent)
{
    const struct html *html = &page->visit.html;
    const struct booking_extras *extras = &intent->book.extras;
    const char *shortages[BOOKING_DATES_MAX];
    size_t n = 0;
    if (intent->kind != OP_BOOK || !has_posted(page, UNASKED)) {
        return false;
    }
    /* A booking for a chosen time slot is refused when the slot is full, and never joins a waiting
     * list. */
    if (extras->turn_at == 0) {
        shortages[n] = say_shortage(page, intent->book.session, intent->book.seats);
        n += shortages[n] != nullptr;
    }
    for (int32_t i = 0; i < extras->dates_n; i++) {
        char session[CONTENT_ID_SIZE];
        session_id_make(form->series->id, extras->dates[i].day, -1, session);
        shortages[n] = say_shortage(page, session, intent->book.seats);
        n += shortages[n] != nullptr;
    }
    if (n > 0) {
        const char *days = text_join(html->arena, html->lang, shortages, n);
        phone_form_complain(form, PHONE_IN_WHOLE, html_say(html, MSG_SESSION_TOO_FEW, days));
    }
    page->asks_to_wait = n > 0;
    return page->asks_to_wait;
}

const char *waiting_put_answer(struct station_visit *page, const struct phone_form *form)
{
    bool has_agreed = page->asks_to_wait || has_posted(page, AGREED);
    html_hidden(&page->visit.html, FIELD_WAITING,
                has_agreed || form->is_waiting ? AGREED : UNASKED);
    return has_agreed && !form->is_waiting ? html_say(&page->visit.html, MSG_SESSION_BOOK_OR_WAIT)
                                           : nullptr;
}
