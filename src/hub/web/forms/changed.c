#include "hub/web/forms/changed.h"

#include <stdlib.h>
#include <string.h>

#include "core/content/diff/merge.h"
#include "hub/form/form.h"

const char *changed_write_seen(const json_t *current, struct arena *arena)
{
    char *text = json_dumps(current, JSON_COMPACT);
    const char *kept = arena_strdup(arena, text);
    free(text);
    return kept;
}

bool changed_merge(const char *form, json_t *sent, const json_t *current, struct arena *arena)
{
    size_t size = strlen(form) + 1;
    char *text = arena_alloc(arena, size);
    (void)form_take(form, CHANGED_SEEN, text, size);
    json_t *seen = json_loads(text, 0, NULL);
    struct merge merge = {
        .rule = MERGE_PREVAIL, .is_for_editor = true, .has_clash = !json_is_object(seen)};
    if (!merge.has_clash) {
        json_t *mine = json_copy(sent);
        json_t *merged = merge_values(&merge, (struct merge_versions){seen, mine, current});
        json_object_clear(sent);
        json_object_update_new(sent, merged);
        json_decref(mine);
    }
    json_decref(seen);
    return !merge.has_clash && !merge.has_stale_english;
}
