#include "core/store/records/former_time.h"

#include "base/str.h"
#include "core/domain/calendar.h"

void former_time_find(struct ticket_view *view, instant first_turn_at, struct arena *arena)
{
    instant turn_s = view->turn_at != 0 ? view->turn_at - view->starts_at : 0;
    instant own_at = view->starts_at + turn_s, at = 0;
    struct ticket_event *first = nullptr;
    bool has_rebooked = false;
    /* the time that the holder chose at the last rebooking, if the station has since moved it */
    instant chosen_at = 0;
    for (size_t i = view->events_len; i > 0; i--) {
        struct ticket_event *event = &view->events[i - 1];
        bool is_rebook = str_equal(event->kind, "rebook");
        has_rebooked = has_rebooked || is_rebook;
        turn_s = is_rebook || str_equal(event->kind, "promoted") ? 0 : turn_s;
        if ((is_rebook || str_equal(event->kind, "moved")) && minute_read(event->note, &at)) {
            view->was_at = first_turn_at != 0 ? first_turn_at : at + turn_s;
            event->note = first_turn_at != 0 || view->turn_at != 0 ? "" : event->note;
            chosen_at = has_rebooked ? chosen_at : at + turn_s;
            first = event;
        }
    }
    if (first != nullptr && first_turn_at == 0 && view->turn_at != 0 &&
        str_equal(first->kind, "rebook")) {
        /* The holder's former time slot is unknown: it was assigned after booking, and no op
         * records it. */
        view->was_at = 0;
    } else if (first != nullptr) {
        char *note = arena_alloc(arena, MINUTE_TEXT_SIZE);
        minute_write(view->was_at, note);
        first->note = note;
    }
    if (first == nullptr && view->turn_at != 0) {
        /* The holder may have been given another time slot in the same session. */
        view->was_at = first_turn_at;
    }
    if (has_rebooked) {
        view->was_at = chosen_at; /* A move that the holder made is not shown as a change. */
    }
    /* no former time is shown if the booking was moved back to it */
    view->was_at = view->was_at == own_at ? 0 : view->was_at;
}
