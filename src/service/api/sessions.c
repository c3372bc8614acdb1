/* GET /sessions, which lists the coming sessions of a station's events. */
#include <jansson.h>

#include "service/api/station.h"
#include "service/api/values.h"
#include "service/staff_api/agenda.h"
#include "service/web_form/phone_in.h"

constexpr int YEAR_FIRST = 2000;
constexpr int YEAR_LAST = 2099;

static const char *const state_words[] = {
    [SESSION_FREE_ENTRY] = "free_entry",
    [SESSION_OPEN] = "open",
    [SESSION_WAITING] = "waiting_list",
    [SESSION_NOTED] = "open",
    [SESSION_FULL] = "full",
    [SESSION_NOT_YET] = "not_open_yet",
    [SESSION_CLOSED] = "closed",
    [SESSION_OVER] = "over",
    [SESSION_WITHDRAWN] = "called_off",
};

static json_t *make_session(const struct session_info *info)
{
    const struct series *series = info->series;
    json_t *session = json_pack("{ss ss sb ss}", "id", info->id, "series", series->id, "room",
                                series->is_room, "state", state_words[info->mark]);
    api_set_text(session, "title", series->name);
    api_set_text(session, "place", info->where);
    api_set_time(session, "starts_at", info->starts_at);
    api_set_time(session, "ends_at", info->ends_at);
    api_set_time(session, "moved_from", info->was_at);
    if (series->form != nullptr) {
        json_object_set_new(session, "questions",
                            api_list_questions(&(struct phone_in){.series = series}, series->form));
    }
    if (info->capacity > 0) {
        json_object_set_new(session, "capacity", json_integer(info->capacity));
        /* A client is told only of the places that the hub could confirm at once, without those
         * reserved for kiosks. */
        json_object_set_new(session, "places_left",
                            json_integer(info->left > 0 ? info->facts.pool_left : 0));
        json_object_set_new(session, "waiting", json_integer(info->facts.waiting_seats));
    }
    return session;
}

static bool take_first_day(struct api_call *call, day_number *out)
{
    struct date date;
    const char *text = api_parameter(call, "from");
    if (text == nullptr) {
        return true;
    }
    if (!date_parse(text, &date) || date.year < YEAR_FIRST || date.year > YEAR_LAST) {
        return api_fail(call, API_BAD_PARAMETER, "from must be a date such as 2027-01-15.");
    }
    *out = day_of_date(date);
    return true;
}

void api_list_sessions(struct api_call *call)
{
    int64_t days = API_DAYS_USUAL;
    struct agenda_range range = {.from = day_of_instant(call->now), .category = "", .series = ""};
    const struct station *station = api_find_station(call, api_parameter(call, "station"));
    if (station == nullptr || !take_first_day(call, &range.from) ||
        !api_take_number(call, "days", 1, API_DAYS_MAX, &days)) {
        return;
    }
    struct agenda_source source = {.catalogue = store_catalogue(call->store),
                                   .station = station->id,
                                   .store = call->store,
                                   .now = call->now};
    json_t *sessions = json_array();
    range.days = (int)days;
    for (range.of = AGENDA_ACTIVITIES; range.of <= AGENDA_ROOMS; range.of++) {
        struct agenda agenda = agenda_load(&source, &range, call->arena);
        for (size_t i = 0; i < agenda.n; i++) {
            if (!agenda.items[i].series->is_confidential) {
                json_array_append_new(sessions, make_session(&agenda.items[i]));
            }
        }
    }
    api_answer(call, 200, json_pack("{so}", "sessions", sessions));
}
