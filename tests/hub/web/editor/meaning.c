#include "hub/web/editor/meaning.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/cover.h"
#include "core/content/catalogue/event_form.h"
#include "core/domain/opening.h"
#include "features/care/content.h"
#include "features/emergency/content.h"
#include "features/escalation/content.h"
#include "features/lending/content.h"
#include "features/matching/content.h"
#include "features/residents/content.h"
#include "features/riders/content.h"
#include "features/roster/content.h"
#include "features/sensors/content.h"
#include "features/stats/indicators/content.h"
#include "features/teams/content.h"
#include "features/wall/content.h"

/* Reads content keys from the catalogue's structs. A struct member must be a bool, an int32_t or an
 * enum; any other type does not compile. */
#define MEMBER(name, type, member)                                                                 \
    {name, offsetof(struct type, member),                                                          \
     _Generic(((struct type *)nullptr)->member, bool: true, int32_t: false, uint32_t: false)}

/* Maps each key to its struct member. Rooms use the rows named "series". */
static const struct {
    const char *name;
    size_t offset;
    bool is_flag;
} members[] = {
    MEMBER("amenity.minutes", amenity, use.minutes),
    MEMBER("amenity.percent", amenity, use.percent),
    MEMBER("amenity.places", amenity, use.places),
    MEMBER("building.floors", building_run, floors),
    MEMBER("building.last", building_run, last),
    MEMBER("building.rooms", building_run, rooms),
    MEMBER("building.typed_doors", building_run, has_typed_doors),
    MEMBER("building.units", building_run, units),
    MEMBER("card_answer.unlikely", policy_answer, is_unlikely),
    MEMBER("care.duty_calls", care_plan, has_duty_calls),
    MEMBER("care_ability.carried", care_ability, is_carried),
    MEMBER("care_kind.consent", care_kind, needs_consent),
    MEMBER("care_kind.noted", care_kind, is_noted),
    MEMBER("contact.erase_days", contact_policy, erase_days),
    MEMBER("contact.name", contact_policy, name),
    MEMBER("contact.phone", contact_policy, phone),
    MEMBER("duty.overnight", duty, is_overnight),
    MEMBER("emergency.stock_days", emergency, stock_days),
    MEMBER("escalation.bundle_minutes", escalation, bundle_minutes),
    MEMBER("escalation.head_minutes", escalation, head_minutes),
    MEMBER("escalation.lang", escalation, lang),
    MEMBER("escalation.neighbours_minutes", escalation, neighbours_minutes),
    MEMBER("escalation.repeat_minutes", escalation, repeat_minutes),
    MEMBER("escalation.urgent_minutes", escalation, urgent_minutes),
    MEMBER("event_question.max", field, max),
    MEMBER("event_question.min", field, min),
    MEMBER("field.class", field, class),
    MEMBER("field.max", field, max),
    MEMBER("field.min", field, min),
    MEMBER("field.on_review", field, is_on_review),
    MEMBER("field.place", field, place),
    MEMBER("field.required", field, is_required),
    MEMBER("field.working", field, days.are_working),
    MEMBER("figure.age_from", figure, age_from),
    MEMBER("figure.age_to", figure, age_to),
    MEMBER("hardship.in_public", hardship, is_in_public),
    MEMBER("lendable.days", lendable, term.days),
    MEMBER("lendable.hours", lendable, term.hours),
    MEMBER("lendable.pause_after_days", lendable, term.pause_after_days),
    MEMBER("lendable.pause_days", lendable, term.pause_days),
    MEMBER("matching_form.skill", matching_form, is_skill),
    MEMBER("notice.warning", notice, is_warning),
    MEMBER("notice.poster", notice, is_poster),
    MEMBER("notice.board", notice, is_on_board),
    MEMBER("notice.board_months", notice, board_months),
    MEMBER("occasion.confidential", occasion, is_confidential),
    MEMBER("overview.contest", overview, is_contest),
    MEMBER("overview.in_public", overview, is_public),
    MEMBER("page.lists", page, lists),
    MEMBER("partner_offer.skill", partner_offer, is_skill),
    MEMBER("partner_route.answer_minutes", partner_route, answer_minutes),
    MEMBER("partner_route.straight", partner_route, is_straight),
    MEMBER("point.number", plan_point, number),
    MEMBER("post.per_grid", roster_term, per_grid),
    MEMBER("repeat.day", recurrence, month_day),
    MEMBER("repeat.nth", recurrence, nth),
    MEMBER("repeat.or_last", recurrence, or_last),
    MEMBER("repeat.skip_holidays", recurrence, skips_holidays),
    MEMBER("repeat.weekday", recurrence, weekday),
    MEMBER("report.across", report, is_across),
    MEMBER("report_column.each_grid", report_column, is_each_grid),
    MEMBER("report_column.span", report_column, span),
    MEMBER("report_row.heading", report_row, is_heading),
    MEMBER("request.by_phone", request_kind, is_by_phone),
    MEMBER("request.confidential", request_kind, is_confidential),
    MEMBER("request.follow_up_days", request_kind, follow_up_days),
    MEMBER("request.for_amenities", request_kind, is_for_amenities),
    MEMBER("request.for_messages", request_kind, is_for_messages),
    MEMBER("request.joinable", request_kind, is_joinable),
    MEMBER("request.on_the_way", request_kind, is_on_the_way),
    MEMBER("routine.each_grid", roster_term, is_of_grids),
    MEMBER("sensor.life_hours", sensor_type, life_hours),
    MEMBER("sensor.silent_hours", sensor_type, silent_hours),
    MEMBER("sensor_event.below", sensor_event, below),
    MEMBER("sensor_event.fire", sensor_event, is_fire),
    MEMBER("series.answer_hours", series, bookable.answer_hours),
    MEMBER("series.meals", series, bookable.has_meals),
    MEMBER("series.by_phone", series, bookable.is_by_phone),
    MEMBER("series.check_in", series, bookable.has_check_in),
    MEMBER("series.closes_minutes", series, bookable.closes_minutes),
    MEMBER("series.collected", series, is_collected),
    MEMBER("series.confidential", series, is_confidential),
    MEMBER("series.guests_max", series, guests_max),
    MEMBER("series.kiosk_places", series, bookable.kiosk_places),
    MEMBER("series.no_show_minutes", series, bookable.no_show_minutes),
    MEMBER("series.opens_days", series, bookable.opens_days),
    MEMBER("series.party_max", series, bookable.party_max),
    MEMBER("series.slots_max", series, bookable.slots_max),
    MEMBER("series.waiting_max", series, bookable.waiting_max),
    MEMBER("service.special", service, is_special),
    MEMBER("service.target", service, action),
    MEMBER("sound.lang", recording, lang),
    MEMBER("staff.retired", staff, is_retired),
    MEMBER("station.confirm_phones", station, confirms_phones),
    MEMBER("station.no_phone_lookup", station, has_no_phone_lookup),
    MEMBER("supply.each", supply, terms.each),
    MEMBER("supply.signed", supply, is_signed),
    MEMBER("team.members", team, members),
    MEMBER("team.performs", team, does_perform),
    MEMBER("threshold.below", threshold, n),
    MEMBER("threshold.from", threshold, n),
    MEMBER("training.holds_months", roster_term, holds_months),
    MEMBER("urgency.arrival", urgency, is_arrival),
    MEMBER("urgency.danger_to_life", urgency, is_danger),
    MEMBER("urgency.days_after_contact", urgency, days_after_contact),
    MEMBER("wall.by_phone", wall, is_by_phone),
    MEMBER("within.cutoff", term, cutoff_hour),
    MEMBER("within.hour", term, hour),
    MEMBER("within.n", term, n),
    MEMBER("wording.unrated", request_wording, is_unrated),
    MEMBER("wording.untimed", request_wording, is_untimed),
};

