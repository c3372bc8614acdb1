#include "core/content/catalogue/closure_losses.h"

#include "base/str.h"
#include "core/content/catalogue/station_periods.h"
#include "core/content/catalogue/timetable.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/text.h"

struct closure_search {
    const struct catalogue *before, *after;
    const struct notice *notice;
    instant from, until;
};

static void add_time(struct closure_loss *one, instant at)
{
    one->at = one->at == 0 || at < one->at ? at : one->at;
    one->last = at > one->last ? at : one->last;
}

static struct closure_loss find_sessions(const struct closure_search *search,
                                         const struct series *series)
{
    const struct recurrence *days = &series->bookable.recurrence;
    struct closure_loss found = {series->name, .is_regular = days->kind != RECUR_DATES,
                                 .closure = search->notice};
    struct session_walk walk = timetable_walk(search->after, series, day_of_instant(search->from),
                                              day_of_instant(search->until));
    while (timetable_next(&walk)) {
        char id[CONTENT_ID_SIZE];
        struct session_plan was;
        if (walk.plan.notice != search->notice || walk.plan.ends_at <= search->from) {
            continue;
        }
        session_id_make(series->id, walk.ref.day, walk.ref.start_s, id);
        if (search->before == nullptr
                ? walk.plan.change != nullptr
                : !catalogue_find_session(search->before, id, &was) || !was.is_withdrawn ||
                      was.starts_at != walk.plan.starts_at) {
            add_time(&found, walk.plan.starts_at);
            found.is_regular = found.is_regular && walk.plan.change == nullptr &&
                               !days_contain(days->also, days->also_len, walk.ref.day);
        }
    }
    return found;
}

static bool had_shift(const struct catalogue *before, const struct duty *duty, day_number day)
{
    for (size_t i = 0; before != nullptr && i < before->duties_len; i++) {
        const struct duty *was = &before->duties[i];
        if (str_equal(was->id, duty->id)) {
            return days_contain(was->dates, was->dates_len, day) && was->attends == duty->attends &&
                   was->starts_s == duty->starts_s && was->ends_s == duty->ends_s &&
                   str_equal(was->name.zh, duty->name.zh);
        }
    }
    return false;
}

static struct closure_loss find_shifts(const struct closure_search *search, const struct duty *duty)
{
    struct closure_loss found = {duty->name, .is_duty = true, .closure = search->notice};
    if (!str_equal(duty->station, search->notice->station) || duty->attends == DUTY_BY_PHONE ||
        closure_ids_have(duty->during, search->notice->id)) {
        return found;
    }
    for (size_t i = 0; i < duty->dates_len; i++) {
        instant at = instant_of_day(duty->dates[i], duty->starts_s);
        if (at < search->until && search->from < instant_of_day(duty->dates[i], duty->ends_s) &&
            !had_shift(search->before, duty, duty->dates[i])) {
            add_time(&found, at);
        }
    }
    return found;
}

static const struct closure_loss *prepend(struct closure_loss one, const struct closure_loss *list,
                                          struct arena *arena)
{
    if (one.at == 0) {
        return list;
    }
    struct closure_loss *kept = arena_alloc(arena, sizeof *kept);
    *kept = one;
    kept->next = list;
    return kept;
}

const struct closure_loss *closure_list_losses(const struct catalogue *before,
                                               const struct catalogue *after, const char *station,
                                               instant now, struct arena *arena)
{
    const struct station *found = catalogue_find_station(after, station);
    const struct closure_loss *list = nullptr;
    if (found == nullptr) {
        return nullptr;
    }
    for (const struct notice **all = station_list_closures(found, now, INT64_MAX, arena);
         *all != nullptr; all++) {
        const struct closure *closure = (*all)->closure;
        const struct closure_search search = {
            before, after, *all, closure->from > now ? closure->from : now, closure->until};
        for (size_t i = 0; i < after->duties_len; i++) {
            list = prepend(find_shifts(&search, &after->duties[i]), list, arena);
        }
        for (size_t i = 0; i < after->series_len; i++) {
            if (str_equal(after->series[i].station, station)) {
                list = prepend(find_sessions(&search, &after->series[i]), list, arena);
            }
        }
    }
    return list;
}

const char *closure_say_loss(const struct closure_loss *one, enum lang lang, struct arena *arena)
{
    if (one->is_regular) {
        return text_fmt(arena, lang, MSG_CLOSURE_PAUSES, text_in(one->name, lang),
                        text_in(one->closure->title, lang));
    }
    const char *days = text_day(arena, lang, one->at);
    if (day_of_instant(one->last) != day_of_instant(one->at)) {
        days = arena_printf(arena, "%s–%s", days, text_day(arena, lang, one->last));
    }
    return text_fmt(arena, lang, MSG_CLOSURE_SWALLOWS,
                    text_fmt(arena, lang, MSG_HOURS_SHUT_SESSION, text_in(one->name, lang), days),
                    text_in(one->closure->title, lang));
}
