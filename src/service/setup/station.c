#include "service/setup/station.h"

#include "base/hash.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/edit.h"
#include "core/content/load/trees.h"
#include "core/staff/administration.h"
#include "core/store/revision.h"
#include "service/setup/tree.h"

#define LOG_MODULE "setup"
#include "base/log.h"

bool setup_is_needed(struct store *store)
{
    return revision_in_force(store) == 0;
}

bool setup_may(const struct member *member)
{
    return admin_may(member, "");
}

const char *setup_find_started(struct store *store, const char *name, bool is_first)
{
    const struct catalogue *catalogue = store_catalogue(store);
    const char *id = setup_find_station(store, name);
    return id == NULL && is_first && catalogue != NULL && catalogue->stations_len > 0
               ? catalogue->stations[0].id
               : id;
}

/* ---- ids ---- */

/* The ids of the station's objects begin with its own, so no id may begin with it yet. A station
 * that has left the content may still have staff and kiosks. */
static bool is_id_used(struct store *store, const struct examples *examples, const char *id)
{
    const char **stations = NULL;
    size_t n = admin_list_stations(store, examples->arena, &stations);
    bool is_used = false;
    for (size_t i = 0; i < n; i++) {
        is_used = is_used || str_equal(stations[i], id);
    }
    for (size_t i = 0; i < examples->in_force_len; i++) {
        is_used = is_used || str_starts(examples->in_force[i].id, id);
    }
    return is_used;
}

static const char *make_station_id(struct store *store, const struct examples *examples,
                                   const char *name)
{
    for (uint64_t hash = hash_text(HASH_BEGIN, name);; hash++) {
        const char *id = arena_printf(examples->arena, "s%04x", (unsigned)(hash & 0xFFFF));
        if (!is_id_used(store, examples, id)) {
            return id;
        }
    }
}

/* ---- content ---- */

static void add_tree(struct arena *arena, struct buf *trees, const char *station, const char *key,
                     const struct node *value)
{
    struct content_tree tree = {station, tree_make(arena, NODE_MAP)};
    (void)tree_append(arena, tree.root, key, value);
    buf_append(trees, &tree, sizeof tree);
}

/* The checker takes a single object where a list belongs, so each object is a tree of its own. */
static void add_trees(const struct examples *examples, const struct setup_order *order,
                      const char *station, struct buf *trees)
{
    struct arena *arena = examples->arena;
    struct node *model = tree_make(arena, NODE_MAP);
    if (order->needs_counter_page) {
        tree_set(arena, model, "counter_page", tree_text(arena, "true"))->is_quoted = false;
    }
    const struct node *models[SETUP_TABLES] = {model, yaml_get(examples->plan, "grid"), NULL};
    for (int table = 0; table < SETUP_TABLES; table++) {
        const struct node *list = setup_make_objects(order->answers, (enum setup_table)table,
                                                     station, models[table], arena);
        add_tree(arena, trees, station, setup_layouts[table].word,
                 table == SETUP_STATION ? list->first : list);
    }
    add_tree(arena, trees, station, "menus", yaml_get(examples->plan, "first_menu"));
    for (const struct example *one = examples->all; one != NULL; one = one->next) {
        if (one->is_shared && examples->in_force_len == 0) {
            add_tree(arena, trees, "", one->section->key, one->node);
        }
    }
}

/* Returns the shared content with the station, its grids and its estates, or NULL. */
static json_t *make_bare(const struct examples *examples, const struct setup_order *order,
                         const char *station)
{
    struct arena *arena = examples->arena;
    struct buf trees = {0};
    struct content_report report;
    const struct content_row *rows = NULL;
    size_t n = 0;
    const struct content_source source = {.features = examples->features,
                                          .today = examples->today,
                                          .lang = LANG_EN,
                                          .in_force = examples->in_force,
                                          .in_force_len = examples->in_force_len};
    add_trees(examples, order, station, &trees);
    enum status status =
        content_read_trees(&source, (const void *)trees.data,
                           trees.len / sizeof(struct content_tree), arena, &report, &rows, &n);
    buf_fini(&trees);
    for (size_t i = 0; i < report.notes_len; i++) {
        if (report.notes[i].severity == CONTENT_ERROR) {
            LOG_WARN("a new station is refused: %s", content_note_line(arena, &report.notes[i]));
        }
    }
    json_t *copy = status == OK ? copy_of_rows(rows, n) : NULL;
    json_object_del(copy, arena_printf(arena, "menu/%s",
                                       node_word(yaml_get(examples->plan, "first_menu"), "id")));
    return copy;
}

static bool is_sound(const struct examples *examples, const json_t *bare, const json_t *content)
{
    json_t *edits = edits_between(examples->features, bare, content);
    struct content_problems problems =
        edits_check(examples->features, content, edits, examples->today, LANG_EN, examples->arena);
    for (size_t i = 0; i < problems.errors; i++) {
        const struct content_problem *error = &problems.all[i];
        LOG_WARN("a new station is refused: %s %s %s: %s", error->kind, error->id, error->path,
                 error->text);
    }
    json_decref(edits);
    return problems.errors == 0;
}

enum status setup_make_station(struct store *store, const struct setup_order *order,
                               struct arena *arena, const char **station, struct addition *out)
{
    struct examples examples;
    struct adoption adoption;
    *out = (struct addition){0};
    enum status status = examples_read(store, order->today, LANG_EN, arena, &examples);
    if (status != OK) {
        return status;
    }
    *station =
        make_station_id(store, &examples, setup_text(order->answers, SETUP_STATION, 0, SETUP_NAME));
    json_t *bare = make_bare(&examples, order, *station);
    if (bare == NULL) {
        return ERR_PARSE;
    }
    adoption_begin(&adoption, &examples, *station, bare);
    adoption_take(&adoption, &(struct programme){.takes = yaml_get(examples.plan, "always")});
    for (size_t i = 0; i < order->programmes_len; i++) {
        const struct programme *one = examples_find_programme(&examples, order->programmes[i]);
        if (one != NULL && one->asks == NULL) {
            adoption_take(&adoption, one);
        }
    }
    *out = adoption_finish(&adoption);
    if (!is_sound(&examples, bare, out->content)) {
        addition_fini(out);
        status = ERR_PARSE;
    }
    json_decref(bare);
    return status;
}

enum status setup_start_station(struct store *store, const struct setup_order *order,
                                struct arena *arena, const char **station)
{
    struct addition made;
    size_t n = 0;
    int64_t revision = 0;
    const char *name = setup_text(order->answers, SETUP_STATION, 0, SETUP_NAME);
    if (!admin_may_now(store, order->by, "")) {
        return ERR_AUTH;
    }
    *station = setup_find_started(store, name, order->is_first);
    if (*station != NULL) {
        return OK;
    }
    enum status status = setup_make_station(store, order, arena, station, &made);
    if (status != OK) {
        return status;
    }
    const struct content_row *rows = copy_to_rows(made.content, arena, &n);
    addition_fini(&made);
    return revision_submit(store, rows, n,
                           &(struct revision_source){.by = order->by->id, .is_setup = true},
                           &revision);
}
