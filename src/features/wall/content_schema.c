/* Walls (features/wall/content.h). */
#include <string.h>

#include "core/content/load/schema_rules.h"
#include "core/i18n/msg/content_checks.h"
#include "features/wall/content.h"

enum { WORDS_MAX = 40, STEPS_MAX = 6, CLAIM_STEPS = 3 };

static const struct rule phrase_item = {.type = VALUE_TEXT, .max = WORDS_MAX};
static const struct rule never_item = {.type = VALUE_STRING, .max = 20};

static const struct rule wall_step_rules[] = {ID, TEXT("name", REQUIRED, TILE),
                                              LIST_OF("phrases", OPTIONAL, &phrase_item, 1, 8)};
SHAPE(wall_step, "a step", NULL);
static const struct rule step_item = {.type = VALUE_OBJECT, .shape = &wall_step_shape};

static const struct rule opinion_rules[] = {ID, TEXT("name", REQUIRED, CHOICE)};
SHAPE(opinion, "an opinion", NULL);
static const struct rule opinion_item = {.type = VALUE_OBJECT, .shape = &opinion_shape};

static size_t count(const struct node *list)
{
    size_t n = 0;
    for (const struct node *item = list->first; item != NULL; item = item->next) {
        n++;
    }
    return n;
}

static void check_wall(struct checker *checker, const struct node *node)
{
    const char *manner = node_word(node, "neighbours");
    const struct node *steps = yaml_get(node, "steps");
    bool is_claim = strcmp(manner, "claim") == 0, is_opinion = strcmp(manner, "opinion") == 0;
    const char *needed = is_claim ? "answers" : is_opinion ? "opinions" : NULL;
    if (needed != NULL && yaml_get(node, needed) == NULL) {
        check_say(checker, node->at, MSG_FILE_WALL_NEEDS, manner, needed);
    }
    if (is_claim && steps != NULL && steps->kind == NODE_LIST && count(steps) != CLAIM_STEPS) {
        check_say(checker, steps->at, MSG_FILE_WALL_STEPS);
    }
}

static const char *const manner_list[] = {"claim", "support", "opinion"};
static const struct rule wall_rules[] = {
    ID,
    REF("page", REQUIRED, KIND(PAGE)),
    REF("request", REQUIRED, KIND(REQUEST)),
    VALUE_OF("neighbours", REQUIRED, manner),
    REF("answers", OPTIONAL, KIND(REQUEST)),
    REF("follows", OPTIONAL, KIND(REQUEST)),
    FLAG("by_phone"),
    REF("series", OPTIONAL, KIND(SERIES)),
    LIST_OF("steps", REQUIRED, &step_item, 2, STEPS_MAX),
    LIST_OF("phrases", OPTIONAL, &phrase_item, 1, 20),
    LIST_OF("funds", OPTIONAL, &phrase_item, 1, 8),
    LIST_OF("opinions", OPTIONAL, &opinion_item, 2, 6),
    LIST_OF("never", OPTIONAL, &never_item, 1, 100),
};
SHAPE(wall, "a wall", check_wall);

static const struct section sections[] = {
    {"walls", CONTENT_WALL, SECTION_LIST, SCOPE_STATION, &wall_shape},
    {0},
};
const struct schema wall_schema = {.sections = sections};
