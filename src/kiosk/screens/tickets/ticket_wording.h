/* The page of a request that has its own words (core/content/catalogue/wording.h). */
#ifndef KIOSK_SCREENS_TICKETS_TICKET_WORDING_H
#define KIOSK_SCREENS_TICKETS_TICKET_WORDING_H

#include "core/domain/request.h"
#include "kiosk/layout/chrome.h"

struct request_limit ticket_find_limit(const struct lookup_ticket *ticket);
const struct request_wording *ticket_find_wording(const struct app *app);
/* Whether its holder was promised a time that still counts. */
bool ticket_is_timed(const struct app *app);
/* Its status, completed from the content where the ticket was read here or from an older hub. */
struct request_status ticket_find_status(const struct app *app);
/* A text about withdrawing it. A follower stops following instead. */
const char *ticket_say(const struct canvas *canvas, enum msg usual);
const char *ticket_name_step(const struct canvas *canvas);
/* NULL: the usual words apply. */
const char *ticket_name_event(const struct canvas *canvas, const char *event);
/* Names the posting that it is about, and says what happens next. */
void ticket_put_wording(const struct canvas *canvas, struct column *column);
/* Its own steps that are still to come, at most three; 0 if it has the usual ones. */
size_t ticket_list_steps_ahead(const struct canvas *canvas, struct moment *out);

#endif
