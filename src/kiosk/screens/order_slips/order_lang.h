#ifndef KIOSK_SCREENS_ORDER_SLIPS_ORDER_LANG_H
#define KIOSK_SCREENS_ORDER_SLIPS_ORDER_LANG_H

#include "base/lang.h"

struct app;

/* Returns the language of the desk's printer. It is that of the station's messages to its staff,
 * whichever language the visitor reads. */
enum lang order_slip_find_lang(const struct app *app);

#endif
