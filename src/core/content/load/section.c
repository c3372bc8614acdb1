/* The top of a file: its keys, and the objects of content that stand under them. */
#include <assert.h>
#include <string.h>

#include "core/content/load/check.h"
#include "core/i18n/msg/content_checks.h"

/* A content object at the top of a section: checked, numbered, remembered. */
static void check_entry(struct checker *checker, const struct node *node,
                        const struct section *section)
{
    json_t *json = check_object(checker, node, section->shape);
    const char *id = node_word(node, "id");
    if (json == NULL || !id_is_valid(id)) {
        json_decref(json);
        checker->has_unread = true;
        return;
    }
    json_object_set_new(json, "order", json_integer(checker->order[section->kind]++));
    if (section->kind != CONTENT_STATION) {
        json_object_set_new(json, "station", json_string(checker->station));
    }
    if (section->kind == CONTENT_PLAN || section->kind == CONTENT_PHOTO) {
        picture_finish(checker, node, json);
    } else if (section->kind == CONTENT_SOUNDS) {
        sounds_finish(checker, node, json);
    } else if (section->kind == CONTENT_MENU || section->kind == CONTENT_SEASON) {
        menu_finish(json);
    }
    check_add(checker, section->kind, id, node, json);
}

static void index_sections(const struct schema *schema, const struct section **of_kind)
{
    for (const struct section *section = schema->sections; section->key != NULL; section++) {
        assert(of_kind[section->kind] == NULL);
        of_kind[section->kind] = section;
    }
}

struct sections sections_gather(const struct mechanism *const *features)
{
    const struct section *of_kind[CONTENT_KIND_COUNT] = {0};
    struct sections sections = {0};
    index_sections(&core_schema, of_kind);
    for (; *features != NULL; features++) {
        if ((*features)->schema != NULL) {
            index_sections((*features)->schema, of_kind);
        }
    }
    for (int kind = 0; kind < CONTENT_KIND_COUNT; kind++) {
        if (of_kind[kind] != NULL) {
            sections.all[sections.len++] = of_kind[kind];
        }
    }
    return sections;
}

const struct section *section_of_key(const struct sections *sections, const char *key)
{
    for (size_t i = 0; i < sections->len; i++) {
        if (strcmp(sections->all[i]->key, key) == 0) {
            return sections->all[i];
        }
    }
    return NULL;
}

const struct section *section_of_kind(const struct sections *sections, enum content_kind kind)
{
    for (size_t i = 0; i < sections->len; i++) {
        if (sections->all[i]->kind == kind) {
            return sections->all[i];
        }
    }
    return NULL;
}

const struct section *section_of_name(const struct sections *sections, const char *name)
{
#define WORD(name, word) word,
    static const char *const words[] = {CONTENT_KIND_LIST(WORD)};
#undef WORD
    size_t n = strcspn(name, "/");
    for (int kind = 0; kind < CONTENT_KIND_COUNT; kind++) {
        if (words[kind][0] == name[0] && strlen(words[kind]) == n &&
            memcmp(words[kind], name, n) == 0) {
            return section_of_kind(sections,
                                   kind == CONTENT_JOT ? CONTENT_REQUEST : (enum content_kind)kind);
        }
    }
    return NULL;
}

static bool shape_has_key(const struct shape *shape, const char *word)
{
    for (size_t i = 0; shape != NULL && i < shape->len; i++) {
        const struct rule *rule = &shape->rules[i];
        if (strcmp(rule->key, word) == 0 ||
            shape_has_key(rule->item != NULL ? rule->item->shape : rule->shape, word)) {
            return true;
        }
    }
    return false;
}

bool schema_has_key(const struct sections *sections, const char *word)
{
    bool is_key = strcmp(word, "zh") == 0 || strcmp(word, "en") == 0;
    for (size_t i = 0; i < sections->len && !is_key; i++) {
        is_key = strcmp(sections->all[i]->key, word) == 0 ||
                 shape_has_key(sections->all[i]->shape, word);
    }
    return is_key;
}

static void check_section(struct checker *checker, struct node *node, const struct section *section)
{
    bool at_top = checker->station[0] == '\0';
    if (section->scope == (at_top ? SCOPE_STATION : SCOPE_ALL)) {
        check_say(checker, node->key_at, at_top ? MSG_FILE_OF_ONE : MSG_FILE_OF_ALL, section->key);
        checker->has_unread = true;
        return;
    }
    meant_section(checker, node, section);
    if (section->form == SECTION_ONE) {
        check_entry(checker, node, section);
        return;
    }
    for (const struct node *child = node->first; child != NULL; child = child->next) {
        check_entry(checker, child, section);
    }
}

static void complain_of_key(struct checker *checker, const struct node *node, const char *keys)
{
    struct near near = {.typed = node->key};
    const char *key = check_quote(checker, node->key);
    for (size_t i = 0; i < checker->sections.len; i++) {
        near_offer(&near, checker->sections.all[i]->key);
    }
    checker->has_unread = true;
    if (near.word != NULL &&
        (node->kind == NODE_LIST || !schema_has_key(&checker->sections, node->key))) {
        check_say(checker, node->key_at, MSG_FILE_KEY_NEAR, key, near.word);
    } else if (schema_has_key(&checker->sections, node->key)) {
        check_say(checker, node->key_at, MSG_FILE_NO_INDENT, key);
    } else {
        check_say(checker, node->key_at, MSG_FILE_SECTION, key, keys);
    }
}

void check_file(struct checker *checker, struct node *root)
{
    const char *keys = "";
    for (size_t i = 0; i < checker->sections.len; i++) {
        keys = check_join(checker, keys, checker->sections.all[i]->key);
    }
    if (root->kind != NODE_MAP) {
        check_say(checker, root->at, MSG_FILE_NO_SECTION, keys);
        checker->has_unread = true;
        return;
    }
    /* A line that has lost its indent takes an entry apart; all else would only repeat that. */
    for (const struct node *child = root->first; child != NULL; child = child->next) {
        if (section_of_key(&checker->sections, child->key) == NULL) {
            complain_of_key(checker, child, keys);
            return;
        }
    }
    for (struct node *child = root->first; child != NULL; child = child->next) {
        check_section(checker, child, section_of_key(&checker->sections, child->key));
    }
}
