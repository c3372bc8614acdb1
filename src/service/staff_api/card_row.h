/* One row in the list of a station card's bookings and requests. The hub words it from the ticket's
 * description, so that a kiosk is sent neither the ticket's history nor its replies. */
#ifndef SERVICE_STAFF_API_CARD_ROW_H
#define SERVICE_STAFF_API_CARD_ROW_H

#include "base/buf.h"
#include "core/store/store.h"
#include "service/staff_api/rider.h"

/* Appends "told":{"tone","state","time","note"}, where the tone is an enum ticket_tone and the rest
 * are {"zh","en"}. While a booking can be checked in, "check_in" has the ticket number for that op,
 * which must not be shown. `lacks_slip` means that the holder has only joined another person's
 * request. */
void card_row_put(struct store *store, const char *ticket, bool lacks_slip, instant now,
                  struct buf *out);
/* Returns what the resident must do next about this request, such as confirm that it is done. */
enum card_need card_row_find_need(struct store *store, const char *ticket, instant now);

#endif
