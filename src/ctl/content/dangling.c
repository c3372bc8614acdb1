/* Reports the records whose references to the content a change would leave dangling. */
#include "base/scope.h"
#include "core/content/diff/copy_catalogue.h"
#include "core/store/records/reference.h"
#include "ctl/content/publishing.h"

static bool load_copy(struct publishing *publishing, const json_t *copy, struct catalogue *out)
{
    return copy_load_catalogue(store_mechanisms(publishing->ctl.store), copy, 0, &publishing->arena,
                               out) == OK;
}

const char *dangling_describe(struct publishing *publishing, const json_t *before,
                              const json_t *after)
{
    struct arena *arena = &publishing->arena;
    struct catalogue old, new;
    SCOPED_BUF lines = {};
    if (json_object_size(before) == 0 || json_equal(before, after) ||
        !load_copy(publishing, before, &old) || !load_copy(publishing, after, &new)) {
        return "";
    }
    for (const struct reference *one =
             references_read(publishing->ctl.store, UINT64_MAX, publishing->now, arena);
         one != nullptr; one = one->next) {
        const char *sentence =
            reference_describe_dangling(one, &old, &new, publishing->lang, arena);
        if (sentence != nullptr) {
            buf_printf(&lines, "  [%s] %s\n", telling_station(publishing, before, one->station),
                       sentence);
        }
    }
    return lines.len > 0 ? arena_strdup(arena, lines.data) : "";
}
