/* The answers to a ledger's form (core/pages/form.h), in a request or in its draft. Each field
 * comes with a mark of the value that was stored when it was shown. So the hub can tell which
 * fields the clerk has changed, and which a colleague has changed meanwhile. */
#ifndef HUB_WEB_OUTLINE_LEDGER_ANSWERS_H
#define HUB_WEB_OUTLINE_LEDGER_ANSWERS_H

#include "core/pages/form.h"

/* The name of the field's control. A tick has its option's id after that and a dot. */
const char *answers_name(struct arena *arena, const struct ledger_field *field);
/* The name and the value of the hidden field with the mark. */
const char *answers_mark_name(struct arena *arena, const struct ledger_field *field);
const char *answers_mark(struct arena *arena, const struct ledger_field *field);

/* NULL: the form does not have the field, or it was left alone. A suggestion that was left alone
 * is an answer once the form `is_sent`, because it is what the clerk saw. */
const char *answers_find(struct arena *arena, const char *form, const struct ledger_field *field,
                         bool is_sent);
/* Gives an error to each field that both the clerk and a colleague have changed. Returns whether
 * the page's form is without errors. */
bool answers_check(struct arena *arena, enum lang lang, const char *form, struct outline *page);
bool answers_are_asked(const struct outline *page);
/* Such a form has no draft. */
bool answers_have_secret(const struct outline *page);
/* A value as people read it. */
const char *answers_say(struct arena *arena, const struct ledger_field *field, const char *value);

#endif
