/* Decides whether the kiosk may promise a request's time limit, by the rule of
 * features/escalation/promise.h. */
#ifndef KIOSK_APP_PROMISE_H
#define KIOSK_APP_PROMISE_H

#include "kiosk/app/app.h"
#include "service/describe/offer_news.h"

/* Reads whether the hub can send staff a message now. It is called whenever a screen is loaded. */
void promise_load(struct app *app);
/* Returns the current state of the model and of the hub connection, as input for the functions that
 * describe a service or event (service/describe). */
struct offer_news promise_read_news(const struct app *app);
/* Whether somebody on duty can learn in time of a request that is sent now. Views may call it. */
bool promise_holds(const struct app *app, const struct urgency *urgency);
/* Like promise_holds, for all urgencies of a kind of request. */
bool promise_holds_for_kind(const struct app *app, const struct request_kind *kind);
/* These two set `is_unreached`, of a looked-up ticket or of the visitor's submission, from the
 * database: whether no staff member has taken the request and no message about it has reached
 * anybody on duty. */
void promise_check_ticket(const struct app *app, struct lookup_ticket *ticket);
void promise_check_submission(struct app *app);

/* These return the text of a promised time limit, adapted to this station's opening hours
 * (promise_words.h). */
const char *promise_say(const struct app *app, const struct urgency *urgency, enum lang lang,
                        struct arena *arena);
const char *promise_fit(const struct app *app, const char *text, struct arena *arena);

#endif
