#include "core/content/diff/merge_order.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/copy.h"

constexpr int NONE = -1;

/* One side's version of the list in a three-way merge. Each entry has a number: its index in the
 * base list, or a higher number if it is new. */
struct side {
    const json_t *list;
    int len;
    int *entry;     /* the entry's number for each position in the list */
    int *place;     /* the position for each entry's number, or NONE */
    bool *is_moved; /* for each entry; a new one counts as moved */
    int *anchor;    /* for each moved entry: the last unmoved entry before it, or NONE */
    /* for each moved entry: the JSON text of the first moved entry with the same anchor, a sort key
     * that keeps such entries together */
    const char **run;
};

struct lists {
    struct arena *arena;
    struct merge_entry *entries;
    int base_len, len, room;
    struct side mine, current;
};

static const json_t *value_at(const struct side *side, int place)
{
    return json_array_get(side->list, (size_t)place);
}

static const char *dump(struct arena *arena, const json_t *value)
{
    SCOPED_FREE char *text = json_dumps(value, JSON_COMPACT | JSON_SORT_KEYS | JSON_ENCODE_ANY);
    return arena_strdup(arena, text != nullptr ? text : "");
}

/* ---- matching entries ---- */

static bool has_id(const json_t *value)
{
    return json_object_get(value, "id") != nullptr;
}

/* Returns whether two values are versions of the same entry. Entries without an id are compared by
 * the member `key`, or as a whole if `key` is NULL. */
static bool is_match(const json_t *a, const json_t *b, const char *key)
{
    if (has_id(a) || has_id(b)) {
        return json_equal(json_object_get(a, "id"), json_object_get(b, "id"));
    }
    if (key == nullptr) {
        return json_equal(a, b);
    }
    const json_t *left = json_object_get(a, key), *right = json_object_get(b, key);
    const char *words = json_text(left, LANG_ZH);
    return words[0] != '\0' ? str_equal(words, json_text(right, LANG_ZH)) : json_equal(left, right);
}

static void pair(struct side *side, int place, int entry)
{
    side->entry[place] = entry;
    side->place[entry] = place;
}

/* Matches the side's unmatched entries with those of the base. Each search begins after the last
 * match, so that equal entries keep their neighbours. */
static void match_by(const struct lists *lists, struct side *side, const char *key)
{
    for (int place = 0, next = 0; place < side->len; place++) {
        for (int i = 0; side->entry[place] == NONE && i < lists->base_len; i++) {
            int entry = (next + i) % lists->base_len;
            if (side->place[entry] == NONE &&
                is_match(lists->entries[entry].of.base, value_at(side, place), key)) {
                pair(side, place, entry);
            }
        }
        next = side->entry[place] != NONE ? side->entry[place] + 1 : next;
    }
}

/* Returns whether the entry is identified by an id or a date. An entry with a different id or date
 * is a different entry, even at the same position. */
static bool has_identity(const json_t *value)
{
    return has_id(value) || json_day(value) != 0 || json_day(json_object_get(value, "from")) != 0 ||
           json_day(json_object_get(value, "date")) != 0;
}

static void match_by_place(struct lists *lists, struct side *side)
{
    for (int place = 0, next = 0; place < side->len; place++) {
        if (side->entry[place] == NONE && next < lists->base_len && side->place[next] == NONE &&
            !has_identity(value_at(side, place)) && !has_identity(lists->entries[next].of.base)) {
            pair(side, place, next);
            lists->entries[next].is_guessed = true;
        }
        next = side->entry[place] != NONE ? side->entry[place] + 1 : next;
    }
}

/* Numbers the entries that this side has added. An entry that both sides have added gets the same
 * number. */
static void number_new(struct lists *lists, struct side *side)
{
    for (int place = 0; place < side->len; place++) {
        for (int entry = lists->base_len; side->entry[place] == NONE; entry++) {
            if (entry == lists->len) {
                pair(side, place, lists->len++);
            } else if (side->place[entry] == NONE &&
                       is_match(value_at(&lists->mine, lists->mine.place[entry]),
                                value_at(side, place), nullptr)) {
                pair(side, place, entry);
            }
        }
    }
}

static int *make_numbers(const struct lists *lists)
{
    int *numbers = arena_array(lists->arena, (size_t)lists->room, sizeof *numbers);
    for (int i = 0; i < lists->room; i++) {
        numbers[i] = NONE;
    }
    return numbers;
}

static struct side read_side(struct lists *lists, const json_t *list)
{
    static const char *const keys[] = {nullptr, "number", "date", "heading", "name",
                                       "label", "word",   "body", "text"};
    struct side side = {list,
                        (int)json_array_size(list),
                        make_numbers(lists),
                        make_numbers(lists),
                        arena_array(lists->arena, (size_t)lists->room, sizeof(bool)),
                        make_numbers(lists),
                        arena_array(lists->arena, (size_t)lists->room, sizeof(const char *))};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        match_by(lists, &side, keys[i]);
    }
    match_by_place(lists, &side);
    number_new(lists, &side);
    return side;
}

/* ---- finding moves ---- */

static void find_anchors(const struct lists *lists, struct side *side)
{
    const char *run = nullptr;
    for (int place = 0, anchor = NONE; place < side->len; place++) {
        int entry = side->entry[place];
        if (side->is_moved[entry]) {
            const json_t *value = value_at(side, place);
            if (run == nullptr) {
                run = dump(lists->arena, has_id(value) ? json_object_get(value, "id") : value);
            }
            side->anchor[entry] = anchor;
            side->run[entry] = run;
        } else {
            anchor = entry;
            run = nullptr;
        }
    }
}

