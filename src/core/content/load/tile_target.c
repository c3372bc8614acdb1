#include "core/content/load/tile_target.h"

#include "base/str.h"
#include "core/content/load/check.h"

const struct tile_target *tile_target_at(const struct mechanism *const *features, size_t n)
{
    for (; *features != nullptr; features++) {
        const struct schema *schema = (*features)->schema;
        const struct tile_target *target = schema != nullptr ? schema->targets : nullptr;
        for (; target != nullptr && target->word != nullptr; target++) {
            if (n-- == 0) {
                return target;
            }
        }
    }
    return nullptr;
}

const struct tile_target *tile_target_find(const struct mechanism *const *features,
                                           const char *word)
{
    const struct tile_target *target = tile_target_at(features, 0);
    for (size_t i = 1; target != nullptr && !str_equal(target->word, word); i++) {
        target = tile_target_at(features, i);
    }
    return target;
}
