#include "core/content/load/rules_shared.h"

#include "base/str.h"
#include "core/i18n/msg/editor.h"

static void check_named(struct checker *checker, const struct object *holder, const struct node *id)
{
    const struct object *form = checker->objects;
    while (form != nullptr && !(form->kind == CONTENT_REQUEST && str_equal(form->id, id->text))) {
        form = form->next;
    }
    checker->file = holder->file;
    if (form == nullptr || form->station[0] != '\0') {
        check_warn(checker, id->at, MSG_SHARED_UNKNOWN, id->text);
        return;
    }
    for (const struct reference *one = checker->references;
         holder->kind == CONTENT_STATION && one != nullptr; one = one->next) {
        if (one->kinds == KIND(REQUEST) && str_equal(one->id, id->text) &&
            str_equal(one->station, holder->id)) {
            checker->file = one->file;
            check_warn(checker, one->at, MSG_SHARED_LEADS_TO_DECLINED, id->text);
        }
    }
}

void check_shared_forms(struct checker *checker)
{
    for (const struct object *object = checker->objects; checker->errors == 0 && object != nullptr;
         object = object->next) {
        if (object->kind == CONTENT_REQUEST && object_has(object, "replaces")) {
            check_named(checker, object, yaml_get(object->node, "replaces"));
        }
        for (const struct node *id = yaml_first(object->node, "declines"); id != nullptr;
             id = id->next) {
            check_named(checker, object, id);
        }
    }
}

bool check_is_hidden(const struct checker *checker, const struct object *form, const char *station)
{
    const json_t *id = json_object_get(object_json(form), "id");
    bool is_hidden = false;
    if (form->kind != CONTENT_REQUEST || form->station[0] != '\0') {
        return false;
    }
    for (const struct object *one = checker->objects; one != nullptr && !is_hidden;
         one = one->next) {
        const json_t *json = str_equal(one->station, station) ? object_json(one) : nullptr;
        const json_t *declines = json_object_get(json, "declines");
        is_hidden = json_equal(json_object_get(json, "replaces"), id);
        for (size_t i = 0; i < json_array_size(declines); i++) {
            is_hidden = is_hidden || json_equal(json_array_get(declines, i), id);
        }
    }
    return is_hidden;
}
