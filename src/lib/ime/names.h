/* A small model of Chinese personal names: a surname, followed by the characters of a given name.
 * It is constant once it is made. */
#ifndef LIB_IME_NAMES_H
#define LIB_IME_NAMES_H

#include <stddef.h>
#include <stdint.h>

struct name_model;

/* The value of `history` (see name_model_follow) before a name's first character. After that,
 * `history` is the previous character, or 0 if that is unknown. */
enum { NAME_MODEL_START = 1 };

/* Builds the model from a text that lists given names, then "=", then surnames. Earlier entries
 * count as more common. */
void name_model_create(const char *text, size_t len, struct name_model **out);
void name_model_destroy(struct name_model *model);
/* Returns the probability that the word follows *history, and moves *history past it. It is 0 if
 * one of its characters is not listed. */
float name_model_follow(const struct name_model *model, uint32_t *history, const char *word,
                        size_t len);

#endif
