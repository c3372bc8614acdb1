/* Checks whether the text of a spreadsheet cell is the kind of value that its column should hold.
 * Private to this folder. */
#ifndef FEATURES_ERRANDS_SHAPE_H
#define FEATURES_ERRANDS_SHAPE_H

#include "base/arena.h"

enum errand_shape {
    SHAPE_FITS,
    SHAPE_OTHER,      /* The text is something else, or cannot be recognised. */
    SHAPE_SEVERAL,    /* The text holds other facts too. */
    SHAPE_LACKS_ZERO, /* The text is a phone number that has lost its leading 0. */
    SHAPE_REFERS,     /* The text refers to another row or to a file. */
    SHAPE_UNSETTLED,  /* The text speaks of a change, or is provisional. */
};

/* Returns how a non-empty text fits a column with this role (roles.h). The caller must already have
 * added the unit to a bare number. */
enum errand_shape errand_shape_check(int role, const char *text, struct arena *arena);
/* Whether the text is only a number, a phone number, a period, a fee or opening hours. */
bool errand_shape_is_value(const char *text, struct arena *arena);
/* Returns whether the text is a single circled number, such as ①. */
bool errand_shape_is_circled(const char *text);
/* Whether the text is a short code, such as the A01 of a counter. */
bool errand_shape_is_code(const char *text, struct arena *arena);
/* Whether the text is a number or a range of numbers. */
bool errand_shape_is_number(const char *text, struct arena *arena);
/* Returns the part of the text from its first phone number to its last, or "". With `must_be_one`,
 * it also returns "" if the text has several phone numbers or mentions complaints. */
const char *errand_shape_take_phone(const char *text, bool must_be_one, struct arena *arena);

#endif
