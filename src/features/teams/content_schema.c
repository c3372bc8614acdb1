/* The part of the schema (schema.c) for teams, kinds of events and broadcasts. */
#include <string.h>

#include "base/str.h"
#include "core/content/load/schema_rules.h"
#include "core/i18n/msg/content_checks.h"
#include "features/teams/content.h"

/* An address longer than this makes a code that old phones do not read from a glass. */
enum { ADDRESS = 200, SAYINGS = 6, TEAM_SERIES = 6 };

static const struct rule activity_item = {.type = VALUE_REF, .refs = KIND(SERIES)};

static const struct rule team_dates_rules[] = {
    LIST_OF("series", REQUIRED, &activity_item, 1, TEAM_SERIES),
};
SHAPE(team_dates, "a team's activities", NULL);

static const struct rule team_rules[] = {
    ID,
    REF("page", REQUIRED, KIND(PAGE)),
    ICON(REQUIRED),
    TEXT("name", REQUIRED, NAME),
    TEXT("line", OPTIONAL, LINE),
    SUBJECTS,
    FLAG("performs"),
    INT("members", OPTIONAL, 1, SEATS),
    TEXT("works", OPTIONAL, FACT),
    OBJECT("meet", OPTIONAL, &team_dates_shape),
    OBJECT("learn", OPTIONAL, &team_dates_shape),
    REF("request", OPTIONAL, KIND(REQUEST)),
    REF("join", OPTIONAL, KIND(REQUEST)),
    {.key = "settles", .type = VALUE_NAME},
};
SHAPE(team, "a team", NULL);

/* Its events are named as a room's sessions are. */
static void check_occasion(struct checker *checker, const struct node *node)
{
    if (strlen(node_word(node, "id")) > BOOKABLE_ID_MAX) {
        check_say(checker, yaml_get(node, "id")->at, MSG_FILE_OCCASION_ID,
                  check_number(checker, BOOKABLE_ID_MAX));
    }
    if (node_flag(node, "confidential") &&
        (yaml_get(node, "page") != NULL || yaml_get(node, "sayings") != NULL)) {
        check_say(checker, yaml_get(node, "confidential")->key_at, MSG_FILE_OCCASION_TOLD);
    }
}

static const struct rule saying_item = {.type = VALUE_TEXT, .max = PROMISE};
static const struct rule occasion_rules[] = {
    ID,
    ICON(REQUIRED),
    TEXT("name", REQUIRED, NAME),
    LIST_OF("series", OPTIONAL, &activity_item, 1, MANY),
    FLAG("confidential"),
    LIST_OF("sayings", OPTIONAL, &saying_item, 1, SAYINGS),
    REF("page", OPTIONAL, KIND(PAGE)),
    REF("request", OPTIONAL, KIND(REQUEST)),
};
SHAPE(occasion, "an occasion", check_occasion);

static void check_addresses(struct checker *checker, const struct node *node)
{
    static const char *const keys[] = {"live", "replay"};
    for (size_t i = 0; i < LEN(keys); i++) {
        const char *address = node_word(node, keys[i]);
        bool is_good = (str_starts(address, "https://") || str_starts(address, "http://")) &&
                       strchr(address, ' ') == NULL && strlen(address) <= ADDRESS;
        if (address[0] != '\0' && !is_good) {
            check_say(checker, yaml_get(node, keys[i])->at, MSG_FILE_BROADCAST_ADDRESS,
                      check_quote(checker, address));
        }
    }
}

static const struct rule broadcast_date_rules[] = {
    DATE("date", REQUIRED),
    TEXT("subject", OPTIONAL, LINE),
    {.key = "live", .type = VALUE_STRING, .max = ADDRESS},
    {.key = "replay", .type = VALUE_STRING, .max = ADDRESS},
};
SHAPE(broadcast_date, "a date of a broadcast", check_addresses);
static const struct rule broadcast_date_item = {.type = VALUE_OBJECT,
                                                .shape = &broadcast_date_shape};

/* Each date is one on which the series takes place. */
static void check_broadcast(struct checker *checker, const struct node *node)
{
    const char *series = node_word(node, "series");
    check_addresses(checker, node);
    for (const struct node *one = yaml_first(node, "programme"); one != NULL; one = one->next) {
        day_number day;
        if (id_is_valid(series) && node_day(one, "date", &day)) {
            struct node session = *yaml_get(one, "date");
            session.text = arena_printf(checker->arena, "%s.%s", series, session.text);
            check_refer_session(checker, &session);
        }
    }
}

static const struct rule broadcast_rules[] = {
    ID,
    REF("series", REQUIRED, KIND(SERIES)),
    {.key = "live", .type = VALUE_STRING, .presence = REQUIRED, .max = ADDRESS},
    {.key = "replay", .type = VALUE_STRING, .max = ADDRESS},
    TEXT("themes", OPTIONAL, FACT),
    LIST_OF("programme", OPTIONAL, &broadcast_date_item, 1, MANY),
};
SHAPE(broadcast, "a broadcast", check_broadcast);

static const struct section sections[] = {
    {"teams", CONTENT_TEAM, SECTION_LIST, SCOPE_STATION, &team_shape},
    {"occasions", CONTENT_OCCASION, SECTION_LIST, SCOPE_STATION, &occasion_shape},
    {"broadcasts", CONTENT_BROADCAST, SECTION_LIST, SCOPE_STATION, &broadcast_shape},
    {0},
};
const struct schema teams_schema = {.sections = sections};
