/* GET /stations, which lists the stations and the places that an address in a form can name. */
#include <jansson.h>

#include "core/content/catalogue/building.h"
#include "service/api/station.h"
#include "service/api/values.h"

static json_t *add_list(json_t *object, const char *name)
{
    json_t *list = json_array();
    json_object_set_new(object, name, list);
    return list;
}

static json_t *make_estate(const struct estate *estate)
{
    json_t *object = api_name(estate->id, estate->name), *runs = add_list(object, "buildings");
    api_set_string(object, "grid", estate->grid);
    for (size_t i = 0; i < estate->buildings_len; i++) {
        const struct building_run *run = &estate->buildings[i];
        json_t *one = json_pack("{si si si si si}", "first", run->first, "last", run->last, "units",
                                run->units, "floors", run->floors, "rooms", run->rooms);
        /* If flat numbers in these buildings are typed freely, report the largest possible counts
         * of units, floors and rooms, so that a client that validates by the counts accepts any
         * flat. */
        if (run->has_typed_doors) {
            json_object_update_new(one, json_pack("{si si si sb}", "units", BUILDING_UNITS_MAX,
                                                  "floors", BUILDING_FLOORS_MAX, "rooms",
                                                  BUILDING_ROOMS_MAX, "typed_doors", 1));
        }
        json_array_append_new(runs, one);
    }
    json_t *labels = add_list(object, "labels");
    for (size_t i = 0; i < estate->labels_len; i++) {
        json_array_append_new(labels, json_pack("{si ss}", "building", estate->labels[i].number,
                                                "building_label", estate->labels[i].name.zh));
    }
    return object;
}

static json_t *make_road(const struct road *road)
{
    json_t *object = api_name(road->id, road->name), *landmarks = add_list(object, "landmarks");
    for (size_t i = 0; i < road->landmarks_len; i++) {
        json_array_append_new(landmarks, api_name(road->landmarks[i].id, road->landmarks[i].name));
    }
    return object;
}

static json_t *make_station(const struct catalogue *catalogue, const struct station *station)
{
    json_t *object = api_name(station->id, station->name);
    json_t *grids = add_list(object, "grids"), *estates = add_list(object, "estates");
    json_t *roads = add_list(object, "roads"), *points = add_list(object, "points");
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        const struct grid *grid = &catalogue->grids[i];
        if (catalogue_is_for(grid->station, station->id)) {
            json_array_append_new(grids, api_name(grid->id, grid->name));
        }
    }
    for (size_t i = 0; i < catalogue->estates_len; i++) {
        if (catalogue_is_for(catalogue->estates[i].station, station->id)) {
            json_array_append_new(estates, make_estate(&catalogue->estates[i]));
        }
    }
    for (size_t i = 0; i < catalogue->roads_len; i++) {
        if (catalogue_is_for(catalogue->roads[i].station, station->id)) {
            json_array_append_new(roads, make_road(&catalogue->roads[i]));
        }
    }
    const struct ground_plan *plan = catalogue_find_plan(catalogue, station->id);
    for (size_t i = 0; plan != nullptr && i < plan->points_len; i++) {
        json_t *point = api_name(plan->points[i].id, plan->points[i].name);
        api_set_count(point, "building", plan->points[i].number);
        const char *label =
            building_find_plan_label(catalogue, station->id, &plan->points[i], LANG_ZH);
        api_set_string(point, "building_label", label != nullptr ? label : "");
        json_array_append_new(points, point);
    }
    return object;
}

void api_list_stations(struct api_call *call)
{
    const struct catalogue *catalogue = store_catalogue(call->store);
    json_t *answer = json_pack("{ss}", "system", call->key.actor);
    json_t *rights = add_list(answer, "rights"), *stations = add_list(answer, "stations");
    for (enum api_right right = 0; right < API_RIGHT_COUNT; right++) {
        if (api_key_has_right(&call->key, right)) {
            json_array_append_new(rights, json_string(api_right_word(right)));
        }
    }
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        if (api_key_has_station(&call->key, catalogue->stations[i].id)) {
            json_array_append_new(stations, make_station(catalogue, &catalogue->stations[i]));
        }
    }
    api_answer(call, 200, answer);
}
