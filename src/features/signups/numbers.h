/* Reads the parts ("pieces") of a sign-up line that have numbers: phones, flats, counts and ages.
 * Each function returns where its piece ends, or NULL if the text begins with no such piece. */
#ifndef FEATURES_SIGNUPS_NUMBERS_H
#define FEATURES_SIGNUPS_NUMBERS_H

#include "core/domain/phone.h"
#include "features/signups/pieces.h"

const char *signup_read_phone(const char *at, char out[PHONE_SIZE]);
const char *signup_read_flat(const char *at, struct signup_piece *out);
/* The next three functions also set the kind and value of *out. */
const char *signup_read_total(const char *at, struct signup_piece *out);
const char *signup_read_companions(const char *at, struct signup_piece *out);
const char *signup_read_age(const char *at, struct signup_piece *out);

#endif
