#include "core/content/load/schema_group.h"

#include "base/str.h"
#include "core/i18n/msg/editor.h"

const struct rule also_in_item = {.type = VALUE_REF, .refs = KIND(CATEGORY)};

static void check_member(struct checker *checker, const struct node *node)
{
    if (node->first == nullptr || node->first->next != nullptr) {
        check_say(checker, node->at, MSG_GROUP_ONE_EACH);
    }
}

#define X(name, word) REF(word, OPTIONAL, KIND(name)),
static const struct rule group_member_rules[] = {GROUP_KIND_LIST(X)};
#undef X
SHAPE(group_member, "a thing in a group", check_member);
const struct rule group_member_item = {.type = VALUE_OBJECT, .shape = &group_member_shape};

void check_holds(struct checker *checker, const struct node *tile)
{
    const struct node *holds = yaml_get(tile, KEY_HOLDS);
    if (holds != nullptr &&
        (!str_equal(node_word(tile, "target"), "services") || yaml_get(tile, "ref") != nullptr)) {
        check_say(checker, holds->key_at, MSG_GROUP_WRONG_TARGET);
    }
}

static bool is_of_events(const struct object *const *objects, size_t len, const char *id)
{
    for (size_t i = 0; i < len; i++) {
        if (objects[i]->kind == CONTENT_CATEGORY && str_equal(objects[i]->id, id)) {
            return str_equal(node_word(object_node(objects[i]), "of"), "activities");
        }
    }
    return false;
}

void check_also_in(struct checker *checker, const struct object *const *objects, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        if (objects[i]->kind == CONTENT_SERIES || !object_has(objects[i], KEY_ALSO_IN)) {
            continue;
        }
        for (const struct node *one = yaml_first(object_node(objects[i]), KEY_ALSO_IN);
             one != nullptr; one = one->next) {
            if (one->kind == NODE_SCALAR && is_of_events(objects, len, one->text)) {
                checker->file = objects[i]->file;
                check_say(checker, one->at, MSG_GROUP_ONLY_EVENTS);
            }
        }
    }
}
