/* 探访关爱 as a station does it: kinds of care, what is noted, needs and ability classes. */
#ifndef FEATURES_CARE_CONTENT_H
#define FEATURES_CARE_CONTENT_H

#include <stddef.h>
#include <stdint.h>

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/text.h"
#include "core/domain/content.h"

/* How a kind of care is done. */
#define CARE_WAY_LIST(X)                                                                           \
    X(VISIT, "visit")                                                                              \
    X(PATROL, "patrol")                                                                            \
    X(CURTAIN, "curtain")                                                                          \
    X(CALL, "call")

enum {
    CARE_KINDS_MAX = 8,
    CARE_NOTES_MAX = 6,
    CARE_OPTIONS_MAX = 5,
    CARE_NEEDS_MAX = 24,
    CARE_EVERY_DAYS_MAX = 92,
};

#define CARE_WAY_ENUM(name, word) CARE_BY_##name,
enum care_way { CARE_WAY_LIST(CARE_WAY_ENUM) CARE_WAY_COUNT };
#undef CARE_WAY_ENUM

struct care_kind {
    const char *id;
    struct text name;
    enum care_way way;
    int32_t every_days;
    int32_t until_s; /* curtains and calls: the second of the day by which it is done */
    bool needs_consent, is_noted;
};

struct care_choice {
    const char *id;
    struct text name;
};

struct care_note {
    struct text name;
    const struct care_choice *options;
    size_t options_len;
};

struct care_ability {
    const char *id;
    struct text name;
    bool is_carried; /* in an emergency, unless their file says otherwise */
    const char *const *services;
    size_t services_len;
};

/* No list is longer than its CARE_…_MAX. */
struct care_plan {
    const char *id, *station;
    const struct care_kind *kinds;
    const struct care_note *notes;
    const struct care_choice *needs;
    const struct care_ability *abilities;
    size_t kinds_len, notes_len, needs_len, abilities_len;
    struct text agreement;
    bool has_duty_calls; /* Whoever is on duty makes the calls of a day off. */
    int32_t erase_days;  /* after an entry, and after a file was closed */
};

/* NULL: the station has none. */
const struct care_plan *catalogue_find_care(const struct catalogue *catalogue, const char *station);
/* plan may be NULL. NULL: it has none such. */
const struct care_kind *care_find_kind(const struct care_plan *plan, const char *id);
const char *care_way_word(enum care_way way);
/* -1 when word is none of them. */
int care_way_parse(const char *word);

CATALOGUE_LIST(catalogue_care_plans, struct care_plan, CONTENT_CARE)

extern const struct schema care_schema;
extern const struct catalogue_part care_catalogue;

#endif
