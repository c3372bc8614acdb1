#include "service/setup/stopping/stopping.h"

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/shared.h"
#include "service/setup/stopping/kept.h"
#include "service/setup/stopping/withdrawal.h"

/* Objects of these kinds are never removed with a programme, because records and past reports
 * depend on them. */
static const uint64_t lasting_kinds = KIND(STATION) | KIND(GRID) | KIND(ESTATE) | KIND(CATEGORY) |
                                      KIND(SUBJECT) | KIND(FIGURE) | KIND(HARDSHIP) | KIND(PHOTO) |
                                      KIND(JOT) | KIND(EMERGENCY) | KIND(ESCALATION);

static bool may_go(const json_t *content, const struct installed_object *object)
{
    if (object->kind == CONTENT_MENU) {
        return copy_menu(content, "resident") != nullptr &&
               !str_equal(json_word(object->json, "audience"), "resident");
    }
    return (lasting_kinds >> object->kind & 1U) == 0 &&
           !json_is_true(json_object_get(object->json, "for_messages")) &&
           (!object->is_shared || object->kind == CONTENT_REQUEST);
}

bool stopping_is_possible(const json_t *content, const struct installed *installed)
{
    return !installed->is_stopped && installed->objects_len > 0 &&
           !str_equal(installed->key, ORIGIN_ALWAYS) && may_go(content, &installed->objects[0]);
}

struct change {
    const json_t *before;
    struct installed_list earlier; /* the programmes of `before` */
    const char *key;
    const char *by;        /* who stops the programme; NULL if it is being started */
    struct installer full; /* an installer on the content with all stopped programmes put back */
    /* The programmes of the full content. Their `is_stopped` is the state that they will have after
     * the change. */
    struct installed_list list;
    json_t *spared; /* the set of the objects that stay because another one depends on them */
};

/* ---- which programmes run ---- */

/* Resolves a running programme `user` that needs a stopped programme `used`: a start also starts
 * `used`, and a stop also stops `user`. Returns false if `user` cannot be stopped. */
static bool reconcile(const struct change *change, struct installed *user, struct installed *used)
{
    if (change->by == nullptr) {
        used->is_stopped = false;
        return true;
    }
    user->is_stopped = stopping_is_possible(change->full.content, user);
    return user->is_stopped;
}

/* Whether this change starts or stops the programme. */
static bool is_switching(const struct change *change, const struct installed *row)
{
    const struct installed *was = installed_find(change->earlier, row->key);
    return was == nullptr || was->is_stopped != row->is_stopped;
}

/* Calls reconcile for each running programme that contains the object `name` of the stopped
 * programme `used`. Returns whether anything has changed. */
static bool reconcile_users(const struct change *change, const char *name, struct installed *used)
{
    bool has_changed = false;
    for (size_t i = 0; i < change->list.len && used->is_stopped; i++) {
        struct installed *user = &change->list.all[i];
        if (!user->is_stopped && installed_has_object(user, name) &&
            is_switching(change, change->by != nullptr ? used : user)) {
            has_changed = reconcile(change, user, used) || has_changed;
        }
    }
    return has_changed;
}

static void reconcile_all(const struct change *change)
{
    for (bool has_changed = true; has_changed;) {
        has_changed = false;
        for (size_t i = 0; i < change->list.len; i++) {
            struct installed *row = &change->list.all[i];
            if (row->is_stopped && row->objects_len > 0) {
                has_changed = reconcile_users(change, row->objects[0].name, row) || has_changed;
            }
        }
    }
}

/* Resolves a dependency between objects that staff have linked, which the examples do not know.
 * Returns whether anything has changed. */
static bool meet(const struct change *change, const struct dependency *dependency)
{
    size_t spared = json_object_size(change->spared);
    for (size_t i = 0; i < change->list.len; i++) {
        const struct installed *row = &change->list.all[i];
        for (size_t k = 1; row->is_stopped && k < row->objects_len; k++) {
            if (str_equal(json_word(row->objects[k].json, "id"), dependency->target)) {
                json_object_set_new(change->spared, row->objects[k].name, json_true());
            }
        }
    }
    bool has_changed = json_object_size(change->spared) > spared;
    for (size_t i = 0; !has_changed && i < change->list.len; i++) {
        struct installed *row = &change->list.all[i];
        has_changed = row->is_stopped && row->objects_len > 0 &&
                      str_equal(json_word(row->objects[0].json, "id"), dependency->target) &&
                      reconcile_users(change, dependency->holder, row);
    }
    return has_changed;
}

/* ---- which objects go ---- */

/* Whether visitors reach the running programme through this page. */
static bool shows(const json_t *page, const struct installed *row)
{
    const json_t *sections = json_object_get(page, "sections");
    const struct installed_object *first = &row->objects[0];
    bool does = first->kind == CONTENT_AMENITY && str_equal(json_word(page, "lists"), "amenities");
    for (size_t i = 0; row->is_own && !does && i < json_array_size(sections); i++) {
        does =
            str_equal(json_word(json_array_get(sections, i), "ref"), json_word(first->json, "id"));
    }
    return does;
}

static bool is_needed(const struct change *change, const struct installed_object *object)
{
    bool is = json_object_get(change->spared, object->name) != nullptr;
    for (size_t i = 0; !is && i < change->list.len; i++) {
        const struct installed *row = &change->list.all[i];
        is = !row->is_stopped && row->objects_len > 0 &&
             (installed_has_object(row, object->name) || shows(object->json, row));
    }
    return is;
}

