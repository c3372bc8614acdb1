/* The moves that a ticket's holder is offered, and their words. */
#include "base/str.h"
#include "core/domain/booking_status.h"
#include "features/tickets/description.h"

static struct ticket_move describe_for_booking(const struct ticket_reading *reading,
                                               enum op_kind kind)
{
    const struct ticket_view *view = &reading->view;
    struct booking_move_facts facts =
        booking_guest_facts(view->state, false, view->starts_at, view->ends_at);
    facts.is_offered = view->is_offered;
    facts.answer_by = view->answer_by;
    bool may_accept = booking_judge_accept(&facts, reading->now).code == VERDICT_ACCEPTED;
    if (kind == OP_ACCEPT) {
        return (struct ticket_move){may_accept, MSG_OFFER_YES, .done = MSG_OFFER_ACCEPTED};
    }
    bool is_collected = reading->series != NULL && reading->series->is_collected;
    bool may_cancel = booking_may_leave(facts.state, is_collected, facts.starts_at, reading->now) ||
                      booking_judge_cancel(&facts, reading->now).code == VERDICT_ACCEPTED;
    enum msg label = reading->has_dates ? MSG_DATES_LEAVE_THIS : MSG_TICKET_CANCEL;
    return (struct ticket_move){may_cancel, may_accept ? MSG_OFFER_NO : label,
                                reading->has_dates ? MSG_DATES_SURE_ONE : MSG_TICKET_SURE,
                                reading->has_dates ? MSG_DATES_DO_LEAVE : MSG_TICKET_YES_CANCEL,
                                MSG_TICKET_CANCELLED};
}

static struct ticket_move describe_for_request(const struct ticket_view *view, enum op_kind kind)
{
    /* A party's unconfirmed work is rated together with the confirmation. */
    bool is_with_confirmation = kind == OP_RATE && view->status.passed == PASSED_FINISHED;
    bool is_offered =
        request_offers(&view->status, is_with_confirmation ? OP_CONFIRM : kind, MOVER_VISITOR);
    bool is_disputed = view->status.passed != PASSED_NO ||
                       (view->events_len > 0 &&
                        str_equal(view->events[view->events_len - 1].kind, JOB_EVENT_NOT_MENDED));
    switch (kind) {
    case OP_WITHDRAW:
        return view->status.is_following
                   ? (struct ticket_move){is_offered, MSG_WALL_UNFOLLOW, MSG_WALL_UNFOLLOW_SURE,
                                          MSG_WALL_UNFOLLOW, MSG_WALL_UNFOLLOWED}
                   : (struct ticket_move){is_offered, MSG_TICKET_WITHDRAW, MSG_TICKET_SURE_WITHDRAW,
                                          MSG_TICKET_DO_WITHDRAW, MSG_TICKET_WITHDRAWN};
    case OP_CONFIRM:
        return (struct ticket_move){is_offered, MSG_TICKET_CONFIRM, .done = MSG_TICKET_CONFIRMED};
    case OP_RATE:
        return (struct ticket_move){is_offered, MSG_PHONES_RATE, .done = MSG_TICKET_RATED};
    case OP_REOPEN:
        return (struct ticket_move){is_offered, MSG_TICKET_REOPEN,
                                    .done = is_disputed ? MSG_PASSED_TOLD_NOT_MENDED
                                                        : MSG_PHONES_REOPENED};
    default:
        return (struct ticket_move){.done = MSG_COUNT};
    }
}

struct ticket_move ticket_describe_move(const struct ticket_reading *reading, enum op_kind kind)
{
    struct ticket_move move = {.done = MSG_COUNT};
    if (reading->view.is_request) {
        move = describe_for_request(&reading->view, kind);
    } else if (kind == OP_CANCEL || kind == OP_ACCEPT) {
        move = describe_for_booking(reading, kind);
    }
    /* While a move awaits the hub's answer, nobody knows which one may follow it. */
    move.is_offered &= reading->may_move && !reading->is_pending;
    return move;
}
