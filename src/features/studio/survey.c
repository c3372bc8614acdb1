#include "features/studio/survey.h"

#include "base/str.h"
#include "core/content/catalogue/closure_losses.h"
#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/teams.h"
#include "core/i18n/say.h"

static void note_closures(struct survey *survey)
{
    const struct closure_loss *one = closure_list_losses(
        survey->before, survey->after, survey->studio->station, survey->studio->now, survey->arena);
    for (; one != nullptr; one = one->next) {
        enum msg advice = one->is_duty ? MSG_CLOSURE_SWALLOWS_DUTY : MSG_CLOSURE_SWALLOWS_SESSION;
        add_note(survey, closure_say_loss(one, survey->lang, survey->arena),
                 one->is_regular ? nullptr : text_get(survey->lang, advice));
    }
}

static void note_former_phones(struct survey *survey)
{
    const struct station *was = catalogue_find_station(survey->before, survey->studio->station);
    const struct station *now = catalogue_find_station(survey->after, survey->studio->station);
    const char *names = nullptr;
    for (size_t i = 0; was != nullptr && now != nullptr && i < survey->after->duties_len; i++) {
        const struct duty *duty = &survey->after->duties[i];
        if (str_equal(duty->station, now->id) && !duty_is_over(duty, survey->studio->now) &&
            (str_equal(duty->phone, was->phone) || str_equal(duty->phone, was->night_phone)) &&
            !str_equal(duty->phone, now->phone) && !str_equal(duty->phone, now->night_phone)) {
            names = join(survey, names, text_in(duty->name, survey->lang));
        }
    }
    if (names != nullptr) {
        add_note(survey, say(survey, MSG_ROTA_OLD_NUMBER, names),
                 text_get(survey->lang, MSG_ROTA_OLD_NUMBER_LINE));
    }
}

/* Returns an upcoming day on which the duty has no shift because it uses the desk's hours and the
 * desk has none, or 0. A weekly duty is checked against an ordinary week without holidays. */
static day_number find_empty_day(const struct survey *survey, const struct station *station,
                                 const struct duty *duty)
{
    const struct catalogue ordinary = {};
    day_number today = day_of_instant(survey->studio->now);
    bool is_weekly = duty->dates_len == 0;
    struct duty unclosed = *duty;
    unclosed.attends = DUTY_BY_PHONE;
    for (size_t i = 0; i < (is_weekly ? SUNDAY + 1 : duty->dates_len); i++) {
        day_number day = is_weekly ? today + 1 + (day_number)i : duty->dates[i];
        if ((is_weekly ? (duty->weekday_mask >> weekday_of_day(day) & 1U) != 0 : day >= today) &&
            presence_find_shift(is_weekly ? &ordinary : survey->after, station, &unclosed, day).n ==
                0) {
            return day;
        }
    }
    return 0;
}

static void note_empty_duties(struct survey *survey)
{
    const struct station *station = catalogue_find_station(survey->after, survey->studio->station);
    for (size_t i = 0; station != nullptr && i < survey->after->duties_len; i++) {
        const struct duty *duty = &survey->after->duties[i];
        bool is_edited = false;
        for (size_t k = 0; !is_edited && k < json_array_size(survey->studio->edits); k++) {
            struct thing thing = edit_at(survey->studio->edits, k).thing;
            is_edited = thing_kind(&thing) == CONTENT_DUTY && str_equal(thing.id, duty->id);
        }
        day_number day =
            is_edited && duty->follows_hours ? find_empty_day(survey, station, duty) : 0;
        if (day != 0) {
            add_note(survey,
                     say(survey, MSG_ROTA_NO_HOURS, text_in(duty->name, survey->lang),
                         text_day(survey->arena, survey->lang, instant_of_day(day, 0))),
                     text_get(survey->lang, MSG_ROTA_NO_HOURS_LINE));
        }
    }
}

void survey_note_presence(struct survey *survey)
{
    note_closures(survey);
    note_former_phones(survey);
    note_empty_duties(survey);
}
