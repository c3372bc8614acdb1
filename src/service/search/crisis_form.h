/* Applies the search's check for a crisis to the free text of forms. If a life is in danger,
 * service/cries calls staff. The kind of crisis must never appear in an op, a slip, a message, the
 * API or an export. */
#ifndef SERVICE_SEARCH_CRISIS_FORM_H
#define SERVICE_SEARCH_CRISIS_FORM_H

#include "core/content/catalogue/catalogue.h"
#include "service/search/crisis.h"

struct addition;
struct json_t;

/* Finds a crisis in a form's free text, which may be any bytes, and as long as a few answers
 * together. */
enum crisis crisis_form_find(const char *text);
/* Checks what the visitor has typed or spoken in a decrypted envelope or an op's body, which may be
 * NULL. */
enum crisis crisis_form_find_in_answers(const struct json_t *person);
/* Looks for a crisis only in the automatic transcript of the voice note in `person`, a decrypted
 * envelope. */
enum crisis crisis_form_find_in_draft(const struct json_t *person);
enum crisis crisis_form_find_in_addition(const struct addition *addition);
/* Looks for a crisis in those of the resident's remarks in `list` that staff have not read yet. */
enum crisis crisis_form_find_in_unread(const struct addition *list);

/* The situation of a form whose text suggests a crisis. A pointer is NULL if its value is not
 * known. */
struct crisis_form {
    enum crisis crisis;
    bool is_offline;
    bool can_reach; /* The hub can tell staff who are not looking at a screen. */
    const struct station *station;
    const struct request_kind *kind;
    const struct urgency *urgency;
};

/* Returns the sentence that tells the visitor whether staff are alerted at once to a form that is
 * sent now, or else when they will read it. */
const char *crisis_form_say_reading(const struct catalogue *catalogue, struct crisis_form form,
                                    instant now, enum lang lang, struct arena *arena);

#endif
