/* What screens and slips say in place of a time limit that cannot be promised. */
#ifndef KIOSK_LAYOUT_PROMISE_TEXT_H
#define KIOSK_LAYOUT_PROMISE_TEXT_H

#include "kiosk/layout/canvas.h"

/* Returns the warning for a request that is not sent yet. It says why staff would not learn of the
 * request, and what to do. */
const char *promise_text_warning(const struct canvas *canvas);
/* Returns `line`, the content's subtitle for this kind of request, which may be NULL. If the
 * subtitle names a time limit that does not hold now, it returns the phone number to call
 * instead. */
const char *promise_text_line(const struct canvas *canvas, const struct request_kind *kind,
                              const char *line);
/* Returns the message that staff do not know of a submitted request, with the phone number to call.
 * is_unreached distinguishes a request that the hub has from one that has not left the kiosk. */
struct readout promise_text_figure(const struct canvas *canvas, bool is_unreached);
/* Works like promise_text_figure, for a station that has this phone and is next staffed at
 * `staffed_at`. */
struct readout promise_text_figure_of(const struct canvas *canvas, bool is_unreached,
                                      struct desk_phone phone, instant staffed_at);

/* Returns the phone numbers to call during an alarm. The duty phone is among them only during the
 * hours when somebody answers it. */
const char *promise_text_numbers(const struct canvas *canvas, bool is_spoken);
/* Returns the phone numbers to call during an alarm and, on a second line, the station's address,
 * which a caller will be asked for. */
const char *promise_text_numbers_and_address(const struct canvas *canvas, bool is_spoken);

#endif
