#include "features/teams/content.h"

#include "base/str.h"
#include "core/content/catalogue/part.h"

/* ---- reading ---- */

static struct series_list read_series_list(struct reader *reader, const json_t *object)
{
    struct series_list list = {0};
    list.ids = read_strings(reader, object, "series", &list.len);
    return list;
}

static void read_team(struct reader *reader, const json_t *row, void *out)
{
    *(struct team *)out = (struct team){
        .id = read_string(reader, row, "id"),
        .station = read_string(reader, row, "station"),
        .icon = read_string(reader, row, "icon"),
        .page = read_string(reader, row, "page"),
        .name = read_text(reader, row, "name"),
        .line = read_text(reader, row, "line"),
        .does_perform = read_bool(reader, row, "performs"),
        .members = read_int(reader, row, "members", 0, 0, INT32_MAX),
        .works = read_text(reader, row, "works"),
        .meet = read_series_list(reader, json_object_get(row, "meet")),
        .learn = read_series_list(reader, json_object_get(row, "learn")),
        .request = read_string(reader, row, "request"),
        .join = read_string(reader, row, "join"),
        .settles = read_string(reader, row, "settles"),
    };
}

static void read_occasion(struct reader *reader, const json_t *row, void *out)
{
    size_t n = 0;
    const json_t *array = read_array(reader, row, "sayings", &n);
    struct text *sayings = arena_array(reader->arena, n, sizeof *sayings);
    for (size_t i = 0; i < n; i++) {
        sayings[i] = read_text_value(reader, json_array_get(array, i), "sayings");
    }
    *(struct occasion *)out = (struct occasion){
        .id = read_string(reader, row, "id"),
        .station = read_string(reader, row, "station"),
        .icon = read_string(reader, row, "icon"),
        .name = read_text(reader, row, "name"),
        .series = read_series_list(reader, row),
        .is_confidential = read_bool(reader, row, "confidential"),
        .sayings = sayings,
        .sayings_len = n,
        .page = read_string(reader, row, "page"),
        .request = read_string(reader, row, "request"),
    };
}

static void read_broadcast(struct reader *reader, const json_t *row, void *out)
{
    size_t n = 0;
    const json_t *array = read_array(reader, row, "programme", &n);
    struct broadcast_date *dates = arena_array(reader->arena, n, sizeof *dates);
    for (size_t i = 0; i < n; i++) {
        const json_t *object = json_array_get(array, i);
        dates[i] = (struct broadcast_date){.day = read_day(reader, object, "date"),
                                           .name = read_text(reader, object, "subject"),
                                           .live = read_string(reader, object, "live"),
                                           .replay = read_string(reader, object, "replay")};
    }
    *(struct broadcast *)out = (struct broadcast){
        .id = read_string(reader, row, "id"),
        .station = read_string(reader, row, "station"),
        .series = read_string(reader, row, "series"),
        .live = read_string(reader, row, "live"),
        .replay = read_string(reader, row, "replay"),
        .themes = read_text(reader, row, "themes"),
        .dates = dates,
        .dates_len = n,
    };
}

/* ---- finding ---- */

bool series_list_has(struct series_list list, const char *series)
{
    for (size_t i = 0; i < list.len; i++) {
        if (str_equal(list.ids[i], series)) {
            return true;
        }
    }
    return false;
}

const struct team *catalogue_find_team(const struct catalogue *catalogue, const char *id)
{
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_TEAM); i++) {
        if (str_equal(catalogue_teams(catalogue)[i].id, id)) {
            return &catalogue_teams(catalogue)[i];
        }
    }
    return NULL;
}

const struct occasion *catalogue_find_occasion(const struct catalogue *catalogue, const char *id)
{
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_OCCASION); i++) {
        if (str_equal(catalogue_occasions(catalogue)[i].id, id)) {
            return &catalogue_occasions(catalogue)[i];
        }
    }
    return NULL;
}

const struct team *catalogue_recall_team(const struct catalogue *catalogue, const char *id)
{
    const struct team *found = catalogue_find_team(catalogue, id);
    return found == NULL && catalogue != NULL && catalogue->retired != NULL
               ? catalogue_find_team(catalogue->retired, id)
               : found;
}

const struct occasion *catalogue_recall_occasion(const struct catalogue *catalogue, const char *id)
{
    const struct occasion *found = catalogue_find_occasion(catalogue, id);
    return found == NULL && catalogue != NULL && catalogue->retired != NULL
               ? catalogue_find_occasion(catalogue->retired, id)
               : found;
}

const struct occasion *catalogue_occasion_of(const struct catalogue *catalogue, const char *series)
{
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_OCCASION); i++) {
        if (series_list_has(catalogue_occasions(catalogue)[i].series, series)) {
            return &catalogue_occasions(catalogue)[i];
        }
    }
    return NULL;
}

const struct broadcast *catalogue_broadcast_of(const struct catalogue *catalogue,
                                               const char *series)
{
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_BROADCAST); i++) {
        if (str_equal(catalogue_broadcasts(catalogue)[i].series, series)) {
            return &catalogue_broadcasts(catalogue)[i];
        }
    }
    return NULL;
}

struct broadcast_date broadcast_on(const struct broadcast *broadcast, day_number day)
{
    struct broadcast_date date = {.day = day, .name = {"", ""}, .live = "", .replay = ""};
    for (size_t i = 0; i < broadcast->dates_len; i++) {
        if (broadcast->dates[i].day == day) {
            date = broadcast->dates[i];
        }
    }
    date.live = date.live[0] != '\0' ? date.live : broadcast->live;
    date.replay = date.replay[0] != '\0' ? date.replay : broadcast->replay;
    return date;
}

static void add_teams(struct search_list *items)
{
    for (size_t i = 0; i < catalogue_len(items->catalogue, CONTENT_TEAM); i++) {
        const struct team *team = &catalogue_teams(items->catalogue)[i];
        search_add(
            items, team->station,
            &(struct search_item){.kind = CONTENT_TEAM,
                                  .id = team->id,
                                  .title = search_text_of(items, team->name),
                                  .line = search_join(items, search_text_of(items, team->line),
                                                      search_text_of(items, team->works)),
                                  .more = ""});
    }
}

static const struct catalogue_kind kinds[] = {
    {CONTENT_TEAM, sizeof(struct team), read_team},
    {CONTENT_OCCASION, sizeof(struct occasion), read_occasion},
    {CONTENT_BROADCAST, sizeof(struct broadcast), read_broadcast},
    {0},
};
const struct catalogue_part teams_catalogue = {
    .kinds = kinds, .add_to_search = add_teams, .search_place = SEARCH_LAST};
