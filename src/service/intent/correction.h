/* Lists what the holder of a slip may correct, and builds the intent that corrects it, for kiosk
 * and phone (features/contacts/correcting.h). No stored personal answer is read here, so the offer
 * reveals nothing about those answers to a finder of the slip. */
#ifndef SERVICE_INTENT_CORRECTION_H
#define SERVICE_INTENT_CORRECTION_H

#include "features/contacts/correcting.h"
#include "features/tickets/description.h"
#include "service/intent/draft.h"
#include "service/intent/intent.h"

struct correction_item {
    const char *id, *label, *icon;
    const struct field *field; /* NULL for the phone number */
};
enum { CORRECTION_ITEMS_MAX = DRAFT_ANSWERS_MAX + 1 };

/* Returns the form that the ticket's answers belong to, or NULL. */
const struct request_kind *correction_find_form(const struct ticket_reading *reading);
/* Lists what can be corrected. A follow-up question that only one answer triggers is not listed,
 * because it is asked after that answer. */
size_t correction_list(const struct ticket_reading *reading,
                       struct correction_item out[CORRECTION_ITEMS_MAX]);
bool correction_is_only_phone(const struct ticket_reading *reading);
/* False: the ticket does not offer it now. */
bool correction_find(const struct ticket_reading *reading, const char *id,
                     struct correction_item *out);

/* The functions below take a correction_item that is a question of the form, not the phone
 * number. */

/* Begins an empty draft of the ticket's form, in which all other questions count as settled. */
void correction_begin(const struct ticket_reading *reading, const struct correction_item *item,
                      struct draft *draft);
bool correction_is_answered(const struct ticket_reading *reading,
                            const struct correction_item *item, const struct draft *draft);
/* Returns a sentence that tells the visitor what the correction will do. `draft` may be NULL. */
const char *correction_foretell(const struct ticket_reading *reading,
                                const struct correction_item *item, const struct draft *draft);
/* Fills the zeroed intent, except for its ticket, its token and a recording. A spoken answer cannot
 * be applied, so it becomes a remark for staff. Returns false if the answers are too long. */
bool correction_compose(const struct ticket_reading *reading, const struct correction_item *item,
                        const struct draft *draft, struct intent *out);

/* Works like correction_compose, for a new phone number. `former` is NULL during the visit in which
 * the former number was entered. Returns false if either is not a phone number. */
bool correction_compose_phone(const struct ticket_reading *reading, const char *former,
                              const char *wanted, struct intent *out);

/* Returns the sentence that tells the visitor what the hub has done with the correction of the item
 * `id`. */
const char *correction_say_outcome(const struct ticket_reading *reading, const char *id,
                                   bool waits);
const char *correction_say_refusal(enum lang lang, enum reason reason);

#endif
