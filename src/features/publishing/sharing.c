#include "features/publishing/sharing.h"

#include "base/str.h"
#include "core/content/diff/offer.h"
#include "core/content/diff/shared.h"

/* Returns whether the content object is a programme itself, that is, the first one in the `objects`
 * of a CONTENT_ORIGIN record. Such an object is never kept for the sake of another programme. */
static bool is_programme(const json_t *copy, const struct thing *object)
{
    char name[THING_NAME_SIZE];
    thing_name(object, name);
    json_auto_t *records = copy_list(copy, content_kind_word(CONTENT_ORIGIN));
    bool is = false;
    for (size_t i = 0; i < json_array_size(records); i++) {
        is |= json_place(json_object_get(json_array_get(records, i), "objects"), name) == 0;
    }
    return is;
}

/* Returns whether the shared content object is used by a programme that `after` has and `before`
 * lacks. */
static bool gains_user(const json_t *in_force, const json_t *before, const json_t *after,
                       const struct thing *object)
{
    char name[THING_NAME_SIZE];
    thing_name(object, name);
    json_auto_t *records = copy_list(in_force, content_kind_word(CONTENT_ORIGIN));
    bool gains = false;
    for (size_t i = 0; i < json_array_size(records); i++) {
        const json_t *names = json_object_get(json_array_get(records, i), "objects");
        const char *first = json_string_value(json_array_get(names, 0));
        gains |= json_place(names, name) > 0 && json_object_get(before, first) == nullptr &&
                 json_object_get(after, first) != nullptr;
    }
    return gains && !is_programme(in_force, object);
}

/* Returns whether the edit accepts or declines only forms that accompany a programme. Programme
 * records do not list the forms of all stations, so such edits are treated like those of the other
 * shared objects. */
static bool is_of_companions(const json_t *in_force, const struct edit *edit)
{
    const json_t *sides[] = {edit->was, edit->now};
    bool is = str_equal(edit->thing.key, "declines");
    for (size_t side = 0; side < 2; side++) {
        for (size_t i = 0; is && i < json_array_size(sides[side]); i++) {
            const char *id = json_string_value(json_array_get(sides[side], i));
            is = id != nullptr && (json_place(sides[1 - side], id) >= 0 ||
                                   !is_programme(in_force, &(struct thing){"request", id, "", ""}));
        }
    }
    return is;
}

static json_t *undo(const json_t *in_force, const json_t *edits)
{
    json_t *after = json_copy((json_t *)in_force), *inverse = edits_inverse(edits);
    json_decref(edits_merge(after, inverse));
    json_decref(inverse);
    return after;
}

static bool has_offer(const struct mechanism *const *features, const json_t *copy,
                      const json_t *tile)
{
    json_auto_t *offer = offer_find(features, copy, tile);
    return offer != nullptr;
}

static bool is_missing(const json_t *copy, const struct edit *edit)
{
    return edit->thing.key[0] == '\0' && edit->now == nullptr &&
           copy_holder(copy, &edit->thing) == nullptr;
}

void sharing_bring_back(const struct mechanism *const *features, const json_t *in_force,
                        const json_t *recorded, json_t *edits)
{
    size_t n = json_array_size(recorded);
    if (json_array_size(edits) == n) {
        return;
    }
    json_auto_t *after = undo(in_force, edits);
    for (size_t i = 0; i < n; i++) {
        struct edit edit = edit_at(recorded, i);
        if (edit_is_whole(&edit) && is_missing(after, &edit) &&
            gains_user(in_force, in_force, after, &edit.thing)) {
            (void)copy_set(after, &edit.thing, edit.was);
        }
    }
    /* the menu whose tile edits were kept last; the edit of its order comes after them */
    const char *menu = "";
    for (size_t i = 0, at = 0; i < n; i++) {
        struct edit edit = edit_at(recorded, i);
        bool is_needed = edit_is_order(&edit) && str_equal(edit.thing.id, menu);
        if (is_missing(in_force, &edit) && edit_is_whole(&edit)) {
            is_needed = !is_missing(after, &edit);
        } else if (is_missing(in_force, &edit) && has_offer(features, after, edit.was) &&
                   !has_offer(features, in_force, edit.was)) {
            is_needed = true;
            menu = edit.thing.id;
        }
        if (json_array_get(edits, at) == json_array_get(recorded, i)) {
            at++;
        } else if (is_needed) {
            json_array_insert(edits, at++, json_array_get(recorded, i));
        }
    }
}

