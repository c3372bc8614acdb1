#include "core/content/catalogue/presence.h"

#include "base/str.h"
#include "core/i18n/text.h"

constexpr int AHEAD_S = 21 * DAY_S;
constexpr int AHEAD_MAX_S = 2 * CLOSURE_DAYS_MAX * DAY_S;

/* ---- the hours and the closures ---- */

static bool has_instant(const struct opening_day *day, instant at)
{
    int32_t second = second_of_instant(at);
    return opening_day_covers(day, second, second + 1);
}

static bool is_office_time(const struct calendar *calendar, struct desk_hours desk, instant at)
{
    int32_t second = second_of_instant(at);
    return desk.opens_s <= second && second < desk.closes_s &&
           calendar_is_working_day(calendar, day_of_instant(at));
}

/* Returns whether the station is open and staffed at `at`, by its hours and closures alone. The
 * duty rota is ignored, and the result's `phone` is not filled in. */
static struct station_presence find_by_hours(const struct catalogue *catalogue,
                                             const struct station *station, instant at)
{
    const struct calendar *calendar = &catalogue->calendar;
    struct station_hours hours = station_find_hours(station, at);
    struct station_presence presence = {.closure = station_find_closure(station, at, at + 1)};
    if (hours.week != nullptr) {
        const struct opening_day *day = opening_find_day(hours.week, calendar, day_of_instant(at));
        presence.door = has_instant(&day[OPENING_OPEN], at) ? STATION_DOOR_OPEN : STATION_DOOR_SHUT;
        presence.is_desk_time = has_instant(&day[OPENING_STAFFED], at);
    } else {
        presence.is_desk_time = is_office_time(calendar, hours.desk, at);
    }
    if (presence.closure != nullptr && presence.closure->closure->is_shut) {
        presence.door = STATION_DOOR_SHUT;
    }
    presence.is_exact = hours.week != nullptr || presence.closure != nullptr;
    presence.is_there = presence.is_desk_time && presence.closure == nullptr;
    presence.is_working = station_is_ever_staffed(station, 0, at)
                              ? presence.is_there
                              : is_office_time(calendar, hours.desk, at);
    return presence;
}

/* ---- the rota ---- */

/* Returns the duty's state at `at`, such as whether the person is at the station. The result's
 * `duty` is NULL unless the shift that begins on `day` includes that instant. */
static struct present_duty find_in_shift(const struct catalogue *catalogue,
                                         const struct station *station, const struct duty *duty,
                                         day_number day, instant at)
{
    const struct calendar *calendar = &catalogue->calendar;
    struct opening_span bounds = duty_find_bounds(duty, station_find_hours(station, at).desk);
    bool is_desks = duty->follows_hours && !duty->is_overnight;
    /* A duty that follows the desk's hours is checked over the whole day, because a holiday's hours
     * may lie outside the usual ones. */
    if (is_desks) {
        bounds = (struct opening_span){0, DAY_S};
    }
    if (at < instant_of_day(day, bounds.from_s) || at >= instant_of_day(day, bounds.until_s)) {
        return (struct present_duty){};
    }
    bool is_desk_time = find_by_hours(catalogue, station, at).is_desk_time;
    if (is_desks && !is_desk_time) {
        return (struct present_duty){};
    }
    bool is_holiday = days_contain(calendar->holidays, calendar->holidays_len, day);
    bool is_at_station =
        duty->attends == DUTY_UNCHOSEN
            ? is_desk_time || days_contain(duty->dates, duty->dates_len, day_of_instant(at))
            : duty->attends == DUTY_AT_STATION;
    const char *station_phone = is_at_station ? station->phone : station->night_phone;
    return (struct present_duty){.duty = duty,
                                 .is_certain =
                                     (duty->dates_len > 0 || !is_holiday) &&
                                     station_find_absence(station, duty, at, at + 1) == nullptr,
                                 .is_at_station = is_at_station,
                                 .phone = duty->follows_phone ? station_phone : duty->phone};
}

size_t presence_list_duties(const struct catalogue *catalogue, const struct station *station,
                            instant at, struct present_duty out[PRESENCE_DUTIES_MAX])
{
    struct station_rota rota = station_find_rota(catalogue, station, at);
    day_number today = day_of_instant(at);
    size_t n = 0;
    /* Yesterday's duties are checked too, because a night shift may still be running. */
    for (day_number day = today; day >= today - 1; day--) {
        for (size_t i = 0; i < rota.n && n < PRESENCE_DUTIES_MAX; i++) {
            if (str_equal(rota.all[i].station, station->id)) {
                out[n] = find_in_shift(catalogue, station, &rota.all[i], day, at);
                n += out[n].duty != nullptr &&
                     station_rota_lists(rota, out[n].duty, station->id, day);
            }
        }
    }
    return n;
}

