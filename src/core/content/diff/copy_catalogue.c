#include "core/content/diff/copy_catalogue.h"

#include <string.h>

#include <jansson.h>

#include "core/content/load/objects.h"

enum status copy_load_catalogue(const struct mechanism *const *features, const json_t *copy,
                                int64_t revision, struct arena *arena, struct catalogue *out)
{
    return copy_load_known(features, copy, NULL, revision, arena, out);
}

enum status copy_load_known(const struct mechanism *const *features, const json_t *copy,
                            struct parsed_rows *known, int64_t revision, struct arena *arena,
                            struct catalogue *out)
{
    json_t *objects = json_array(), *object = NULL;
    const char *name = NULL;
    json_object_foreach((json_t *)copy, name, object)
    {
        size_t len = strcspn(name, "/");
        const char *kind = arena_strndup(arena, name, len);
        json_t *row =
            json_pack("[sso]", kind, name + len + 1, content_object_as_published(kind, object));
        if (json_array_append_new(objects, row) != 0) {
            json_decref(objects);
            return ERR_PARSE;
        }
    }
    enum status status = catalogue_load_objects(features, objects, known, revision, arena, out);
    json_decref(objects);
    return status;
}
