/* Changes of a station's rota, as edits of its content (core/content/diff/edit.h). The caller owns
 * the arrays that are returned. */
#ifndef FEATURES_ROTA_CHANGE_H
#define FEATURES_ROTA_CHANGE_H

#include "core/pages/ledger.h"

/* The person of a duty. */
struct rota_person {
    struct text name;
    const char *member; /* the account, or "" */
};
bool rota_is_person_of(const struct duty *duty, const struct rota_person *person);

enum rota_scope {
    ROTA_ONCE,   /* that day, which gets duties with its date */
    ROTA_WEEKLY, /* that weekday, except on days that have duties with their date */
    ROTA_ALL,    /* all duties of the person who is replaced */
};

struct rota_change {
    day_number day;
    /* Of this, the hours, the phone, `attends` and `during` count. ROTA_ALL takes only the phone.
     */
    struct duty shift;
    const struct duty *replaced; /* NULL: the shift has nobody */
    struct rota_person person;
    enum rota_scope scope;
};

/* Whether it matters that the duty is at the station or by phone, and the page can publish which.
 */
bool rota_exceeds_desk(const struct ledger_call *call, const struct duty *duty);

/* The number that stays with a shift when its person changes, or "". That is a landline of its own,
 * and never somebody's mobile. */
const char *rota_find_kept_phone(const struct ledger_call *call, const struct duty *duty);
/* The value of the key `attends`, or NULL. */
const char *rota_name_attends(enum duty_attends attends);
struct json_t *rota_edit(struct ledger_call *call, const struct rota_change *change);
/* The day loses the duties with its date, so that the weekly ones count again. */
struct json_t *rota_edit_usual(struct ledger_call *call, day_number day);
/* Whether this day has dated duties that can be repeated a week later: neither day is a holiday or
 * has a closure, and the later one has none. */
bool rota_can_repeat(const struct ledger_call *call, day_number day);
struct json_t *rota_edit_repeat(struct ledger_call *call, day_number monday);

#endif
