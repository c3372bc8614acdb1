#include "core/content/load/rules_twins.h"

#include "base/str.h"
#include "core/content/load/check.h"
#include "core/i18n/msg/content_checks.h"

static const char *find_title(const struct node *request)
{
    const struct node *title = yaml_get(request, "shown");
    title = title != nullptr ? title : yaml_get(request, "name");
    return title != nullptr && title->kind == NODE_SCALAR ? title->text : node_word(title, "zh");
}

static bool are_twins(const struct object *a, const struct object *b)
{
    return b->kind == CONTENT_REQUEST && a != b &&
           (object_has(a, "shown") || object_has(b, "shown")) &&
           (a->station[0] == '\0' || b->station[0] == '\0' || str_equal(a->station, b->station)) &&
           str_equal(find_title(object_node(a)), find_title(object_node(b)));
}

static bool is_same_term(const struct node *a, const struct node *b)
{
    static const char *const keys[] = {"unit", "n", "hour", "cutoff"};
    bool is_same =
        str_equal(node_word(a, "before"), node_word(b, "before")) &&
        str_equal(node_word(a, "days_after_contact"), node_word(b, "days_after_contact"));
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        is_same = is_same && str_equal(node_word(yaml_get(a, "within"), keys[i]),
                                       node_word(yaml_get(b, "within"), keys[i]));
    }
    return is_same;
}

static bool has_terms_of(const struct node *request, const struct node *other)
{
    for (const struct node *its = yaml_first(other, "urgencies"); its != nullptr; its = its->next) {
        const struct node *own = yaml_first(request, "urgencies");
        while (own != nullptr && !is_same_term(own, its)) {
            own = own->next;
        }
        if (own == nullptr) {
            return false;
        }
    }
    return true;
}

/* Returns whether the object is being checked, because it was read from a file or touched by the
 * edit. */
static bool is_checked(const struct object *object)
{
    return object->node != nullptr && !object->is_in_force;
}

static void check_one(struct checker *checker, const struct object *object)
{
    const struct node *urgencies = yaml_get(object->node, "urgencies");
    for (const struct object *other = checker->objects; other != nullptr; other = other->next) {
        /* If both forms are being checked, only the later one gets the warning. */
        if ((!is_checked(other) || other->number < object->number) && are_twins(object, other) &&
            !(has_terms_of(object->node, object_node(other)) &&
              has_terms_of(object_node(other), object->node))) {
            checker->file = object->file;
            check_warn(checker, urgencies != nullptr ? urgencies->key_at : object->node->at,
                       MSG_FILE_TWIN_TERMS, check_name(checker, other));
            return;
        }
    }
}

static bool is_too_private(const struct checker *checker, const struct object *object)
{
    bool is_so = node_flag(object->node, "confidential");
    for (const struct node *field = yaml_first(object->node, "fields"); field != nullptr;
         field = field->next) {
        is_so = is_so || (str_starts(node_word(field, "kind"), "choice") &&
                          str_equal(node_word(field, "class"), "personal"));
    }
    for (const struct object *other = checker->objects; other != nullptr; other = other->next) {
        is_so = is_so || are_twins(object, other);
    }
    return is_so;
}

/* Warns if a form that is too private to be offered on phones has the key `by_phone`. It is not an
 * error, because content that shipped with earlier versions may have this mistake. */
static void check_by_phone(struct checker *checker, const struct object *object)
{
    if (node_flag(object->node, "by_phone") && is_too_private(checker, object)) {
        checker->file = object->file;
        check_warn(checker, yaml_get(object->node, "by_phone")->key_at, MSG_FILE_PRIVATE_BY_PHONE);
    }
}

void check_twin_terms(struct checker *checker)
{
    for (const struct object *object = checker->objects; object != nullptr; object = object->next) {
        if (checker->errors == 0 && object->kind == CONTENT_REQUEST && is_checked(object)) {
            check_one(checker, object);
            check_by_phone(checker, object);
        }
    }
}
