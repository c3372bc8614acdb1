#include "service/setup/station.h"

#include <stdlib.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/edit.h"
#include "core/content/diff/shared.h"
#include "core/content/load/trees.h"
#include "core/content/load/week.h"
#include "core/staff/administration.h"
#include "core/store/internal.h"
#include "core/store/revision.h"
#include "service/setup/questions.h"
#include "service/setup/second.h"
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
    return id == nullptr && is_first && catalogue != nullptr && catalogue->stations_len > 0
               ? catalogue->stations[0].id
               : id;
}

/* ---- choosing the new station's id ---- */

/* Returns whether a new station must avoid `id`. Its objects' ids will begin with `id`, so no
 * existing id may do so. Stations that were removed from the content count too, because they may
 * still have staff and kiosks. */
static bool is_id_used(struct store *store, const struct examples *examples, const char *id)
{
    const char **stations = nullptr;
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

const char *setup_make_id(const struct examples *examples, const char *name)
{
    for (uint64_t hash = hash_text(HASH_BEGIN, name);; hash++) {
        const char *id = arena_printf(examples->arena, "s%04x", (unsigned)(hash & 0xFFFF));
        if (!is_id_used(examples->store, examples, id)) {
            return id;
        }
    }
}

/* ---- the new station's content before it gets programmes ---- */

static void add_tree(struct arena *arena, struct buf *trees, const char *station, const char *key,
                     const struct node *value)
{
    struct content_tree tree = {station, tree_make(arena, NODE_MAP)};
    (void)tree_append(arena, tree.root, key, value);
    buf_append(trees, &tree, sizeof tree);
}

/* Appends the new station's first content to `trees`: its settings, a placeholder menu and, for the
 * first station, the content that all stations share. Each object gets its own tree, since the
 * content checker accepts a single object in place of a list. */
static void add_trees(const struct examples *examples, const struct setup_order *order,
                      const char *station, struct buf *trees)
{
    struct arena *arena = examples->arena;
    struct node *keys = setup_make_keys(&order->answers, arena);
    (void)tree_set(arena, keys, "id", tree_text(arena, station));
    (void)tree_set(arena, keys, "week", week_make_node(&order->week, arena));
    if (order->night_phone[0] != '\0') {
        (void)tree_set(arena, keys, "night_phone", tree_text(arena, order->night_phone));
    }
    if (order->needs_counter_page) {
        tree_set(arena, keys, "counter_page", tree_text(arena, "true"))->is_quoted = false;
    }
    lacking_add_keys(&order->lacking, keys, arena);
    add_tree(arena, trees, station, "station", keys);
    add_tree(arena, trees, station, "menus", yaml_get(examples->plan, "first_menu"));
    for (const struct example *one = examples->all; one != nullptr; one = one->next) {
        if (one->is_shared && examples->in_force_len == 0) {
            add_tree(arena, trees, "", one->section->key, one->node);
        }
    }
}

/* Returns the sort position (`order`) for a new station. It comes after all others, so that it
 * displaces none of the default neighbours (features/elsewhere/digest.h). */
static json_int_t find_next_order(const struct examples *examples)
{
    json_int_t next = 0;
    for (size_t i = 0; i < examples->in_force_len; i++) {
        const struct content_row *row = &examples->in_force[i];
        if (str_equal(row->kind, content_kind_word(CONTENT_STATION))) {
            json_auto_t *station = json_loads(row->json, 0, nullptr);
            json_int_t order = json_integer_value(json_object_get(station, "order"));
            next = order >= next ? order + 1 : next;
        }
    }
    return next;
}

/* Returns the new station's content without any programmes: its settings and the content that all
 * stations share. Returns NULL if that content fails the checks. */
static json_t *make_bare(const struct examples *examples, const struct setup_order *order,
                         const char *station)
{
    struct arena *arena = examples->arena;
    struct buf trees = {};
    struct content_report report;
    const struct content_row *rows = nullptr;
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
    json_t *copy = status == OK ? copy_of_rows(rows, n) : nullptr;
    json_object_set_new(json_object_get(copy, arena_printf(arena, "station/%s", station)), "order",
                        json_integer(find_next_order(examples)));
    json_object_del(copy, arena_printf(arena, "menu/%s",
                                       node_word(yaml_get(examples->plan, "first_menu"), "id")));
    return copy;
}

static bool is_sound(const struct examples *examples, const json_t *bare, const json_t *content)
{
    json_auto_t *edits = edits_between(examples->features, bare, content);
    struct content_problems problems =
        edits_check(examples->features, content, edits, examples->today, LANG_EN, examples->arena);
    for (size_t i = 0; i < problems.errors; i++) {
        const struct content_problem *error = &problems.all[i];
        LOG_WARN("a new station is refused: %s %s %s: %s", error->kind, error->id, error->path,
                 error->text);
    }
    return problems.errors == 0;
}

/* ---- installing the new station's programmes ---- */

struct builder {
    const struct setup_order *order;
    struct station_kinds kinds;
    const struct station_kind *kind;
    struct installer installer;
    /* The names, such as "requests/ID", of the example content objects that come with the product
     * and belong to the programmes installed so far. The station declines shared request forms for
     * visitors that are not named here. */
    struct node *taken;
    /* The setup questions of each chosen programme that was installed. */
    struct questions *questions;
    size_t questions_len;
};

static void take(struct builder *builder, const struct programme *programme)
{
    installer_take(&builder->installer, programme);
    for (const struct node *name = programme->takes->first; name != nullptr; name = name->next) {
        (void)tree_append(builder->installer.examples->arena, builder->taken, nullptr, name);
    }
}

static bool take_kind(struct builder *builder)
{
    struct examples *examples = builder->installer.examples;
    const struct node *home = yaml_first(builder->kind->entry, "always");
    take(builder, &(struct programme){.takes = yaml_get(examples->plan, "always")});
    for (const struct node *key = home; key != nullptr; key = key->next) {
        const struct programme *one = examples_find_programme(examples, key->text);
        if (one == nullptr) {
            LOG_WARN("kinds.yaml:%d: there is no programme %s", key->at.line, key->text);
            return false;
        }
        if (key == home) {
            struct example *menu = examples_find(examples, one->takes->first->text, nullptr);
            /* The menu's tree is copied before it is changed, because other HTTP requests may be
             * using the same parsed example. */
            menu->node = tree_append(examples->arena, tree_make(examples->arena, NODE_LIST),
                                     nullptr, menu->node);
            menu->has_references = false;
            tree_merge(examples->arena, menu->node, yaml_get(builder->kind->entry, "home"));
            menu->has_references = false;
        }
        take(builder, one);
    }
    return true;
}

static void take_chosen(struct builder *builder)
{
    const struct setup_order *order = builder->order;
    struct examples *examples = builder->installer.examples;
    builder->questions =
        arena_array(examples->arena, order->programmes_len, sizeof *builder->questions);
    for (size_t i = 0; i < order->programmes_len; i++) {
        const struct programme *one = examples_find_programme(examples, order->programmes[i]);
        if (one == nullptr) {
            continue;
        }
        struct questions *questions = &builder->questions[builder->questions_len];
        *questions = questions_list(examples, one, LANG_EN);
        questions_load(questions, order->facts);
        if (questions_check(questions)) {
            take(builder, one);
            builder->questions_len++;
        }
    }
}

/* Marks as declined for the new station each form that all stations share but none of its
 * programmes uses, so that nothing links to that form. Forms for staff and for messages are
 * kept. */
static void decline_other_forms(const struct builder *builder, json_t *content)
{
    const struct examples *examples = builder->installer.examples;
    struct example *form = nullptr;
    while ((form = examples_find(examples, "requests", form)) != nullptr) {
        const char *name = arena_printf(examples->arena, "requests/%s", form->id);
        if (form->is_shared && form->own != nullptr && !form->is_new &&
            !node_flag(form->node, "for_staff") && !node_flag(form->node, "for_messages") &&
            !kinds_list_has(builder->taken, name)) {
            shared_set_declined(content, builder->installer.station, form->own, true);
            form->own = nullptr;
        }
    }
}

static enum handling choose_handling(const struct builder *builder, const struct example *form)
{
    const struct setup_order *order = builder->order;
    if (order->handling != HANDLING_ANY_HOUR &&
        handling_is_asked(&builder->kinds, form, builder->installer.examples->arena)) {
        return order->handling;
    }
    return handling_is_reachable(&order->week, order->night_phone) ? HANDLING_ANY_HOUR
                                                                   : HANDLING_BY_DAY;
}

/* Returns whether the home screen tile opens a category of forms that is empty at this station,
 * because the station has declined every form in it. */
static bool is_declined_away(const json_t *content, const char *station, const json_t *tile)
{
    const char *category = json_word(tile, "ref");
    bool is_empty = str_equal(json_word(tile, "target"), "requests") && category[0] != '\0';
    json_auto_t *forms = is_empty ? copy_list(content, "request") : nullptr;
    for (size_t i = 0; is_empty && i < json_array_size(forms); i++) {
        const json_t *form = json_array_get(forms, i);
        is_empty = !str_equal(json_word(form, "category"), category) ||
                   shared_is_declined(content, station, json_word(form, "id"));
    }
    return is_empty;
}

void setup_remove_empty_tiles(json_t *content, const char *station)
{
    json_auto_t *menus = copy_list(content, "menu");
    for (size_t i = 0; i < json_array_size(menus); i++) {
        const json_t *menu = json_array_get(menus, i), *tiles = json_object_get(menu, KEY_ORDER);
        for (size_t k = 0; k < json_array_size(tiles); k++) {
            const json_t *tile = json_array_get(tiles, k);
            if (is_declined_away(content, station, tile)) {
                (void)copy_set(
                    content,
                    &(struct thing){"menu", json_word(menu, "id"), json_word(tile, "id"), ""},
                    nullptr);
            }
        }
    }
}

static void fit_to_station(const struct builder *builder, json_t *content)
{
    const struct example *form = nullptr;
    while ((form = examples_find(builder->installer.examples, "requests", form)) != nullptr) {
        if (form->own != nullptr) {
            handling_apply(&builder->installer, &builder->kinds, form,
                           choose_handling(builder, form), content);
        }
    }
    setup_remove_empty_tiles(content, builder->installer.station);
}

static bool add_programmes(struct builder *builder, json_t *bare, struct addition *out)
{
    if (!take_kind(builder)) {
        return false;
    }
    take_chosen(builder);
    decline_other_forms(builder, bare);
    *out = installer_finish(&builder->installer);
    for (size_t i = 0; i < builder->questions_len; i++) {
        if (!questions_fill(&builder->questions[i], out->content)) {
            LOG_WARN("a new station is refused: the answers do not fit a programme");
            return false;
        }
    }
    fit_to_station(builder, out->content);
    return true;
}

/* ---- a copy of another station ---- */

/* Copies two settings from the original station: its check-in rule, without the reference to one of
 * its areas (`grid`), and the list of shared forms that it declines. The copied home screen needs
 * both. The name, address, phone and hours are asked for anew. */
static void copy_station_keys(const struct second_station *second, json_t *content)
{
    json_auto_t *check_in = json_deep_copy(json_object_get(second->model_keys, "check_in"));
    json_object_del(check_in, "grid");
    (void)copy_set(content, &(struct thing){"station", second->id, "", "check_in"}, check_in);
    (void)copy_set(content, &(struct thing){"station", second->id, "", "declines"},
                   json_object_get(second->model_keys, "declines"));
}

/* Applies the manager's review to the objects copied from another station: removes those that were
 * not chosen, and stores the answers in the others. Returns false if an answer is invalid or
 * missing, because an unreviewed value may be true only of the original station. */
static bool answer_parts(const struct second_station *second, const struct setup_order *order,
                         struct second_part *part, json_t *content)
{
    json_auto_t *left_out = json_array();
    bool is_answered = true;
    for (; is_answered && part != nullptr; part = part->next) {
        bool is_taken = !part->is_optional;
        for (size_t i = 0; i < order->programmes_len; i++) {
            is_taken = is_taken || str_equal(order->programmes[i], part->key);
        }
        if (!is_taken) {
            json_array_append_new(left_out, json_string(part->object));
            continue;
        }
        for (size_t i = 0; i < part->questions.n; i++) {
            is_answered &= json_object_get(order->facts, part->questions.all[i].name) != nullptr;
        }
        questions_load(&part->questions, order->facts);
        is_answered = is_answered && second_fill_part(second, part, content);
    }
    second_leave_out(second, content, left_out);
    return is_answered;
}

static bool add_copies(struct builder *builder, const json_t *bare, struct addition *out)
{
    const struct setup_order *order = builder->order;
    struct installer *installer = &builder->installer;
    struct second_station second;
    *out = (struct addition){json_copy((json_t *)bare), json_array(), json_array()};
    bool is_made = second_begin(&second, installer->examples, order->model, installer->station);
    if (is_made) {
        struct second_part *parts = second_list_parts(&second, &order->answers, LANG_EN);
        json_object_update(out->content, second.objects);
        copy_station_keys(&second, out->content);
        is_made = answer_parts(&second, order, parts, out->content);
    }
    if (is_made) {
        installer_begin(installer, installer->examples, second.id, out->content);
        fit_to_station(builder, out->content);
    }
    second_fini(&second);
    return is_made;
}

enum status setup_make_station(struct examples *examples, const struct setup_order *order,
                               const char **station, struct addition *out)
{
    struct builder builder = {.order = order, .taken = tree_make(examples->arena, NODE_LIST)};
    *out = (struct addition){};
    enum status status = kinds_read(examples->arena, &builder.kinds);
    if (status != OK) {
        return status;
    }
    builder.kind = kinds_find(&builder.kinds, order->kind);
    *station = setup_make_id(examples, order->answers.texts[SETUP_NAME]);
    json_auto_t *bare = builder.kind != nullptr || order->model != nullptr
                            ? make_bare(examples, order, *station)
                            : nullptr;
    if (bare == nullptr) {
        return ERR_PARSE;
    }
    installer_begin(&builder.installer, examples, *station, bare);
    struct nearby nearby = order->nearby;
    if (!(order->model != nullptr ? add_copies(&builder, bare, out)
                                  : add_programmes(&builder, bare, out)) ||
        !nearby_add(&nearby, (struct nearby_target){out->content, *station, nullptr, ""}, LANG_EN,
                    examples->arena) ||
        !is_sound(examples, bare, out->content)) {
        addition_fini(out);
        status = ERR_PARSE;
    }
    return status;
}

/* Registers the new station's general QR poster. With it, residents can file requests from the
 * station's pages on their phones, if the hub has those pages switched on. */
static enum status add_poster(struct store *store, const struct member *by, const char *station)
{
    struct verdict verdict;
    json_auto_t *fields = json_pack("{ss ss}", "station", station, "by", by->id);
    SCOPED_FREE char *body = json_dumps(fields, JSON_COMPACT);
    const struct apply_context context = {
        .arrived_at = store->env->wall(store->env->ctx), .by_staff = true, .member = by->id};
    return store_submit(store, OP_POSTER_ADD, body, nullptr, &context, nullptr, &verdict);
}

enum status setup_start_station(struct store *store, const struct setup_order *order,
                                struct arena *arena, const char **station)
{
    struct examples examples;
    struct addition made;
    size_t n = 0;
    int64_t revision = 0;
    const char *name = order->answers.texts[SETUP_NAME];
    if (!admin_may_now(store, order->by, "")) {
        return ERR_AUTH;
    }
    *station = setup_find_started(store, name, order->is_first);
    if (*station != nullptr) {
        return OK;
    }
    enum status status = examples_read(store, order->today, LANG_EN, arena, &examples);
    if (status == OK) {
        status = setup_make_station(&examples, order, station, &made);
    }
    if (status != OK) {
        return status;
    }
    const struct content_row *rows = copy_to_rows(made.content, arena, &n);
    addition_fini(&made);
    status = revision_submit(store, rows, n,
                             &(struct revision_source){.by = order->by->id, .is_setup = true},
                             &revision);
    return status == OK ? add_poster(store, order->by, *station) : status;
}
