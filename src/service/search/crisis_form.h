/* The search's check for a crisis, applied to the free text of forms. A danger to a life has staff
 * called (service/cries). Which crisis it is must reach no op, slip, message, API or export. */
#ifndef SERVICE_SEARCH_CRISIS_FORM_H
#define SERVICE_SEARCH_CRISIS_FORM_H

#include "core/content/catalogue/catalogue.h"
#include "service/search/crisis.h"

struct addition;
struct json_t;

/* The text may be any bytes, and as long as a few answers together. */
enum crisis crisis_form_find(const char *text);
/* Checks what the visitor has typed or spoken in a decrypted envelope or an op's body, which may be
 * NULL. */
enum crisis crisis_form_find_in_answers(const struct json_t *person);
/* Checks only the draft of that envelope's voice note. */
enum crisis crisis_form_find_in_draft(const struct json_t *person);
enum crisis crisis_form_find_in_addition(const struct addition *addition);
/* Checks the additions of the list that staff have not read. */
enum crisis crisis_form_find_in_unread(const struct addition *list);

/* Each pointer is NULL if that is not known. */
struct crisis_form {
    enum crisis crisis;
    bool is_offline;
    bool can_reach; /* The hub can tell staff who are not looking at a screen. */
    const struct station *station;
    const struct request_kind *kind;
    const struct urgency *urgency;
};

/* Says whether staff are told at once of what is sent now, or else when they will read it. */
const char *crisis_form_say_reading(const struct catalogue *catalogue, struct crisis_form form,
                                    instant now, enum lang lang, struct arena *arena);

#endif
