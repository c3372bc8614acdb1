/* Generates the demo history's requests, from filing to rating. Over the months more come in, and
 * fewer are settled late. */
#include "base/str.h"
#include "features/matching/content.h"
#include "system/demo/history/request_form.h"

static const struct request_kind *kind_of(const struct event *event)
{
    return event->subject;
}

static const struct request_case *case_of(const struct event *event)
{
    return event->detail;
}

static void rate(struct history *history, struct event *event)
{
    int rating = 5;
    if (chance_percent(history, chance_trend(history, 12, 2))) {
        rating = 3;
    } else if (chance_percent(history, 25)) {
        rating = 4;
    }
    ACT_VISITOR(history, OP_CONFIRM, "'ticket':'%s','rating':%d", event->id, rating);
}

static void follow_up(struct history *history, struct event *event)
{
    ACT_STAFF(history, event->by, OP_FOLLOW_UP, "'ticket':'%s','note':'satisfied'", event->id);
}

static void close_request(struct history *history, struct event *event)
{
    ACT_STAFF(history, event->by, OP_DONE, "'ticket':'%s','note':'%s'", event->id,
              text_in(case_of(event)->result, history->lang));
}

static void tell(struct history *history, struct event *event)
{
    ACT_STAFF(history, event->by, OP_TELL, "'ticket':'%s','note':'told'", event->id);
}

/* Schedules the call in which staff tell the resident the outcome of her request, three minutes
 * from now. */
static void plan_telling(struct history *history, const struct event *event)
{
    history_schedule(history, event, tell, history->now + 3 * (instant)MINUTE_S);
}

void requests_settle(struct history *history, struct event *event)
{
    instant call_at = history->now + kind_of(event)->follow_up_days * (instant)DAY_S;
    close_request(history, event);
    if (kind_of(event)->answer_hours > 0) {
        ACT_STAFF(history, MEMBER_HEAD, OP_CONCERN_WORDS, "'ticket':'%s','zh':'%s'", event->id,
                  text_in(case_of(event)->result, history->lang));
    }
    plan_telling(history, event);
    /* Most residents confirm and rate the result by themselves. Staff make a follow-up call to the
     * others, and always for a kind of request that requires one or has no receipt. */
    bool is_asked = kind_of(event)->follow_up_days > 0 || kind_of(event)->visitors == 0 ||
                    chance_percent(history, 25);
    history_schedule(history, event, is_asked ? follow_up : rate,
                     chance_at_work(history, call_at + HOUR_S, call_at + DAY_S));
}

static void start_work(struct history *history, struct event *event)
{
    const char *offer = case_of(event)->offer;
    ACT_STAFF(history, event->by, OP_TAKE, "'ticket':'%s'", event->id);
    if (offer != nullptr) {
        ACT_STAFF(history, event->by, OP_NEED_ORDER, "'ticket':'%s','offer':'%s'", event->id,
                  offer);
    }
}

/* Most work takes less than a day, whatever its limit. Nothing runs late in the last days, so the
 * demo does not open with overdue requests. */
instant requests_choose_end(struct history *history, const struct event *event)
{
    instant left = event->due_at - history->now;
    bool is_late = event->due_at < history->end - 3 * (instant)DAY_S &&
                   chance_percent(history, chance_trend(history, 14, 1));
    if (left <= 0) { /* The due time has already passed, as it may on a second visit. */
        return chance_at_work(history, history->now + HOUR_S, history->now + DAY_S);
    }
    instant most = left - left / 8 < DAY_S ? left - left / 8 : DAY_S;
    return is_late ? chance_at_work(history, event->due_at + 1, event->due_at + DAY_S)
                   : chance_at_work(history, history->now + most / 5, history->now + most);
}

/* Staff take the request. Some road requests are instead referred to another district. */
static void take(struct history *history, struct event *event)
{
    if (str_equal(case_of(event)->request, "road") && chance_percent(history, 50)) {
        ACT_STAFF(history, MEMBER_HEAD, OP_REFUSE, "'ticket':'%s','referred':1,'note':'%s'",
                  event->id,
                  history_say(history, "这段路归邻区管，请打 12345 反映。",
                              "This road belongs to the next district. Please call 12345."));
        plan_telling(history, event);
    } else if (!jobs_pass_on(history, event)) {
        start_work(history, event);
        history_schedule(history, event, requests_settle, requests_choose_end(history, event));
    }
}

static bool file(struct history *history, struct event *event)
{
    event->subject = catalogue_find_request(history->catalogue, case_of(event)->request);
    if (event->subject == nullptr) {
        history_warn("left out a request %s, which the content does not have",
                     case_of(event)->request);
    }
    return event->subject != nullptr &&
           request_form_send(history, kind_of(event), case_of(event), event);
}

