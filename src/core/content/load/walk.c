/* Walks a file's tree along the tables of the schema. */
#include <stdio.h>
#include <string.h>

#include "base/utf8.h"
#include "core/content/catalogue/week_json.h"
#include "core/content/load/check.h"
#include "core/i18n/msg/content_checks.h"

static struct reference *refer(struct checker *checker, const struct node *node, uint64_t kinds)
{
    struct reference *reference = arena_alloc(checker->arena, sizeof *reference);
    *reference = (struct reference){
        .id = node->text,
        .station = checker->station,
        .file = checker->file,
        .at = node->at,
        .kinds = kinds,
        .next = checker->references,
    };
    checker->references = reference;
    return reference;
}

void check_refer(struct checker *checker, const struct node *node, uint64_t kinds)
{
    (void)refer(checker, node, kinds);
}

void check_refer_category(struct checker *checker, const struct node *node, const char *of)
{
    if (node != NULL && node->kind == NODE_SCALAR && node->text[0] != '\0') {
        refer(checker, node, 1U << CONTENT_CATEGORY)->of = of;
    }
}

void check_refer_session(struct checker *checker, const struct node *node)
{
    struct session_ref ref;
    if (node->kind != NODE_SCALAR) {
        return;
    }
    if (!session_id_parse(node->text, &ref)) {
        check_say(checker, node->at, MSG_FILE_NO_SESSION, check_quote(checker, node->text));
        return;
    }
    struct session_ref *kept = arena_alloc(checker->arena, sizeof *kept);
    *kept = ref;
    struct reference *reference = refer(checker, node, 1U << CONTENT_SERIES | 1U << CONTENT_ROOM);
    reference->id = kept->bookable;
    reference->session = kept;
}

const char *key_words(enum lang lang, const char *what, const char *shape, const char *name)
{
    char group[2 * CONTENT_KEY_SIZE];
    (void)snprintf(group, sizeof group, "%s.%s", what, shape);
    return text_word(lang, group, name);
}

const char *shape_keys(const struct checker *checker, const struct shape *shape)
{
    const char *keys = "";
    for (size_t i = 0; i < shape->len; i++) {
        keys = check_join(checker, keys, shape->rules[i].key);
    }
    return keys;
}

const char *shape_noun(const struct checker *checker, const struct shape *shape)
{
    const char *noun = text_word(checker->lang, "noun", shape->word);
    return noun != NULL               ? noun
           : checker->lang == LANG_EN ? shape->noun
                                      : text_get(checker->lang, MSG_FILE_ENTRY);
}

static json_t *check_list(struct checker *checker, const struct node *node, const struct rule *rule)
{
    if (node->kind != NODE_LIST) {
        check_say(checker, node->at, MSG_FILE_NOT_LIST, rule_expects(checker, rule));
        return NULL;
    }
    json_t *array = json_array();
    int32_t n = 0;
    for (const struct node *child = node->first; child != NULL; child = child->next) {
        json_t *item = check_value(checker, child, rule->item);
        if (item != NULL) {
            json_array_append_new(array, item);
        }
        n++;
    }
    if ((n < rule->min && json_array_size(array) == (size_t)n) || n > rule->max) {
        check_say(checker, node->at, n > rule->max ? MSG_CHECK_LIST_FULL : MSG_CHECK_LIST,
                  text_number(checker->arena, n), rule_expects(checker, rule));
    }
    return array;
}

json_t *check_value(struct checker *checker, const struct node *node, const struct rule *rule)
{
    if (rule->type == VALUE_OBJECT) {
        return check_object(checker, node, rule->shape);
    }
    if (rule->type == VALUE_LIST) {
        return check_list(checker, node, rule);
    }
    return check_scalar(checker, node, rule);
}

static void say_missing(struct checker *checker, const struct node *node, const struct shape *shape,
                        const struct rule *rule)
{
    const char *label =
        checker->is_edit ? key_words(checker->lang, "key", shape->word, rule->key) : NULL;
    check_say(checker, node->at, MSG_CHECK_MISSING, label != NULL ? label : rule->key,
              shape_noun(checker, shape), rule_expects(checker, rule));
    check_note_missing(checker, rule->key);
}

void check_stricter(struct checker *checker, const struct node *map, const struct shape *shape,
                    const struct rule *rule)
{
    const struct node *value = yaml_get(map, rule->key);
    const struct rule *usual = rule_find(shape, rule->key);
    if (value == NULL && usual->presence == OPTIONAL) {
        say_missing(checker, map, shape, rule);
    }
    for (enum lang lang = 0; value != NULL && rule->type == VALUE_TEXT && lang < LANG_COUNT;
         lang++) {
        const struct node *text = value->kind == NODE_MAP
                                      ? yaml_get(value, lang == LANG_ZH ? "zh" : "en")
                                  : lang == LANG_ZH ? value
                                                    : NULL;
        int64_t len =
            text != NULL && text->kind == NODE_SCALAR ? (int64_t)utf8_count(text->text) : 0;
        if (len > rule_most(rule, lang) && len <= rule_most(usual, lang)) {
            check_say(checker, text->at, MSG_CHECK_LONG, check_number(checker, len),
                      check_number(checker, rule_most(rule, lang)));
        }
    }
}

static void check_missing(struct checker *checker, const struct node *node,
                          const struct shape *shape)
{
    for (size_t i = 0; i < shape->len; i++) {
        const struct rule *rule = &shape->rules[i];
        if (rule->presence == REQUIRED && yaml_get(node, rule->key) == NULL &&
            !(yaml_get(node, "week") != NULL && week_replaces_key(shape->word, rule->key))) {
            say_missing(checker, node, shape, rule);
        }
    }
}

json_t *check_object(struct checker *checker, const struct node *node, const struct shape *shape)
{
    if (node->kind != NODE_MAP) {
        check_say(checker, node->at, MSG_FILE_NOT_MAP, shape_noun(checker, shape),
                  shape_keys(checker, shape));
        return NULL;
    }
    json_t *object = json_object();
    bool has_strange_word = false;
    for (const struct node *child = node->first; child != NULL; child = child->next) {
        const struct rule *rule = rule_find(shape, child->key);
        json_t *value = rule != NULL ? check_value(checker, child, rule) : NULL;
        if (rule == NULL && child->is_bare) {
            check_say(checker, child->key_at, MSG_FILE_COMMA, check_quote(checker, child->key));
        } else if (rule == NULL) {
            check_say(checker, child->key_at, MSG_FILE_KEY, check_quote(checker, child->key),
                      shape_noun(checker, shape), shape_keys(checker, shape));
        } else if (value != NULL) {
            json_object_set_new(object, rule->key, value);
        } else if (rule->type == VALUE_WORD) {
            has_strange_word = true;
        }
    }
    check_missing(checker, node, shape);
    /* Which other keys belong here depends on such words. */
    if (shape->check != NULL && !has_strange_word) {
        shape->check(checker, node);
    }
    return object;
}
