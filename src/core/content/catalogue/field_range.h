/* The limits on the length or size of an answer in a form, and the information that the answer
 * gives. */
#ifndef CORE_CONTENT_CATALOGUE_FIELD_RANGE_H
#define CORE_CONTENT_CATALOGUE_FIELD_RANGE_H

#include "core/content/catalogue/catalogue.h"

/* Returns the maximum length of the field's text answer, in Chinese characters. */
int32_t field_text_most(const struct field *field);

/* Returns whether a free-text answer is within the limit of `most` Chinese characters. The limit
 * measures width, so twice as many letters fit, but never more than MESSAGE_CHARACTERS. A text that
 * fits has at most 4 * most bytes. */
bool field_text_fits(const char *text, int32_t most);
/* Returns how many characters from the start of the text fit within the width of `most` Chinese
 * characters. */
size_t field_text_count_fitting(const char *text, int32_t most);
/* These return the length limit and the text's length in the unit that a reader of the language
 * counts: Chinese characters or letters. */
int32_t field_text_limit(int32_t most, enum lang lang);
int32_t field_text_length(const char *text, int32_t most, enum lang lang);

/* These return the fewest and the most options that an answer to a multiple choice may have. The
 * minimum is never above the maximum. */
int32_t field_choices_least(const struct field *field);
int32_t field_choices_most(const struct field *field);
int32_t field_number_most(const struct field *field);
/* Returns whether the field is the question, in a form for staff notes, that only chooses how
 * urgent the note is. */
bool field_is_only_urgency(const struct request_kind *form, const struct field *field);

#endif
