#include "service/describe/time_limit.h"

#include <stdlib.h>
#include <string.h>

#include "core/content/catalogue/promise_words.h"
#include "core/content/catalogue/station_periods.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/opening_words.h"
#include "core/i18n/say.h"
#include "features/escalation/promise.h"
#include "service/describe/hours.h"

bool time_limit_holds(const struct describer *by, const struct offer_news *news,
                      const struct urgency *urgency)
{
    if (news->is_offline) {
        return false;
    }
    if (news->can_reach_staff &&
        promise_rests_on_message(by->catalogue, by->station, urgency, by->now)) {
        return true;
    }
    return !by->has_lost_time && promise_is_staffed(by->catalogue, by->station, urgency, by->now);
}

bool time_limit_holds_for_form(const struct describer *by, const struct offer_news *news,
                               const struct request_kind *form)
{
    for (size_t i = 0; i < form->urgencies_len; i++) {
        if (!time_limit_holds(by, news, &form->urgencies[i])) {
            return false;
        }
    }
    return true;
}

const char *time_limit_say_warning(const struct describer *by)
{
    const struct desk_phone phone = describe_find_phone(by);
    return phone.is_unanswered
               ? say(by, MSG_HOURS_UNANSWERED)
               : say(by, by->has_lost_time ? MSG_FORM_RING : MSG_FORM_UNREACHED, phone.number);
}

static bool has_number(const char *text, long number)
{
    for (const char *at = strpbrk(text, "123456789"); at != nullptr;) {
        char *end = nullptr;
        if (strtol(at, &end, 10) == number) {
            return true;
        }
        at = strpbrk(end, "123456789");
    }
    return false;
}

/* Returns whether the line contains a word for a time. The words of both languages are tried,
 * because content without English is shown in Chinese. */
static bool has_time_word(const char *line, struct arena *arena)
{
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const char *at = text_get(lang, MSG_FORM_TIME_WORDS);
        for (size_t len = 0; *at != '\0'; at += len + (at[len] == ',')) {
            len = strcspn(at, ",");
            if (strstr(line, arena_strndup(arena, at, len)) != nullptr) {
                return true;
            }
        }
    }
    return false;
}

/* Returns whether the line names a time limit that cannot be promised now. A number in the line
 * identifies one urgency, whereas a time in words may refer to any of them. */
static bool promises_too_much(const struct describer *by, const struct offer_news *news,
                              const struct request_kind *form, const char *line)
{
    bool names_urgency = false;
    for (size_t i = 0; i < form->urgencies_len; i++) {
        if (has_number(line, form->urgencies[i].term.n)) {
            names_urgency = true;
            if (!time_limit_holds(by, news, &form->urgencies[i])) {
                return true;
            }
        }
    }
    return !names_urgency && has_time_word(line, by->arena) &&
           !time_limit_holds_for_form(by, news, form);
}

const char *time_limit_say_line(const struct describer *by, const struct offer_news *news,
                                const struct request_kind *form, const char *line)
{
    if (!promises_too_much(by, news, form, line)) {
        return promise_words_fit(by->station, line, by->now, by->arena);
    }
    const struct desk_phone phone = describe_find_phone(by);
    return phone.is_unanswered ? say(by, MSG_CALL_EMPTY) : say(by, MSG_FORM_RING, phone.number);
}

const char *time_limit_say_due(const struct describer *by, instant due)
{
    const char *day = text_day_near(by->arena, by->lang, due, by->now);
    if (day_of_instant(due) - day_of_instant(by->now) <= 1) {
        day = say(by, MSG_DAY_NEAR_DATE, day, text_date(by->arena, by->lang, due));
    }
    return say(by, MSG_DAY_BEFORE,
               arena_printf(by->arena, "%s %s", day, text_clock(by->arena, due)));
}

const char *time_limit_say_option(const struct describer *by, const struct offer_news *news,
                                  const struct request_kind *form, const struct option *option)
{
    if (form == nullptr || option->urgency < 0 || by->station == nullptr || by->has_lost_time) {
        return nullptr;
    }
    const struct urgency *urgency = &form->urgencies[option->urgency];
    if (!time_limit_holds(by, news, urgency)) {
        return nullptr;
    }
    if (urgency->term.unit == TERM_SAME_DAY) {
        return time_limit_say_due(
            by, catalogue_due(by->catalogue, by->station, &urgency->term, by->now));
    }
    return promise_words_say(by->station, urgency, by->now, by->lang, by->arena);
}

static bool asks_for_time(const struct request_kind *form)
{
    for (size_t i = 0; i < form->fields_len; i++) {
        if (form->fields[i].kind == FIELD_DATE || form->fields[i].kind == FIELD_HALFDAYS) {
            return true;
        }
    }
    for (size_t i = 0; i < form->urgencies_len; i++) {
        if (form->urgencies[i].term.unit == TERM_SAME_DAY) {
            /* This urgency promises a call by a certain hour, which may be after the staffed
             * hours. */
            return true;
        }
    }
    return false;
}

const char *time_limit_say_call_hours(const struct describer *by, const struct request_kind *form,
                                      const struct urgency *urgency)
{
    if (form->contact.phone == PHONE_NONE || asks_for_time(form) || urgency->is_danger ||
        (urgency->term.unit != TERM_WORKING_DAYS && urgency->term.unit != TERM_DESK_HOURS)) {
        return nullptr;
    }
    const struct opening_week *week = station_find_hours(by->station, by->now).week;
    const char *hours =
        week != nullptr ? opening_say(by->arena, by->lang, week, OPENING_STAFFED) : "";
    return hours[0] != '\0' ? hours : nullptr;
}
