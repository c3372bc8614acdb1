/* The schema of a station's `escalation` settings in the content. */
#include "core/content/load/schema_rules.h"
#include "features/escalation/content.h"

VOCABULARY(news_kind, NEWS_KIND_LIST);
VOCABULARY(robot_lang, LANG_LIST);
static const struct rule news_item = {.type = VALUE_WORD, .words = WORDS(news_kind)};

static const struct rule quiet_rules[] = {CLOCK("from", REQUIRED), CLOCK("until", REQUIRED)};
SHAPE(quiet, "the quiet hours", nullptr);
static const struct rule open_hours_rules[] = {CLOCK("from", REQUIRED), CLOCK("until", REQUIRED)};
SHAPE(open_hours, "the opening hours", nullptr);

static const struct rule escalation_rules[] = {
    ID,
    INT("head_minutes", OPTIONAL, 1, ESCALATION_MINUTES_MAX),
    INT("neighbours_minutes", OPTIONAL, 1, ESCALATION_MINUTES_MAX),
    INT("repeat_minutes", OPTIONAL, 1, ESCALATION_MINUTES_MAX),
    INT("urgent_minutes", OPTIONAL, 0, ESCALATION_URGENT_MINUTES_MAX),
    INT("bundle_minutes", OPTIONAL, 1, ESCALATION_MINUTES_MAX),
    OBJECT("quiet", OPTIONAL, &quiet_shape),
    OBJECT("open", OPTIONAL, &open_hours_shape),
    LIST_OF("mute", OPTIONAL, &news_item, 1, NEWS_KIND_COUNT),
    LIST_OF("texts", OPTIONAL, &news_item, 1, NEWS_KIND_COUNT),
    VALUE_OF("lang", OPTIONAL, robot_lang),
};
SHAPE(escalation, "a station's escalation", nullptr);

static const struct section sections[] = {
    {"escalation", CONTENT_ESCALATION, SECTION_ONE, SCOPE_STATION, &escalation_shape},
    {0},
};
const struct schema escalation_schema = {.sections = sections};
