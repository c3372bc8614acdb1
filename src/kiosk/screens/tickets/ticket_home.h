/* The name, the phone and the hours of the station whose ticket is looked up. A ticket's page and
 * its reprint use these instead of the kiosk's own. */
#ifndef KIOSK_SCREENS_TICKETS_TICKET_HOME_H
#define KIOSK_SCREENS_TICKETS_TICKET_HOME_H

#include "kiosk/layout/chrome.h"

/* Like desk_phone_say, but returns the phone number of the station that issued the looked-up
 * ticket. */
const char *ticket_say_phone(const struct canvas *canvas, const char *before);
/* Like promise_text_figure, returns the message that staff do not yet know of a request, but with
 * the phone and hours of the station that issued the ticket. */
struct readout ticket_tell_untold(const struct canvas *canvas, bool is_unreached);

/* These add the details of the station that issued the looked-up ticket to the page, or to its
 * reprinted slip. They do nothing for a ticket of the kiosk's own station. */
void ticket_put_home(const struct canvas *canvas, struct column *column);
void ticket_fill_home(const struct canvas *canvas, struct slip_data *out);

#endif
