/* Loads the periods of a station's hours, rota and closures (station_periods.h) from the
 * content. */
#include <string.h>

#include "core/content/catalogue/catalogue_read.h"
#include "core/content/catalogue/station_periods.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/text.h"

/* Adds a period to a station. Casting away const is safe, because the stations lie in the caller's
 * arena. */
static void add(struct catalogue *catalogue, const char *id, struct station_period period,
                struct arena *arena)
{
    struct station *station = (struct station *)catalogue_find_station(catalogue, id);
    if (period.kind == CONTENT_NOTICE) {
        const struct closure *closure = period.notice->closure;
        period.announced_at = period.from;
        period.from = closure->from > period.from ? closure->from : period.from;
        period.until = closure->until < period.until ? closure->until : period.until;
        catalogue->has_closures = true;
    }
    if (station != nullptr && period.from < period.until) {
        period.next = station->periods;
        station->periods = memcpy(arena_alloc(arena, sizeof period), &period, sizeof period);
    }
}

/* Reads one past or planned version of a station's hours, its rota or a notice into `out`, as
 * `out->kind` says. Returns false if the value says nothing about when a station is open or
 * staffed. */
static bool read_value(const json_t *value, struct arena *arena, struct station_period *out)
{
    char why[64];
    struct reader reader = {
        .arena = arena, .kind = "", .id = "", .why = why, .why_size = sizeof why};
    if (out->kind == CONTENT_STATION && json_is_object(value)) {
        struct station station = {};
        read_station(&reader, value, &station);
        out->hours = (struct station_hours){station.week, station.desk};
    } else if (out->kind == CONTENT_DUTY) {
        struct duty *duties = arena_array(arena, json_array_size(value), sizeof *duties);
        for (out->rota.all = duties; out->rota.n < json_array_size(value); out->rota.n++) {
            read_duty(&reader, json_array_get(value, out->rota.n), &duties[out->rota.n]);
        }
    } else if (out->kind == CONTENT_NOTICE && json_object_get(value, "closure") != nullptr) {
        struct notice *notice = arena_alloc(arena, sizeof *notice);
        read_notice(&reader, value, notice);
        out->notice = notice;
    } else {
        return false;
    }
    return !reader.has_failed;
}

static void add_timeline(struct catalogue *catalogue, int kind, const json_t *timeline,
                         struct arena *arena)
{
    const json_t *periods = json_object_get(timeline, "periods");
    const char *station = json_string_value(json_object_get(timeline, "station"));
    instant until = INT64_MAX;
    for (size_t i = json_array_size(periods); station != nullptr && kind >= 0 && i-- > 0;) {
        const json_t *entry = json_array_get(periods, i);
        struct station_period period = {
            .kind = (enum content_kind)kind,
            .from = i == 0 ? INT64_MIN : json_integer_value(json_array_get(entry, 0)),
            .until = until};
        if (read_value(json_array_get(entry, 1), arena, &period)) {
            add(catalogue, station, period, arena);
        }
        until = period.from;
    }
}

static void complete_duties(const struct catalogue *catalogue, struct station_rota rota)
{
    for (size_t i = 0; i < rota.n; i++) {
        struct duty *duty = (struct duty *)&rota.all[i];
        const struct station *station = catalogue_find_station(catalogue, duty->station);
        if (station == nullptr) {
            continue;
        }
        struct opening_span bounds = duty_find_bounds(duty, station->desk);
        duty->starts_s = bounds.from_s;
        duty->ends_s = bounds.until_s;
        if (duty->follows_phone) {
            duty->phone = duty->attends == DUTY_BY_PHONE ? station->night_phone : station->phone;
        }
    }
}

/* Extends a closure's title if a duty is served during the closure. Otherwise a kiosk would say "no
 * staff" beside the name of the person on duty. */
static void complete_title(const struct catalogue *catalogue, struct notice *notice,
                           struct arena *arena)
{
    struct closure *closure = notice != nullptr ? (struct closure *)notice->closure : nullptr;
    for (size_t i = 0; closure != nullptr && !closure->has_duties && i < catalogue->duties_len;
         i++) {
        if (closure_ids_have(catalogue->duties[i].during, notice->id)) {
            enum msg title = closure->is_shut ? MSG_CLOSURE_SHUT_DUTIES : MSG_CLOSURE_AWAY_DUTIES;
            closure->has_duties = true;
            notice->title =
                (struct text){text_fmt(arena, LANG_ZH, title, text_in(notice->title, LANG_ZH)),
                              text_fmt(arena, LANG_EN, title, text_in(notice->title, LANG_EN))};
        }
    }
}

void station_periods_load(struct catalogue *catalogue, const json_t *timelines, struct arena *arena)
{
    const char *name = nullptr;
    json_t *timeline = nullptr;
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        ((struct station *)catalogue->stations)[i].periods = nullptr;
    }
    json_object_foreach((json_t *)timelines, name, timeline)
    {
        add_timeline(catalogue, content_kind_parse(arena_strndup(arena, name, strcspn(name, "/"))),
                     timeline, arena);
    }
    for (size_t i = 0; i < catalogue->notices_len; i++) {
        const struct notice *notice = &catalogue->notices[i];
        if (notice->closure != nullptr && !notice->has_periods) {
            add(catalogue, notice->station,
                (struct station_period){CONTENT_NOTICE, INT64_MIN, INT64_MAX, .notice = notice},
                arena);
        }
        complete_title(catalogue, (struct notice *)notice, arena);
    }
    complete_duties(catalogue, (struct station_rota){catalogue->duties, catalogue->duties_len});
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        for (const struct station_period *one = catalogue->stations[i].periods; one != nullptr;
             one = one->next) {
            complete_duties(catalogue, one->rota);
            complete_title(catalogue, (struct notice *)one->notice, arena);
        }
    }
}
