#include "features/emergency/content.h"

#include "base/str.h"
#include "core/content/catalogue/departed.h"
#include "core/content/catalogue/part.h"
#include "features/emergency/police_text.h"

enum { MINUTES_MAX = 1440, COUNT_MAX = 100000, STOCK_DAYS = 30, STOCK_DAYS_MAX = 366 };

static struct response read_response(struct reader *reader, const json_t *row)
{
    struct response out = {.id = read_string(reader, row, "id"),
                           .icon = read_string(reader, row, "icon"),
                           .name = read_text(reader, row, "name")};
    const json_t *array = read_array(reader, row, "steps", &out.steps_len);
    struct text *steps = arena_array(reader->arena, out.steps_len, sizeof *steps);
    for (size_t i = 0; i < out.steps_len; i++) {
        steps[i] = read_text_value(reader, json_array_get(array, i), "steps");
    }
    array = read_array(reader, row, "shelters", &out.shelters_len);
    struct shelter *shelters = arena_array(reader->arena, out.shelters_len, sizeof *shelters);
    for (size_t i = 0; i < out.shelters_len; i++) {
        const json_t *one = json_array_get(array, i);
        shelters[i] =
            (struct shelter){read_text(reader, one, "name"), read_text(reader, one, "line")};
    }
    array = read_array(reader, row, "phones", &out.phones_len);
    struct hotline *phones = arena_array(reader->arena, out.phones_len, sizeof *phones);
    for (size_t i = 0; i < out.phones_len; i++) {
        const json_t *one = json_array_get(array, i);
        phones[i].name = phones[i].written_name = read_text(reader, one, "name");
        phones[i].phone = phones[i].written_phone = read_string(reader, one, "phone");
    }
    out.steps = steps;
    out.shelters = shelters;
    out.phones = phones;
    return out;
}

static void read_emergency(struct reader *reader, const json_t *row, void *to)
{
    struct emergency *out = to;
    out->id = read_string(reader, row, "id");
    out->station = read_string(reader, row, "station");
    out->page = read_string(reader, row, "page");
    out->police_text = read_string(reader, row, "police_text");
    out->neighbours = read_strings(reader, row, "neighbours", &out->neighbours_len);
    out->stock_days = read_int(reader, row, "stock_days", STOCK_DAYS, 1, STOCK_DAYS_MAX);
    const json_t *array = read_array(reader, row, "alarms", &out->alarms_len);
    struct alarm_kind *alarms = arena_array(reader->arena, out->alarms_len, sizeof *alarms);
    for (size_t i = 0; i < out->alarms_len; i++) {
        const json_t *one = json_array_get(array, i);
        alarms[i] = (struct alarm_kind){
            read_string(reader, one, "id"), read_string(reader, one, "icon"),
            read_text(reader, one, "name"), read_int(reader, one, "minutes", 1, 1, MINUTES_MAX)};
    }
    array = read_array(reader, row, "responses", &out->responses_len);
    struct response *responses = arena_array(reader->arena, out->responses_len, sizeof *responses);
    for (size_t i = 0; i < out->responses_len; i++) {
        responses[i] = read_response(reader, json_array_get(array, i));
    }
    array = read_array(reader, row, "stock", &out->stock_len);
    struct reserve *stock = arena_array(reader->arena, out->stock_len, sizeof *stock);
    for (size_t i = 0; i < out->stock_len; i++) {
        const json_t *one = json_array_get(array, i);
        stock[i] = (struct reserve){read_string(reader, one, "id"), read_text(reader, one, "name"),
                                    read_text(reader, one, "where"),
                                    read_int(reader, one, "count", 1, 1, COUNT_MAX)};
    }
    out->alarms = alarms;
    out->responses = responses;
    out->stock = stock;
}

const struct emergency *catalogue_find_emergency(const struct catalogue *catalogue,
                                                 const char *station)
{
    for (size_t i = 0; catalogue != NULL && i < catalogue_len(catalogue, CONTENT_EMERGENCY); i++) {
        if (str_equal(catalogue_emergencies(catalogue)[i].station, station)) {
            return &catalogue_emergencies(catalogue)[i];
        }
    }
    return NULL;
}

const struct response *emergency_find_response(const struct emergency *emergency, const char *id)
{
    for (size_t i = 0; emergency != NULL && i < emergency->responses_len; i++) {
        if (str_equal(emergency->responses[i].id, id)) {
            return &emergency->responses[i];
        }
    }
    return NULL;
}

const char *emergency_find_police_text(const struct catalogue *catalogue, const char *station)
{
    const struct emergency *emergency = catalogue_find_emergency(catalogue, station);
    return emergency != NULL && emergency->police_text[0] != '\0' ? emergency->police_text
                                                                  : POLICE_TEXT_NATIONAL;
}

static const struct catalogue_kind kinds[] = {
    {CONTENT_EMERGENCY, sizeof(struct emergency), read_emergency},
    {0},
};

static void replace_hotline(struct hotline *hotline, const struct station *station,
                            const struct colleagues *staff)
{
    bool has_left = false;
    for (size_t i = 0; !has_left && i < staff->len; i++) {
        has_left =
            departed_has_left(staff, &staff->all[i], station->id) &&
            departed_is_in_text(staff, &staff->all[i], station->id, hotline->written_name.zh);
    }
    hotline->name = has_left ? station->name : hotline->written_name;
    hotline->phone = has_left ? station->phone : hotline->written_phone;
}

static void replace_departed(struct catalogue *catalogue, const struct colleagues *staff)
{
    for (size_t e = 0; e < catalogue_len(catalogue, CONTENT_EMERGENCY); e++) {
        const struct emergency *emergency = &catalogue_emergencies(catalogue)[e];
        const struct station *station = catalogue_find_station(catalogue, emergency->station);
        for (size_t r = 0; station != NULL && r < emergency->responses_len; r++) {
            for (size_t i = 0; i < emergency->responses[r].phones_len; i++) {
                replace_hotline((struct hotline *)&emergency->responses[r].phones[i], station,
                                staff);
            }
        }
    }
}

const struct catalogue_part emergency_catalogue = {.kinds = kinds,
                                                   .replace_departed = replace_departed};
