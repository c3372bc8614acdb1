/* What a visitor may do with the short look-up code on a slip printed by release 0.8. Such a code
 * is no secret, unlike those of later releases (core/staff/bare_number.h). */
#ifndef KIOSK_APP_LOOKUP_BARE_H
#define KIOSK_APP_LOOKUP_BARE_H

struct app;

/* Whether the open ticket was found by the non-secret short code of a release 0.8 slip. */
bool lookup_has_old_code(const struct app *app);
/* Whether the visitor has given enough proof of holding the looked-up ticket to check in for it. */
bool lookup_may_check_in(const struct app *app);

#endif