/* Returns the n-th list index, counted from 0, in a key path such as "urgencies.1.within", or 0 if
 * it has none. */
static size_t read_index(const char *path, int n)
{
    char *rest = nullptr;
    size_t index = strtoul(path + strcspn(path, "0123456789"), &rest, 10);
    return n == 0 ? index : read_index(rest, n - 1);
}

static const void *find_object(const struct catalogue *catalogue, enum content_kind kind)
{
    const void *const of_core[CONTENT_KIND_COUNT] = {
        [CONTENT_DUTY] = catalogue->duties,       [CONTENT_ESTATE] = catalogue->estates,
        [CONTENT_NOTICE] = catalogue->notices,    [CONTENT_PAGE] = catalogue->pages,
        [CONTENT_PLAN] = catalogue->plans,        [CONTENT_QUEUE] = catalogue->queues,
        [CONTENT_REQUEST] = catalogue->requests,  [CONTENT_ROOM] = catalogue->rooms,
        [CONTENT_SERIES] = catalogue->series,     [CONTENT_SERVICE] = catalogue->services,
        [CONTENT_SOUNDS] = catalogue->recordings, [CONTENT_STAFF] = catalogue->staff,
        [CONTENT_STATION] = catalogue->stations,
    };
    return of_core[kind] != nullptr ? of_core[kind] : catalogue->lists[kind].items;
}

