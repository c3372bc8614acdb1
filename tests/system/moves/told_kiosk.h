/* Drives the real screens of an offline kiosk, on the database of the test's kiosk. These functions
 * have a file of their own, because the kiosk's and the hub's test fixtures cannot be declared in
 * one file. */
#ifndef SYSTEM_MOVES_TOLD_KIOSK_H
#define SYSTEM_MOVES_TOLD_KIOSK_H

#include "service/intent/intent.h"

/* The texts that the functions below return stay valid until told_kiosk_close. */
void told_kiosk_open(const struct op_maker *maker, instant now);
void told_kiosk_close(void);
/* Books, and returns the words of the result screen and the slip, or NULL if the kiosk does not
 * offer the booking. */
const char *told_kiosk_book(const char *session, int32_t seats, const char *phone);
/* Scans a slip, and returns whether any page of its screen offers to cancel. */
bool told_kiosk_scan(const char *code);

#endif
