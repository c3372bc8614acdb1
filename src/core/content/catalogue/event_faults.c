#include "core/content/catalogue/event_faults.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/ended.h"
#include "core/content/catalogue/presence.h"
#include "core/content/catalogue/timetable.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/text.h"

constexpr int YEAR_DAYS = 366;

static struct session_walk walk_year(const struct catalogue *catalogue, const struct series *series,
                                     instant now)
{
    return timetable_walk(catalogue, series, day_of_instant(now), day_of_instant(now) + YEAR_DAYS);
}

instant event_faults_find_shut_window(const struct catalogue *catalogue, const char *station,
                                      const struct series *series, instant now)
{
    const struct station *found = catalogue_find_station(catalogue, station);
    if (found == nullptr || series == nullptr || series->bookable.capacity == 0 ||
        !catalogue_is_for(series->station, station)) {
        return 0;
    }
    for (struct session_walk walk = walk_year(catalogue, series, now); timetable_next(&walk);) {
        instant opens_at = session_opens_at(&series->bookable, walk.plan.starts_at);
        instant closes_at = session_closes_at(&series->bookable, walk.plan.starts_at);
        if (!walk.plan.is_withdrawn && closes_at > now &&
            (closes_at <= opens_at ||
             !presence_holds_between(catalogue, found, PRESENCE_OPEN, opens_at, closes_at))) {
            return walk.plan.starts_at;
        }
    }
    return 0;
}

static bool needs_room_of(const struct catalogue *catalogue, const struct series *other,
                          const struct session_plan *plan)
{
    /* An event in another room can be skipped unless the content has changes of single sessions,
     * because only such a change can move a session to this room. */
    if (!str_equal(other->room, plan->room) && catalogue->changes_len == 0) {
        return false;
    }
    struct session_walk walk = timetable_walk(catalogue, other, day_of_instant(plan->starts_at) - 1,
                                              day_of_instant(plan->ends_at));
    while (timetable_next(&walk)) {
        if (!walk.plan.is_withdrawn && str_equal(walk.plan.room, plan->room) &&
            walk.plan.starts_at < plan->ends_at && plan->starts_at < walk.plan.ends_at) {
            return true;
        }
    }
    return false;
}

struct room_clash event_faults_find_clash(const struct catalogue *catalogue,
                                          const struct series *series, instant now)
{
    for (struct session_walk walk = walk_year(catalogue, series, now); timetable_next(&walk);) {
        bool holds_room =
            walk.plan.room[0] != '\0' && !walk.plan.is_withdrawn && walk.plan.ends_at > now;
        for (size_t i = 0; holds_room && i < catalogue->series_len; i++) {
            const struct series *other = &catalogue->series[i];
            if (!str_equal(other->id, series->id) && needs_room_of(catalogue, other, &walk.plan)) {
                return (struct room_clash){walk.plan.starts_at, other, walk.plan.room};
            }
        }
    }
    return (struct room_clash){};
}

const struct series *event_faults_find_named_room(const struct catalogue *catalogue,
                                                  const char *station, const struct series *series,
                                                  instant now)
{
    bool may_hold = series->room[0] == '\0' && str_equal(series->station, station);
    for (size_t i = 0; may_hold && i < catalogue->rooms_len; i++) {
        const struct series *room = &catalogue->rooms[i];
        if (catalogue_is_for(room->station, station) &&
            str_equal(text_in(room->name, LANG_ZH), text_in(series->facts.where, LANG_ZH))) {
            return ended_is_object(catalogue, CONTENT_SERIES, series->id, now) ? nullptr : room;
        }
    }
    return nullptr;
}

bool event_faults_lacks_chinese(const char *text)
{
    for (size_t at = 0, len = strlen(text), bytes = 0; at < len; at += bytes) {
        if (utf8_is_chinese(utf8_next(text + at, len - at, &bytes))) {
            return false;
        }
    }
    return strpbrk(text, "abcdefghijklmnopqrstuvwxyz") != nullptr;
}

int32_t event_faults_measure_room(const struct series *room)
{
    if (room->guests_max > 0 || room->bookable.capacity > 1) {
        return room->guests_max > 0 ? room->guests_max : room->bookable.capacity;
    }
    /* Most rooms state their capacity only in their description for residents, so it is read from
     * there: the description begins with a number and a unit. */
    char *rest = nullptr, unit[8] = "";
    long people = strtol(text_in(room->line, LANG_ZH), &rest, 10);
    rest += strspn(rest, " ");
    size_t len = 0;
    for (size_t bytes = 0; rest[len] != '\0'; len += bytes) {
        if (!utf8_is_chinese(utf8_next(rest + len, strlen(rest + len), &bytes))) {
            break;
        }
    }
    if (len == 0 || len >= sizeof unit || people <= 0 || people > INT32_MAX) {
        return 0;
    }
    memcpy(unit, rest, len);
    return strstr(text_get(LANG_ZH, MSG_EVENT_FAULT_SIZE_UNITS), unit) != nullptr ? (int32_t)people
                                                                                  : 0;
}
