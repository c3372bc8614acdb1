/* Changes of a station's rota, as edits of its content (core/content/diff/edit.h). The caller owns
 * the arrays that are returned. */
#ifndef FEATURES_ROTA_CHANGE_H
#define FEATURES_ROTA_CHANGE_H

#include "core/pages/ledger.h"

/* The person of a duty. */
struct rota_person {
    struct text name;
    const char *member; /* the id of the person's staff account, or "" */
};
bool rota_is_person_of(const struct duty *duty, const struct rota_person *person);

enum rota_scope {
    ROTA_ONCE, /* change only that day, by adding duties for its date */
    /* change that weekday in every week, except on days that have duties for their date */
    ROTA_WEEKLY,
    ROTA_ALL, /* all duties of the person who is replaced */
};

struct rota_change {
    day_number day;
    /* The new shift. Only its hours, phone, `attends` and `during` are used, and for ROTA_ALL only
     * the phone. */
    struct duty shift;
    const struct duty *replaced; /* NULL if the shift has nobody */
    struct rota_person person;
    enum rota_scope scope;
};

/* Returns whether the duty extends beyond the service desk's hours, so that it matters whether its
 * person is at the station or only reachable by phone. */
bool rota_exceeds_desk(const struct ledger_call *call, const struct duty *duty);

/* Returns the phone number that stays with a shift when its person changes, or "". Only the shift's
 * own landline stays, never somebody's mobile. */
const char *rota_find_kept_phone(const struct ledger_call *call, const struct duty *duty);
/* Returns the string that the content key `attends` has for this value, or NULL. */
const char *rota_name_attends(enum duty_attends attends);
struct json_t *rota_edit(struct ledger_call *call, const struct rota_change *change);
/* Returns the edits that remove the duties entered for this date, so that the weekly ones apply
 * again. */
struct json_t *rota_edit_usual(struct ledger_call *call, day_number day);
/* Returns whether this day has duties entered by date that can be repeated a week later: neither
 * day is a holiday or has a closure, and the later one has no such duties yet. */
bool rota_can_repeat(const struct ledger_call *call, day_number day);
struct json_t *rota_edit_repeat(struct ledger_call *call, day_number monday);

#endif
