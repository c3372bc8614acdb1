/* What was answered, in words. */
#ifndef CHROME_ANSWERS_H
#define CHROME_ANSWERS_H

#include "chrome/canvas.h"

/* In the canvas's language; "" when nothing was answered. */
const char *answer_words(const struct canvas *canvas, const struct request_kind *kind,
                         size_t field);
const char *place_words(const struct canvas *canvas, const struct draft_place *place);
/* "138 **** 6021". */
const char *phone_masked(struct arena *arena, const char *phone);
/* Surname and form of address, or the full name. */
const char *name_words(const struct canvas *canvas);

/* What the draft's series or request kind asks of the visitor; never NULL for a draft begun. */
const struct contact_policy *draft_policy(const struct app *app);

#endif
