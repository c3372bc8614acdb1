#include "core/content/diff/copy_catalogue.h"

#include <string.h>

#include <jansson.h>

#include "core/content/load/objects.h"

enum status copy_load_catalogue(const struct mechanism *const *features, const json_t *copy,
                                int64_t revision, struct arena *arena, struct catalogue *out)
{
    return copy_load_known(features, copy, nullptr, revision, arena, out);
}

enum status copy_load_known(const struct mechanism *const *features, const json_t *copy,
                            struct parsed_rows *known, int64_t revision, struct arena *arena,
                            struct catalogue *out)
{
    size_t n = 0, room = json_object_size(copy);
    struct content_row *rows = arena_array(arena, room, sizeof *rows);
    json_t **objects = arena_array(arena, room, sizeof(json_t *)), *object = nullptr;
    const char *name = nullptr;
    json_object_foreach((json_t *)copy, name, object)
    {
        size_t len = strcspn(name, "/");
        const char *kind = arena_strndup(arena, name, len);
        objects[n] = content_object_as_published(kind, object);
        rows[n] = catalogue_make_row(kind, name + len + 1, objects[n], arena);
        n++;
    }
    enum status status =
        catalogue_load_known(features, rows, n, objects, known, revision, arena, out);
    while (n > 0) {
        json_decref(objects[--n]);
    }
    return status;
}
