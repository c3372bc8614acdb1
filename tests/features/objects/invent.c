#include "features/objects/invent.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/diff/editable.h"
#include "core/content/load/check.h"
#include "service/registry/features.h"

#define PICK(inventor, list)                                                                       \
    (list)[rng_range(&(inventor)->rng, 0, sizeof(list) / sizeof(list)[0] - 1)]

/* Fragments from which random strings are built. Many have a special meaning in YAML, or are
 * spellings that loading content would normalise. */
static const char *const pieces[] = {
    "手机课", "理发",  "是",       "no",    "true", "null",   "~",   "007",  "1.5",  "a: b",
    "#1",     " #",    "- x",      "[x]",   "{y}",  "，",     "：",  "“引”", "it's", "\"",
    "\\n",    "&a *b", "2027/2/5", "9：30", "１２", "\u3000", "<b>", " ",    "|",    "%@"};

static json_t *invent_string(struct inventor *inventor, const struct rule *rule)
{
    const char *text = PICK(inventor, pieces);
    while (rng_chance(&inventor->rng, 450)) {
        bool breaks = rule->type == VALUE_BODY && rng_chance(&inventor->rng, 400);
        text = arena_printf(inventor->arena, "%s%s%s", text, breaks ? "\n" : "",
                            rng_chance(&inventor->rng, 900) ? PICK(inventor, pieces) : "");
    }
    return json_string(utf8_count(text) <= (size_t)rule->max ? text : "甲");
}

static json_t *invent_number(struct inventor *inventor, const struct rule *rule)
{
    static const int32_t usual[] = {1, 2, 3, 5, 10, 15, 30, 60};
    int32_t number = rng_chance(&inventor->rng, 100) ? rule->max : PICK(inventor, usual);
    return json_integer(number >= rule->min && number <= rule->max ? number : rule->min);
}

static json_t *invent_reference(struct inventor *inventor, uint64_t kinds)
{
    const char *id = "none";
    int64_t seen = 0;
    for (int kind = 0; kind < CONTENT_KIND_COUNT; kind++) {
        const struct object_entry *all = nullptr;
        size_t n = (kinds >> kind & 1) != 0
                       ? objects_list(inventor->studio, (enum content_kind)kind, LANG_ZH,
                                      inventor->arena, &all)
                       : 0;
        for (size_t i = 0; i < n; i++) {
            id = rng_range(&inventor->rng, 0, seen++) == 0 ? all[i].id : id;
        }
    }
    return json_string(id);
}

static void fill(struct inventor *inventor, const struct shape *shape, json_t *object,
                 int per_mille);

static uint64_t find_referred_kinds(const struct rule *rule, const char *key)
{
    if (str_equal(key, "category")) {
        return KIND(CATEGORY);
    }
    return rule->type == VALUE_REF ? rule->refs : KIND(SERIES) | KIND(REQUEST);
}

static json_t *invent(struct inventor *inventor, const struct rule *rule)
{
    static const char *const icons[] = {"doc", "book", "users", "gift"};
    struct rng *rng = &inventor->rng;
    const char *key = rule->key != nullptr ? rule->key : "";
    int late = str_equal(key, "until") || str_equal(key, "ends") || str_equal(key, "closes");
    json_t *value = nullptr;
    if (str_equal(key, "live") || str_equal(key, "replay")) {
        return json_sprintf("https://example.org/%d#a", (int)rng_range(rng, 0, 99));
    }
    if (str_equal(key, "word") || str_equal(key, "pinyin")) {
        return json_string(key[0] == 'w' ? "理发" : "li3 fa4");
    }
    switch (rule->type) {
    case VALUE_TEXT:
    case VALUE_BODY:
        value = invent_string(inventor, rule);
        return rng_chance(rng, 600)
                   ? value
                   : json_pack("{s:o, s:o}", "zh", value, "en", invent_string(inventor, rule));
    case VALUE_STRING:
        return str_equal(key, "letter") ? json_sprintf("%c", (char)rng_range(rng, 'A', 'Z'))
                                        : invent_string(inventor, rule);
    case VALUE_PHONE:
        return json_sprintf("000-%04d", (int)rng_range(rng, 0, 9999));
    case VALUE_INT:
    case VALUE_TENTHS:
        return invent_number(inventor, rule);
    case VALUE_FLAG:
        return json_boolean(rng_chance(rng, 600));
    case VALUE_WORD:
        return json_string(rule->words.list[rng_range(rng, 0, (int64_t)rule->words.len - 1)]);
    case VALUE_DATE:
        return json_make_day(inventor->first_day + (day_number)rng_range(rng, 0, 15) + 15 * late);
    case VALUE_CLOCK:
        return json_sprintf("%02d:00", (int)rng_range(rng, 7, 11) + 6 * late);
    case VALUE_ICON:
        return json_string(PICK(inventor, icons));
    case VALUE_OBJECT:
        value = json_object();
        fill(inventor, rule->shape, value, 200);
        return value;
    case VALUE_LIST:
        value = json_array();
        for (int64_t n = rng_range(rng, rule->min, rule->min + 2); n > 0; n--) {
            json_array_append_new(value, invent(inventor, rule->item));
        }
        return value;
    default:
        return invent_reference(inventor, find_referred_kinds(rule, key));
    }
}

static void fill(struct inventor *inventor, const struct shape *shape, json_t *object,
                 int per_mille)
{
    for (size_t i = 0; i < shape->len; i++) {
        const struct rule *rule = &shape->rules[i];
        bool is_there = json_object_get(object, rule->key) != nullptr;
        bool is_required = rule->presence == REQUIRED;
        if (str_equal(rule->key, "id") || str_equal(rule->key, "picture") ||
            ((is_there || !is_required) && !rng_chance(&inventor->rng, per_mille))) {
            continue;
        }
        if (is_there && !is_required && rng_chance(&inventor->rng, 400)) {
            json_object_del(object, rule->key);
        } else {
            json_object_set_new(object, rule->key, invent(inventor, rule));
        }
    }
}

void invent_keys(struct inventor *inventor, json_t *object, int per_mille)
{
    fill(inventor, editable_section(mechanisms, inventor->kind)->shape, object, per_mille);
}

void invent_repair(struct inventor *inventor, json_t *object, const char *path)
{
    const struct shape *shape = editable_section(mechanisms, inventor->kind)->shape;
    const struct rule *rule = nullptr;
    char *rest = nullptr;
    json_t *holder = object, *value = object;
    /* Find the last key in the path. Its whole value is replaced, even if the path goes on to an
     * index in that list. */
    for (char *step = strtok_r(arena_strdup(inventor->arena, path), ".", &rest); step != nullptr;
         step = strtok_r(nullptr, ".", &rest)) {
        if (json_is_array(value)) {
            value = json_array_get(value, (size_t)strtol(step, nullptr, 10));
        } else if (shape != nullptr && json_is_object(value) && rule_find(shape, step) != nullptr) {
            rule = rule_find(shape, step);
            holder = value;
            value = json_object_get(holder, step);
            shape = rule->item != nullptr ? rule->item->shape : rule->shape;
        }
    }
    if (rule == nullptr || str_equal(rule->key, "id")) {
        invent_keys(inventor, object, 150);
    } else if (rule->presence == OPTIONAL && json_object_get(holder, rule->key) != nullptr) {
        json_object_del(holder, rule->key);
    } else {
        json_object_set_new(holder, rule->key, invent(inventor, rule));
    }
}
