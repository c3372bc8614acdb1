/* What the tables cannot say of the plan around a station and its points. */
#include <string.h>

#include "core/content/load/check.h"
#include "core/i18n/msg/content_checks.h"

/* Compared with each other; of a longer list its length is the mistake. */
enum { POINTS_MAX = 300, CODE_MAX = 200 };

static void say(struct checker *checker, struct place at, enum msg msg)
{
    check_say(checker, at, (int)msg);
}

/* ---- points ---- */

static const struct node *find_point(const struct node *points, const char *key, const char *word)
{
    int n = 0;
    for (const struct node *point = points->first; point != NULL && n < POINTS_MAX;
         point = point->next, n++) {
        if (strcmp(node_word(point, key), word) == 0) {
            return point;
        }
    }
    return NULL;
}

void check_point(struct checker *checker, const struct node *node)
{
    const char *kind = node_word(node, "kind");
    bool is_building = strcmp(kind, "building") == 0;
    const struct node *number = yaml_get(node, "number"), *name = yaml_get(node, "name");
    const struct node *way = yaml_get(node, "way"), *gate = yaml_get(node, "gate");
    if (number != NULL && !is_building) {
        say(checker, number->key_at, MSG_CHECK_POINT_NUMBER);
    } else if (name == NULL && !(is_building && number != NULL)) {
        say(checker, node->at,
            is_building ? MSG_CHECK_POINT_NO_NAME_OR_NUMBER : MSG_CHECK_POINT_NO_NAME);
    }
    if ((yaml_get(node, "opens") == NULL) != (yaml_get(node, "closes") == NULL)) {
        say(checker, node->at, MSG_CHECK_POINT_HOURS);
    }
    if (strlen(node_word(node, "code")) > CODE_MAX) {
        check_say(checker, yaml_get(node, "code")->at, MSG_CHECK_POINT_CODE,
                  text_number(checker->arena, CODE_MAX), text_number(checker->arena, CODE_MAX / 3));
    }
    if (gate != NULL && !is_building) {
        say(checker, gate->key_at, MSG_CHECK_POINT_GATE);
    }
    if (yaml_get(node, "instead") != NULL &&
        (strcmp(kind, "gate") != 0 || yaml_get(node, "opens") == NULL)) {
        say(checker, yaml_get(node, "instead")->key_at, MSG_CHECK_POINT_INSTEAD);
    }
    int n = 0;
    for (const struct node *at = way != NULL ? way->first : NULL; at != NULL; at = at->next) {
        n++;
    }
    if (way != NULL && (gate == NULL || n % 2 != 0)) {
        say(checker, way->at, gate == NULL ? MSG_CHECK_POINT_WAY_NO_GATE : MSG_CHECK_POINT_WAY_ODD);
    }
}

/* The point's `key`, if it has one, names a gate of the plan. */
static void check_names_gate(struct checker *checker, const struct node *points,
                             const struct node *point, const char *key)
{
    const struct node *gate = yaml_get(point, key);
    const struct node *meant =
        gate != NULL ? find_point(points, "id", node_word(point, key)) : NULL;
    if (gate != NULL && (meant == NULL || strcmp(node_word(meant, "kind"), "gate") != 0)) {
        check_say(checker, gate->at, MSG_CHECK_POINT_NO_GATE,
                  check_quote(checker, node_word(point, key)));
    }
}

void check_plan(struct checker *checker, const struct node *node)
{
    const struct node *points = yaml_get(node, "points");
    check_unique(checker, node, "points");
    if (points == NULL || points->kind != NODE_LIST) {
        return;
    }
    int n = 0;
    for (const struct node *point = points->first; point != NULL && n < POINTS_MAX;
         point = point->next, n++) {
        const struct node *number = yaml_get(point, "number");
        const struct node *first =
            number != NULL ? find_point(points, "number", node_word(point, "number")) : NULL;
        if (first != NULL && first != point) {
            check_say(checker, number->at, MSG_CHECK_POINT_TWICE,
                      check_quote(checker, node_word(point, "number")),
                      text_number(checker->arena, first->at.line));
        }
        check_names_gate(checker, points, point, "gate");
        check_names_gate(checker, points, point, "instead");
        if (strcmp(node_word(point, "kind"), "here") == 0 &&
            find_point(points, "kind", "here") != point) {
            say(checker, point->at, MSG_CHECK_POINT_HERE_TWICE);
        }
    }
}

void check_plan_ref(struct checker *checker, const struct node *ref)
{
#define WORD(name, word) word,
    static const char *const words[] = {PLAN_POINT_LIST(WORD)};
#undef WORD
    const char *all = "";
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (ref->kind == NODE_SCALAR && strcmp(ref->text, words[i]) == 0) {
            return;
        }
        all = arena_printf(checker->arena, "%s%s%s", all, i == 0 ? "" : ", ", words[i]);
    }
    check_say(checker, ref->at, MSG_CHECK_POINT_KIND, all);
}

void check_plans(struct checker *checker, const struct object *const *objects, size_t len)
{
    for (size_t i = 1; i < len; i++) {
        for (size_t k = 0; objects[i]->kind == CONTENT_PLAN && k < i; k++) {
            if (objects[k]->kind == CONTENT_PLAN &&
                strcmp(objects[k]->station, objects[i]->station) == 0 &&
                strcmp(objects[k]->id, objects[i]->id) != 0) {
                checker->file = objects[i]->file;
                if (checker->is_edit) {
                    check_say(checker, objects[i]->node->at, MSG_CHECK_PLAN_EXISTS);
                } else {
                    check_say(checker, objects[i]->node->at, MSG_CHECK_PLAN_SECOND, objects[k]->id);
                }
            }
        }
    }
}
