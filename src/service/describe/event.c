#include "service/describe/event.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/cover.h"
#include "core/content/catalogue/on_offer.h"
#include "core/content/catalogue/station_periods.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/say.h"
#include "features/teams/content.h"
#include "service/describe/hand_out.h"
#include "service/describe/notice.h"
#include "service/describe/offer_entry.h"
#include "service/describe/session.h"

void describe_dates(const struct describer *by, const char *heading, const struct agenda *dates,
                    struct description *out)
{
    if (dates->n == 0) {
        description_add(by, out,
                        (struct description_line){SAYS_NOTHING_LISTED,
                                                  .label = say(by, MSG_STATION_PAGE_NO_DATES),
                                                  .mood = MOOD_INFO});
        return;
    }
    description_add(by, out, (struct description_line){SAYS_HEADING, .label = heading});
    for (size_t i = 0; i < dates->n && i < EVENT_DATES_LISTED; i++) {
        description_add(by, out, describe_session_entry(by, &dates->items[i], LISTED_BY_EVENT));
    }
}

struct description describe_event(const struct describer *by, const struct series *event,
                                  const struct agenda *dates, bool is_personal)
{
    struct description out = {.title = describe_text(by, is_personal ? event->shown : event->name),
                              .line = describe_text(by, event->line),
                              .icon = event->icon};
    if (!is_personal) {
        out.cover = cover_find(by->catalogue, event);
    }
    description_add_facts(by, &out, &event->facts, FACT_ON_PAGE);
    if (dates != nullptr) {
        describe_dates(by, say(by, MSG_ITEM_NEXT_TIMES), dates, &out);
    }
    return out;
}

const char *describe_find_usual_hours(const struct describer *by, const char *usual,
                                      const struct session_info *info)
{
    const char *hours = text_span(by->arena, info->starts_at, info->ends_at);
    const char *at = usual != nullptr ? strstr(usual, hours) : nullptr;
    if (at == nullptr || (at > usual && at[-1] != ' ')) {
        return nullptr;
    }
    return strchr(usual, ':') > at && strchr(at + strlen(hours), ':') == nullptr ? at : nullptr;
}

struct description_line describe_event_entry(const struct describer *by, const struct series *event)
{
    return (struct description_line){
        SAYS_ENTRY,
        .id = arena_printf(by->arena, "item.%s", event->id),
        .icon = event->icon,
        .cover = cover_find(by->catalogue, event),
        .label = describe_text(by, event->name),
        .value = describe_text(by, event->line),
        .to = {LEADS_TO_OBJECT, event->is_room ? CONTENT_ROOM : CONTENT_SERIES, .id = event->id}};
}

struct description describe_occasions(const struct describer *by, enum content_kind kind,
                                      const char *id)
{
    struct description out = {};
    if (by->read_on == READ_ON_PHONE && !describer_has_phone_page(by, STATION_PAGE_SERVICES)) {
        return out;
    }
    const struct occasion *of_event = catalogue_occasion_of(by->catalogue, id);
    for (size_t i = 0; i < catalogue_len(by->catalogue, CONTENT_OCCASION); i++) {
        const struct occasion *one = &catalogue_occasions(by->catalogue)[i];
        bool belongs = kind == CONTENT_REQUEST
                           ? str_equal(one->request, id) && describer_is_at(by, one->station)
                           : one == of_event;
        if (belongs && catalogue_find_page(by->catalogue, one->page) != nullptr) {
            description_add(
                by, &out,
                describe_offer_entry(by, &(struct offer_news){}, CONTENT_PAGE, one->page));
        }
    }
    return out;
}

void describe_moves(const struct describer *by, day_number first, day_number last,
                    struct description *out)
{
    const struct catalogue *catalogue = by->catalogue;
    for (size_t i = 0; i < catalogue->changes_len; i++) {
        const struct session_change *change = &catalogue->changes[i];
        struct session_plan plan;
        if (!catalogue_find_session(catalogue, change->session, &plan) || plan.is_withdrawn ||
            !describer_is_at(by, plan.series->station) || plan.was_at == 0 ||
            (plan.was_at <= by->now && plan.ends_at <= by->now) ||
            day_of_instant(plan.was_at) < first || day_of_instant(plan.was_at) > last) {
            continue;
        }
        const char *was = arena_printf(by->arena, "%s %s", describe_text(by, plan.series->name),
                                       text_moment(by->arena, by->lang, plan.was_at, by->now));
        const char *to = text_moment(by->arena, by->lang, plan.starts_at, by->now);
        if (plan.is_elsewhere) {
            const char *parts[] = {to, describe_place(by, plan.where)};
            to = text_join(by->arena, by->lang, parts, 2);
        }
        description_add(by, out,
                        (struct description_line){SAYS_STATE, .icon = "alert",
                                                  .label = say(by, MSG_ACTIVITIES_MOVED, was, to),
                                                  .value = describe_text(by, change->why),
                                                  .mood = MOOD_WARNING});
    }
}

/* Adds a notice's status line unless it is already there, because one notice may call off many
 * sessions. */
static void add_notice(const struct describer *by, const struct notice *notice,
                       struct description *out)
{
    for (size_t i = 0; i < out->n; i++) {
        if (str_equal(out->lines[i].id, notice->id)) {
            return;
        }
    }
    description_add(by, out, describe_notice_state(by, notice));
}

struct description describe_days(const struct describer *by, day_number first, day_number last,
                                 const struct agenda *sessions)
{
    struct description days = {.title = say(by, MSG_ACTIVITIES_TITLE)};
    instant from = instant_of_day(first, 0) > by->now ? instant_of_day(first, 0) : by->now;
    if (by->station != nullptr) {
        for (const struct notice **closed =
                 station_list_closures(by->station, from, instant_of_day(last + 1, 0), by->arena);
             *closed != nullptr; closed++) {
            if ((*closed)->closure->is_shut) {
                add_notice(by, *closed, &days);
            }
        }
    }
    for (size_t i = 0; i < sessions->n; i++) {
        const struct session_info *info = &sessions->items[i];
        const struct notice *notice =
            info->mark == SESSION_WITHDRAWN && info->day >= first && info->day <= last
                ? catalogue_find_session_notice(by->catalogue, info->id)
                : nullptr;
        if (notice != nullptr) {
            add_notice(by, notice, &days);
        }
    }
    describe_moves(by, first, last, &days);
    describe_hand_outs_on(by, first, last, &days);
    return days;
}

struct description_line describe_empty_day(const struct describer *by)
{
    bool has_events =
        by->station != nullptr && on_offer_has_events(by->catalogue, by->station->id, by->now);
    return (struct description_line){
        SAYS_NOTHING_LISTED,
        .label = say(by, has_events ? MSG_ACTIVITIES_NONE : MSG_ACTIVITIES_NONE_AT_ALL),
        .mood = MOOD_INFO};
}
