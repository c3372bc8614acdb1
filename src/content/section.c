/* The top of a file: its keys, and the objects of content that stand under them. */
#include <string.h>

#include "content/check.h"

/* A content object at the top of a section: checked, numbered, remembered. */
static void check_entry(struct checker *checker, const struct node *node,
                        const struct section *section)
{
    json_t *json = check_object(checker, node, section->shape);
    const char *id = node_word(node, "id");
    if (json == NULL || !id_is_valid(id)) {
        json_decref(json);
        return;
    }
    json_object_set_new(json, "order", json_integer(checker->order[section->kind]++));
    if (section->kind != CONTENT_STATION) {
        json_object_set_new(json, "station", json_string(checker->station));
    }
    if (section->kind == CONTENT_PLAN) {
        plan_finish(checker, node, json);
    } else if (section->kind == CONTENT_SOUNDS) {
        sounds_finish(checker, node, json);
    } else if (section->kind == CONTENT_MENU || section->kind == CONTENT_SEASON) {
        menu_finish(json);
    }
    check_add(checker, section->kind, id, node, json);
}

static const struct section *section_find(const char *key)
{
    for (size_t i = 0; i < sections_len; i++) {
        if (strcmp(sections[i].key, key) == 0) {
            return &sections[i];
        }
    }
    return NULL;
}

const struct section *section_of_kind(enum content_kind kind)
{
    for (size_t i = 0; i < sections_len; i++) {
        if (sections[i].kind == kind) {
            return &sections[i];
        }
    }
    return NULL;
}

const struct section *section_of_name(const char *name)
{
#define WORD(name, word) word,
    static const char *const words[] = {CONTENT_KIND_LIST(WORD)};
#undef WORD
    size_t n = strcspn(name, "/");
    for (int kind = 0; kind < CONTENT_KIND_COUNT; kind++) {
        if (strlen(words[kind]) == n && memcmp(words[kind], name, n) == 0) {
            return section_of_kind(kind == CONTENT_JOT ? CONTENT_REQUEST : (enum content_kind)kind);
        }
    }
    return NULL;
}

static void check_section(struct checker *checker, const struct node *node,
                          const struct section *section)
{
    bool at_top = checker->station[0] == '\0';
    if (section->scope == SCOPE_STATION && at_top) {
        check_error(checker, node->key_at,
                    "\"%s\" belongs to one station; expected it in that station's folder",
                    section->key);
    } else if (section->scope == SCOPE_ALL && !at_top) {
        check_error(checker, node->key_at,
                    "\"%s\" counts for every station; expected it outside the stations' folders",
                    section->key);
    }
    if (section->form == SECTION_ONE) {
        check_entry(checker, node, section);
        return;
    }
    if (node->kind == NODE_SCALAR && node->text[0] == '\0') {
        return; /* the last entry was deleted */
    }
    if (node->kind != NODE_LIST) {
        check_error(checker, node->at, "not a list; expected a list (- …) of %s",
                    section->shape->noun);
        return;
    }
    for (const struct node *child = node->first; child != NULL; child = child->next) {
        check_entry(checker, child, section);
    }
}

void check_file(struct checker *checker, const struct node *root)
{
    const char *keys = "";
    for (size_t i = 0; i < sections_len; i++) {
        keys = arena_printf(checker->arena, "%s%s%s", keys, i == 0 ? "" : ", ", sections[i].key);
    }
    if (root->kind != NODE_MAP) {
        check_error(checker, root->at, "not a map; expected one of: %s", keys);
        return;
    }
    for (const struct node *child = root->first; child != NULL; child = child->next) {
        const struct section *section = section_find(child->key);
        if (section == NULL) {
            check_error(checker, child->key_at, "unknown key \"%s\"; expected one of: %s",
                        check_quote(checker, child->key), keys);
        } else {
            check_section(checker, child, section);
        }
    }
}
