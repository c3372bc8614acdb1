/* Decides which programmes a staff member is offered to stop. Only a manager may stop one if that
 * removes or changes an object of a managers-only kind. Simulating every stop would take seconds,
 * so this judges by the ids that those objects mention, and leaves the stop link out when in
 * doubt. */
#include "base/str.h"
#include "core/content/diff/editable.h"
#include "hub/web/programmes/page.h"

static bool is_for_heads(enum content_kind kind)
{
    const struct editable_kind *editable = editable_find(kind);
    return editable != nullptr && editable->is_for_heads;
}

/* Adds every string within the JSON `value` to the set `ids`, because any of them may be the id of
 * another object. */
static void add_mentions(json_t *value, json_t *ids)
{
    const char *key;
    json_t *member;
    if (json_is_string(value)) {
        json_object_set_new(ids, json_string_value(value), json_true());
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        add_mentions(json_array_get(value, i), ids);
    }
    json_object_foreach(value, key, member)
    {
        if (!str_equal(key, "id") && !str_equal(key, "icon") && !str_equal(key, "kind")) {
            add_mentions(member, ids);
        }
    }
}

/* Adds to `ids` the objects that a key `with` names anywhere in this YAML node. A shipped example
 * object, or a choice in its form, is removed when its `with` object is. */
static void add_companions(const struct examples *examples, const struct node *node, json_t *ids)
{
    const struct node *with = node->kind == NODE_MAP ? yaml_get(node, "with") : nullptr;
    for (const struct node *name = examples_first(with); name; name = examples_next(with, name)) {
        for (const struct example *one = examples_find(examples, name->text, nullptr);
             one != nullptr; one = examples_find(examples, name->text, one)) {
            if (one->own != nullptr) {
                json_object_set_new(ids, one->own, json_true());
            }
        }
    }
    for (const struct node *child = node->first; child != nullptr; child = child->next) {
        add_companions(examples, child, ids);
    }
}

/* Returns the set of the ids on which managers-only objects depend. The caller owns it. */
static json_t *gather_guarded(const struct programme_page *page)
{
    json_t *ids = json_object(), *object;
    const char *name;
    for (size_t i = 0; editable_at(i) != nullptr; i++) {
        const struct editable_kind *editable = editable_at(i);
        json_object_foreach(editable->is_for_heads ? (json_t *)page->installer.content : nullptr,
                            name, object)
        {
            if (copy_is_of_kind(name, content_kind_word(editable->kind))) {
                add_mentions(object, ids);
            }
        }
    }
    for (const struct example *one = page->examples.all; one != nullptr; one = one->next) {
        /* Statistics (figures) are skipped, because stopping a programme keeps them for past
         * reports. */
        if (one->own != nullptr && one->section->kind != CONTENT_FIGURE &&
            is_for_heads(one->section->kind)) {
            add_companions(&page->examples, one->node, ids);
        }
    }
    return ids;
}

/* Sets `stops[at]` for the programme at that index, and likewise for every programme that would
 * stop with it. A programme stops too if it can be stopped and includes a stopping programme's main
 * content object, which is `objects[0]` and gives that programme its name. */
static void mark_stopping(const struct programme_page *page, size_t at, bool *stops)
{
    const struct installed *all = page->list.all;
    stops[at] = true;
    for (size_t i = 0; i < page->list.len; i++) {
        if (!stops[i] && installed_has_object(&all[i], all[at].objects[0].name) &&
            stopping_is_possible(page->installer.content, &all[i])) {
            mark_stopping(page, i, stops);
        }
    }
}

static bool is_still_used(const struct programme_page *page, const bool *stops, const char *name)
{
    for (size_t i = 0; i < page->list.len; i++) {
        const struct installed *row = &page->list.all[i];
        if (!stops[i] && !row->is_stopped && installed_has_object(row, name)) {
            return true;
        }
    }
    return false;
}

static bool needs_head(const struct programme_page *page, const json_t *guarded, size_t at)
{
    bool *stops = arena_array(page->turn->arena, page->list.len, sizeof *stops);
    mark_stopping(page, at, stops);
    for (size_t i = 0; i < page->list.len; i++) {
        const struct installed *row = &page->list.all[i];
        for (size_t k = 0; stops[i] && k < row->objects_len; k++) {
            const struct installed_object *object = &row->objects[k];
            if ((is_for_heads(object->kind) ||
                 json_object_get(guarded, json_word(object->json, "id")) != nullptr) &&
                (k == 0 || !is_still_used(page, stops, object->name))) {
                return true;
            }
        }
    }
    return false;
}

const bool *programme_list_stoppable(const struct programme_page *page)
{
    bool is_head = page->turn->member.role == MEMBER_HEAD;
    bool *may = arena_array(page->turn->arena, page->list.len, sizeof *may);
    json_auto_t *guarded = is_head ? nullptr : gather_guarded(page);
    for (size_t i = 0; i < page->list.len; i++) {
        may[i] = stopping_is_possible(page->installer.content, &page->list.all[i]) &&
                 (is_head || !needs_head(page, guarded, i));
    }
    return may;
}
