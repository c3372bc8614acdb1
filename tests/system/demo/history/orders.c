/* Orders from the city's hotline 12345, which the manager enters with their number and deadline. */
#include "base/str.h"
#include "system/demo/history/request_form.h"

constexpr int EVERY_DAYS = 11;
constexpr int DUE_AFTER_WORKING_DAYS = 5;
constexpr int DUE_AT_S = 17 * HOUR_S;

static const struct request_case settled_cases[] = {
    {.request = "jot",
     .answers = "topic.surroundings how-urgent.usual",
     .words = {"梧桐商街夜里装卸货太吵", "Deliveries at the arcade are noisy at night"},
     .result = {"商户同意把卸货改到早上七点以后。", "The shops now take deliveries after seven."}},
    {.request = "jot",
     .answers = "topic.repair how-urgent.usual",
     .words = {"剧团巷雨水口堵了", "A drain in Theatre Lane is blocked"},
     .result = {"市政已经疏通，排水正常。", "The city has cleared the drain."}},
    {.request = "jot",
     .answers = "topic.surroundings how-urgent.usual",
     .words = {"望河公寓门口堆着装修垃圾", "Rubble is lying outside Wanghe Flats"},
     .result = {"物业已经清走，也提醒了装修的住户。",
                "The property company has removed it, and has spoken to the owner."}},
};

static const struct request_case open_case = {
    .request = "jot",
    .answers = "topic.surroundings how-urgent.usual",
    .words = {"学府苑东门的共享单车挡住盲道", "Shared bikes block the tactile paving"},
    .result = {"单车挪走了，门口划了停车区。", "The bikes were moved to a new parking bay."}};

static bool enter(struct history *history, struct event *event)
{
    const struct request_case *one = event->detail;
    const struct request_kind *kind = catalogue_find_request(history->catalogue, one->request);
    day_number today = history_today(history);
    day_number due =
        calendar_add_working_days(&history->catalogue->calendar, today, DUE_AFTER_WORKING_DAYS);
    struct work_order order = {.source = "hotline", .due_at = instant_of_day(due, DUE_AT_S)};
    str_copy(order.number, sizeof order.number,
             arena_printf(&history->arena, "%02d%02d%02d%04d", date_of_day(today).year % 100,
                          date_of_day(today).month, date_of_day(today).day,
                          chance_between(history, 100, 2999)));
    if (kind == nullptr) {
        history_warn("left out an order, because the content has no request %s", one->request);
        return false;
    }
    event->subject = kind;
    return request_form_enter_order(history, kind, one, &order, event) &&
           ACT_STAFF(history, event->by, OP_TAKE, "'ticket':'%s'", event->id).is_done;
}

static void enter_open(struct history *history, struct event *event)
{
    enter(history, event);
}

static void enter_and_settle(struct history *history, struct event *event)
{
    if (enter(history, event)) {
        history_schedule(history, event, requests_settle, requests_choose_end(history, event));
    }
}

/* Every demo opens with the order of the last working day, and with no other. */
void orders_plan_day(struct history *history)
{
    day_number today = history_today(history), end = day_of_instant(history->end);
    if (!history_is_working_day(history, today) || today == end) {
        return;
    }
    if (calendar_add_working_days(&history->catalogue->calendar, today, 1) >= end) {
        history_schedule(history, &(struct event){.detail = &open_case}, enter_open,
                         chance_today(history, 14, 16));
    } else if (today % EVERY_DAYS == 0 && today + EVERY_DAYS < end) {
        const struct request_case *one =
            &settled_cases[(size_t)(today / EVERY_DAYS) % LENGTH(settled_cases)];
        history_schedule(history, &(struct event){.detail = one}, enter_and_settle,
                         chance_today(history, 9, 16));
    }
}
