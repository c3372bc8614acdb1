/* The content keys of the types of sensor. */
#include "core/content/load/schema_rules.h"
#include "core/i18n/msg/alarms.h"
#include "features/sensors/content.h"

constexpr int FIELD_MAX = 60;
constexpr int BELOW_MAX = 1000000;

static void check_event(struct checker *checker, const struct node *node)
{
    int32_t below = 0;
    if (node_word(node, "is")[0] != '\0' && node_int(node, "below", &below)) {
        check_say(checker, node->at, MSG_SENSOR_IS_OR_BELOW);
    }
}

VOCABULARY(meaning, SENSOR_MEANING_LIST);
static const struct rule sensor_event_rules[] = {
    ID,
    TEXT("name", REQUIRED, NAME),
    {.key = "field", .type = VALUE_STRING, .presence = REQUIRED, .max = FIELD_MAX},
    {.key = "is", .type = VALUE_STRING, .presence = OPTIONAL, .max = FIELD_MAX},
    INT("below", OPTIONAL, 1, BELOW_MAX),
    VALUE_OF("means", REQUIRED, meaning),
    FLAG("fire"),
};
SHAPE(sensor_event, "a sensor's event", check_event);
static const struct rule event_item = {.type = VALUE_OBJECT, .shape = &sensor_event_shape};

static void check_type(struct checker *checker, const struct node *node)
{
    check_unique(checker, node, "events");
}

static const struct rule sensor_rules[] = {
    ID,
    TEXT("name", REQUIRED, NAME),
    INT("silent_hours", OPTIONAL, 2, SENSOR_HOURS_MAX),
    INT("life_hours", OPTIONAL, 2, SENSOR_HOURS_MAX),
    LIST_OF("events", REQUIRED, &event_item, 1, SENSOR_EVENTS_MAX),
};
SHAPE(sensor, "a type of sensor", check_type);

static const struct section sections[] = {
    {"sensors", CONTENT_SENSOR, SECTION_LIST, SCOPE_ANY, &sensor_shape},
    {0},
};
const struct schema sensor_schema = {.sections = sections};
