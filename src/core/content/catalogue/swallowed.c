#include "core/content/catalogue/swallowed.h"

#include "base/str.h"
#include "core/content/catalogue/station_periods.h"
#include "core/content/catalogue/timetable.h"
#include "core/i18n/text.h"

struct closure_search {
    const struct catalogue *before, *after;
    const struct notice *notice;
    instant from, until;
};

static instant find_session(const struct closure_search *search, const struct series *series)
{
    struct session_walk walk = timetable_walk(search->after, series, day_of_instant(search->from),
                                              day_of_instant(search->until));
    while (timetable_next(&walk)) {
        char id[CONTENT_ID_SIZE];
        struct session_plan was;
        if (walk.plan.notice != search->notice || walk.plan.ends_at <= search->from) {
            continue;
        }
        session_id_make(series->id, walk.ref.day, walk.ref.start_s, id);
        if (search->before == NULL
                ? walk.plan.change != NULL
                : !catalogue_find_session(search->before, id, &was) || !was.is_withdrawn ||
                      was.starts_at != walk.plan.starts_at) {
            return walk.plan.starts_at;
        }
    }
    return 0;
}

static bool had_shift(const struct catalogue *before, const struct duty *duty, day_number day)
{
    for (size_t i = 0; before != NULL && i < before->duties_len; i++) {
        const struct duty *was = &before->duties[i];
        if (str_equal(was->id, duty->id)) {
            return days_contain(was->dates, was->dates_len, day) && was->attends == duty->attends &&
                   was->starts_s == duty->starts_s && was->ends_s == duty->ends_s &&
                   str_equal(was->name.zh, duty->name.zh);
        }
    }
    return false;
}

static instant find_shift(const struct closure_search *search, const struct duty *duty)
{
    if (!str_equal(duty->station, search->notice->station) || duty->attends == DUTY_BY_PHONE ||
        closure_ids_have(duty->during, search->notice->id)) {
        return 0;
    }
    for (size_t i = 0; i < duty->dates_len; i++) {
        instant at = instant_of_day(duty->dates[i], duty->starts_s);
        if (at < search->until && search->from < instant_of_day(duty->dates[i], duty->ends_s) &&
            !had_shift(search->before, duty, duty->dates[i])) {
            return at;
        }
    }
    return 0;
}

static const struct swallowed *prepend(struct swallowed one, struct arena *arena)
{
    if (one.at == 0) {
        return one.next;
    }
    struct swallowed *kept = arena_alloc(arena, sizeof *kept);
    *kept = one;
    return kept;
}

const struct swallowed *swallowed_list(const struct catalogue *before,
                                       const struct catalogue *after, const char *station,
                                       instant now, struct arena *arena)
{
    const struct station *found = catalogue_find_station(after, station);
    const struct swallowed *list = NULL;
    if (found == NULL) {
        return NULL;
    }
    for (const struct notice **all = station_list_closures(found, now, INT64_MAX, arena);
         *all != NULL; all++) {
        const struct closure *closure = (*all)->closure;
        const struct closure_search search = {
            before, after, *all, closure->from > now ? closure->from : now, closure->until};
        for (size_t i = 0; i < after->duties_len; i++) {
            const struct duty *duty = &after->duties[i];
            list = prepend(
                (struct swallowed){duty->name, find_shift(&search, duty), true, *all, list}, arena);
        }
        for (size_t i = 0; i < after->series_len; i++) {
            const struct series *series = &after->series[i];
            instant at = str_equal(series->station, station) ? find_session(&search, series) : 0;
            list = prepend((struct swallowed){series->shown, at, false, *all, list}, arena);
        }
    }
    return list;
}

const char *swallowed_say(const struct swallowed *one, enum lang lang, struct arena *arena)
{
    return text_fmt(arena, lang, MSG_CLOSURE_SWALLOWS,
                    text_fmt(arena, lang, MSG_HOURS_SHUT_SESSION, text_in(one->name, lang),
                             text_day(arena, lang, one->at)),
                    text_in(one->closure->title, lang));
}
