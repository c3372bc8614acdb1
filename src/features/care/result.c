#include "features/care/result.h"

#include "base/str.h"

#define CARE_RESULT_WORD(name, word) word,
static const char *const words[] = {CARE_RESULT_LIST(CARE_RESULT_WORD)};
#undef CARE_RESULT_WORD

const char *care_result_word(enum care_result result)
{
    return words[result];
}

int care_result_parse(const char *word)
{
    for (int i = 0; i < CARE_RESULT_COUNT; i++) {
        if (str_equal(words[i], word)) {
            return i;
        }
    }
    return -1;
}

bool care_result_fits(enum care_result result, enum care_way way)
{
    bool is_at_door = way == CARE_BY_VISIT || way == CARE_BY_PATROL;
    switch (result) {
    case CARE_OPEN:
    case CARE_SHUT:
    case CARE_UNSEEN:
        return way == CARE_BY_CURTAIN;
    case CARE_UNANSWERED:
        return way == CARE_BY_CALL;
    case CARE_PHONED:
    case CARE_ELSEWHERE:
    case CARE_AWAY:
    case CARE_HOSPITAL:
    case CARE_HOME:
    case CARE_PLANNED:
        return way != CARE_BY_CURTAIN;
    case CARE_REACHED:
    case CARE_UNREACHED:
    case CARE_EVACUATED:
        /* Only the op `reach`, which records a check on a resident in an emergency, enters these
         * results. */
        return false;
    default:
        return is_at_door;
    }
}

bool care_result_is_contact(int result)
{
    return result == CARE_SEEN || result == CARE_PHONED || result == CARE_REACHED ||
           result == CARE_ELSEWHERE || result == CARE_EVACUATED || result == CARE_MET;
}
