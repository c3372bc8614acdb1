/* What a Chinese input method or a word processor gives in the place of a sign of ASCII. */
#ifndef CORE_PARSE_SIGN_H
#define CORE_PARSE_SIGN_H

#include <stdbool.h>
#include <stdint.h>

enum { SIGN_WIDE_SPACE = 0x3000 };

/* The sign that it looks like or stands for; any other character is its own. */
uint32_t sign_meant(uint32_t point);
/* Marks of direction and the like, which a phone copies with a number. */
bool sign_is_unseen(uint32_t point);

#endif
