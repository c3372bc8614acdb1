/* What goes on in a station's house: what comes next, queues and their hours, and rooms that events
 * need. */
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"

/* Whoever comes early for an event may queue already. */
enum { QUEUE_BEFORE_S = 30 * MINUTE_S, AHEAD_DAYS = 120 };

const struct queue *catalogue_find_queue(const struct catalogue *catalogue, const char *id)
{
    for (size_t i = 0; i < catalogue->queues_len; i++) {
        if (str_equal(catalogue->queues[i].id, id)) {
            return &catalogue->queues[i];
        }
    }
    return NULL;
}

bool catalogue_has_queues(const struct catalogue *catalogue, const char *station)
{
    for (size_t i = 0; i < catalogue->queues_len; i++) {
        if (catalogue_is_for(catalogue->queues[i].station, station)) {
            return true;
        }
    }
    return false;
}

/* `room` NULL: in any place. */
static bool meets(const struct catalogue *catalogue, const struct series *series,
                  const struct session_ref *ref, const char *room, instant from, instant until)
{
    struct session_plan plan;
    return catalogue_plan_session(catalogue, series, ref, &plan) && !plan.is_withdrawn &&
           plan.starts_at < until && from < plan.ends_at &&
           (room == NULL || str_equal(plan.room, room));
}

/* Whether one of its sessions takes place between these two of one day, moved ones too. */
static bool is_on(const struct catalogue *catalogue, const struct series *series, const char *room,
                  instant from, instant until)
{
    struct session_ref ref = {.start_s = -1};
    str_copy(ref.bookable, sizeof ref.bookable, series->id);
    for (ref.day = day_of_instant(from) - 1; ref.day <= day_of_instant(until); ref.day++) {
        if (meets(catalogue, series, &ref, room, from, until)) {
            return true;
        }
    }
    for (size_t i = 0; i < catalogue->changes_len; i++) {
        if (session_id_parse(catalogue->changes[i].session, &ref) &&
            str_equal(ref.bookable, series->id) &&
            meets(catalogue, series, &ref, room, from, until)) {
            return true;
        }
    }
    return false;
}

bool catalogue_queue_is_open(const struct catalogue *catalogue, const struct queue *queue,
                             instant at)
{
    if (queue->during[0] != '\0') {
        const struct series *series = catalogue_find_series(catalogue, queue->during);
        return series != NULL && is_on(catalogue, series, NULL, at, at + QUEUE_BEFORE_S + 1);
    }
    int32_t second = second_of_instant(at);
    return recurrence_has_day(&queue->recurrence, &catalogue->calendar, day_of_instant(at)) &&
           second >= queue->starts_s && second < queue->ends_s;
}

static instant sooner(const struct catalogue *catalogue, const struct series *series,
                      const struct session_ref *ref, instant now, instant first)
{
    struct session_plan plan;
    bool is_ahead = catalogue_plan_session(catalogue, series, ref, &plan) && !plan.is_withdrawn &&
                    plan.ends_at > now;
    return is_ahead && (first == 0 || plan.starts_at < first) ? plan.starts_at : first;
}

instant catalogue_next_start(const struct catalogue *catalogue, const struct series *series,
                             instant now)
{
    struct session_ref ref = {.start_s = -1};
    day_number today = day_of_instant(now);
    instant first = 0;
    str_copy(ref.bookable, sizeof ref.bookable, series->id);
    for (ref.day = today - 1;
         ref.day < today + AHEAD_DAYS && (first == 0 || ref.day <= day_of_instant(first));
         ref.day++) {
        first = sooner(catalogue, series, &ref, now, first);
    }
    for (size_t i = 0; i < catalogue->changes_len; i++) {
        if (session_id_parse(catalogue->changes[i].session, &ref) &&
            str_equal(ref.bookable, series->id)) {
            first = sooner(catalogue, series, &ref, now, first);
        }
    }
    return first;
}

instant catalogue_queue_opens(const struct catalogue *catalogue, const struct queue *queue,
                              instant now)
{
    const struct series *series = catalogue_find_series(catalogue, queue->during);
    if (series != NULL) {
        instant at = catalogue_next_start(catalogue, series, now);
        return at != 0 ? at - QUEUE_BEFORE_S : 0;
    }
    for (day_number day = day_of_instant(now); day < day_of_instant(now) + AHEAD_DAYS; day++) {
        if (instant_of_day(day, queue->ends_s) > now &&
            recurrence_has_day(&queue->recurrence, &catalogue->calendar, day)) {
            return instant_of_day(day, queue->starts_s);
        }
    }
    return 0;
}

const struct series *catalogue_room_user(const struct catalogue *catalogue, const char *room,
                                         instant from, instant until)
{
    for (size_t i = 0; i < catalogue->series_len; i++) {
        const struct series *series = &catalogue->series[i];
        if (str_equal(series->room, room) && is_on(catalogue, series, room, from, until)) {
            return series;
        }
    }
    for (size_t i = 0; i < catalogue->changes_len; i++) {
        struct session_ref ref;
        const struct session_change *change = &catalogue->changes[i];
        const struct series *series =
            str_equal(change->room, room) && session_id_parse(change->session, &ref)
                ? catalogue_find_series(catalogue, ref.bookable)
                : NULL;
        if (series != NULL && meets(catalogue, series, &ref, room, from, until)) {
            return series;
        }
    }
    return NULL;
}

struct text series_purpose(const struct series *room, const char *id)
{
    for (size_t i = 0; room != NULL && i < room->purposes_len; i++) {
        if (str_equal(room->purposes[i].id, id)) {
            return room->purposes[i].name;
        }
    }
    return (struct text){"", ""};
}
