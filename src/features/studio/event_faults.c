/* Writes the review page's warnings about events that clash or cannot be booked
 * (core/content/catalogue/event_faults.h). */
#include "core/content/catalogue/event_faults.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/say.h"

#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "features/studio/survey.h"

constexpr int DEADLINE_DAYS = 31;

/* Returns whether the draft edits this object, or any object of this kind if `id` is NULL. */
static bool is_edited(const struct studio *studio, enum content_kind kind, const char *id)
{
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        struct thing thing = edit_at(studio->edits, i).thing;
        if (thing_kind(&thing) == kind && (id == nullptr || str_equal(thing.id, id))) {
            return true;
        }
    }
    return false;
}

static void note_clash(struct survey *survey, const struct series *event)
{
    struct room_clash clash = event_faults_find_clash(survey->after, event, survey->studio->now);
    const struct series *room =
        clash.at != 0 ? catalogue_find_bookable(survey->after, clash.room) : nullptr;
    if (room != nullptr) {
        add_note(survey,
                 say(survey, MSG_EVENT_FAULT_CLASH, text_in(event->name, survey->lang),
                     text_in(clash.other->name, survey->lang),
                     text_day(survey->arena, survey->lang, clash.at),
                     text_in(room->name, survey->lang)),
                 text_get(survey->lang, MSG_EVENT_FAULT_CLASH_LINE));
    }
}

static void note_crowding(struct survey *survey, const struct series *event)
{
    const struct series *room = catalogue_find_bookable(survey->after, event->room);
    int32_t most = room != nullptr ? event_faults_measure_room(room) : 0;
    if (most > 0 && event->bookable.turn_s == 0 && event->bookable.capacity > most) {
        add_note(survey,
                 say(survey, MSG_EVENT_FAULT_CROWDED, text_in(event->name, survey->lang),
                     event->bookable.capacity, text_in(room->name, survey->lang), most),
                 text_get(survey->lang, MSG_EVENT_FAULT_CROWDED_LINE));
    }
}

static void note_missing_chinese(struct survey *survey, const struct series *event)
{
    const struct text texts[] = {event->name,       event->line,        event->facts.where,
                                 event->facts.whom, event->facts.bring, event->facts.not_done,
                                 event->facts.cost};
    constexpr size_t TEXTS = sizeof texts / sizeof texts[0];
    const size_t questions = event->form != nullptr ? event->form->fields_len : 0;
    const char *found = nullptr;
    for (size_t i = 0; i < TEXTS + questions; i++) {
        const char *words =
            text_in(i < TEXTS ? texts[i] : event->form->fields[i - TEXTS].label, LANG_ZH);
        found = event_faults_lacks_chinese(words) ? join(survey, found, words) : found;
    }
    if (found != nullptr) {
        add_note(
            survey,
            say(survey, MSG_EVENT_FAULT_NOT_CHINESE, text_in(event->name, survey->lang), found),
            text_get(survey->lang, MSG_EVENT_FAULT_NOT_CHINESE_LINE));
    }
}

static void note_shut_window(struct survey *survey, const struct series *one, bool is_own)
{
    const struct studio *studio = survey->studio;
    instant at = event_faults_find_shut_window(survey->after, studio->station, one, studio->now);
    if (at != 0 &&
        (is_own || at != event_faults_find_shut_window(
                             survey->before, studio->station,
                             catalogue_find_bookable(survey->before, one->id), studio->now))) {
        add_note(survey,
                 say(survey, MSG_EVENT_FAULT_SHUT, text_in(one->name, survey->lang),
                     text_day(survey->arena, survey->lang, at)),
                 text_get(survey->lang, MSG_EVENT_FAULT_SHUT_LINE));
    }
}

/* Warns if booking has already closed for an upcoming session of a new event. Existing events are
 * skipped, because a passed deadline is normal for them. */
static void note_passed_deadline(struct survey *survey, const struct series *event)
{
    instant now = survey->studio->now;
    if (event->bookable.capacity == 0 ||
        catalogue_find_series(survey->before, event->id) != nullptr) {
        return;
    }
    struct session_walk walk = timetable_walk(survey->after, event, day_of_instant(now),
                                              day_of_instant(now) + DEADLINE_DAYS);
    while (timetable_next(&walk)) {
        instant at = walk.plan.starts_at;
        if (at > now && session_closes_at(&event->bookable, at) <= now) {
            add_note(survey,
                     say(survey, MSG_EVENT_FAULT_CLOSED, text_in(event->name, survey->lang),
                         text_day(survey->arena, survey->lang, at)),
                     text_get(survey->lang, MSG_EVENT_FAULT_CLOSED_LINE));
            return;
        }
    }
}

static bool edits_closure(const struct survey *survey)
{
    for (size_t i = 0; i < survey->after->notices_len; i++) {
        const struct notice *notice = &survey->after->notices[i];
        if (notice->closure != nullptr && is_edited(survey->studio, CONTENT_NOTICE, notice->id)) {
            return true;
        }
    }
    return false;
}

void survey_note_events(struct survey *survey)
{
    const struct studio *studio = survey->studio;
    bool moves_hours = is_edited(studio, CONTENT_STATION, nullptr) ||
                       is_edited(studio, CONTENT_CALENDAR, nullptr) || edits_closure(survey);
    for (size_t i = 0; i < survey->after->series_len; i++) {
        const struct series *event = &survey->after->series[i];
        bool is_own = is_edited(studio, CONTENT_SERIES, event->id);
        if (is_own) {
            note_clash(survey, event);
            note_crowding(survey, event);
            note_missing_chinese(survey, event);
            note_passed_deadline(survey, event);
        }
        if (is_own || moves_hours) {
            note_shut_window(survey, event, is_own);
        }
    }
    for (size_t i = 0; i < survey->after->rooms_len; i++) {
        if (is_edited(studio, CONTENT_ROOM, survey->after->rooms[i].id)) {
            note_shut_window(survey, &survey->after->rooms[i], true);
        }
    }
}
