/* What a visitor may do with the short code of a slip from release 0.8, which is no secret
 * (core/staff/bare_number.h). */
#ifndef KIOSK_APP_LOOKUP_BARE_H
#define KIOSK_APP_LOOKUP_BARE_H

struct app;

/* Whether the open ticket was found by such a code. */
bool lookup_has_old_code(const struct app *app);
/* Whether the visitor has shown enough to check in for the open ticket. */
bool lookup_may_check_in(const struct app *app);

#endif
