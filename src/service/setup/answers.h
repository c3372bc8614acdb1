/* What a manager types about a new station: its name, place and phone numbers. */
#ifndef SERVICE_SETUP_ANSWERS_H
#define SERVICE_SETUP_ANSWERS_H

#include "base/lang.h"
#include "core/parse/yaml.h"
#include "core/store/store.h"

/* The fields of the wizard's first step. Only SETUP_TEXT_PHONE may stay empty. */
enum setup_field {
    SETUP_NAME,
    SETUP_AREA,
    SETUP_ADDRESS,
    SETUP_PHONE,
    SETUP_TEXT_PHONE,
    SETUP_FIELDS
};
/* For each field, the key in the station's content object that it fills. */
extern const char *const setup_keys[SETUP_FIELDS];

struct setup_answers {
    const char *texts[SETUP_FIELDS];
    const char *problems[SETUP_FIELDS]; /* set by setup_check */
};

/* Checks the answers by the rules of the content. Returns false, and fills answers->problems, if
 * any is invalid. */
bool setup_check(struct store *store, struct setup_answers *answers, enum lang lang,
                 struct arena *arena);
/* The id of the station with this Chinese name, or NULL. */
const char *setup_find_station(struct store *store, const char *name);
/* Returns the manager's answers as a YAML mapping with the keys of a station's content object. */
struct node *setup_make_keys(const struct setup_answers *answers, struct arena *arena);

#endif