struct station_presence presence_find(const struct catalogue *catalogue,
                                      const struct station *station, instant at)
{
    struct station_presence presence = find_by_hours(catalogue, station, at);
    struct present_duty duties[PRESENCE_DUTIES_MAX];
    const struct present_duty *first = nullptr; /* A duty at the station comes before the others. */
    size_t n = presence_list_duties(catalogue, station, at, duties);
    for (const struct present_duty *one = duties; one < duties + n; one++) {
        /* A duty that only answers the night phone is not shown while the desk is staffed, because
         * the desk's phone applies then. */
        bool is_shown = one->is_at_station || !one->duty->follows_phone ||
                        (!presence.is_there && one->phone[0] != '\0');
        if (one->is_certain && !one->duty->is_vacant && is_shown &&
            (first == nullptr || (one->is_at_station && !first->is_at_station))) {
            first = one;
        }
    }
    if (first != nullptr) {
        presence.is_there = presence.is_there || first->is_at_station;
        presence.phone = (struct desk_phone){
            .number = first->phone, .duty = first->duty, .is_on_call = !first->is_at_station};
    } else if (presence.closure != nullptr && presence.closure->phone[0] != '\0') {
        presence.phone = (struct desk_phone){.number = presence.closure->phone, .is_night = true};
    } else if (!presence.is_there && station->night_phone[0] != '\0') {
        presence.phone = (struct desk_phone){.number = station->night_phone, .is_night = true};
    } else {
        presence.phone = (struct desk_phone){
            .number = station->phone, .is_unanswered = !presence.is_there && presence.is_exact};
    }
    return presence;
}

/* ---- searching through time ---- */

struct edge {
    instant after, next;
};

static void offer_edges(struct edge *edge, instant from, instant until)
{
    edge->next = from > edge->after && from < edge->next ? from : edge->next;
    edge->next = until > edge->after && until < edge->next ? until : edge->next;
}

static bool needs_rota(enum presence_aspect aspect)
{
    return aspect == PRESENCE_THERE || aspect == PRESENCE_PHONE;
}

static instant find_edge(const struct catalogue *catalogue, const struct station *station,
                         enum presence_aspect aspect, instant at)
{
    instant midnight = at - second_of_instant(at);
    struct edge edge = {at, midnight + DAY_S};
    struct station_hours hours = station_find_hours(station, at);
    offer_edges(&edge, midnight + hours.desk.opens_s, midnight + hours.desk.closes_s);
    const struct opening_day *day =
        hours.week != nullptr
            ? opening_find_day(hours.week, &catalogue->calendar, day_of_instant(at))
            : nullptr;
    for (int kind = 0; day != nullptr && kind < OPENING_KINDS; kind++) {
        for (int32_t i = 0; i < day[kind].n; i++) {
            struct opening_span span = day[kind].spans[i];
            offer_edges(&edge, midnight + span.from_s, midnight + span.until_s);
        }
    }
    for (const struct station_period *one = station->periods; one != nullptr; one = one->next) {
        offer_edges(&edge, one->from, one->until);
    }
    struct station_rota rota = station_find_rota(catalogue, station, at);
    for (size_t i = 0; needs_rota(aspect) && i < rota.n; i++) {
        const struct duty *duty = &rota.all[i];
        if (str_equal(duty->station, station->id)) {
            offer_edges(&edge, midnight + duty->starts_s, midnight + duty->ends_s % DAY_S);
        }
    }
    return edge.next;
}

instant presence_find_edge(const struct catalogue *catalogue, const struct station *station,
                           instant at)
{
    return find_edge(catalogue, station, PRESENCE_PHONE, at);
}

static bool holds(const struct catalogue *catalogue, const struct station *station,
                  enum presence_aspect aspect, instant at)
{
    struct station_presence presence =
        (needs_rota(aspect) ? presence_find : find_by_hours)(catalogue, station, at);
    switch (aspect) {
    case PRESENCE_OPEN:
        return presence.door != STATION_DOOR_SHUT;
    case PRESENCE_SERVING:
        return presence.door != STATION_DOOR_SHUT && presence.closure == nullptr;
    case PRESENCE_WORKING:
        return presence.is_working;
    case PRESENCE_THERE:
        return presence.is_there;
    case PRESENCE_PHONE:
        break;
    }
    return !presence.phone.is_unanswered;
}

/* Returns the first instant of the span at which the aspect holds (if `wanted` is true) or does not
 * hold (if it is false). Returns the span's end if there is none. */
static instant find_first(const struct catalogue *catalogue, const struct station *station,
                          enum presence_aspect aspect, bool wanted, struct presence_span span)
{
    instant at = span.from;
    while (at < span.until && holds(catalogue, station, aspect, at) != wanted) {
        /* The search gives up after AHEAD_MAX_S, because the span's end may come from outside input
         * and lie any number of years ahead. */
        at = at - span.from < AHEAD_MAX_S ? find_edge(catalogue, station, aspect, at) : span.until;
    }
    return at < span.until ? at : span.until;
}