static void file_usual(struct history *history, struct event *event)
{
    if (file(history, event)) {
        instant soon = (event->due_at - history->now) / 6;
        soon = soon < 2 * (instant)HOUR_S ? soon : 2 * (instant)HOUR_S;
        history_schedule(history, event, take,
                         chance_at_work(history, history->now + soon / 8, history->now + soon));
    }
}

/* ---- the requests that every demo opens with, whatever the day and hour ---- */

static void file_new(struct history *history, struct event *event)
{
    file(history, event);
}

static void file_in_progress(struct history *history, struct event *event)
{
    if (file(history, event)) {
        handout_add_receipt(history, kind_of(event)->name, event->id, TICKET_REQUEST);
        history_schedule(history, event, start_work, history->now + 20 * (instant)MINUTE_S);
    }
}

static void file_to_rate(struct history *history, struct event *event)
{
    if (file(history, event)) {
        handout_add_receipt(history, kind_of(event)->name, event->id, TICKET_REQUEST);
        history_schedule(history, event, start_work, history->now + 25 * (instant)MINUTE_S);
        history_schedule(history, event, close_request, history->now + 5 * (instant)HOUR_S);
    }
}

static void file_due_soon(struct history *history, struct event *event)
{
    if (file(history, event)) {
        history_schedule(history, event, start_work, history->now + 30 * (instant)MINUTE_S);
    }
}

/* Files the request that the demo's user can rate, and schedules its handling. The resident is not
 * told the outcome, so that staff have one person to notify. */
static void file_to_follow_up(struct history *history, struct event *event)
{
    if (file(history, event)) {
        history_schedule(history, event, start_work, history->now + 15 * (instant)MINUTE_S);
        history_schedule(history, event, close_request, history->now + 2 * (instant)HOUR_S);
    }
}

/* Plans two requests, so that the staff's lists "due soon" and "follow up" have an entry each. */
static void plan_reminders(struct history *history)
{
    /* These repeat the time limits that the example content gives to request_case_due_soon and
     * request_case_to_follow_up. */
    constexpr int DUE_AFTER_DAYS = 7;
    constexpr int FOLLOW_UP_AFTER_DAYS = 3;
    day_number today = day_of_instant(history->end);
    int32_t second = second_of_instant(history->end);
    /* The request is due in the daytime, between 4 and 22 hours after the history ends. */
    instant due_at = second < 13 * HOUR_S ? instant_of_day(today, 17 * HOUR_S + 10 * MINUTE_S)
                                          : instant_of_day(today + 1, 10 * HOUR_S + 40 * MINUTE_S);
    history_schedule(history, &(struct event){.detail = &request_case_due_soon}, file_due_soon,
                     due_at - DUE_AFTER_DAYS * (instant)DAY_S);
    history_schedule(history, &(struct event){.detail = &request_case_to_follow_up},
                     file_to_follow_up,
                     instant_of_day(today - FOLLOW_UP_AFTER_DAYS - 1, 14 * HOUR_S + 25 * MINUTE_S));
}

static void plan_opening_requests(struct history *history)
{
    constexpr int HALL_OPENS_S = 9 * HOUR_S;
    constexpr int HALL_CLOSES_S = 20 * HOUR_S;
    instant yesterday = instant_of_day(day_of_instant(history->end) - 1, 0);
    instant latest = history->end - 12 * (instant)MINUTE_S;
    int32_t second = second_of_instant(latest);
    if (second < HALL_OPENS_S || second > HALL_CLOSES_S) {
        latest = instant_of_day(day_of_instant(latest) - (second < HALL_OPENS_S),
                                HALL_CLOSES_S - 18 * MINUTE_S);
    }
    history_schedule(history, &(struct event){.detail = &request_case_to_rate}, file_to_rate,
                     yesterday + HALL_OPENS_S + 40 * (instant)MINUTE_S);
    history_schedule(history, &(struct event){.detail = &request_case_in_progress},
                     file_in_progress, yesterday + HALL_OPENS_S + 95 * (instant)MINUTE_S);
    history_schedule(history, &(struct event){.detail = &request_case_new}, file_new, latest);
}

void requests_plan_day(struct history *history)
{
    if (history->now == history->start) {
        plan_opening_requests(history);
        plan_reminders(history);
    }
    int rate = chance_trend(history, 260, 420);
    if (!history_is_working_day(history, history_today(history))) {
        rate /= 3;
    }
    /* The sample requests in request_cases are used in rotation, so that no two open requests are
     * the same. */
    for (int n = chance_count(history, rate); n > 0; n--) {
        struct event event = {.detail = &request_cases[history->requests_n++ % request_cases_len]};
        history_schedule(history, &event, file_usual, chance_today(history, 9, 16));
    }
}
