#include "service/setup/lacking.h"

#include "core/content/load/check.h"
#include "service/setup/tree.h"

const char *lacking_find_programme(const struct node *kind, enum essential essential)
{
    const struct node *all = yaml_get(kind, "essentials");
    return all != nullptr ? node_word(all, essentials_get_word(essential)) : "";
}

const char *lacking_check(const struct examples *examples, const char *nearest, enum lang lang)
{
    struct checker checker = {.features = examples->features,
                              .sections = sections_gather(examples->features),
                              .arena = examples->arena,
                              .folder = "",
                              .file = "",
                              .station = "",
                              .lang = lang,
                              .is_edit = true};
    const struct rule *rule =
        rule_find(section_of_kind(&checker.sections, CONTENT_STATION)->shape, "nearest");
    if (nearest[0] != '\0') {
        struct node *map = tree_make(examples->arena, NODE_MAP);
        /* All five essential facilities have the same rule, so any of them serves for the check. */
        const char *word = essentials_get_word(ESSENTIAL_WATER);
        json_decref(check_value(
            &checker, tree_set(examples->arena, map, word, tree_text(examples->arena, nearest)),
            rule_find(rule->shape, word)));
    }
    return checker.notes != nullptr ? checker.notes->note.text : nullptr;
}

void lacking_add_keys(const struct setup_lacking *lacking, struct node *keys, struct arena *arena)
{
    struct node *lacks = tree_make(arena, NODE_LIST), *nearest = tree_make(arena, NODE_MAP);
    for (enum essential one = 0; one < ESSENTIAL_COUNT; one++) {
        const char *word = essentials_get_word(one), *place = lacking->nearest[one];
        if (place != nullptr) {
            (void)tree_append(arena, lacks, nullptr, tree_text(arena, word));
        }
        if (place != nullptr && place[0] != '\0') {
            (void)tree_set(arena, nearest, word, tree_text(arena, place));
        }
    }
    if (lacks->first != nullptr) {
        (void)tree_set(arena, keys, "lacks", lacks);
    }
    if (nearest->first != nullptr) {
        (void)tree_set(arena, keys, "nearest", nearest);
    }
}
