/* Tells staff the old and the new value of a holder's correction (correcting.h). */
#ifndef FEATURES_CONTACTS_CORRECTING_WORDS_H
#define FEATURES_CONTACTS_CORRECTING_WORDS_H

#include "core/i18n/text.h"
#include "features/requests/additions.h"

struct correcting_reader {
    struct store *store;
    const struct hub_keys *keys;
    /* the staff member who reads the correction, the same for whom additions_list has listed it */
    const struct member *member;
    /* True if the member has given a reason for reading the details of a colleague's request. */
    bool has_opened;
    enum lang lang;
    struct arena *arena; /* receives personal data */
};

/* Returns the text that staff see for something that a ticket's holder has added: a line for each
 * answer of a correction, or else the holder's message. A staff member sees no more of a personal
 * answer than the request's own page would show. */
const char *correcting_say(const struct correcting_reader *reader, const struct addition *addition);

#endif
