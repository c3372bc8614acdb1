/* The parts of the result page that the visitor takes along: the ticket number, its QR code and the
 * printed slip. */
#ifndef KIOSK_SCREENS_TICKETS_RESULT_PAPER_H
#define KIOSK_SCREENS_TICKETS_RESULT_PAPER_H

#include "kiosk/layout/chrome.h"

/* Whether the ticket's number may be drawn smaller so that it stays on this page. Nothing else on
 * the page is as important. */
enum result_fit { FIT_WHOLE, FIT_SMALLER };

/* With FILL_COLUMN, the panel with the ticket number and QR code takes all the height that is left
 * in the column. */
enum result_fill { FILL_NATURAL, FILL_COLUMN };

struct qr_panel result_make_panel(const struct canvas *canvas, bool is_tight);
/* Returns whether the QR code and the ticket number are shown beside the other content, on every
 * page. A window with little height has no room for them below it. */
bool result_has_number_beside(const struct app *app);
/* Draws the QR code and the ticket number beside the content, and returns the room that is left
 * below them. */
struct box result_put_number_beside(const struct canvas *canvas, struct box *rest);
bool result_has_number(const struct app *app);
void result_put_number(const struct canvas *canvas, struct column *column, enum result_fit fit,
                       enum result_fill fill);
bool result_can_reprint(const struct app *app);
/* Returns the button that prints the slip again. In large type or a wide window, the button goes
 * into the bottom bar, so that it stays on the page with the ticket number. */
struct button result_make_reprint(const struct canvas *canvas);
/* Returns whether the slip is printed or being printed, and what it says is still true. */
bool result_has_good_slip(const struct app *app);
/* Returns whether to offer a station card. The offer's page replaces this one, so the ticket's
 * number must already be on paper. */
bool result_offers_card(const struct app *app);
/* Returns whether the page's heading tells the printing state of the slip. It does in large type,
 * where the ticket number fills the first page of an upright screen. */
bool result_is_slip_in_heading(const struct app *app);
void result_put_slip(const struct canvas *canvas, struct column *column);
bool result_has_trouble(const struct canvas *canvas, const struct column *column);
/* Draws the result for a visitor who gets no slip: first why nothing was printed, then the enlarged
 * panel with the ticket's codes, and then buttons to print again or call staff. */
void result_put_trouble(const struct canvas *canvas, struct column *column);
bool result_is_without_slip(const struct app *app);
void result_put_slip_strip(const struct canvas *canvas, struct column *column);

#endif
