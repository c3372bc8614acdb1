/* The pages of a grid officer, who works from a phone. */
#ifndef HUB_WEB_PHONE_PHONE_H
#define HUB_WEB_PHONE_PHONE_H

#include "hub/web/counter_private.h"
#include "service/staff_api/requests/request_summary.h"

struct studio_view;

/* today.c: whether 今天 is the officer's page for this request. She reaches the desk's page with
 * the query `desk`. */
bool phone_has_today(const struct turn *turn);
turn_handler phone_show_today;

/* call.c: a button that dials the number, or nothing if that is no phone number. With `is_icon`
 * only a screen reader says the label. */
void phone_put_call(struct html *html, const char *number, const char *label, bool is_icon);

/* round.c: the card of the residents who are due today. It adds them to reader->shown. */
void phone_put_round(struct html *html, const struct request_reader *reader, size_t limit,
                     const char *nonce);
/* … takes its form, with the fields person, way, result, words, and `age` in seconds. */
turn_handler phone_take_visit;

/* alarm.c: writes the <main> of a ledger's page if that is the page of one alarm, and returns
 * whether it is. `news` may be NULL. */
bool phone_put_alarm(struct turn *turn, struct html *html, const struct studio_view *ledger,
                     const struct outline_part *news);
turn_handler phone_show_alarm;

#endif
