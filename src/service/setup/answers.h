/* What a manager types about a new station: its name, place and phone numbers. */
#ifndef SERVICE_SETUP_ANSWERS_H
#define SERVICE_SETUP_ANSWERS_H

#include "base/lang.h"
#include "core/parse/yaml.h"
#include "core/store/store.h"

/* Only the last one may stay empty. */
enum setup_field {
    SETUP_NAME,
    SETUP_AREA,
    SETUP_ADDRESS,
    SETUP_PHONE,
    SETUP_TEXT_PHONE,
    SETUP_FIELDS
};
/* The key of the station that each field fills. */
extern const char *const setup_keys[SETUP_FIELDS];

struct setup_answers {
    const char *texts[SETUP_FIELDS];
    const char *problems[SETUP_FIELDS]; /* set by setup_check */
};

/* Checks the answers by the rules of the content. False: some of them have a problem now. */
bool setup_check(struct store *store, struct setup_answers *answers, enum lang lang,
                 struct arena *arena);
/* The id of the station with this Chinese name, or NULL. */
const char *setup_find_station(struct store *store, const char *name);
/* The answers as keys of a station. */
struct node *setup_make_keys(const struct setup_answers *answers, struct arena *arena);

#endif
