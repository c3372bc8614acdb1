/* Queries about a draft's edits that several parts of the review page share. */
#include "base/hash.h"
#include "base/str.h"
#include "features/studio/review_parts.h"

const char *review_name_part(struct maker *maker, const char *what, const struct thing *thing)
{
    uint64_t hash = hash_part(hash_part(HASH_BEGIN, thing->kind), thing->id);
    return FORMAT(maker, "%s.%08x", what,
                  (unsigned)(hash_part(hash_part(hash, thing->item), thing->key) >> 32));
}

void review_remove_edits(json_t *edits, const struct thing *thing)
{
    for (size_t i = json_array_size(edits); i-- > 0;) {
        struct edit edit = edit_at(edits, i);
        if (thing_equal(&edit.thing, thing)) {
            json_array_remove(edits, i);
        }
    }
}

bool review_edits_kind(const struct studio *studio, const char *kind)
{
    bool does = false;
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        does = does || str_equal(edit_at(studio->edits, i).thing.kind, kind);
    }
    return does;
}

bool review_ends_too_soon(const struct studio *studio)
{
    return studio->last != 0 &&
           (studio->last < studio->first || studio->last < studio_today(studio));
}
