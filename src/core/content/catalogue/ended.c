#include "core/content/catalogue/ended.h"

#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/groups.h"
#include "core/content/catalogue/part.h"
#include "core/content/catalogue/services.h"
#include "core/content/catalogue/timetable.h"

constexpr int AHEAD_DAYS = 366;

/* Returns the last day of the recurrence, or 0 if it goes on for ever. */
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

/* Returns whether an event has ended. The sessions are searched, because one may run over midnight,
 * have been moved beyond the last day, or be in a planned timetable. An event that is not cancelled
 * stays on offer until the end of its last day. */
static bool has_series_ended(const struct catalogue *catalogue, const struct series *series,
                             instant now)
{
    day_number last = find_last_day(&series->bookable.recurrence), today = day_of_instant(now);
    if (last == 0 || last > today + AHEAD_DAYS) {
        return false;
    }
    struct session_walk walk = timetable_walk(catalogue, series, today - 1, today + AHEAD_DAYS);
    instant since = today <= last ? instant_of_day(today, 0) : now;
    bool is_cancelled = false;
    while (timetable_next(&walk)) {
        if (walk.plan.ends_at > since && !walk.plan.is_withdrawn) {
            return false;
        }
        is_cancelled = walk.plan.is_withdrawn;
    }
    return today > last || is_cancelled;
}

instant ended_find_end(const struct catalogue *catalogue, const struct series *series, instant now)
{
    day_number last = find_last_day(&series->bookable.recurrence), today = day_of_instant(now);
    if (last == 0) {
        return 0;
    }
    instant end = 0;
    struct session_walk walk = timetable_walk(catalogue, series, today - 1, today + AHEAD_DAYS);
    while (last <= today + AHEAD_DAYS && timetable_next(&walk)) {
        if (!walk.plan.is_withdrawn && walk.plan.ends_at > end) {
            end = walk.plan.ends_at;
        }
    }
    return end != 0 ? end : instant_of_day(last + 1, 0);
}

static bool has_queue_ended(const struct catalogue *catalogue, const struct queue *queue,
                            instant now)
{
    const struct series *series = catalogue_find_series(catalogue, queue->during);
    day_number last = find_last_day(&queue->recurrence);
    return series != nullptr ? has_series_ended(catalogue, series, now)
                             : last != 0 && day_of_instant(now) > last;
}

bool ended_is_advertised(const struct catalogue *catalogue, const struct notice *notice,
                         instant now)
{
    const struct series *series =
        notice->series != nullptr ? catalogue_find_series(catalogue, notice->series) : nullptr;
    return series != nullptr && notice->kind == NOTICE_NEWS && notice->sessions_len == 0 &&
           has_series_ended(catalogue, series, now);
}

bool ended_is_object(const struct catalogue *catalogue, enum content_kind kind, const char *id,
                     instant now)
{
    if (kind == CONTENT_SERIES || kind == CONTENT_ROOM) {
        const struct series *series = catalogue_find_bookable(catalogue, id);
        return series != nullptr && has_series_ended(catalogue, series, now);
    }
    if (kind == CONTENT_QUEUE) {
        const struct queue *queue = catalogue_find_queue(catalogue, id);
        return queue != nullptr && has_queue_ended(catalogue, queue, now);
    }
    for (size_t i = 0; kind == CONTENT_NOTICE && i < catalogue->notices_len; i++) {
        if (str_equal(catalogue->notices[i].id, id)) {
            return day_of_instant(now) > catalogue->notices[i].until ||
                   ended_is_advertised(catalogue, &catalogue->notices[i], now);
        }
    }
    for (const struct mechanism *const *one = catalogue->features; *one != nullptr; one++) {
        const struct catalogue_part *part = (*one)->catalogue;
        if (part != nullptr && part->has_ended != nullptr &&
            part->has_ended(catalogue, kind, id, now)) {
            return true;
        }
    }
    return false;
}

