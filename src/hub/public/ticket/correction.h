/* Lets the holder correct one form answer or the phone number from a phone
 * (features/contacts/correcting.h). The ticket's URL with the query `correct=ITEM` shows the
 * question and receives the posted form. The fields begin empty, because a link can be
 * forwarded. */
#ifndef HUB_PUBLIC_TICKET_CORRECTION_H
#define HUB_PUBLIC_TICKET_CORRECTION_H

#include "hub/public/ticket/parts.h"

#define TICKET_CORRECT_QUERY "correct"

bool ticket_is_correcting(const struct ticket_work *work);
/* Writes the page with the question to correct, or the ticket's own page if that correction is not
 * offered. */
enum route_next ticket_write_correction(struct ticket_work *work, int status);
/* Reads the posted correction into the intent. Returns false if no op is to be made, and `next`
 * then says what to do instead. */
bool ticket_take_correction(struct ticket_work *work, struct intent *intent, enum route_next *next);
/* Sets the HTTP response after the correction's op has got its verdict, or after a confirmation
 * code was texted. */
void ticket_finish_correction(struct ticket_work *work);

#endif
