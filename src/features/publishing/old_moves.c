#include "features/publishing/old_moves.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/tile_order.h"

bool old_moves_are_in(const struct publication_row *row)
{
    for (size_t i = 0; row->state == PUBLICATION_IN_FORCE && i < json_array_size(row->edits); i++) {
        if (tile_order_is_listed(row->edits, i)) {
            return true;
        }
    }
    return false;
}

/* Returns whether the end of `ended` rewrote a tile move of `row`, which requires that it began
 * before `row` and ended after `row` began. A publication's `revision` is the time of its start,
 * but for an ended one that of its end, so its planned start is used instead. A move made from
 * `row`'s own result came later, whatever its planned start. */
bool old_moves_were_rewritten(const struct publication_row *row,
                              const struct publication_row *ended)
{
    if (!str_equal(row->station, ended->station) || ended->revision <= row->revision ||
        ended->at > row->revision || ended->starts_at > row->revision) {
        return false;
    }
    for (size_t i = 0; i < json_array_size(row->edits); i++) {
        if (!tile_order_is_listed(row->edits, i)) {
            continue;
        }
        struct edit ours = edit_at(row->edits, i);
        size_t at = edits_find(ended->edits, &ours.thing);
        struct edit theirs = edit_at(ended->edits, at);
        if (at < json_array_size(ended->edits) && !edit_is_silent(&theirs) &&
            !json_equal(theirs.was, ours.now)) {
            return true;
        }
    }
    return false;
}

/* Returns the latest publication in force that began after `row` and before `revision`, or NULL. */
static const struct publication_row *find_previous(const struct publication_row *row,
                                                   struct publication_rows others, int64_t revision)
{
    const struct publication_row *latest = nullptr;
    for (size_t r = 0; r < others.n; r++) {
        const struct publication_row *other = &others.all[r];
        if (other->state == PUBLICATION_IN_FORCE && str_equal(other->station, row->station) &&
            other->revision > row->revision && other->revision < revision &&
            (latest == nullptr || other->revision > latest->revision)) {
            latest = other;
        }
    }
    return latest;
}

/* Returns the menu that `order` belongs to as this publication left it, by undoing later ones. The
 * caller owns the result. */
static json_t *rewind_menu(const struct publication_row *row, struct publication_rows others,
                           const json_t *in_force, const struct thing *order)
{
    json_t *menu = json_incref((json_t *)in_force);
    for (const struct publication_row *later = find_previous(row, others, INT64_MAX);
         later != nullptr; later = find_previous(row, others, later->revision)) {
        json_auto_t *undone = menu;
        menu = tile_order_undo_menu(undone, order, later->edits);
    }
    return menu;
}

json_t *old_moves_restate(const struct publication_row *row, struct publication_rows others,
                          const json_t *in_force)
{
    json_t *record = json_copy(row->edits);
    for (size_t i = 0; !row->has_rewritten_move && i < json_array_size(row->edits); i++) {
        if (tile_order_is_listed(row->edits, i)) {
            struct thing order = edit_at(row->edits, i).thing;
            json_auto_t *after = rewind_menu(row, others, in_force, &order);
            json_array_set_new(record, i, tile_order_read_move(row->edits, i, after));
        }
    }
    return record;
}
