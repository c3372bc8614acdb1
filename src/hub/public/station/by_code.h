/* /S/STATION/mine/code opens a ticket by its short code.
 *
 * Anybody on the internet can guess here, so the code counts only together with the ticket's phone
 * number or its receipt's number. It leads to the page that its copy's QR code opens. */
#ifndef HUB_PUBLIC_STATION_BY_CODE_H
#define HUB_PUBLIC_STATION_BY_CODE_H

#include "hub/public/station/station.h"

#define BY_CODE_WORD "code"

/* by_code_put_row writes a card that links to the page on which a visitor opens a ticket by typing
 * its short code. by_code_show shows that page. */
void by_code_put_row(struct station_visit *page);
enum route_next by_code_show(struct station_visit *page);

#endif