bool ended_has_events(const struct catalogue *catalogue, const char *station, const char *category,
                      instant now)
{
    for (size_t i = 0; i < catalogue->series_len; i++) {
        const struct series *series = &catalogue->series[i];
        if (catalogue_is_for(series->station, station) &&
            (category[0] == '\0' ||
             groups_is_in(groups_find(catalogue, CONTENT_SERIES, series->id), category)) &&
            !has_series_ended(catalogue, series, now)) {
            return true;
        }
    }
    return false;
}

/* Returns the kind of the tile's target, or CONTENT_KIND_COUNT if such a target cannot end. */
static enum content_kind find_ending_kind(const struct menu_item *tile)
{
    switch (tile->target) {
    case MENU_SERIES:
        return CONTENT_SERIES;
    case MENU_QUEUE:
        return CONTENT_QUEUE;
    case MENU_SUPPLIES:
        return CONTENT_SUPPLY;
    default:
        return CONTENT_KIND_COUNT;
    }
}

enum tile_offer ended_find_offer(const struct catalogue *catalogue, const char *station,
                                 const struct menu_item *tile, instant now)
{
    const struct groupable *held[GROUP_HOLDS_MAX];
    if (tile->holds != nullptr && groups_list_held(catalogue, tile, station, now, held) == 0) {
        return TILE_NOT_OFFERED;
    }
    const struct service *service =
        tile->target == MENU_SERVICE ? catalogue_find_service(catalogue, tile->ref) : nullptr;
    /* A tile is not offered if its target is missing or empty. The ground plan can be missing for a
     * while, because a kiosk receives it after the menu that leads to it
     * (core/store/ops/parts.h). */
    if ((service != nullptr && !services_is_offered(catalogue, service, station)) ||
        (tile->target == MENU_ACTIVITIES &&
         !ended_has_events(catalogue, station, tile->ref, now)) ||
        (tile->target == MENU_ERRANDS && !errands_exist(catalogue, station)) ||
        (tile->target == MENU_PLAN && catalogue_find_plan(catalogue, station) == nullptr)) {
        return TILE_NOT_OFFERED;
    }
    enum content_kind kind = find_ending_kind(tile);
    return kind != CONTENT_KIND_COUNT && ended_is_object(catalogue, kind, tile->ref, now)
               ? TILE_ENDED
               : TILE_ON_OFFER;
}

/* Returns whether a tile of the menu opens this request form or its category. A tile that staff
 * have hidden counts too, because hiding it would otherwise make the "all services" tile appear and
 * offer the form again. */
static bool has_tile_for(instant now, const struct menu *menu, const struct request_kind *form)
{
    for (size_t i = 0; form != nullptr && i < menu->items_len; i++) {
        const struct menu_item *item = &menu->items[i];
        bool opens = (item->target == MENU_REQUESTS && str_equal(item->ref, form->category)) ||
                     (item->target == MENU_REQUEST && str_equal(item->ref, form->id));
        if (opens && (item->is_hidden || menu_item_is_shown(item, now))) {
            return true;
        }
    }
    return false;
}

bool ended_is_repetition(const struct catalogue *catalogue, const char *station,
                         const struct menu *menu, const struct menu_item *tile, instant now)
{
    if (menu->visitor != VISITOR_RIDER || tile->target != MENU_SERVICES || tile->ref[0] != '\0') {
        return false;
    }
    for (size_t i = 0; i < catalogue->services_len; i++) {
        const struct service *service = &catalogue->services[i];
        if (services_is_offered(catalogue, service, station) &&
            !has_tile_for(now, menu, services_find_form(catalogue, service, station))) {
            return false;
        }
    }
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *form = &catalogue->requests[i];
        if (form->visitors != 0 && request_is_offered(form, station) &&
            !has_tile_for(now, menu, form)) {
            return false;
        }
    }
    return true;
}
