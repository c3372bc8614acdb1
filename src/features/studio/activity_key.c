#include "features/studio/activity_key.h"

#include <assert.h>

#include "base/str.h"
#include "core/content/diff/editable.h"
#include "core/content/load/check.h"

struct content_key activity_key(const struct mechanism *const *features, const char *name)
{
    const struct shape *shape = editable_section(features, CONTENT_SERIES)->shape;
    const struct rule *rule = rule_find(shape, name);
    assert(rule != NULL);
    bool has_own_label = key_words(LANG_ZH, "key", shape->word, name) != NULL;
    struct content_key key = {.shape = has_own_label ? shape->word : "any",
                              .type = rule->type,
                              .item_type = rule->type,
                              .is_required = rule->presence == REQUIRED,
                              .rule = rule};
    (void)str_copy(key.name, sizeof key.name, name);
    return key;
}
