/* The phone numbers by which visitors are called back: mobile ones, landlines with or without their
 * area code, and foreign ones. Pure. */
#ifndef CORE_DOMAIN_PHONE_H
#define CORE_DOMAIN_PHONE_H

#include <stdbool.h>
#include <stddef.h>

/* PHONE_DIGITS: of a mainland mobile number. PHONE_SIZE: bytes for any, as typed or dialled. */
enum { PHONE_DIGITS = 11, PHONE_SIZE = 20 };

/* A mainland mobile number: digits alone, as many as there have to be. */
bool phone_is_mobile(const char *phone);
/* The digits that are dialled from the station, so that one number is the same however it was
 * written: without spaces, dashes and +86, foreign ones behind 00. False: it is no number, or not
 * whole yet, and out is "". */
bool phone_dial(const char *typed, char out[PHONE_SIZE]);
bool phone_is_whole(const char *typed);
/* How many characters a number that begins so has at most. */
size_t phone_most(const char *typed);
/* How many digits a mobile number still lacks; 0 also where it is another kind, whose length
 * nobody knows. */
size_t phone_lacks(const char *typed);
/* Whether the number can be rung from anywhere in China. Providers of texts and calls
 * reach neither other countries nor a landline without its area code. */
bool phone_is_national(const char *typed);

#endif
