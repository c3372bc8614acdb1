/* The pages of a grid officer, who works from a phone. */
#ifndef HUB_WEB_PHONE_PHONE_H
#define HUB_WEB_PHONE_PHONE_H

#include "hub/web/counter_private.h"
#include "hub/web/shell/call_button.h"
#include "service/staff_api/requests/request_summary.h"

/* today.c: whether 今天 is the officer's page for this request. She reaches the desk's page with
 * the query `desk`. */
bool phone_has_today(const struct turn *turn);
/* `put_sessions` writes the desk's card of today's sessions. */
enum counter_next phone_show_today(struct turn *turn,
                                   void (*put_sessions)(const struct turn *turn, struct html *html,
                                                        bool has_bookings));

/* round.c: the card of the residents who are due today. It adds them to reader->shown, and returns
 * how many they are. */
size_t phone_put_round(struct html *html, const struct request_reader *reader, size_t limit,
                       const char *nonce);
/* … takes its form, with the fields person, way, result, words, and `age` in seconds. */
turn_handler phone_take_visit;

#endif
