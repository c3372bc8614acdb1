/* Computes the due time of a request, both for the rule that files it and for the screens that show
 * it in advance. */
#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/working_time.h"

constexpr int NOON_S = 12 * HOUR_S;
constexpr int EVENING_S = 18 * HOUR_S;
constexpr int AHEAD_DAYS_MAX = 366;

/* Returns the end of the chosen half day. An afternoon ends when the desk closes. If the station
 * has a weekly timetable, whose days may end at any hour, EVENING_S is used instead. */
static instant end_of(const struct station *station, struct chosen_time time)
{
    struct station_hours hours = station_find_hours(station, instant_of_day(time.day, DAY_S - 1));
    int32_t evening_s =
        hours.week == nullptr && hours.desk.closes_s > NOON_S ? hours.desk.closes_s : EVENING_S;
    return instant_of_day(time.day, time.is_afternoon ? evening_s : NOON_S);
}

/* Moves a request's due time forward to the next day on which its service works, so that no visit
 * is promised for a day off. A time limit that is not tied to a service's working days, such as
 * that for a water leak, is not moved. */
static instant move_to_service_day(const struct catalogue *catalogue, const struct station *station,
                                   const struct term *term, instant due_at)
{
    if (term->follows[0] == '\0') {
        return due_at;
    }
    day_number first = day_of_instant(due_at);
    for (day_number day = first; day < first + AHEAD_DAYS_MAX; day++) {
        unsigned halves = working_time_find_halves(catalogue, station, term->days, day);
        if (halves != 0) {
            return day == first
                       ? due_at
                       : end_of(station, (struct chosen_time){day, halves != HALF_MORNING});
        }
    }
    return due_at;
}

instant catalogue_due(const struct catalogue *catalogue, const struct station *station,
                      const struct term *term, instant filed_at)
{
    instant limit = working_time_find_limit(catalogue, station, term, filed_at);
    instant due_at = move_to_service_day(catalogue, station, term, limit);
    const struct series *meeting =
        term->before[0] != '\0' ? catalogue_find_series(catalogue, term->before) : nullptr;
    if (meeting == nullptr) {
        return due_at;
    }
    /* The request is due no later than the next session of `meeting`. The search for it reaches
     * this many days before the filing day and after the due day, because a session's id has its
     * original date, from which it may have been moved either way. */
    constexpr int MOVED_DAYS_MAX = 62;
    day_number today = day_of_instant(filed_at), last = day_of_instant(due_at) + MOVED_DAYS_MAX;
    for (day_number day = today - MOVED_DAYS_MAX; day <= last; day++) {
        char id[CONTENT_ID_SIZE];
        struct session_plan plan;
        session_id_make(meeting->id, day, -1, id);
        if (catalogue_find_session(catalogue, id, &plan) && !plan.is_withdrawn &&
            day_of_instant(plan.starts_at) > today && plan.starts_at < due_at) {
            due_at = plan.starts_at;
        }
    }
    return due_at;
}

instant catalogue_due_as_chosen(const struct catalogue *catalogue, const struct station *station,
                                const struct term *term, instant filed_at,
                                const struct chosen_times *chosen)
{
    instant limit = catalogue_due(catalogue, station, term, filed_at), within = 0, after = 0;
    for (size_t i = 0; i < chosen->n; i++) {
        struct chosen_time time = chosen->all[i];
        if (time.day > day_of_instant(filed_at) + AHEAD_DAYS_MAX) {
            continue;
        }
        unsigned halves = working_time_find_halves(catalogue, station, term->days, time.day);
        /* A preferred date for which the resident chose no half day counts as its afternoon, unless
         * only its morning is on offer. */
        time.is_afternoon = time.is_afternoon && halves != HALF_MORNING;
        instant end = end_of(station, time);
        if (end <= filed_at ||
            (halves & (time.is_afternoon ? HALF_AFTERNOON : HALF_MORNING)) == 0) {
            continue;
        }
        if (end <= limit) {
            within = end > within ? end : within;
        } else if (after == 0 || end < after) {
            after = end;
        }
    }
    if (within != 0) {
        return within;
    }
    return after != 0 ? after : limit;
}