bool presence_holds_between(const struct catalogue *catalogue, const struct station *station,
                            enum presence_aspect aspect, instant from, instant until)
{
    struct presence_span span = {from, until > from ? until : from + 1};
    return find_first(catalogue, station, aspect, true, span) < span.until;
}

struct presence_span presence_find_span(const struct catalogue *catalogue,
                                        const struct station *station, enum presence_aspect aspect,
                                        instant from, instant until)
{
    struct presence_span span = {from, until};
    span.from = find_first(catalogue, station, aspect, true, span);
    span.until = find_first(catalogue, station, aspect, false, span);
    return span.from < span.until ? span : (struct presence_span){};
}

static instant find_horizon(const struct station *station, instant at)
{
    instant horizon = at + AHEAD_S;
    for (const struct station_period *one = station->periods; one != nullptr;) {
        bool extends =
            one->from < horizon && one->until < at + AHEAD_MAX_S && one->until + AHEAD_S > horizon;
        horizon = extends ? one->until + AHEAD_S : horizon;
        one = extends ? station->periods : one->next;
    }
    return horizon;
}

instant presence_find_change(const struct catalogue *catalogue, const struct station *station,
                             enum presence_aspect aspect, instant at)
{
    struct presence_span ahead = {at, find_horizon(station, at)};
    instant end =
        find_first(catalogue, station, aspect, !holds(catalogue, station, aspect, at), ahead);
    if (aspect == PRESENCE_PHONE) {
        const char *number = presence_find(catalogue, station, at).phone.number;
        while (at < end && str_equal(presence_find(catalogue, station, at).phone.number, number)) {
            at = find_edge(catalogue, station, aspect, at);
        }
        end = at;
    }
    return end < ahead.until ? end : 0;
}

struct opening_day presence_find_shift(const struct catalogue *catalogue,
                                       const struct station *station, const struct duty *duty,
                                       day_number day)
{
    struct opening_day hours = {};
    instant midnight = instant_of_day(day, 0), end = instant_of_day(day + 2, 0);
    for (instant at = midnight; at < end;) {
        struct edge edge = {at, find_edge(catalogue, station, PRESENCE_WORKING, at)};
        offer_edges(&edge, midnight + duty->starts_s, midnight + duty->ends_s);
        struct opening_span span = {(int32_t)(at - midnight), (int32_t)(edge.next - midnight)};
        bool is_certain = find_in_shift(catalogue, station, duty, day, at).is_certain;
        if (is_certain && hours.n > 0 && hours.spans[hours.n - 1].until_s == span.from_s) {
            hours.spans[hours.n - 1].until_s = span.until_s;
        } else if (is_certain && hours.n < OPENING_SPANS_MAX) {
            hours.spans[hours.n++] = span;
        }
        at = edge.next;
    }
    return hours;
}

const char *presence_say_shift(const struct catalogue *catalogue, const struct duty *duty,
                               day_number day, struct arena *arena)
{
    const struct station *station = catalogue_find_station(catalogue, duty->station);
    struct opening_day hours = station != nullptr
                                   ? presence_find_shift(catalogue, station, duty, day)
                                   : (struct opening_day){};
    const char *text = nullptr;
    for (int32_t i = 0; i < hours.n; i++) {
        const char *span = text_span(arena, instant_of_day(day, hours.spans[i].from_s),
                                     instant_of_day(day, hours.spans[i].until_s));
        text = i > 0 ? arena_printf(arena, "%s %s", text, span) : span;
    }
    return text;
}

bool presence_exceeds_desk(const struct catalogue *catalogue, const struct station *station,
                           const struct duty *duty, instant now)
{
    if (duty->follows_hours) {
        return duty->is_overnight;
    }
    /* A weekly duty is compared with an ordinary week, so it gets an empty catalogue, which has no
     * holidays. */
    const struct catalogue ordinary = {};
    bool is_weekly = duty->dates_len == 0;
    const struct catalogue *days = is_weekly ? &ordinary : catalogue;
    for (size_t i = 0; i < (is_weekly ? SUNDAY + 1 : duty->dates_len); i++) {
        day_number day = is_weekly ? day_of_instant(now) + 1 + (day_number)i : duty->dates[i];
        instant end = instant_of_day(day, duty->ends_s);
        if (is_weekly ? (duty->weekday_mask >> weekday_of_day(day) & 1U) == 0 : end <= now) {
            continue;
        }
        for (instant at = instant_of_day(day, duty->starts_s); at < end;
             at = find_edge(days, station, PRESENCE_WORKING, at)) {
            if (!find_by_hours(days, station, at).is_desk_time) {
                return true;
            }
        }
    }
    return false;
}
