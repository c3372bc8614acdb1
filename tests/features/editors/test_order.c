/* Tests two editors who change different tiles, paragraphs or questions of the same version of the
 * content. Publishing in either order must give the same content, and undoing one change must leave
 * the other. Usage: test_editors_order [SEED [COUNT]] */
#include <inttypes.h>

#include "base/str.h"
#include "core/content/diff/edit_merge.h"
#include "features/studio/pages.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "system/sim/rng.h"

constexpr int ENTRIES = 8;
enum action { REWORD, ADD, REMOVE, MOVE };

struct list {
    const char *kind, *name, *key, *id_key, *text_key;
};
static const struct list lists[] = {{"menu", "menu/x", "items", "id", "name"},
                                    {"season", "season/x", "items", "id", "name"},
                                    {"page", "page/x", "sections", "heading", "body"},
                                    {"request", "request/x", "fields", "id", "label"}};

static json_t *make_entry(const struct list *list, size_t i)
{
    bool is_large = str_equal(list->key, "items") && i < 2;
    return json_pack("{s:o, s:o, s:s*}", list->id_key, json_sprintf("e%zu", i), list->text_key,
                     json_sprintf("words %zu", i), "size", is_large ? "large" : nullptr);
}

static json_t *entries_of(const struct list *list, const json_t *copy)
{
    return json_object_get(json_object_get(copy, list->name), list->key);
}

static json_t *make_base(const struct list *list)
{
    json_t *base = json_pack("{s:{s:s, s:[]}}", list->name, "id", "x", list->key);
    for (size_t i = 0; i < ENTRIES; i++) {
        json_array_append_new(entries_of(list, base), make_entry(list, i));
    }
    return base;
}

static json_t *change(const struct list *list, const json_t *base, enum action action, size_t at,
                      size_t to)
{
    json_t *copy = json_deep_copy(base), *entries = entries_of(list, copy);
    json_t *entry = json_array_get(entries_of(list, base), at);
    if (action == REWORD) {
        json_object_set_new(json_array_get(entries, at), list->text_key,
                            json_sprintf("new %zu", at));
    } else if (action == ADD) {
        json_array_insert_new(entries, to < 2 ? ENTRIES : to, make_entry(list, ENTRIES + at));
    } else if (action == MOVE && str_equal(list->key, "items")) {
        CHECK(tiles_place(copy, &(struct thing){list->kind, "x", json_word(entry, "id"), ""},
                          json_word(json_array_get(entries_of(list, base), to), "id")));
    } else {
        json_array_remove(entries, at);
        json_array_insert(entries, to, action == MOVE ? entry : nullptr);
    }
    return copy;
}

static bool apply(json_t *copy, const json_t *edits)
{
    json_auto_t *clashes = edits_merge(copy, edits);
    return json_array_size(clashes) == 0;
}

static void check_sizes(const struct list *list, const json_t *copy)
{
    const json_t *tiles = entries_of(list, copy);
    for (size_t i = 0; str_equal(list->key, "items") && i < json_array_size(tiles); i++) {
        CHECK_STR(json_word(json_array_get(tiles, i), "size"), i < 2 ? "large" : "");
    }
}

/* Makes two random edits of one list and applies them in both orders. Returns whether they were
 * free of conflicts. */
