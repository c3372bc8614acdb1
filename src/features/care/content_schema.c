/* 探访关爱: kinds of care, what is noted at a visit, needs and ability classes. */
#include "base/str.h"
#include "core/content/load/schema_rules.h"
#include "core/i18n/msg/care.h"
#include "features/care/content.h"

static void check_care_kind(struct checker *checker, const struct node *node)
{
    const char *way = node_word(node, "way");
    bool is_watch = str_equal(way, "curtain") || str_equal(way, "call");
    if (is_watch != (node_word(node, "until")[0] != '\0')) {
        check_say(checker, node->at, MSG_CARE_FILE_UNTIL);
    }
    if (str_equal(way, "curtain") && !node_flag(node, "consent")) {
        check_say(checker, node->at, MSG_CARE_FILE_CONSENT);
    }
}

VOCABULARY(care_way, CARE_WAY_LIST);
static const struct rule care_kind_rules[] = {
    ID,
    TEXT("name", REQUIRED, NAME),
    VALUE_OF("way", REQUIRED, care_way),
    INT("every_days", REQUIRED, 1, CARE_EVERY_DAYS_MAX),
    CLOCK("until", OPTIONAL),
    FLAG("consent"),
    FLAG("noted"),
};
SHAPE(care_kind, "a kind of care", check_care_kind);
static const struct rule care_kind_item = {.type = VALUE_OBJECT, .shape = &care_kind_shape};

static const struct rule care_choice_rules[] = {ID, TEXT("name", REQUIRED, CHOICE)};
SHAPE(care_choice, "a choice", NULL);
static const struct rule care_choice_item = {.type = VALUE_OBJECT, .shape = &care_choice_shape};

static const struct rule care_note_rules[] = {
    ID,
    TEXT("name", REQUIRED, CHOICE),
    LIST_OF("options", REQUIRED, &care_choice_item, 2, CARE_OPTIONS_MAX),
};
SHAPE(care_note, "something to note", NULL);
static const struct rule care_note_item = {.type = VALUE_OBJECT, .shape = &care_note_shape};

static const struct rule service_item = {.type = VALUE_REF, .refs = KIND(SERVICE)};
static const struct rule care_ability_rules[] = {
    ID,
    TEXT("name", REQUIRED, CHOICE),
    FLAG("carried"),
    LIST_OF("services", OPTIONAL, &service_item, 1, 12),
};
SHAPE(care_ability, "an ability class", NULL);
static const struct rule care_ability_item = {.type = VALUE_OBJECT, .shape = &care_ability_shape};

static void check_care(struct checker *checker, const struct node *node)
{
    check_unique(checker, node, "kinds");
    check_unique(checker, node, "needs");
    check_unique(checker, node, "abilities");
}

static const struct rule care_rules[] = {
    ID,
    LIST_OF("kinds", REQUIRED, &care_kind_item, 1, CARE_KINDS_MAX),
    LIST_OF("notes", OPTIONAL, &care_note_item, 1, CARE_NOTES_MAX),
    LIST_OF("needs", REQUIRED, &care_choice_item, 1, CARE_NEEDS_MAX),
    LIST_OF("abilities", REQUIRED, &care_ability_item, 1, 8),
    TEXT("agreement", REQUIRED, BODY),
    INT("erase_days", REQUIRED, 1, 366),
    FLAG("duty_calls"),
};
SHAPE(care, "a station's care", check_care);

static const struct section sections[] = {
    {"care", CONTENT_CARE, SECTION_ONE, SCOPE_STATION, &care_shape},
    {0},
};
const struct schema care_schema = {.sections = sections};