/* Finds the entries that this side has moved. The longest sequence of entries that have kept their
 * order counts as unmoved. Of two swapped neighbours, the one that the other side has moved counts
 * as moved, so that the two moves clash and neither is lost unnoticed. */
static void find_moves(const struct lists *lists, struct side *side)
{
    const struct side *other = side == &lists->mine ? &lists->current : &lists->mine;
    int *previous = make_numbers(lists), best = NONE;
    int64_t *weight = arena_array(lists->arena, (size_t)lists->room, sizeof *weight);
    for (int place = 0; place < side->len; place++) {
        int entry = side->entry[place];
        side->is_moved[entry] = true;
        if (entry >= lists->base_len) {
            continue;
        }
        for (int k = 0; k < place; k++) {
            if (side->entry[k] < entry && weight[k] > weight[place]) {
                weight[place] = weight[k];
                previous[place] = k;
            }
        }
        weight[place] += lists->room - other->is_moved[entry];
        best = best == NONE || weight[place] > weight[best] ? place : best;
    }
    for (; best != NONE; best = previous[best]) {
        side->is_moved[side->entry[best]] = false;
    }
    find_anchors(lists, side);
}

static bool is_moved_twice(const struct lists *lists)
{
    for (int entry = 0; entry < lists->base_len; entry++) {
        if (lists->mine.is_moved[entry] && lists->current.is_moved[entry] &&
            lists->mine.anchor[entry] != lists->current.anchor[entry]) {
            return true;
        }
    }
    return false;
}

/* ---- the merged order ---- */

/* The sort key of an entry in the merged list. A moved entry is placed after its anchor, the last
 * unmoved entry before it, at the anchor's position in the base list. */
struct position {
    int anchor;
    const char *run;
    int place, entry;
};

static int compare_positions(const void *a, const void *b)
{
    const struct position *left = a, *right = b;
    int by_run = strcmp(left->run, right->run);
    if (left->anchor != right->anchor) {
        return left->anchor - right->anchor;
    }
    if (by_run != 0) {
        return by_run;
    }
    return left->place != right->place ? left->place - right->place : left->entry - right->entry;
}

/* Returns the new position of each entry. If both sides have moved an entry, the side `first`
 * wins. */
static int *sort_entries(const struct lists *lists, const struct side *first)
{
    const struct side *second = first == &lists->mine ? &lists->current : &lists->mine;
    struct position *all = arena_array(lists->arena, (size_t)lists->room, sizeof *all);
    int *places = make_numbers(lists);
    for (int entry = 0; entry < lists->len; entry++) {
        const struct side *side = first->is_moved[entry] ? first : second;
        int anchor = side->anchor[entry], start = anchor != NONE ? side->place[anchor] : NONE;
        all[entry] = side->is_moved[entry] ? (struct position){anchor, side->run[entry],
                                                               side->place[entry] - start, entry}
                                           : (struct position){entry, "", 0, entry};
    }
    qsort(all, (size_t)lists->len, sizeof *all, compare_positions);
    for (int i = 0; i < lists->len; i++) {
        places[all[i].entry] = i;
    }
    return places;
}

/* Returns whether the merged order loses a move made in `mine`: the moved entry ends up past none
 * of the entries that it was moved past. */
static bool is_move_lost(const struct lists *lists, const int *places)
{
    const int *mine = lists->mine.place, *current = lists->current.place;
    for (int a = 0; a < lists->base_len; a++) {
        int passed = 0, kept = 0;
        for (int b = 0; lists->mine.is_moved[a] && current[a] != NONE && b < lists->base_len; b++) {
            if (mine[b] != NONE && current[b] != NONE && (a < b) != (mine[a] < mine[b])) {
                passed++;
                kept += (places[a] < places[b]) == (mine[a] < mine[b]);
            }
        }
        if (passed > 0 && kept == 0) {
            return true;
        }
    }
    return false;
}

static int *merge_places(struct merge *merge, struct lists *lists)
{
    struct side *sides[] = {&lists->mine, &lists->current};
    int first = strcmp(dump(lists->arena, sides[0]->list), dump(lists->arena, sides[1]->list)) > 0;
    find_moves(lists, sides[first]);
    find_moves(lists, sides[!first]);
    find_moves(lists, sides[first]);
    int *places = sort_entries(lists, &lists->current);
    if (is_moved_twice(lists) || is_move_lost(lists, places)) {
        merge->has_clash = true;
        if (merge->rule == MERGE_PREVAIL) {
            return sort_entries(lists, &lists->mine);
        }
    }
    return places;
}

size_t merge_order_entries(struct merge *merge, struct merge_versions lists, struct arena *arena,
                           struct merge_entry **out)
{
    size_t n = json_array_size(lists.base);
    size_t room = n + json_array_size(lists.mine) + json_array_size(lists.current) + 1;
    struct lists all = {.arena = arena,
                        .entries = arena_array(arena, room, sizeof *all.entries),
                        .base_len = (int)n,
                        .len = (int)n,
                        .room = (int)room};
    for (size_t i = 0; i < n; i++) {
        all.entries[i].of.base = json_array_get(lists.base, i);
    }
    all.mine = read_side(&all, lists.mine);
    all.current = read_side(&all, lists.current);
    const int *places = merge_places(merge, &all);
    *out = arena_array(arena, room, sizeof **out);
    for (int i = 0; i < all.len; i++) {
        all.entries[i].of.mine = value_at(&all.mine, all.mine.place[i]);
        all.entries[i].of.current = value_at(&all.current, all.current.place[i]);
        (*out)[places[i]] = all.entries[i];
    }
    return (size_t)all.len;
}
