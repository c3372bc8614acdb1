#include "features/publishing/turn.h"

#include "base/str.h"
#include "core/content/diff/editable.h"
#include "core/content/diff/release.h"
#include "features/publishing/guard.h"

/* Adds the number of the edits that do not fit to *left_out. */
static json_t *apply(struct turning turning, const json_t *edits, const json_t *before,
                     enum edit_force force, int *left_out)
{
    int unfit = 0;
    json_t *allowed = turning.store != NULL ? guard_filter(turning.store, edits, before, left_out)
                                            : json_copy((json_t *)edits);
    release_extend(turning.features, before, allowed, turning.today);
    json_t *after = (turning.has_dates ? edits_apply_sound : edits_apply_undated)(
        turning.features, before, allowed, force, turning.today, &unfit);
    json_decref(allowed);
    *left_out += unfit;
    return after;
}

/* A key that was so already stays among the edits, because the publication that made it so may end
 * first. */
json_t *turn_begin(struct turning turning, struct publication_row *row, const json_t *before)
{
    int left_out = 0;
    json_t *after = apply(turning, row->edits, before, EDITS_PREVAIL, &left_out);
    json_t *done = edits_between(turning.features, before, after);
    for (size_t i = 0; i < json_array_size(row->edits); i++) {
        struct content_key key;
        struct editable_key other;
        struct edit edit = edit_at(row->edits, i);
        if ((thing_find_key(turning.features, &edit.thing, &key) ||
             editable_find_key(turning.features, &edit.thing, &other)) &&
            copy_holder(before, &edit.thing) != NULL && edit_is_in(before, &edit)) {
            edit_append(done, &(struct edit){edit.thing, edit.now, edit.now});
        }
    }
    row->left_out += left_out;
    if (json_array_size(done) == 0 && left_out > 0) {
        row->state = PUBLICATION_UNFIT; /* The edits stay, so that staff can edit them again. */
        json_decref(done);
    } else {
        json_decref(row->edits);
        row->edits = done;
    }
    return after;
}

/* Returns the index of the edit that sets this key, or the number of edits. */
static size_t find_key(const json_t *edits, const struct thing *thing)
{
    size_t at = thing->key[0] != '\0' ? edits_find(edits, thing) : json_array_size(edits);
    struct edit edit = edit_at(edits, at);
    return edit_is_silent(&edit) ? json_array_size(edits) : at;
}

/* A key that a later publication has set as well stays so, and will go back to its value before
 * both. Returns the row's other edits, which the caller owns. */
static json_t *hand_down(struct store *store, const struct publication_row *ending,
                         struct publication_rows others)
{
    json_t *own = json_array();
    for (size_t i = 0; i < json_array_size(ending->edits); i++) {
        struct edit ours = edit_at(ending->edits, i);
        bool is_handed = false;
        for (size_t r = 0; r < others.n && !is_handed; r++) {
            const struct publication_row *later = &others.all[r];
            json_t *theirs = json_array_get(later->edits, find_key(later->edits, &ours.thing));
            const json_t *was = json_object_get(theirs, "was");
            is_handed = theirs != NULL && later->state == PUBLICATION_IN_FORCE &&
                        later->revision > ending->revision &&
                        str_equal(later->station, ending->station) &&
                        (was == ours.now || json_equal(was, ours.now));
            if (is_handed) {
                json_object_del(theirs, "was");
                json_object_set(theirs, "was", (json_t *)ours.was);
            }
            if (is_handed && store != NULL) {
                publication_row_write(store, later);
            }
        }
        if (!is_handed) {
            edit_append(own, &ours);
        }
    }
    return own;
}

json_t *turn_end(struct turning turning, struct publication_row *row,
                 struct publication_rows others, const json_t *before)
{
    json_t *own = hand_down(turning.store, row, others), *inverse = edits_inverse(own);
    row->left_out = (int)(json_array_size(row->edits) - json_array_size(own));
    json_t *after = apply(turning, inverse, before, EDITS_YIELD, &row->left_out);
    json_decref(inverse);
    json_decref(own);
    return after;
}
