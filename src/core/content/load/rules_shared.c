#include "core/content/load/rules_shared.h"

#include "base/str.h"
#include "core/content/load/schema_rules.h"

static void check_named(struct checker *checker, const struct object *const *objects, size_t len,
                        const struct object *holder, const struct node *id)
{
    const struct object *form = check_find(objects, len, CONTENT_REQUEST, id->text);
    checker->file = holder->file;
    if (form == NULL || form->station[0] != '\0') {
        check_warn(checker, id->at, MSG_SHARED_UNKNOWN, id->text);
        return;
    }
    for (const struct reference *one = checker->references;
         holder->kind == CONTENT_STATION && one != NULL; one = one->next) {
        if (one->kinds == KIND(REQUEST) && str_equal(one->id, id->text) &&
            str_equal(one->station, holder->id)) {
            checker->file = one->file;
            check_warn(checker, one->at, MSG_SHARED_LEADS_TO_DECLINED, id->text);
        }
    }
}

void check_shared_forms(struct checker *checker, const struct object *const *objects, size_t len)
{
    for (size_t i = 0; checker->errors == 0 && i < len; i++) {
        const struct object *object = objects[i];
        if (object->kind == CONTENT_REQUEST && object_has(object, "replaces")) {
            check_named(checker, objects, len, object, yaml_get(object->node, "replaces"));
        }
        for (const struct node *id = yaml_first(object->node, "declines"); id != NULL;
             id = id->next) {
            check_named(checker, objects, len, object, id);
        }
    }
}
