/* The content keys of items that are lent or handed out, and their checks. */
#include <string.h>

#include "core/content/load/schema_group.h"
#include "core/content/load/schema_rules.h"
#include "core/i18n/msg/content_checks.h"
#include "features/lending/content.h"

enum { GROUP_LEAST = 2, GROUP_MOST = 8 };

static void check_group(struct checker *checker, const struct node *node)
{
    const char *group = node_word(node, "group");
    size_t len = strspn(group, "abcdefghijklmnopqrstuvwxyz0123456789");
    if (group[0] != '\0' && (group[len] != '\0' || len < GROUP_LEAST || len > GROUP_MOST)) {
        check_say(checker, yaml_get(node, "group")->at, MSG_FILE_GROUP, check_quote(checker, group),
                  check_number(checker, GROUP_LEAST), check_number(checker, GROUP_MOST));
    }
}

/* Whoever takes an umbrella is never named. */
static void check_named(struct checker *checker, const struct node *node)
{
    const struct node *contact = yaml_get(node, "contact");
    bool is_counted = strcmp(node_word(node, "lent"), "counted") == 0;
    if (contact != NULL && is_counted) {
        check_say(checker, contact->key_at, MSG_FILE_COUNTED);
    }
}

static void check_lendable(struct checker *checker, const struct node *node)
{
    const struct node *hours = yaml_get(node, "hours"), *days = yaml_get(node, "days");
    if (hours != NULL && days != NULL) {
        check_say(checker, days->key_at, MSG_FILE_DAYS_HOURS);
    } else if (hours == NULL && days == NULL) {
        check_say(checker, node->at, MSG_FILE_HOW_LONG);
    }
    const struct node *after = yaml_get(node, "pause_after_days");
    const struct node *pause = yaml_get(node, "pause_days");
    if ((after == NULL) != (pause == NULL)) {
        check_say(checker, (after != NULL ? after : pause)->key_at, MSG_FILE_PAUSE);
    }
    check_group(checker, node);
    check_named(checker, node);
}

static void check_supply(struct checker *checker, const struct node *node)
{
    enum { SEASON_DAYS_MAX = 366 };
    day_number from, until;
    check_group(checker, node);
    check_notice(checker, node); /* its dates */
    /* Who had it is remembered for as long. */
    if (strcmp(node_word(yaml_get(node, "quota"), "per"), "season") == 0 &&
        node_day(node, "from", &from) && node_day(node, "until", &until) &&
        until - from >= SEASON_DAYS_MAX) {
        check_say(checker, yaml_get(node, "until")->at, MSG_FILE_SEASON_LONG);
    }
}

static bool has_stock(const struct object *object)
{
    return object->kind == CONTENT_LENDABLE || object->kind == CONTENT_SUPPLY;
}

/* Stock is kept by station and group. */
static void check_groups(struct checker *checker, const struct object *const *objects, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        const char *group =
            has_stock(objects[i]) ? node_word(object_node(objects[i]), "group") : "";
        for (size_t j = 0; group[0] != '\0' && j < i; j++) {
            if (has_stock(objects[j]) && strcmp(objects[j]->station, objects[i]->station) == 0 &&
                strcmp(node_word(object_node(objects[j]), "group"), group) == 0) {
                checker->file = objects[i]->file;
                check_say(
                    checker, yaml_get(object_node(objects[i]), "group")->at, MSG_FILE_GROUP_TWICE,
                    objects[j]->id, objects[j]->file,
                    check_number(checker, yaml_get(object_node(objects[j]), "group")->at.line));
                break;
            }
        }
    }
}

VOCABULARY(lent, LENT_LIST);
VOCABULARY(period, PERIOD_LIST);

#define ARTICLE                                                                                    \
    ID, ICON(REQUIRED), {.key = "group", .type = VALUE_ID, .presence = REQUIRED},                  \
        TEXT("name", REQUIRED, TILE), TEXT("line", REQUIRED, LINE), FOUND_BY, SUBJECTS, ALSO_IN,   \
        INT("count", REQUIRED, 0, SEATS), {.key = "unit", .type = VALUE_STRING, .max = 2},         \
        TEXT("instead", OPTIONAL, LINE)

static const struct rule lendable_rules[] = {
    ARTICLE,
    VALUE_OF("lent", REQUIRED, lent),
    INT("hours", OPTIONAL, 1, 720),
    INT("days", OPTIONAL, 1, 365),
    INT("pause_after_days", OPTIONAL, 1, 365),
    INT("pause_days", OPTIONAL, 1, 365),
    OBJECT("contact", OPTIONAL, &contact_shape),
};
SHAPE(lendable, "a thing to borrow", check_lendable);

static const struct rule quota_rules[] = {
    INT("times", REQUIRED, 1, 99),
    VALUE_OF("per", REQUIRED, period),
};
SHAPE(quota, "a quota", NULL);

static const struct rule month_item = {.type = VALUE_INT, .min = 1, .max = 12};
static const struct rule supply_rules[] = {
    ARTICLE,
    TEXT("whom", OPTIONAL, LINE),
    LIST_OF("months", OPTIONAL, &month_item, 1, 12),
    DATE("from", OPTIONAL),
    DATE("until", OPTIONAL),
    INT("each", OPTIONAL, 1, 99),
    OBJECT("quota", OPTIONAL, &quota_shape),
    FLAG("signed"),
};
SHAPE(supply, "a supply", check_supply);

static const struct section sections[] = {
    {"lendables", CONTENT_LENDABLE, SECTION_LIST, SCOPE_STATION, &lendable_shape},
    {"supplies", CONTENT_SUPPLY, SECTION_LIST, SCOPE_STATION, &supply_shape},
    {0},
};
static const struct tile_target targets[] = {
    {"lend", CONTENT_LENDABLE, "umbrella"},
    {"supplies", CONTENT_SUPPLY, "gift"},
    {0},
};
const struct schema lending_schema = {
    .sections = sections, .targets = targets, .check = check_groups};
