#include "core/content/load/on_screen.h"

#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/msg/teams.h"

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
    WORDING(AS_CHOSEN, 0),
    WORDING(DATES_WEEKDAYS, 0),
    WORDING(NO_CHINESE, 0),
    {MSG_FILE_WALL_NEEDS, MSG_ON_SCREEN_WALL_NEEDS, 0},
    {MSG_FILE_OCCASION_TOLD, MSG_ON_SCREEN_OCCASION_TOLD, 0},
    {MSG_CARE_FILE_UNTIL, MSG_ON_SCREEN_CARE_UNTIL, 0},
    {MSG_CARE_FILE_CONSENT, MSG_ON_SCREEN_CARE_CONSENT, 0},
    {MSG_MATCHING_NO_ANSWER, MSG_ON_SCREEN_HELP_ANSWER, 0},
    {MSG_ROSTER_NO_SUCH_COURSE, MSG_ON_SCREEN_NO_COURSE, 0},
    {MSG_SENSOR_IS_OR_BELOW, MSG_ON_SCREEN_IS_OR_BELOW, 0},
    {MSG_CHECK_OVERVIEW_PUBLIC_CONTEST, MSG_ON_SCREEN_PUBLIC_CONTEST, 0},
    {MSG_CHECK_GONE, MSG_ON_SCREEN_GONE, 1},
    {MSG_CHECK_THRESHOLD, MSG_ON_SCREEN_THRESHOLD, 0},
    {MSG_CHECK_FIGURE_KEY, MSG_ON_SCREEN_FIGURE_KEY, 0},
    {MSG_CHECK_FIGURE_AGES, MSG_ON_SCREEN_FIGURE_AGES, 0},
    {MSG_CHECK_FIGURE_SHARE, MSG_ON_SCREEN_FIGURE_SHARE, 0},
    {MSG_CHECK_FIGURE_SECRET, MSG_ON_SCREEN_FIGURE_SECRET, 0},
    {MSG_CHECK_REPORT_ROW, MSG_ON_SCREEN_REPORT_ROW, 0},
    {MSG_CHECK_REPORT_COLUMN, MSG_ON_SCREEN_REPORT_COLUMN, 0},
    {MSG_CHECK_MAP_PICTURE, MSG_ON_SCREEN_MAP_PICTURE, 0},
    {MSG_CHECK_POINT_TWICE, MSG_ON_SCREEN_POINT_TWICE, 1},
    {MSG_CHECK_POINT_NO_GATE, MSG_ON_SCREEN_POINT_NO_GATE, 0},
    {MSG_CHECK_POINT_HERE_TWICE, MSG_ON_SCREEN_POINT_HERE_TWICE, 0},
    {MSG_CHECK_POINT_INSTEAD, MSG_ON_SCREEN_POINT_INSTEAD, 0},
    {MSG_CHECK_POINT_WAY_ODD, MSG_ON_SCREEN_POINT_WAY_ODD, 0},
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
    WORDING(OTHER_TERM, 1),
    WORDING(OTHER_DAYS, 1),
    WORDING(OTHER_HOURS, 3),
    WORDING(FREE_AND_PRICED, 1),
    WORDING(ONE_ANSWER, 0),
    WORDING(SAME_NAME, 1),
    {MSG_STUDIO_EMOJI, MSG_STUDIO_EMOJI, 1},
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
