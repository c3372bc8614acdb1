/* What screens and slips say in place of a time limit that cannot be promised. */
#ifndef KIOSK_LAYOUT_PROMISE_TEXT_H
#define KIOSK_LAYOUT_PROMISE_TEXT_H

#include "kiosk/layout/canvas.h"

/* For a request that is not sent yet: why nobody would learn of it, and what to do. */
const char *promise_text_warning(const struct canvas *canvas);
/* A subtitle from the content about this kind, which may be NULL. If the subtitle names a time
 * limit that does not hold now, the phone number to ring is returned instead. */
const char *promise_text_line(const struct canvas *canvas, const struct request_kind *kind,
                              const char *line);
/* For a request that was sent: that staff do not know of it, and the phone number to ring.
 * is_unreached tells a request that the hub has from one that has not left the kiosk. */
struct readout promise_text_figure(const struct canvas *canvas, bool is_unreached);
/* The same for a station with this phone, which is next staffed at this time. */
struct readout promise_text_figure_of(const struct canvas *canvas, bool is_unreached,
                                      struct desk_phone phone, instant staffed_at);

/* The numbers to call during an alarm. The duty phone is among them only while it is answered. */
const char *promise_text_numbers(const struct canvas *canvas, bool is_spoken);
/* The same, and on a second line the station's address, which a caller is asked for. */
const char *promise_text_numbers_and_address(const struct canvas *canvas, bool is_spoken);

#endif