void sharing_accept_forms(const json_t *in_force, const json_t *recorded, json_t *after)
{
    bool shares = false;
    for (size_t i = 0; !shares && i < json_array_size(recorded); i++) {
        struct edit edit = edit_at(recorded, i);
        shares = edit_is_whole(&edit) && is_missing(in_force, &edit) &&
                 gains_user(in_force, in_force, after, &edit.thing);
    }
    for (size_t i = 0; shares && i < json_array_size(recorded); i++) {
        struct edit edit = edit_at(recorded, i);
        size_t n = is_of_companions(in_force, &edit) ? json_array_size(edit.now) : 0;
        for (size_t k = 0; k < n; k++) {
            const char *id = json_string_value(json_array_get(edit.now, k));
            if (json_place(edit.was, id) < 0) {
                shared_set_declined(after, edit.thing.id, id, false);
            }
        }
    }
}

static bool is_creation(const struct edit *edit)
{
    return edit->thing.key[0] == '\0' && edit->was == nullptr;
}

static bool starts_programme(const json_t *in_force, const json_t *edits)
{
    bool starts = false;
    for (size_t i = 0; !starts && i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        starts = is_creation(&edit) && edit_is_whole(&edit) && is_programme(in_force, &edit.thing);
    }
    return starts;
}

/* Sets the objects that the edits create to their values in `source`, within `copy`. If `source` is
 * NULL, they are removed. */
static void set_created(json_t *copy, const json_t *edits, const json_t *source)
{
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (is_creation(&edit) && edit_is_whole(&edit)) {
            (void)copy_set(copy, &edit.thing, copy_holder(source, &edit.thing));
        }
    }
}

/* Moves from `ours` to `theirs` the edits that the later publication's programmes need. `bare` is
 * the content without the objects that this or any later publication created. */
static void hand_to(const struct mechanism *const *features, const json_t *in_force,
                    const json_t *bare, json_t *ours, json_t *theirs)
{
    json_auto_t *with = json_copy((json_t *)bare);
    bool shares = false;
    set_created(with, theirs, in_force);
    for (size_t i = 0; i < json_array_size(ours); i++) {
        struct edit edit = edit_at(ours, i);
        if (is_creation(&edit) && edit_is_whole(&edit) &&
            gains_user(in_force, bare, with, &edit.thing)) {
            (void)copy_set(with, &edit.thing, edit.now);
            shares = true;
        }
    }
    for (size_t i = json_array_size(ours); i-- > 0;) {
        struct edit edit = edit_at(ours, i);
        bool is_needed = shares && is_of_companions(in_force, &edit);
        if (is_creation(&edit)) {
            is_needed = edit_is_whole(&edit) ? gains_user(in_force, bare, with, &edit.thing)
                                             : has_offer(features, with, edit.now) &&
                                                   !has_offer(features, bare, edit.now);
        }
        if (is_needed) {
            if (edits_find(theirs, &edit.thing) == json_array_size(theirs)) {
                json_array_insert(theirs, 0, json_array_get(ours, i));
            }
            json_array_remove(ours, i);
        }
    }
}

void sharing_hand_down(struct store *store, const struct mechanism *const *features,
                       const json_t *in_force, const struct publication_row *ending,
                       struct publication_rows others)
{
    const struct publication_row *first = overlap_find_next(ending, others, ending->revision);
    if (first == nullptr || !starts_programme(in_force, ending->edits)) {
        return;
    }
    json_auto_t *bare = json_copy((json_t *)in_force);
    set_created(bare, ending->edits, nullptr);
    for (const struct publication_row *later = first; later != nullptr;
         later = overlap_find_next(ending, others, later->revision)) {
        set_created(bare, later->edits, nullptr);
    }
    for (const struct publication_row *later = first; later != nullptr;
         later = overlap_find_next(ending, others, later->revision)) {
        size_t n = json_array_size(later->edits);
        if (starts_programme(in_force, later->edits)) {
            hand_to(features, in_force, bare, ending->edits, later->edits);
        }
        if (store != nullptr && json_array_size(later->edits) > n) {
            publication_row_write(store, later);
        }
    }
}
