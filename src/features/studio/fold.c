#include "features/studio/fold.h"

#include "base/str.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/say.h"

#define UNFOLDED "all"

static bool has_many_updates(const json_t *copy, const json_t *edits)
{
    constexpr int LISTED_MAX = 30;
    bool has = false;
    for (size_t i = 0; !has && i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        const json_t *record = edit_is_whole(&edit) ? edit.now : copy_holder(copy, &edit.thing);
        has = str_starts(json_word(record, "programme"), "update.") &&
              json_object_get(record, "declined") == nullptr;
    }
    return has && json_array_size(edits) > LISTED_MAX;
}

/* Returns whether the edit is in `index`, which comes from edits_index_by_id. */
static bool contains(const json_t *index, const json_t *edit)
{
    const json_t *edits = json_object_get(index, json_word(edit, "id"));
    bool does = false;
    for (size_t i = 0; !does && i < json_array_size(edits); i++) {
        does = json_equal(json_array_get(edits, i), edit);
    }
    return does;
}

static bool is_same_in_chinese(const json_t *a, const json_t *b)
{
    const char *words = json_text(a, LANG_ZH);
    return a == b || (words[0] != '\0' && str_equal(words, json_text(b, LANG_ZH)));
}

static bool follows(const json_t *copy, const struct thing *follower, const struct thing *leader)
{
    if (thing_kind(follower) == CONTENT_SERVICE && thing_kind(leader) == CONTENT_SERIES) {
        return str_equal(json_word(copy_holder(copy, follower), "ref"), leader->id);
    }
    return thing_kind(follower) == CONTENT_GRID && thing_kind(leader) == CONTENT_ESTATE &&
           str_equal(json_word(copy_holder(copy, leader), "grid"), follower->id);
}

bool fold_is_echo(const json_t *copy, const json_t *edits, const struct edit *edit)
{
    enum content_kind kind = thing_kind(&edit->thing);
    bool is = false;
    if ((kind != CONTENT_SERVICE && kind != CONTENT_GRID) || edit->thing.key[0] == '\0') {
        return false;
    }
    for (size_t i = 0; !is && i < json_array_size(edits); i++) {
        struct edit other = edit_at(edits, i);
        is = str_equal(other.thing.key, edit->thing.key) &&
             follows(copy, &edit->thing, &other.thing) &&
             is_same_in_chinese(other.was, edit->was) && is_same_in_chinese(other.now, edit->now);
    }
    return is;
}

const bool *fold_put(struct maker *maker, const json_t *edits)
{
    const struct studio *studio = maker->studio;
    bool *is_folded = arena_array(maker->arena, json_array_size(edits), sizeof *is_folded);
    struct thing whole = maker->place.thing;
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        is_folded[i] = fold_is_echo(studio->copy, edits, &edit);
    }
    if (str_equal(whole.kind, UNFOLDED) || !has_many_updates(studio->copy, edits)) {
        return is_folded;
    }
    /* Find the step in the draft's undo history that brought the update of the shipped content.
     * Only its edits are collapsed, and those of other steps stay visible. */
    size_t step = studio->step;
    while (has_many_updates(studio->copy, json_array_get(studio->history, step - 1))) {
        step--;
    }
    json_auto_t *with = edits_index_by_id(json_array_get(studio->history, step));
    json_auto_t *without = edits_index_by_id(json_array_get(studio->history, step - 1));
    for (size_t i = 0; i < json_array_size(edits); i++) {
        const json_t *edit = json_array_get(edits, i);
        is_folded[i] = edits != studio->edits || (contains(with, edit) && !contains(without, edit));
    }
    whole.kind = UNFOLDED;
    maker_put(maker,
              (struct outline_part){.kind = OUTLINE_ROW,
                                    .id = "unfold",
                                    .label = say(maker, MSG_CONTENT_UPDATE_FOLDED),
                                    .line = say(maker, MSG_CONTENT_UPDATE_FOLDED_LINE),
                                    .go = path_make(maker->arena, maker->place.page, &whole, "")});
    return is_folded;
}
