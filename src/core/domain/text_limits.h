/* The limits on how much a resident can write, which are the same on every channel. A longer text
 * is refused and never cut. */
#ifndef CORE_DOMAIN_TEXT_LIMITS_H
#define CORE_DOMAIN_TEXT_LIMITS_H

enum {
    MESSAGE_CHARACTERS = 500,
    PERSON_NAME_CHARACTERS = 60,
    PERSON_NAME_SIZE = 4 * PERSON_NAME_CHARACTERS + 1,
    PLACE_WORDS_CHARACTERS = 60,
};

#endif
