#include "core/content/load/rules_labels.h"

#include "core/content/catalogue/building.h"
#include "core/i18n/msg/register.h"

static struct text read_name(const struct node *label)
{
    const struct node *name = yaml_get(label, "name");
    return name != nullptr && name->kind == NODE_SCALAR
               ? (struct text){name->text, ""}
               : (struct text){node_word(name, "zh"), node_word(name, "en")};
}

/* Checks that a building's label cannot be read as another building's number, because older kiosks
 * show every building by its number. */
static void check_name_is_clear(struct checker *checker, const struct node *node,
                                const struct estate *estate, const struct building_label *label)
{
    struct estate numbered = *estate;
    numbered.labels_len = 0;
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const char *name = text_in(label->name, lang);
        int32_t other = building_read(&numbered, name);
        if (other != 0 && other != label->number) {
            check_say(checker, node->at, MSG_BUILDING_LABEL_IS_NUMBER, check_quote(checker, name),
                      check_number(checker, other));
            return;
        }
        if (building_read(estate, name) != label->number) {
            check_say(checker, node->at, MSG_BUILDING_LABEL_UNCLEAR, check_quote(checker, name));
            return;
        }
    }
}

void check_labels(struct checker *checker, const struct node *estate_node)
{
    struct building_run runs[ESTATE_RUNS_MAX] = {{0}};
    struct building_label labels[ESTATE_LABELS_MAX] = {{0}};
    const struct node *names[ESTATE_LABELS_MAX] = {};
    struct estate estate = {.buildings = runs, .labels = labels};
    for (const struct node *node = yaml_first(estate_node, "buildings");
         node != nullptr && estate.buildings_len < ESTATE_RUNS_MAX; node = node->next) {
        struct building_run *run = &runs[estate.buildings_len++];
        if (node_int(node, "first", &run->first) && !node_int(node, "last", &run->last)) {
            run->last = run->first;
        }
    }
    for (const struct node *node = yaml_first(estate_node, "labels");
         node != nullptr && estate.labels_len < ESTATE_LABELS_MAX; node = node->next) {
        struct building_label label = {.name = read_name(node)};
        if (!node_int(node, "number", &label.number) || text_is_empty(label.name)) {
            continue;
        }
        bool is_known = building_find_run(&estate, label.number) != nullptr;
        if (!is_known || building_find_label(&estate, label.number, LANG_ZH) != nullptr) {
            check_say(checker, yaml_get(node, "number")->at,
                      is_known ? MSG_BUILDING_LABEL_TWICE : MSG_BUILDING_LABEL_UNKNOWN,
                      check_number(checker, label.number));
        } else {
            names[estate.labels_len] = yaml_get(node, "name");
            labels[estate.labels_len++] = label;
        }
    }
    for (size_t i = 0; i < estate.labels_len; i++) {
        check_name_is_clear(checker, names[i], &estate, &labels[i]);
    }
}
