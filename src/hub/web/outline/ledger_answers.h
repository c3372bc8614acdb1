/* Reads the answers to a feature's staff form (core/pages/form.h) from a posted request or from its
 * draft. Each field comes with a mark: a hidden field that identifies the value that was stored
 * when the form was shown. The hub can thus tell which fields the user has changed, and which a
 * colleague has changed meanwhile. */
#ifndef HUB_WEB_OUTLINE_LEDGER_ANSWERS_H
#define HUB_WEB_OUTLINE_LEDGER_ANSWERS_H

#include "core/pages/form.h"

/* Returns the name of the field's control. A checkbox appends a dot and its option's id. */
const char *answers_name(struct arena *arena, const struct ledger_field *field);
/* Return the name and the value of the hidden field that records the field's original value. */
const char *answers_mark_name(struct arena *arena, const struct ledger_field *field);
const char *answers_mark(struct arena *arena, const struct ledger_field *field);

/* Returns the posted answer, or NULL if the form lacks the field or it was left unchanged. An
 * unchanged suggestion counts as an answer once the form `is_sent`, because it is what the user
 * saw. */
const char *answers_find(struct arena *arena, const char *form, const struct ledger_field *field,
                         bool is_sent);
/* Gives an error to each field that both this staff member and a colleague have changed. Returns
 * whether the page's form is without errors. */
bool answers_check(struct arena *arena, enum lang lang, const char *form, struct outline *page);
bool answers_are_asked(const struct outline *page);
/* Whether the form has a secret field. Such a form is not saved as a draft. */
bool answers_have_secret(const struct outline *page);
/* Returns the field's stored `value` as text for people to read. */
const char *answers_say(struct arena *arena, const struct ledger_field *field, const char *value);

#endif
