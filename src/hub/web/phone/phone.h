/* The staff pages for a community worker (grid officer), who works from a phone. */
#ifndef HUB_WEB_PHONE_PHONE_H
#define HUB_WEB_PHONE_PHONE_H

#include "hub/web/counter_private.h"
#include "hub/web/shell/call_button.h"
#include "service/staff_api/requests/request_summary.h"

/* today.c: returns whether this request gets the community worker's version of the page 今天
 * (Today). A community worker reaches the front desk's version with the query parameter `desk`. */
bool phone_has_today(const struct turn *turn);
/* Shows the officer's 今天 (Today) page. `put_sessions` writes the desk's card of today's
 * sessions. */
enum counter_next phone_show_today(struct turn *turn,
                                   void (*put_sessions)(const struct turn *turn, struct html *html,
                                                        bool has_bookings));

/* round.c: writes the card of the residents whose care visit is due today. It adds them to
 * reader->shown for the access log, and returns their number. */
size_t phone_put_round(struct html *html, const struct request_reader *reader, size_t limit,
                       const char *nonce);
/* round.c: handles the form that records a visit, with the fields person, way, result, words, and
 * `age` in seconds. */
turn_handler phone_take_visit;

#endif