static void write_record(const struct change *change, struct installed row, json_t *after)
{
    const char *station = change->full.station;
    bool stops = row.is_stopped;
    if (stops == (json_object_get(row.origin, "stopped") != nullptr) &&
        !str_equal(row.key, change->key)) {
        return;
    }
    row.is_stopped = false;
    installed_record(&row, station, after);
    origin_set(after, station, row.key, "stopped",
               stops ? json_make_day(change->full.examples->today) : nullptr);
    origin_set(after, station, row.key, "stopped_by", stops ? json_string(change->by) : nullptr);
}

/* Returns the full content without the stopped programmes' objects. The caller owns it. */
static json_t *remove_stopped(const struct change *change)
{
    json_t *after = json_copy((json_t *)change->full.content);
    for (size_t i = 0; i < change->list.len; i++) {
        const struct installed *row = &change->list.all[i];
        if (row->objects_len > 0) {
            write_record(change, *row, after);
        }
        for (size_t k = 0; row->is_stopped && k < row->objects_len; k++) {
            const struct installed_object *object = &row->objects[k];
            if (may_go(change->full.content, object) && (k == 0 || !is_needed(change, object))) {
                json_object_del(after, object->name);
            }
        }
    }
    return after;
}

/* Marks the removed shared forms as declined by this station. Other stations keep them, and a
 * shared form must not reappear here when the station's own copy is removed. */
static void decline_shared(const struct change *change, json_t *after)
{
    const char *name, *station = change->full.station;
    json_t *object;
    json_object_foreach((json_t *)change->full.content, name, object)
    {
        if (json_object_get(after, name) != nullptr) {
            continue;
        }
        bool is_shared = json_word(object, "station")[0] == '\0';
        const char *id = json_word(object, is_shared ? "id" : "replaces");
        if (is_shared) {
            json_object_set(after, name, object);
        }
        if (id[0] != '\0') {
            shared_set_declined(after, station, id, true);
        }
    }
}

/* ---- a change ---- */

static void list_programmes(struct change *change)
{
    change->list = installed_list(&change->full);
    for (size_t i = 0; i < change->list.len; i++) {
        struct installed *row = &change->list.all[i];
        const struct installed *was = installed_find(change->earlier, row->key);
        if (row->is_stopped) {
            /* This programme is still stopped in the full content, so nothing of it was saved. It
             * is left alone. */
            row->objects_len = 0;
        } else {
            row->is_stopped =
                str_equal(row->key, change->key) ? change->by != nullptr : was && was->is_stopped;
        }
    }
}

/* Applies the change. On entry `result` has the full content without its saved tiles, and on return
 * it has the content after the change. */
static void settle(struct change *change, const json_t *grown, struct addition *result)
{
    json_t *full = result->content, *after = nullptr;
    kept_restore_tiles(full, change->full.station);
    change->full.content = full;
    change->spared = json_object();
    list_programmes(change);
    for (bool is_open = true; is_open;) {
        reconcile_all(change);
        json_decref(after);
        after = remove_stopped(change);
        const struct dependency *one = withdrawal_follow(&change->full, change->before, after);
        while (one != nullptr && !meet(change, one)) {
            one = one->next;
        }
        is_open = one != nullptr;
    }
    withdrawal_fit_tiles(&change->full, change->before, after, result->left_out);
    kept_store(&(struct keeping){change->full.station, change->key, change->before, grown, full},
               after);
    decline_shared(change, after);
    result->content = after;
    json_decref(change->spared);
    json_decref(full);
}

/* Makes the station offer the programme's shared forms again. Staff may have declined such a form
 * on another staff page, and then no programme's record has saved that. */
static void accept_shared(const struct installer *installer, const struct installed *row,
                          json_t *content)
{
    for (size_t i = 0; i < row->objects_len; i++) {
        if (row->objects[i].is_shared && row->objects[i].kind == CONTENT_REQUEST) {
            shared_set_declined(content, installer->station, json_word(row->objects[i].json, "id"),
                                false);
        }
    }
}

static json_t *find_grown(const json_t *restored, const json_t *full)
{
    json_t *grown = json_object(), *object;
    const char *name;
    json_object_foreach((json_t *)full, name, object)
    {
        if (json_object_get(restored, name) != object) {
            json_object_set(grown, name, object);
        }
    }
    return grown;
}

static struct addition make_change(const struct installer *now, struct installed_list earlier,
                                   const char *key, const char *by)
{
    struct change change = {.before = now->content, .earlier = earlier, .key = key, .by = by};
    const struct installed *row = installed_find(change.earlier, key);
    const struct programme *programme = examples_find_programme(now->examples, key);
    json_auto_t *restored = json_copy((json_t *)now->content);
    kept_restore(restored, now->station);
    installer_begin(&change.full, now->examples, now->station, restored);
    struct addition result;
    if (by == nullptr && row == nullptr && programme != nullptr) {
        installer_take(&change.full, programme);
        result = installer_finish(&change.full);
    } else {
        result = (struct addition){json_copy(restored), json_array(), json_array()};
    }
    if (by == nullptr && row != nullptr) {
        accept_shared(now, row, result.content);
    }
    json_auto_t *grown = find_grown(restored, result.content);
    settle(&change, grown, &result);
    return result;
}

struct addition stopping_stop(const struct installer *now, const char *key, const char *by)
{
    return make_change(now, installed_list(now), key, by);
}

struct addition stopping_start(const struct installer *now, const char *key)
{
    return make_change(now, installed_list(now), key, nullptr);
}

struct addition stopping_switch(const struct installer *now, const char *key, const char *by)
{
    struct installed_list list = installed_list(now);
    for (size_t i = 0; i < list.len; i++) {
        list.all[i].is_stopped |= json_object_get(list.all[i].origin, "stopped") != nullptr;
    }
    return make_change(now, list, key, by);
}
