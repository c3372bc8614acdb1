#include "service/setup/origin.h"

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/edit.h"

const json_t *origin_find(const json_t *content, const char *station, const char *programme)
{
    const char *kind = content_kind_word(CONTENT_ORIGIN), *name;
    json_t *object;
    json_object_foreach((json_t *)content, name, object)
    {
        if (copy_is_of_kind(name, kind) && str_equal(json_word(object, "programme"), programme) &&
            str_equal(json_word(object, "station"), station)) {
            return object;
        }
    }
    return nullptr;
}

json_t *origin_gather(const json_t *content)
{
    const char *kind = content_kind_word(CONTENT_ORIGIN), *name;
    json_t *records = json_object(), *object;
    json_object_foreach((json_t *)content, name, object)
    {
        if (copy_is_of_kind(name, kind)) {
            json_object_set(records, name, object);
        }
    }
    return records;
}

static bool is_empty(const json_t *value)
{
    return !json_is_integer(value) &&
           json_string_length(value) + json_array_size(value) + json_object_size(value) == 0;
}

void origin_set(json_t *content, const char *station, const char *programme, const char *key,
                json_t *value)
{
    char id[CONTENT_NAME_MAX + 1];
    const char *kind = content_kind_word(CONTENT_ORIGIN);
    edit_make_id(kind, station, programme, id);
    const json_t *old = copy_object(content, kind, id);
    old = old != nullptr ? old : origin_find(content, station, programme);
    json_auto_t *record = old != nullptr ? json_copy((json_t *)old)
                                         : json_pack("{s:s, s:s, s:s}", "id", id, "station",
                                                     station, "programme", programme);
    if (is_empty(value)) {
        json_object_del(record, key);
    } else {
        json_object_set(record, key, value);
    }
    if (!json_equal(old, record)) {
        (void)copy_set(content, &(struct thing){kind, json_word(record, "id"), "", ""}, record);
    }
    json_decref(value);
}

const char *origin_find_first(const json_t *origin)
{
    return json_string_value(json_array_get(json_object_get(origin, "objects"), 0));
}
