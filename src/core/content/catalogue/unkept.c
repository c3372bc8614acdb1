#include "core/content/catalogue/unkept.h"

#include "core/content/catalogue/staffing.h"
#include "core/i18n/text.h"

const char *unkept_say(const struct catalogue *catalogue, const struct station *station,
                       const struct request_kind *kind, instant now, enum lang lang,
                       struct arena *arena)
{
    if (kind->visitors == 0 || kind->wording.is_untimed || !request_is_offered(kind, station->id)) {
        return NULL;
    }
    struct catalogue ordinary = *catalogue;
    ordinary.calendar = (struct calendar){0};
    day_number today = day_of_instant(now);
    instant monday = instant_of_day(today - (day_number)weekday_of_day(today), 0);
    const struct term answer = {.unit = TERM_HOURS, .n = kind->answer_hours};
    for (const struct urgency *one = kind->urgencies; one < kind->urgencies + kind->urgencies_len;
         one++) {
        instant at =
            one->is_danger ? 0 : staffing_find_unkept(&ordinary, station, &one->term, monday);
        if (at == 0 && answer.n > 0) {
            at = staffing_find_unkept(&ordinary, station, &answer, monday);
        }
        if (at != 0) {
            return text_fmt(arena, lang, MSG_HOURS_UNKEPT, text_in(kind->name, lang),
                            text_in(one->promise, lang), text_weekday(lang, at),
                            text_clock(arena, at));
        }
    }
    return NULL;
}

instant unkept_find_session(const struct opening_week *week, const struct calendar *calendar,
                            const struct bookable *times, instant now)
{
    enum { YEAR_DAYS = 366 };
    int32_t ends_s =
        times->ends_s > times->starts_s && times->ends_s < DAY_S ? times->ends_s : DAY_S;
    day_number today = day_of_instant(now);
    for (day_number day = today; week != NULL && day < today + YEAR_DAYS; day++) {
        if (instant_of_day(day, times->starts_s) > now &&
            recurrence_has_day(&times->recurrence, calendar, day) &&
            !opening_day_covers(opening_find_day(week, calendar, day, OPENING_OPEN),
                                times->starts_s, ends_s)) {
            return instant_of_day(day, times->starts_s);
        }
    }
    return 0;
}

bool unkept_is_shut(const struct catalogue *catalogue, const char *station, instant from,
                    instant until)
{
    const struct station *found = catalogue_find_station(catalogue, station);
    day_number day = day_of_instant(from);
    return found != NULL && found->week != NULL &&
           !opening_day_covers(
               opening_find_day(found->week, &catalogue->calendar, day, OPENING_OPEN),
               second_of_instant(from),
               day_of_instant(until) > day ? DAY_S : second_of_instant(until));
}
