#include "service/updates/brought.h"

#include "service/setup/origin.h"

static void add(const struct examples *examples, struct example *example, struct need **list)
{
    while (*list != nullptr && (*list)->example != example) {
        list = &(*list)->next;
    }
    if (*list == nullptr && example->own == nullptr && !example->is_shared) {
        *list = arena_alloc(examples->arena, sizeof **list);
        **list = (struct need){.example = example};
    }
}

static void add_taken(const struct examples *examples, const json_t *record,
                      const struct node *names, struct need **list)
{
    if (record == nullptr || json_object_get(record, "stopped") != nullptr) {
        return;
    }
    for (const struct node *name = examples_first(names); name; name = examples_next(names, name)) {
        struct example *one = nullptr;
        while ((one = examples_find(examples, name->text, one)) != nullptr) {
            add(examples, one, list);
        }
    }
}

struct need *brought_list_missing(const struct installer *installer)
{
    const struct examples *examples = installer->examples;
    struct need *list = nullptr;
    json_t *records = origin_gather(installer->content);
    add_taken(examples, origin_find(records, installer->station, ORIGIN_ALWAYS),
              yaml_get(examples->plan, "always"), &list);
    for (size_t i = 0; i < examples->programmes_len; i++) {
        const struct programme *one = &examples->programmes[i];
        add_taken(examples, origin_find(records, installer->station, one->key), one->takes, &list);
    }
    json_decref(records);
    for (struct example *one = examples->all; one != nullptr; one = one->next) {
        const struct node *with = one->own == nullptr ? yaml_get(one->node, "with") : nullptr;
        if (with != nullptr && installer_holds(installer, with, true)) {
            add(examples, one, &list);
        }
    }
    return list;
}
