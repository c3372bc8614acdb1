/* 队伍建设: a station's posts, courses, abilities and routines. */
#include "base/str.h"
#include "core/content/load/schema_rules.h"
#include "core/i18n/msg/teams.h"
#include "features/roster/content.h"

enum { TERMS = 40 };

VOCABULARY(post_level, POST_LEVEL_LIST);
VOCABULARY(course_level, COURSE_LEVEL_LIST);
VOCABULARY(routine_every, ROUTINE_EVERY_LIST);

static const struct rule course_id_item = {.type = VALUE_ID};
static const struct rule post_rules[] = {
    ID,
    TEXT("name", REQUIRED, NAME),
    TEXT("line", OPTIONAL, LINE),
    VALUE_OF("level", REQUIRED, post_level),
    LIST_OF("courses", OPTIONAL, &course_id_item, 1, TERMS),
    INT("per_grid", OPTIONAL, 1, 99),
};
SHAPE(post, "a post", NULL);

static const struct rule training_rules[] = {
    ID,
    TEXT("name", REQUIRED, NAME),
    VALUE_OF("given_by", REQUIRED, course_level),
    INT("holds_months", OPTIONAL, 1, 120),
};
SHAPE(training, "a course", NULL);

static const struct rule trait_rules[] = {ID, TEXT("name", REQUIRED, CHOICE)};
SHAPE(trait, "an ability or background", NULL);

static const struct rule routine_rules[] = {
    ID,
    TEXT("name", REQUIRED, NAME),
    TEXT("line", OPTIONAL, LINE),
    VALUE_OF("every", REQUIRED, routine_every),
    FLAG("each_grid"),
    REF("series", OPTIONAL, KIND(SERIES)),
};
SHAPE(routine, "a routine", NULL);

static void check_needed(struct checker *checker, const struct node *roster, const struct node *id)
{
    const struct node *course = yaml_first(roster, "courses");
    while (course != NULL && !str_equal(node_word(course, "id"), id->text)) {
        course = course->next;
    }
    if (course == NULL) {
        check_say(checker, id->at, MSG_ROSTER_NO_SUCH_COURSE, check_quote(checker, id->text));
    }
}

static void check_roster(struct checker *checker, const struct node *node)
{
    static const char *const lists[] = {"posts", "courses", "abilities", "backgrounds", "routines"};
    for (size_t i = 0; i < LEN(lists); i++) {
        check_unique(checker, node, lists[i]);
    }
    for (const struct node *post = yaml_first(node, "posts"); post != NULL; post = post->next) {
        for (const struct node *id = yaml_first(post, "courses"); id != NULL; id = id->next) {
            if (id->kind == NODE_SCALAR) {
                check_needed(checker, node, id);
            }
        }
    }
}

static const struct rule request_item = {.type = VALUE_REF, .refs = KIND(REQUEST)};
static const struct rule post_item = {.type = VALUE_OBJECT, .shape = &post_shape};
static const struct rule training_item = {.type = VALUE_OBJECT, .shape = &training_shape};
static const struct rule trait_item = {.type = VALUE_OBJECT, .shape = &trait_shape};
static const struct rule routine_item = {.type = VALUE_OBJECT, .shape = &routine_shape};
static const struct rule roster_rules[] = {
    ID,
    TEXT("name", REQUIRED, NAME),
    LIST_OF("requests", OPTIONAL, &request_item, 1, TERMS),
    LIST_OF("posts", REQUIRED, &post_item, 1, TERMS),
    LIST_OF("courses", OPTIONAL, &training_item, 1, TERMS),
    LIST_OF("abilities", OPTIONAL, &trait_item, 1, TERMS),
    LIST_OF("backgrounds", REQUIRED, &trait_item, 1, TERMS),
    LIST_OF("routines", OPTIONAL, &routine_item, 1, TERMS),
};
SHAPE(roster, "a roster", check_roster);

static const struct section sections[] = {
    {"roster", CONTENT_ROSTER, SECTION_ONE, SCOPE_STATION, &roster_shape},
    {0},
};
const struct schema roster_schema = {.sections = sections};
