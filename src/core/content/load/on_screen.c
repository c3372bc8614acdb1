#include "core/content/load/on_screen.h"

#define WORDING(name, arguments)                                                                   \
    {                                                                                              \
        MSG_FILE_##name, MSG_ON_SCREEN_##name, arguments                                           \
    }

static const struct screen_wording wordings[] = {
    /* Errors. */
    WORDING(NEEDS_CHECK_IN, 0),
    WORDING(NO_CAPACITY, 1),
    WORDING(QUEUE_WHEN, 0),
    WORDING(COLLECTED, 0),
    WORDING(GUESTS, 0),
    WORDING(REF_MISSING, 0),
    WORDING(WAY, 0),
    WORDING(GROUP_TWICE, 0),
    WORDING(MOVED_TWICE, 0),
    WORDING(ID_IN_LIST, 1),
    WORDING(COUNTED, 0),
    WORDING(DAYS_HOURS, 0),
    WORDING(BELOW_MIN, 1),
    WORDING(NO_URGENCY, 0),
    WORDING(NO_ANSWER_BEFORE, 0),
    WORDING(NO_ANSWER, 0),
    WORDING(WHAT_WHERE, 0),
    WORDING(JOINABLE, 0),
    WORDING(DATES_WEEKDAYS, 0),
    WORDING(NO_CHINESE, 0),
    /* Warnings. */
    WORDING(SHORT_MONTHS, 1),
    WORDING(SWAPPED, 0),
    WORDING(MOBILE, 1),
    WORDING(ALL_PAST, 0),
    WORDING(YEAR_SLIP, 1),
    WORDING(LONG, 2),
    WORDING(CARD_OLD, 1),
    WORDING(NO_HOLIDAYS, 0),
    WORDING(TWIN_TERMS, 1),
};

const struct screen_wording *on_screen_find(enum msg in_file)
{
    for (size_t i = 0; i < sizeof wordings / sizeof wordings[0]; i++) {
        if (wordings[i].in_file == in_file) {
            return &wordings[i];
        }
    }
    return NULL;
}
