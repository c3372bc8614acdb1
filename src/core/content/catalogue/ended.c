#include "core/content/catalogue/ended.h"

#include "base/str.h"
#include "core/content/catalogue/part.h"
#include "core/content/catalogue/timetable.h"

/* Returns 0 if it goes on for ever. */
static day_number find_last_day(const struct recurrence *recurrence)
{
    day_number last = recurrence->until;
    if (recurrence->kind == RECUR_DATES && recurrence->dates_len > 0) {
        day_number date = recurrence->dates[recurrence->dates_len - 1];
        last = last == 0 || date < last ? date : last;
    }
    day_number extra = recurrence->also_len > 0 ? recurrence->also[recurrence->also_len - 1] : 0;
    return last != 0 && extra > last ? extra : last;
}

/* A session may run over midnight, have been moved beyond the last day, or be in a planned
 * timetable. */
static bool has_series_ended(const struct catalogue *catalogue, const struct series *series,
                             instant now)
{
    enum { AHEAD_DAYS = 366 };
    day_number last = find_last_day(&series->bookable.recurrence), today = day_of_instant(now);
    if (last == 0 || today <= last) {
        return false;
    }
    struct session_walk walk = timetable_walk(catalogue, series, today - 1, today + AHEAD_DAYS);
    while (timetable_next(&walk)) {
        if (walk.plan.ends_at > now) {
            return false;
        }
    }
    return true;
}

static bool has_queue_ended(const struct catalogue *catalogue, const struct queue *queue,
                            instant now)
{
    const struct series *series = catalogue_find_series(catalogue, queue->during);
    day_number last = find_last_day(&queue->recurrence);
    return series != NULL ? has_series_ended(catalogue, series, now)
                          : last != 0 && day_of_instant(now) > last;
}

bool ended_is_object(const struct catalogue *catalogue, enum content_kind kind, const char *id,
                     instant now)
{
    if (kind == CONTENT_SERIES || kind == CONTENT_ROOM) {
        const struct series *series = catalogue_find_bookable(catalogue, id);
        return series != NULL && has_series_ended(catalogue, series, now);
    }
    if (kind == CONTENT_QUEUE) {
        const struct queue *queue = catalogue_find_queue(catalogue, id);
        return queue != NULL && has_queue_ended(catalogue, queue, now);
    }
    for (size_t i = 0; kind == CONTENT_NOTICE && i < catalogue->notices_len; i++) {
        if (str_equal(catalogue->notices[i].id, id)) {
            return day_of_instant(now) > catalogue->notices[i].until;
        }
    }
    for (const struct mechanism *const *one = catalogue->features; *one != NULL; one++) {
        const struct catalogue_part *part = (*one)->catalogue;
        if (part != NULL && part->has_ended != NULL && part->has_ended(catalogue, kind, id, now)) {
            return true;
        }
    }
    return false;
}

bool ended_is_target(const struct catalogue *catalogue, const struct menu_item *tile, instant now)
{
    enum content_kind kind = tile->target == MENU_SERIES     ? CONTENT_SERIES
                             : tile->target == MENU_QUEUE    ? CONTENT_QUEUE
                             : tile->target == MENU_SUPPLIES ? CONTENT_SUPPLY
                                                             : CONTENT_KIND_COUNT;
    return kind != CONTENT_KIND_COUNT && ended_is_object(catalogue, kind, tile->ref, now);
}
