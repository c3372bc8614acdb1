#include "service/staff_api/card_row.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/booking_status.h"
#include "core/domain/calendar.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/riders.h"
#include "core/store/records/heard.h"
#include "core/store/records/retired.h"
#include "features/escalation/promise.h"
#include "features/tickets/description.h"
#include "lib/db/db.h"

static const struct ticket_line *find_line(const struct ticket_description *told,
                                           enum ticket_role role)
{
    for (size_t i = 0; i < told->lines_n; i++) {
        if (told->lines[i].role == role) {
            return &told->lines[i];
        }
    }
    return nullptr;
}

static const char *say_time(const struct ticket_reading *reading,
                            const struct ticket_description *told)
{
    const struct ticket_line *line = find_line(told, LINE_TIME);
    if (line == nullptr && reading->view.closed_at != 0) {
        line = find_line(told, LINE_SUMMARY);
    }
    if (line == nullptr) {
        return "";
    }
    if (!reading->view.is_request) {
        return line->value;
    }
    return text_fmt(reading->arena, reading->lang, MSG_PRESENT_SLIP_LINE,
                    line->promise != nullptr ? line->promise : line->label, line->value);
}

/* Whether the booking's check-in has not opened yet, but opens later today. */
static bool is_early(const struct ticket_reading *reading)
{
    const struct ticket_view *view = &reading->view;
    const struct series *series =
        timetable_series_of(reading->catalogue, reading->series, view->session);
    return series != nullptr && series->bookable.has_check_in && !view->is_request &&
           booking_status_of(view->state) == BOOKING_STATUS_BOOKED &&
           reading->now < booking_check_in_opens(view->starts_at) &&
           day_of_instant(booking_check_in_opens(view->starts_at)) == day_of_instant(reading->now);
}

/* Returns whether the holder may check in. A holder who was marked as absent may try too, because
 * the place may still be free. */
static bool may_arrive(struct ticket_reading reading)
{
    reading.may_move = true;
    reading.has_room = booking_status_of(reading.view.state) == BOOKING_STATUS_MISSED;
    return reading.series != nullptr && ticket_offers(&reading, HOLDER_ARRIVE);
}

/* Returns what the holder is asked to do, judged by the buttons that the ticket's page would
 * offer. */
static enum card_need find_need(struct store *store, const struct ticket_reading *reading)
{
    if (!reading->view.is_request || !reading->may_move) {
        return CARD_NEEDS_NOTHING;
    }
    if (ticket_describe_move(reading, OP_CONFIRM).is_offered) {
        return CARD_NEEDS_CONFIRMING;
    }
    return request_is_open(reading->view.status.state) &&
                   ticket_describe_move(reading, OP_ADD_WORDS).is_main &&
                   (heard_find_news(store, reading->view.ticket) & TERM_REPLIES) != 0
               ? CARD_NEEDS_READING
               : CARD_NEEDS_NOTHING;
}

static const char *say_note(const struct ticket_reading *reading,
                            const struct ticket_description *told, enum card_need need)
{
    const struct ticket_line *notice = find_line(told, LINE_NOTICE);
    if (need != CARD_NEEDS_NOTHING) {
        return text_get(reading->lang,
                        need == CARD_NEEDS_READING ? MSG_CARD_REPLY_HOW : MSG_CARD_CONFIRM_HOW);
    }
    if (notice != nullptr && notice->tone == TICKET_WARNING) {
        return notice->label;
    }
    if (is_early(reading)) {
        return text_fmt(
            reading->arena, reading->lang, MSG_ARRIVE_EARLY,
            text_clock(reading->arena, booking_check_in_opens(reading->view.starts_at)));
    }
    return told->remark != nullptr ? told->remark : "";
}

static json_t *describe(const struct ticket_reading *zh, enum card_need need)
{
    struct ticket_reading en = *zh;
    en.lang = LANG_EN;
    const struct ticket_description *in_zh = ticket_describe(zh), *in_en = ticket_describe(&en);
    return json_pack("{si s{ssss} s{ssss} s{ssss} ss*}", "tone", (int)in_zh->tone, "state", "zh",
                     in_zh->state, "en", in_en->state, "time", "zh", say_time(zh, in_zh), "en",
                     say_time(&en, in_en), "note", "zh", say_note(zh, in_zh, need), "en",
                     say_note(&en, in_en, need), "check_in",
                     may_arrive(*zh) ? zh->view.ticket : nullptr);
}

static void read_programme(struct store *store, struct ticket_reading *reading)
{
    const struct ticket_view *view = &reading->view;
    if (!view->is_request) {
        reading->series = retired_find_bookable(store, view->programme, reading->arena);
        return;
    }
    struct untaken_request request = {.number = view->ticket,
                                      .since = view->waits_since,
                                      .due_at = view->due_at,
                                      .kind = view->programme};
    reading->kind = retired_find_request(store, view->programme, reading->arena);
    struct query *query = db_query(
        store_db(store),
        "SELECT k.station FROM request r JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1", "s",
        view->ticket);
    /* Find the request's station, because the wording of a time limit depends on its hours. */
    while (query_next(query)) {
        reading->station = catalogue_find_station(reading->catalogue, query_text(query, 0));
    }
    reading->is_unheard =
        view->status.state == REQUEST_FILED &&
        promise_find_unreached(store, reading->catalogue, &request, reading->now) != nullptr;
}

enum card_need card_row_find_need(struct store *store, const char *ticket, instant now)
{
    SCOPED_ARENA arena = {};
    SCOPED_SECRET_BUF json = {};
    struct ticket_reading reading = {.catalogue = store_catalogue(store),
                                     .audience = READER_CARD,
                                     .may_move = true,
                                     .now = now,
                                     .arena = &arena};
    bool is_read = query_ticket_json(store, ticket, &json, nullptr) &&
                   ticket_view_parse(json.data, &arena, &reading.view) == OK;
    return is_read ? find_need(store, &reading) : CARD_NEEDS_NOTHING;
}

void card_row_put(struct store *store, const char *ticket, bool lacks_slip, instant now,
                  struct buf *out)
{
    SCOPED_ARENA arena = {};
    SCOPED_SECRET_BUF json = {};
    struct ticket_reading reading = {.catalogue = store_catalogue(store),
                                     .audience = READER_CARD,
                                     .may_move = !lacks_slip,
                                     .lang = LANG_ZH,
                                     .now = now,
                                     .arena = &arena};
    json_auto_t *told = nullptr;
    if (query_ticket_json(store, ticket, &json, nullptr) &&
        ticket_view_parse(json.data, &arena, &reading.view) == OK) {
        /* Do not ask the resident to confirm that the request is done if they have no slip, because
         * confirming needs one. */
        reading.view.status.is_unrated |= lacks_slip;
        read_programme(store, &reading);
        told = describe(&reading, find_need(store, &reading));
    }
    SCOPED_FREE char *text = json_dumps(told, JSON_COMPACT);
    buf_printf(out, "\"told\":%s", text != nullptr ? text : "{}");
}