/* Returns the struct inside `object` that holds the key, or NULL. */
static const void *find_part(const void *object, struct meaning_key key)
{
#define PART(of, word, type, member)                                                               \
    if (key.kind == (of) && str_equal(key.shape, word)) {                                          \
        return &((const struct type *)object)->member;                                             \
    }
    size_t i = read_index(key.path, 0);
    int colour = ATTENTION_BLUE;
    if (str_equal(key.path, "red")) {
        colour = ATTENTION_RED;
    } else if (str_equal(key.path, "yellow")) {
        colour = ATTENTION_YELLOW;
    }
    PART(CONTENT_CARE, "care_ability", care_plan, abilities[i])
    PART(CONTENT_CARE, "care_kind", care_plan, kinds[i])
    PART(CONTENT_ESTATE, "building", estate, buildings[i])
    PART(CONTENT_FIGURE, "threshold", figure, thresholds[colour])
    PART(CONTENT_LENDABLE, "contact", lendable, contact)
    PART(CONTENT_MATCHING, "matching_form", matching, forms[i])
    PART(CONTENT_PAGE, "card_answer", page, card.questions[i].answers[read_index(key.path, 1)])
    PART(CONTENT_PARTNER, "partner_offer", partner, offers[i])
    PART(CONTENT_PARTNER, "partner_route", partner, routes[i])
    PART(CONTENT_PLAN, "point", ground_plan, points[i])
    PART(CONTENT_QUEUE, "repeat", queue, recurrence)
    PART(CONTENT_REPORT, "report_column", report, columns[i])
    PART(CONTENT_REPORT, "report_row", report, rows[i])
    PART(CONTENT_REQUEST, "contact", request_kind, contact)
    PART(CONTENT_REQUEST, "field", request_kind, fields[i])
    PART(CONTENT_REQUEST, "urgency", request_kind, urgencies[i])
    PART(CONTENT_REQUEST, "within", request_kind, urgencies[i].term)
    PART(CONTENT_REQUEST, "wording", request_kind, wording)
    PART(CONTENT_ROOM, "contact", series, contact)
    PART(CONTENT_ROOM, "repeat", series, bookable.recurrence)
    PART(CONTENT_ROSTER, "post", roster, posts.at[i])
    PART(CONTENT_ROSTER, "routine", roster, routines.at[i])
    PART(CONTENT_ROSTER, "training", roster, courses.at[i])
    PART(CONTENT_SENSOR, "sensor_event", sensor_type, events[i])
    PART(CONTENT_SERIES, "contact", series, contact)
    PART(CONTENT_SERIES, "repeat", series, bookable.recurrence)
#undef PART
    if (str_equal(key.shape, "event_question")) {
        const struct request_kind *form = ((const struct series *)object)->form;
        return &form->fields[i + str_equal(form->fields[0].id, EVENT_FORM_FIRST)];
    }
    if (key.kind == CONTENT_SOUNDS) {
        return (const struct recording *)object + i;
    }
    return key.path[0] == '\0' || str_equal(key.shape, "week") ? object : nullptr;
}

/* Computes the value of a key that has no struct member of its own. */
static bool read_derived(const void *part, const char *name, int32_t *out)
{
    if (str_equal(name, "series.overnight")) {
        *out = ((const struct series *)part)->bookable.ends_s > DAY_S;
    } else if (str_equal(name, "series.cover")) {
        *out = (int32_t)cover_count() - 1;
        while (*out >= 0 &&
               !str_equal(cover_id_at((size_t)*out), ((const struct series *)part)->cover)) {
            --*out;
        }
    } else if (str_equal(name, "series.turn_minutes")) {
        *out = ((const struct series *)part)->bookable.turn_s / MINUTE_S;
    } else if (str_equal(name, "urgency.as_chosen")) {
        *out = ((const struct urgency *)part)->term.follows[0] != '\0';
    } else if (str_equal(name, "duty.attends")) {
        *out = (int32_t)((const struct duty *)part)->attends - 1;
    } else if (str_equal(name, "figure.sex")) {
        const char *sex = ((const struct figure *)part)->sex;
        *out = sex[0] == '\0' ? -1 : str_equal(sex, "m");
    } else if (str_equal(name, "week.shifted_as_monday")) {
        const struct opening_week *week = ((const struct station *)part)->week;
        *out = week != nullptr && week->has_shifted_as_monday;
    } else {
        return false;
    }
    return true;
}

bool meaning_read(const struct catalogue *catalogue, struct meaning_key key, int32_t *out)
{
    char name[96];
    (void)snprintf(name, sizeof name, "%s.%s", str_equal(key.shape, "room") ? "series" : key.shape,
                   key.key);
    const void *object = find_object(catalogue, key.kind);
    const char *part = object != nullptr ? find_part(object, key) : nullptr;
    if (part == nullptr) {
        return false;
    }
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++) {
        if (str_equal(members[i].name, name)) {
            const void *member = part + members[i].offset;
            *out = members[i].is_flag ? *(const bool *)member : *(const int32_t *)member;
            return true;
        }
    }
    return read_derived(part, name, out);
}
