#include "features/publishing/forecast.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/content/diff/edit_merge.h"
#include "features/publishing/turn.h"

bool forecast_is_concerned(const json_t *edits)
{
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        enum content_kind kind = thing_kind(&edit.thing);
        if (edit_is_of_timetable(&edit) || kind == CONTENT_DUTY ||
            (kind == CONTENT_STATION && !edit_is_face(&edit))) {
            return true;
        }
    }
    return false;
}

/* ---- the values of a copy ---- */

static bool is_programme(const char *name)
{
    return copy_is_of_kind(name, "series") || copy_is_of_kind(name, "room");
}

static json_t *make_value(const char *name, const json_t *object)
{
    json_t *value = json_object(), *member = nullptr;
    const char *key = nullptr;
    bool is_whole = !is_programme(name);
    json_object_foreach((json_t *)object, key, member)
    {
        if (is_whole ? !str_equal(key, "order") : timetable_is_key(key) || str_equal(key, "id")) {
            json_object_set(value, key, member);
        }
    }
    return value;
}

bool forecast_is_of_hours(const char *name)
{
    return copy_is_of_kind(name, "station") || copy_is_of_kind(name, "duty");
}

/* Adds each station's whole duty rota to `values` as one value, because a duty entered by date
 * replaces the weekly ones. */
static void add_rotas(json_t *values, const json_t *copy)
{
    json_auto_t *duties = copy_list(copy, "duty");
    for (size_t i = 0; i < json_array_size(duties); i++) {
        char name[THING_NAME_SIZE];
        const json_t *duty = json_array_get(duties, i);
        thing_name(&(struct thing){.kind = "duty", .id = json_word(duty, "station")}, name);
        if (json_object_get(values, name) == nullptr) {
            json_object_set_new(values, name, json_array());
        }
        json_array_append_new(json_object_get(values, name), make_value(name, duty));
    }
}

/* Returns a JSON object that maps the name of each timeline to its value in this copy of the
 * content. */
static json_t *list_values(const json_t *copy)
{
    json_t *years = json_object(), *values = json_pack("{s:o}", TIMETABLE_CALENDAR, years);
    json_t *object = nullptr;
    const char *name = nullptr;
    json_object_foreach((json_t *)copy, name, object)
    {
        if (copy_is_of_kind(name, "calendar")) {
            json_auto_t *year = content_object_as_published("calendar", object);
            json_object_set_new(years, name, make_value(name, year));
        } else if (is_programme(name) || copy_is_of_kind(name, "change") ||
                   (copy_is_of_kind(name, "notice") && notice_has_effect(object))) {
            json_object_set_new(values, name, make_value(name, object));
        } else if (copy_is_of_kind(name, "station")) {
            json_object_set_new(values, name,
                                json_pack("{s:O*, s:O*}", "week", json_object_get(object, "week"),
                                          "desk", json_object_get(object, "desk")));
        }
    }
    add_rotas(values, copy);
    return values;
}

/* ---- the content to come ---- */

/* Appends a future state of the content, as {"at", "copy", "values"}. Of several at one instant the
 * last counts. Takes ownership of `copy`. */
static void add_step(json_t *steps, instant at, json_t *copy)
{
    size_t last = json_array_size(steps) - 1;
    if (json_array_size(steps) > 0 && row_int(json_array_get(steps, last), "at") == at) {
        json_array_remove(steps, last);
    }
    json_t *values = list_values(copy);
    json_array_append_new(
        steps, json_pack("{s:I, s:o, s:o}", "at", (json_int_t)at, "copy", copy, "values", values));
}

static struct publication_rows copy_concerned(const struct forecast *forecast)
{
    struct publication_rows rows = {xalloc((forecast->rows.n + 1) * sizeof *rows.all), 0};
    for (size_t i = 0; i < forecast->rows.n; i++) {
        struct publication_row row = forecast->rows.all[i];
        bool is_missed =
            row.state != PUBLICATION_IN_FORCE && row.ends_at != 0 && row.ends_at <= forecast->now;
        if (!is_missed && forecast_is_concerned(row.edits) &&
            edits_are_daily(forecast->features, row.edits)) {
            row.edits = json_deep_copy(row.edits);
            row.leftovers = nullptr;
            rows.all[rows.n++] = row;
        }
    }
    return rows;
}

