/* Keeps the wording that an option had when it was chosen, even if the content has since renamed or
 * removed the option. `part` is the part of the request that stores the answer: the unencrypted
 * filing or the personal data. */
#ifndef FEATURES_CONTACTS_KEPT_CHOICE_H
#define FEATURES_CONTACTS_KEPT_CHOICE_H

#include <jansson.h>

#include "features/requests/answers.h"

/* Returns the name that the option `id` had when the resident chose it, or NULL if it was not
 * chosen or still has that name. If several chosen options were renamed and their stored names
 * cannot be told apart, each gets all of them. */
const char *kept_choice_find_words(const struct answer_reader *reader, const struct field *field,
                                   const json_t *part, const char *id);
/* Returns the display text for `list`, a corrected list of chosen options. Options that were chosen
 * before keep the names that they had then. */
const char *kept_choice_say_list(const struct answer_reader *reader, const struct field *field,
                                 const json_t *part, const json_t *list);

#endif