static bool try_pair(struct rng *rng)
{
    const struct list *list = &lists[rng_range(rng, 0, 3)];
    json_t *base = make_base(list);
    json_t *alone[2], *edits[2], *both[2];
    enum action actions[2];
    size_t at[2] = {(size_t)rng_range(rng, 0, ENTRIES - 1)};
    unsigned moved[2] = {};
    bool fits = true;
    at[1] = (at[0] + (size_t)rng_range(rng, 1, ENTRIES - 1)) % ENTRIES;
    for (int i = 0; i < 2; i++) {
        size_t to = (size_t)rng_range(rng, 0, ENTRIES - 1);
        actions[i] = (enum action)rng_range(rng, REWORD, MOVE);
        alone[i] = change(list, base, actions[i], at[i], to);
        edits[i] = edits_between(mechanisms, base, alone[i]);
        /* The bit set of the list entries that the edit moves. Moving an entry by one place moves
         * its neighbour too. */
        moved[i] = actions[i] != MOVE
                       ? 0
                       : 1U << at[i] | (unsigned)(to + 1 == at[i] || at[i] + 1 == to) << to;
    }
    for (int i = 0; i < 2; i++) {
        both[i] = json_copy(base);
        CHECK(apply(both[i], edits[i]) && json_equal(both[i], alone[i]));
        fits = apply(both[i], edits[1 - i]) && fits;
    }
    CHECK(fits || (moved[0] & moved[1]) != 0);
    /* If the two edits both move entries and do not conflict, neither move may be lost. */
    CHECK(!fits || moved[0] == 0 || moved[1] == 0 || json_equal(alone[0], alone[1]) ||
          json_equal(alone[0], base) || !json_equal(both[0], alone[1]));
    /* Moving and removing tiles may give different sizes in the two orders, because removing a
     * large tile leaves one fewer. */
    bool is_resized = str_equal(list->key, "items") && actions[0] + actions[1] == MOVE + REMOVE;
    for (size_t i = 0; fits && i < json_array_size(entries_of(list, both[0])); i++) {
        CHECK_STR(json_word(json_array_get(entries_of(list, both[0]), i), list->text_key),
                  json_word(json_array_get(entries_of(list, both[1]), i), list->text_key));
    }
    CHECK(!fits || is_resized || json_equal(both[0], both[1]));
    if (actions[0] != REMOVE && actions[1] != REMOVE) {
        check_sizes(list, both[0]);
    }
    json_t *inverse = edits_inverse(edits[0]);
    if (actions[0] == REWORD || actions[1] == REWORD) {
        CHECK(apply(both[0], inverse) && json_equal(both[0], alone[1]));
    }
    if (check_failures > 0) {
        check_fail("%s: actions %d and %d at %zu and %zu", list->kind, actions[0], actions[1],
                   at[0], at[1]);
    }
    json_decref(json_pack("[oooooooo]", base, inverse, alone[0], alone[1], edits[0], edits[1],
                          both[0], both[1]));
    return fits;
}

/* A tile is moved from `from` to `via`, and a colleague moves it on to `to`. Undoing the first move
 * must change nothing, and report a conflict unless the tile is back at `from`. */
static void try_undo_under_a_move(size_t from, size_t via, size_t to)
{
    const struct list *list = &lists[0];
    struct merge merge = {.rule = MERGE_UNDO};
    json_t *base = make_base(list), *first = change(list, base, MOVE, from, via);
    json_t *second = change(list, first, MOVE, via, to), *undone = json_copy(second);
    json_t *undo = edits_between(mechanisms, first, base);
    for (size_t i = 0; i < json_array_size(undo); i++) {
        struct edit edit = edit_at(undo, i);
        if (!edit_is_stale_size(second, undo, &edit)) {
            (void)edit_merge(&merge, undone, &edit);
        }
    }
    if (!json_equal(undone, second) || merge.has_clash != (to != from)) {
        check_fail("the move from %zu to %zu was undone under one to %zu", from, via, to);
    }
    json_decref(json_pack("[ooooo]", base, first, second, undone, undo));
}

static void test_undo_under_moves(void)
{
    for (size_t from = 0; from < ENTRIES; from++) {
        for (size_t via = 0; via < ENTRIES; via++) {
            for (size_t to = 0; from != via && to < ENTRIES; to++) {
                if (to != via) {
                    try_undo_under_a_move(from, via, to);
                }
            }
        }
    }
}

int main(int argc, char **argv)
{
    int64_t seed = 1, count = 1000, independent = 0;
    struct rng rng;
    CHECK(argc < 2 || str_to_int(argv[1], 0, INT32_MAX, &seed));
    CHECK(argc < 3 || str_to_int(argv[2], 1, INT32_MAX, &count));
    test_undo_under_moves();
    rng_init(&rng, (uint64_t)seed);
    for (int64_t i = 0; i < count && check_failures == 0; i++) {
        independent += try_pair(&rng);
    }
    printf("%" PRId64 " pairs, %" PRId64 " independent\n", count, independent);
    return check_done();
}
