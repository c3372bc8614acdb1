#include "features/care/whereabouts.h"

#include "base/str.h"
#include "features/residents/people.h"

static const char *const says_words[CARE_SAYS_COUNT] = {"",     "nothing", "still_out",
                                                        "home", "away",    "hospital"};
static const char *const place_words[] = {"home", "away", "hospital", "evacuated"};

const char *care_says_word(enum care_says says)
{
    return says_words[says];
}

enum care_says care_says_parse(const char *word)
{
    for (enum care_says says = 0; says < CARE_SAYS_COUNT; says++) {
        if (str_equal(says_words[says], word)) {
            return says;
        }
    }
    return CARE_SAYS_NOTHING;
}

enum care_says care_find_says(enum care_result result, enum care_place shown)
{
    switch (result) {
    case CARE_SEEN:
    case CARE_PHONED:
    case CARE_REACHED:
        return shown == CARE_AT_HOME ? CARE_SAYS_NOTHING : CARE_SAYS_HOME;
    case CARE_MET:
    case CARE_ELSEWHERE:
        return shown == CARE_IN_HOSPITAL ? CARE_SAYS_HOSPITAL : CARE_SAYS_STILL_OUT;
    case CARE_HOME:
        return CARE_SAYS_HOME;
    case CARE_AWAY:
    case CARE_EVACUATED:
        return CARE_SAYS_AWAY;
    case CARE_HOSPITAL:
        return CARE_SAYS_HOSPITAL;
    case CARE_MOVED:
        return CARE_SAYS_BY_RESULT;
    default:
        return CARE_SAYS_NOTHING;
    }
}

bool care_says_fits(const char *word, enum care_result result)
{
    bool fits = word[0] == '\0';
    for (enum care_place shown = CARE_AT_HOME; shown <= CARE_IS_EVACUATED; shown++) {
        fits =
            fits || str_equal(word, says_words[care_find_says(result, shown)]) ||
            (result == CARE_SEEN && str_equal(word, says_words[care_find_says(CARE_MET, shown)]));
    }
    return fits;
}

const char *care_place_word(enum care_place place)
{
    return place_words[place];
}

int care_place_parse(const char *word)
{
    for (int place = CARE_AT_HOME; place <= CARE_IS_EVACUATED; place++) {
        if (str_equal(place_words[place], word)) {
            return place;
        }
    }
    return -1;
}

int care_find_told_state(int result, enum care_says says)
{
    if (says == CARE_SAYS_BY_RESULT) {
        switch (result) {
        case CARE_SEEN:
        case CARE_HOME:
            return PERSON_HERE;
        case CARE_HOSPITAL:
            return PERSON_IN_HOSPITAL;
        case CARE_MOVED:
            return PERSON_MOVED;
        default:
            return -1;
        }
    }
    if (says == CARE_SAYS_HOME || says == CARE_SAYS_AWAY) {
        return PERSON_HERE;
    }
    return says == CARE_SAYS_HOSPITAL ? PERSON_IN_HOSPITAL : -1;
}
