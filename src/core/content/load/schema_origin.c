/* The keys of the record of where a programme came from (service/setup/origin.h). */
#include "core/content/load/schema_rules.h"

constexpr int KEY_MAX = 80;
constexpr int EDITION_MAX = 10000;
constexpr int OBJECTS_MAX = 2000;
constexpr int PIECE_MAX = 200000;

#define STRING(name, need) {.key = (name), .type = VALUE_STRING, .presence = (need), .max = KEY_MAX}

/* An entry is KIND/ID. It is not a reference, because the record outlives a retired object. */
static const struct rule object_item = {.type = VALUE_STRING, .max = KEY_MAX};
/* An entry is the JSON of a piece of content that was removed when the station stopped offering the
 * programme. */
static const struct rule piece_item = {.type = VALUE_STRING, .max = PIECE_MAX};

static const struct rule origin_rules[] = {
    ID,
    STRING("programme", REQUIRED),
    TEXT("name", OPTIONAL, FACT),
    INT("edition", OPTIONAL, 0, EDITION_MAX),
    INT("since", OPTIONAL, 0, EDITION_MAX),
    STRING("declined", OPTIONAL), /* the programme's update that the station has declined */
    LIST_OF("objects", OPTIONAL, &object_item, 1, OBJECTS_MAX),
    DATE("stopped", OPTIONAL),
    STRING("stopped_by", OPTIONAL),
    LIST_OF("kept", OPTIONAL, &piece_item, 1, OBJECTS_MAX),
};
SHARED_SHAPE(origin, "a programme's record", nullptr, "");