static json_t *list_steps(const struct forecast *forecast)
{
    struct publication_rows rows = copy_concerned(forecast);
    json_t *steps = json_array(), *copy = json_incref((json_t *)forecast->today);
    add_step(steps, forecast->now, copy);
    for (struct publication_row *row = turn_find_next(rows); row != nullptr;
         row = turn_find_next(rows)) {
        instant at = turn_find_time(row) > forecast->now ? turn_find_time(row) : forecast->now;
        struct turning turning = {forecast->features,
                                  nullptr,
                                  day_of_instant(at),
                                  true,
                                  true,
                                  forecast->rebases_all,
                                  false,
                                  at == forecast->now ? forecast->checked : nullptr};
        copy = turn_foresee_as(turning, row, rows, copy);
        add_step(steps, at, copy);
    }
    publication_rows_fini(&rows);
    return steps;
}

/* ---- timelines ---- */

/* Appends a period unless the last one has the same value. Returns whether the value is NULL. */
static bool add_period(json_t *periods, instant from, json_t *value)
{
    const json_t *last = json_array_get(json_array_get(periods, json_array_size(periods) - 1), 1);
    if (!json_equal(last, value != nullptr ? value : json_null())) {
        json_array_append_new(periods, json_pack("[I, O?]", (json_int_t)from, value));
    }
    return value == nullptr;
}

/* Returns the latest published version of the content object `name`, or else its first planned
 * version. */
static json_t *find_object(const struct forecast *forecast, const json_t *steps, const char *name,
                           bool *is_planned)
{
    const json_t *old = json_object_get(forecast->timelines, name);
    json_t *object = json_object_get(forecast->today, name);
    object = object != nullptr ? object : json_object_get(forecast->before, name);
    if (object == nullptr && json_object_get(old, "is_planned") == nullptr) {
        object = json_object_get(old, "object");
    }
    *is_planned = object == nullptr;
    for (size_t i = 0; object == nullptr && i < json_array_size(steps); i++) {
        object = json_object_get(json_object_get(json_array_get(steps, i), "copy"), name);
    }
    return object != nullptr ? object : json_object_get(old, "object");
}

/* Returns the timeline of one object, or NULL if the object has always been, and will stay, as the
 * content says. */
static json_t *make_timeline(const struct forecast *forecast, const json_t *steps, const char *name,
                             json_t *value_before)
{
    const json_t *old = json_object_get(forecast->timelines, name);
    const json_t *past = json_object_get(old, "periods");
    json_t *periods = json_array();
    bool is_ever_absent = json_object_get(forecast->today, name) == nullptr, is_planned = false;
    /* The rota keeps its own past (features/rota/past.h), and a new station has none. */
    bool has_past = !copy_is_of_kind(name, "duty") &&
                    (value_before != nullptr || !copy_is_of_kind(name, "station"));
    if (has_past && old == nullptr) {
        (void)add_period(periods, 0, value_before);
    }
    for (size_t i = 0; has_past && i < json_array_size(past); i++) {
        json_t *period = json_array_get(past, i);
        if (i == 0 || json_integer_value(json_array_get(period, 0)) < forecast->now) {
            json_array_append(periods, period);
        }
    }
    for (size_t i = 0; i < json_array_size(steps); i++) {
        const json_t *step = json_array_get(steps, i);
        is_ever_absent |=
            add_period(periods, json_array_size(periods) > 0 ? row_int(step, "at") : 0,
                       json_object_get(json_object_get(step, "values"), name));
    }
    if (json_array_size(periods) == 1) {
        json_decref(periods);
        return nullptr;
    }
    if (forecast_is_of_hours(name)) {
        return json_pack("{s:s, s:o}", "station", strchr(name, '/') + 1, "periods", periods);
    }
    json_t *object = find_object(forecast, steps, name, &is_planned);
    bool keeps_object = is_programme(name) && is_ever_absent;
    return json_pack("{s:s, s:o, s:O*, s:o*}", "station",
                     json_word(object != nullptr ? object : old, "station"), "periods", periods,
                     "object", keeps_object ? object : nullptr, "is_planned",
                     keeps_object && is_planned ? json_true() : nullptr);
}

json_t *forecast_timelines(const struct forecast *forecast)
{
    json_t *steps = list_steps(forecast), *before = list_values(forecast->before);
    json_t *names = json_copy(before), *timelines = json_object(), *unused = nullptr;
    const char *name = nullptr;
    json_object_update(names, (json_t *)forecast->timelines);
    for (size_t i = 0; i < json_array_size(steps); i++) {
        json_object_update(names, json_object_get(json_array_get(steps, i), "values"));
    }
    json_object_foreach(names, name, unused)
    {
        json_t *timeline = make_timeline(forecast, steps, name, json_object_get(before, name));
        if (timeline != nullptr) {
            json_object_set_new(timelines, name, timeline);
        }
    }
    json_decref(names);
    json_decref(before);
    json_decref(steps);
    return timelines;
}
