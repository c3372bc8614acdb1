/* Translates into English the common short texts ("stock answers") that staff type in Chinese when
 * they edit content, such as 免费 (free), 二楼活动室 (activity room upstairs) or 每人10元 (10 yuan
 * each). The table is assets/lang/stock_answers.tsv. A text is translated only if the table
 * accounts for every character of it, so that no condition or exception is lost. The functions are
 * pure. */
#ifndef CORE_I18N_STOCK_ANSWERS_H
#define CORE_I18N_STOCK_ANSWERS_H

#include <stddef.h>

#include "base/arena.h"

/* Returns the English for a typed Chinese text, or "" if the table cannot translate all of it. The
 * text may list several phrases, separated by punctuation or line breaks. */
const char *stock_answers_translate(const char *chinese, struct arena *arena);

/* The types of the translation table that is generated from assets/lang/stock_answers.tsv. */
enum stock_group {
    STOCK_SEPARATOR,
    STOCK_NUMBER,
    STOCK_EVENT,
    STOCK_PLACE,
    STOCK_COST,
    STOCK_PEOPLE,
    STOCK_THING,
    STOCK_OTHER
};
struct stock_answer {
    enum stock_group group;
    const char *chinese, *english;
};
extern const struct stock_answer stock_answers[];
extern const size_t stock_answers_len;

#endif
