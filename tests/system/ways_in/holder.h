/* A test fixture for the holder of a booking: a kiosk, her phone and the staff web page, all on one
 * database. */
#ifndef SYSTEM_WAYS_IN_HOLDER_H
#define SYSTEM_WAYS_IN_HOLDER_H

#include "hub/public/ticket/phone.h"
#include "system/ways_in/kiosk.h"
#include "system/ways_in/web.h"

extern struct phone phone;

struct slip {
    const char *number, *session, *phone;
    const char *link, *qr;
};

void holder_open(void);
/* Closes the scene, checks that a rebuild gives the same tables, and returns the test's exit
 * status. */
int holder_close(void);
/* Moves the clock to this time on the day that is `day` days after WORLD_NOW. Due timers run, and
 * staff sign in again. */
void holder_set_time(int day, int hour, int minute);
instant holder_find_time(int day, int hour, int minute);

/* Returns a phone number that nobody has used yet. */
const char *holder_make_phone(void);
/* Returns the slip of the newest booking, which was made with this phone number. */
struct slip holder_find_slip(const char *number);
/* Staff book the session on the web page for a resident called Wang, whose child is Lele. `more`
 * has further form fields, or is "". */
struct slip holder_book_at_desk(const char *session, int seats, const char *more);
/* Opens a page on the phone, without being held up by any rate limit. */
void holder_open_page(const char *address);
/* Sends the phone's form that contains `mark`, and follows a redirect. Returns false if there is no
 * such form. */
bool holder_send(const char *mark, const char *fields);
/* Returns the form field "sender=NONCE" for the current phone page, where NONCE is that of its form
 * that contains `mark`. By that field a browser later proves that it sent that form. */
const char *holder_find_sender(const char *mark);
/* Reads an SQL expression on the slip's row of `booking`. */
int64_t holder_read_int(const struct slip *slip, const char *expression);
/* Reads one of the booking's personal details. */
const char *holder_read_detail(const struct slip *slip, const char *key);

#endif
