/* The keys of the search's vocabulary. */
#include <string.h>

#include "core/content/load/schema_rules.h"
#include "core/i18n/msg/content_checks.h"

constexpr int WORD_LIST_MAX = 2000;
constexpr int PAIRS_MAX = 20;

#define WORD_LIST(name)                                                                            \
    {.key = (name), .type = VALUE_STRING, .presence = OPTIONAL, .max = WORD_LIST_MAX}

const struct rule subject_item = {.type = VALUE_REF, .refs = KIND(SUBJECT)};

static const struct rule pair_item = {.type = VALUE_STRING, .max = WORD_LIST_MAX};

static bool has_two_sides(const char *pair)
{
    const char *plus = strchr(pair, '+');
    return plus != nullptr && strchr(plus + 1, '+') == nullptr && plus > pair + strspn(pair, " ") &&
           plus[1 + strspn(plus + 1, " ")] != '\0';
}

static void check_subject(struct checker *checker, const struct node *node)
{
    for (const struct node *pair = yaml_first(node, "pairs"); pair != nullptr; pair = pair->next) {
        if (pair->kind == NODE_SCALAR && !has_two_sides(pair->text)) {
            check_say(checker, pair->at, MSG_FILE_PAIR, check_quote(checker, pair->text));
        }
    }
}

static const struct rule subject_rules[] = {
    ID,
    WORD_LIST("offered_as"),
    REF("leads_to", OPTIONAL,
        KIND(SERVICE) | KIND(SERIES) | KIND(ROOM) | KIND(REQUEST) | KIND(LENDABLE) | KIND(SUPPLY) |
            KIND(AMENITY) | KIND(PAGE) | KIND(TEAM)),
    WORD_LIST("zh"),
    WORD_LIST("en"),
    WORD_LIST("hints"),
    LIST_OF("pairs", OPTIONAL, &pair_item, 1, PAIRS_MAX),
};
SHARED_SHAPE(subject, "a subject", check_subject, "");
