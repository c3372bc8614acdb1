#include "hub/web/forms/changed.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "core/content/diff/merge.h"
#include "hub/form/form.h"

const char *changed_write_seen(const json_t *current, struct arena *arena)
{
    SCOPED_FREE char *text = json_dumps(current, JSON_COMPACT);
    return arena_strdup(arena, text);
}

bool changed_merge(const char *form, json_t *sent, const json_t *current, struct arena *arena)
{
    size_t size = strlen(form) + 1;
    char *text = arena_alloc(arena, size);
    (void)form_take(form, CHANGED_SEEN, text, size);
    json_auto_t *seen = json_loads(text, 0, nullptr);
    struct merge merge = {
        .rule = MERGE_PREVAIL, .is_for_editor = true, .has_clash = !json_is_object(seen)};
    if (!merge.has_clash) {
        json_auto_t *mine = json_copy(sent);
        json_t *merged = merge_values(&merge, (struct merge_versions){seen, mine, current});
        json_object_clear(sent);
        json_object_update_new(sent, merged);
    }
    return !merge.has_clash && !merge.has_stale_english;
}
