/* Simulates editors at the hub and at kiosks who change paragraphs and tiles of the same page and
 * menu. Each publication writes a unique word, by which the checker finds it in the content. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/edit.h"
#include "features/publishing/publication.h"
#include "lib/sqlite/db.h"

#include "actors.h"
#include "checker.h"
#include "editors.h"
#include "hub_node.h"
#include "kiosk_node.h"
#include "troubles.h"

constexpr int ENTRIES = 4;

static void create(json_t *copy, const char *id, struct arena *arena)
{
    json_t *sections = json_array(), *tiles = json_array();
    for (int i = 0; i < ENTRIES; i++) {
        const char *name = arena_printf(arena, "e%d", i);
        json_array_append_new(sections, json_pack("{ss ss}", "heading", name, "body", name));
        json_array_append_new(tiles, json_pack("{ss ss ss ss}", "id", name, "name", name, "icon",
                                               "doc", "target", "tickets"));
    }
    json_object_set_new(copy, arena_printf(arena, "page/%s", id),
                        json_pack("{ss ss ss ss ss so}", "id", id, "station", "demo", "icon", "doc",
                                  "name", "院子", "line", "院子", "sections", sections));
    json_object_set_new(copy, arena_printf(arena, "menu/%s", id),
                        json_pack("{ss ss ss so}", "id", id, "station", "demo", "audience", "rider",
                                  "items", tiles));
}

static void change(json_t *page, json_t *menu, const char *word, struct rng *rng)
{
    bool is_page = rng_chance(rng, 500);
    json_t *list = json_object_get(is_page ? page : menu, is_page ? "sections" : "items");
    size_t at = (size_t)rng_range(rng, 0, ENTRIES - 1);
    json_auto_t *entry = json_incref(json_array_get(list, at));
    if (rng_chance(rng, 700)) {
        json_object_set_new(entry, is_page ? "body" : "line", json_string(word));
    } else {
        json_array_remove(list, at);
        json_array_insert(list, (size_t)rng_range(rng, 0, ENTRIES - 1), entry);
    }
}

/* Returns content edits that write `word` into a page or menu of this store, or NULL if the editor
 * has nothing to change. */
static json_t *make_edits(struct world *world, struct store *store, const char *word,
                          struct rng *rng)
{
    SCOPED_ARENA arena = {};
    json_t *before = publication_read_content(store, "demo"), *after = json_deep_copy(before);
    json_t *pages = copy_list(after, "page"), *menus = copy_list(after, "menu");
    db_clear(store_db(store));
    if (json_array_size(pages) == 0 && store == world->hub.ctl) {
        create(after, word, &arena);
    }
    for (int64_t n = rng_range(rng, 1, 3); n > 0; n--) {
        change(json_array_get(pages, 0), json_array_get(menus, 0), word, rng);
    }
    json_t *edits = edits_between(store_mechanisms(store), before, after);
    json_t *result = json_array_size(edits) > 0 ? json_incref(edits) : nullptr;
    json_decref(json_pack("[ooooo]", edits, pages, menus, before, after));
    return result;
}

void editors_work_together(struct world *world, struct rng *rng)
{
    char word[24];
    struct kiosk_node *kiosk = &world->kiosks[rng_range(rng, 0, world->kiosks_len - 1)];
    bool is_at_kiosk = kiosk->is_up && !kiosk->is_retired && rng_chance(rng, 700);
    instant now = world->hub.env.env.wall(world->hub.env.env.ctx);
    (void)snprintf(word, sizeof word, "w%" PRId64 "w", world->now_ms / 1000);
    json_t *edits = make_edits(world, is_at_kiosk ? kiosk->app : world->hub.ctl, word, rng);
    if ((is_at_kiosk && !kiosk_stands(world, kiosk)) || !hub_stands(world) || edits == nullptr) {
        json_decref(edits);
        return;
    }
    bool is_new = edit_at(edits, 0).thing.key[0] == '\0';
    json_int_t starts_at = !is_new && rng_chance(rng, 300) ? now + rng_range(rng, 60, 300) : 0;
    json_int_t ends_at = !is_new && rng_chance(rng, 500) ? now + rng_range(rng, 360, 900) : 0;
    json_auto_t *body = json_pack("{ss ss so sI sI ss sb}", "by", world->staff[0].member.id,
                                  "station", "demo", "edits", edits, "starts_at", starts_at,
                                  "ends_at", ends_at, "mark", word, "keeps_draft", 1);
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT | (is_at_kiosk ? JSON_EMBED : 0));
    if (is_at_kiosk) {
        if (rng_chance(rng, 400)) {
            troubles_cut_line(world, kiosk, rng_range(rng, 120000, 600000));
        }
        actors_say(world, kiosk, rng, OP_EDIT, text, true, false);
    } else {
        actors_say_at_hub(world, OP_EDIT, text);
    }
}

void editors_check(struct world *world)
{
    expect_no_rows(world, store_db(world->hub.ctl),
                   "SELECT p.op, o.body ->> 'mark' FROM op o"
                   " JOIN publication p ON p.op = lower(hex(o.id))"
                   " JOIN content c ON instr(c.body, o.body ->> 'mark') > 0"
                   " WHERE o.kind = 'edit' AND p.state <> 'in_force' AND p.left_out = 0",
                   "words are shown although their publication is not in force");
}
