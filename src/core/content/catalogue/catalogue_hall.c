/* What goes on in a station's house: what comes next, and queues and their hours. */
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/presence.h"
#include "core/content/catalogue/timetable.h"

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

/* Whether one of its sessions takes place between these two instants. */
static bool is_on(const struct catalogue *catalogue, const struct series *series, instant from,
                  instant until)
{
    struct session_walk walk =
        timetable_walk(catalogue, series, day_of_instant(from) - 1, day_of_instant(until));
    while (timetable_next(&walk)) {
        if (!walk.plan.is_withdrawn && walk.plan.starts_at < until && from < walk.plan.ends_at) {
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
        return series != NULL && is_on(catalogue, series, at, at + QUEUE_BEFORE_S + 1);
    }
    const struct station *station = catalogue_find_station(catalogue, queue->station);
    int32_t second = second_of_instant(at);
    return recurrence_has_day(&queue->recurrence, &catalogue->calendar, day_of_instant(at)) &&
           second >= queue->starts_s && second < queue->ends_s &&
           (station == NULL || presence_find(catalogue, station, at).closure == NULL);
}

instant catalogue_next_start(const struct catalogue *catalogue, const struct series *series,
                             instant now)
{
    day_number today = day_of_instant(now);
    instant first = 0;
    for (day_number day = today - 1; first == 0 && day < today + AHEAD_DAYS; day++) {
        struct session_walk walk = timetable_walk(catalogue, series, day, day);
        while (timetable_next(&walk)) {
            if (!walk.plan.is_withdrawn && walk.plan.ends_at > now &&
                (first == 0 || walk.plan.starts_at < first)) {
                first = walk.plan.starts_at;
            }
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
    const struct station *station = catalogue_find_station(catalogue, queue->station);
    for (day_number day = day_of_instant(now); day < day_of_instant(now) + AHEAD_DAYS; day++) {
        struct presence_span span = {instant_of_day(day, queue->starts_s),
                                     instant_of_day(day, queue->ends_s)};
        if (station != NULL) {
            span = presence_find_span(catalogue, station, PRESENCE_SERVING,
                                      span.from > now ? span.from : now, span.until);
        }
        if (span.until > now && recurrence_has_day(&queue->recurrence, &catalogue->calendar, day)) {
            return span.from;
        }
    }
    return 0;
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
