/* What is known of a person or a building, field by field: for forms, and for telling changes. */
#ifndef FEATURES_RESIDENTS_DETAILS_H
#define FEATURES_RESIDENTS_DETAILS_H

#include "core/content/catalogue/catalogue.h"
#include "core/domain/calendar.h"
#include "core/i18n/text.h"
#include "features/residents/people.h"

enum { BUILDING_FLOORS_MOST = 200, BUILDING_HOUSEHOLDS_MOST = 9999 };

/* All but the door. */
enum detail {
    DETAIL_NAME,
    DETAIL_PHONE,
    DETAIL_CLASSES,
    DETAIL_BORN,
    DETAIL_SEX,
    DETAIL_CONTACT,
    DETAIL_CONTACT_PHONE,
    DETAILS
};

/* As in the envelope. */
const char *detail_word(enum detail detail);
const char *detail_label(enum detail detail, enum lang lang);
const char *detail_get(const struct person_details *details, enum detail detail);
void detail_set(struct person_details *details, enum detail detail, const char *value);
/* As it is shown; "" where it is not known. */
const char *detail_words(const struct person_details *details, enum detail detail,
                         const struct catalogue *catalogue, enum lang lang, struct arena *arena);
/* Nothing is known. */
extern const struct person_details details_none;

bool classes_have(const char *classes, const char *id);
const char *classes_with(const char *classes, const char *id, bool has, struct arena *arena);

/* Takes over what `more` knows, apart from the door. Classes are added to the existing ones, and a
 * day of birth is not replaced by its month. */
void details_add(struct person_details *to, const struct person_details *more, struct arena *arena);

/* 19410308, or 19410300 without the day; 0: it is not known. */
int32_t details_read_birth(const struct person_details *details);
/* In whole years on that date; -1: the birth is not known. */
int details_find_age(int32_t birth, struct date today);
/* "Female, 77 years"; "" if neither is known. */
const char *details_describe(const struct person_details *details, instant now, enum lang lang,
                             struct arena *arena);

/* By unit and room, where 902 comes before 1001. */
int details_compare_doors(const struct person_details *a, const struct person_details *b);
/* Who is behind one door is one household; where the room is not known, nobody is. */
bool details_share_door(const struct person_details *a, const struct person_details *b);
/* Of the op `resident`. household: "" for one of their own; was: NULL for somebody new. */
struct json_t *resident_body(const struct estate *estate, int32_t building, const char *household,
                             const struct person *was);

/* 6 层 · 没有电梯 · 36 户 */
const char *building_facts(const struct building *building, enum lang lang, struct arena *arena);
struct json_t *building_body(const struct estate *estate, int32_t number,
                             const struct building *building);

#endif
