/* The part of the schema (schema.c) for emergencies. */
#include "core/content/load/schema_rules.h"
#include "features/emergency/content.h"

static const struct rule alarm_rules[] = {ID, ICON(REQUIRED), TEXT("name", REQUIRED, TILE),
                                          INT("minutes", REQUIRED, 5, 1440)};
SHAPE(alarm, "an alarm", NULL);
static const struct rule alarm_item = {.type = VALUE_OBJECT, .shape = &alarm_shape};

static const struct rule shelter_rules[] = {TEXT("name", REQUIRED, NAME),
                                            TEXT("line", REQUIRED, LINE)};
SHAPE(shelter, "a shelter", NULL);
static const struct rule shelter_item = {.type = VALUE_OBJECT, .shape = &shelter_shape};

static const struct rule hotline_rules[] = {TEXT("name", REQUIRED, NAME),
                                            PHONE_NUMBER("phone", REQUIRED)};
SHAPE(hotline, "a phone", NULL);
static const struct rule hotline_item = {.type = VALUE_OBJECT, .shape = &hotline_shape};

static const struct rule step_item = {.type = VALUE_TEXT, .max = LINE};
static const struct rule response_rules[] = {
    ID,
    ICON(REQUIRED),
    TEXT("name", REQUIRED, TILE),
    LIST_OF("steps", REQUIRED, &step_item, 1, 5),
    LIST_OF("shelters", OPTIONAL, &shelter_item, 1, 4),
    LIST_OF("phones", OPTIONAL, &hotline_item, 1, 3),
};
SHAPE(response, "a response", NULL);
static const struct rule response_item = {.type = VALUE_OBJECT, .shape = &response_shape};

static const struct rule reserve_rules[] = {ID, TEXT("name", REQUIRED, NAME),
                                            INT("count", REQUIRED, 1, SEATS),
                                            TEXT("where", OPTIONAL, LINE)};
SHAPE(reserve, "a reserve", NULL);
static const struct rule reserve_item = {.type = VALUE_OBJECT, .shape = &reserve_shape};

/* Of another folder, which need not be loaded with this one. */
static const struct rule neighbour_item = {.type = VALUE_ID};
static const struct rule emergency_rules[] = {
    ID,
    REF("page", OPTIONAL, KIND(PAGE)),
    LIST_OF("neighbours", OPTIONAL, &neighbour_item, 1, 8),
    LIST_OF("alarms", REQUIRED, &alarm_item, 1, 12),
    LIST_OF("responses", OPTIONAL, &response_item, 1, 8),
    LIST_OF("stock", OPTIONAL, &reserve_item, 1, 40),
    INT("stock_days", OPTIONAL, 1, 366),
    PHONE_NUMBER("police_text", OPTIONAL),
};
SHAPE(emergency, "a station's emergencies", NULL);

static const struct section sections[] = {
    {"emergency", CONTENT_EMERGENCY, SECTION_ONE, SCOPE_STATION, &emergency_shape},
    {0},
};
const struct schema emergency_schema = {.sections = sections};
