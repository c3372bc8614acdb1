/* Recognises a search that tells of a crisis, and says what help to offer. The words and rules are
 * in assets/search/crisis.txt, which is compiled into the program, so no content is needed. Nothing
 * is logged or kept. Any thread may call these functions. */
#ifndef SERVICE_SEARCH_CRISIS_H
#define SERVICE_SEARCH_CRISIS_H

#include <stddef.h>

#include "core/i18n/text.h"

enum crisis {
    CRISIS_NONE,
    CRISIS_SELF_HARM,
    CRISIS_ABUSE,
    CRISIS_CHILD_ABUSE,
    CRISIS_ATTACK,
    CRISIS_ILLNESS,
    CRISIS_ACCIDENT,
    CRISIS_RESCUE, /* fire, gas, or a trapped person */
    CRISIS_FUMES,  /* carbon monoxide */
    CRISIS_MISSING,
    CRISIS_FRAUD,
    CRISIS_COUNT
};

/* Every crisis but a fraud may be a danger to somebody's life. */
static inline bool crisis_is_danger(enum crisis crisis)
{
    return crisis != CRISIS_NONE && crisis != CRISIS_FRAUD;
}

/* Returns the first of two crises, unless only the second is a danger. */
static inline enum crisis crisis_pick(enum crisis first, enum crisis second)
{
    return crisis_is_danger(first) || second == CRISIS_NONE ? first : second;
}

/* Finds a crisis in the text, which may be any bytes. It reads only the length of a search;
 * crisis_form.h handles longer texts. */
enum crisis crisis_find(const char *typed);

enum { CRISIS_LINES_MAX = 2 };

struct crisis_help {
    const char *word; /* the name of its section in crisis.txt */
    enum msg title;
    struct crisis_line {
        const char *number;
        enum msg purpose;
    } lines[CRISIS_LINES_MAX];
    size_t lines_len;
    /* The sentence below the phone numbers. The page completes MSG_CRISIS_ALSO_DUTY with the duty
     * phone, MSG_CRISIS_BY_TEXT with the police's SMS number, and MSG_CRISIS_HERE with the
     * address. */
    enum msg note;
    /* Whether the help is shown in red. Bystanders notice red, so the more private crises are shown
     * in calmer colours. */
    bool is_red;
};

/* Returns the phone numbers and advice for a crisis, which must not be CRISIS_NONE. */
const struct crisis_help *crisis_find_help(enum crisis crisis);

#endif
