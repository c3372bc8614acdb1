#include "kiosk/layout/destination.h"

/* Maps each kind of content to the screen that shows it. SCREEN_HOME means that the kind has no
 * screen. */
static const enum screen_id screens[CONTENT_KIND_COUNT] = {
    [CONTENT_SERVICE] = SCREEN_SERVICE,   [CONTENT_SERIES] = SCREEN_SERIES,
    [CONTENT_ROOM] = SCREEN_ROOM,         [CONTENT_REQUEST] = SCREEN_REQUEST,
    [CONTENT_SUPPLY] = SCREEN_SUPPLY,     [CONTENT_LENDABLE] = SCREEN_THING,
    [CONTENT_AMENITY] = SCREEN_AMENITY,   [CONTENT_PAGE] = SCREEN_PAGE,
    [CONTENT_PLAN] = SCREEN_PLAN,         [CONTENT_TEAM] = SCREEN_TEAM,
    [CONTENT_QUEUE] = SCREEN_QUEUES,      [CONTENT_NOTICE] = SCREEN_NOTICES,
    [CONTENT_STATION] = SCREEN_ELSEWHERE,
};

static const struct action function_actions[FUNCTION_COUNT] = {
    [FUNCTION_TICKETS] = {ACT_GO, SCREEN_TICKETS, ""},
    [FUNCTION_CALL] = {ACT_CALL, 0, nullptr},
    [FUNCTION_LARGE] = {ACT_LARGE, 0, nullptr},
    [FUNCTION_SPEAK] = {ACT_SPEAK, 0, nullptr},
    [FUNCTION_LOUDER] = {ACT_VOLUME, 1, nullptr},
    [FUNCTION_QUIETER] = {ACT_VOLUME, -1, nullptr},
    [FUNCTION_THEME] = {ACT_THEME, 0, nullptr},
    [FUNCTION_REACH] = {ACT_REACH, 0, nullptr},
    [FUNCTION_END] = {ACT_END, 0, nullptr},
    [FUNCTION_LANG] = {ACT_LANG, 0, nullptr},
    [FUNCTION_CARD] = {ACT_CARD_BEGIN, 0, nullptr},
    [FUNCTION_NOTICES] = {ACT_GO, SCREEN_NOTICES, ""},
    [FUNCTION_ACTIVITIES] = {ACT_GO, SCREEN_ACTIVITIES, ""},
    [FUNCTION_LENDING] = {ACT_GO, SCREEN_LENDING, ""},
    [FUNCTION_SUPPLIES] = {ACT_GO, SCREEN_SUPPLIES, ""},
    [FUNCTION_ERRANDS] = {ACT_GO, SCREEN_ERRANDS, ""},
    [FUNCTION_MY_DATA] = {ACT_GO, SCREEN_MY_DATA, ""},
    [FUNCTION_HOURS] = {ACT_GO, SCREEN_OPENING, ""},
    [FUNCTION_PUBLIC_BOARD] = {ACT_GO, SCREEN_PUBLIC_BOARD, ""},
};

struct action destination_find_action(const struct destination *to)
{
    switch (to->kind) {
    case LEADS_TO_OBJECT:
        return screens[to->of] != SCREEN_HOME ? (struct action){ACT_GO, screens[to->of], to->id}
                                              : (struct action){};
    case LEADS_TO_SESSION:
        return (struct action){ACT_GO, SCREEN_SESSION, to->id};
    case LEADS_TO_FORM:
        return (struct action){ACT_GO, SCREEN_FORM, to->id};
    case LEADS_TO_FUNCTION:
        if (to->function == FUNCTION_PUBLIC_BOARD && to->id != nullptr) {
            return (struct action){ACT_GO, SCREEN_PUBLIC_BOARD, to->id};
        }
        return function_actions[to->function];
    case LEADS_ON:
        return (struct action){.kind = ACT_NEXT};
    case LEADS_TO_CALL:
    case LEADS_NOWHERE:
        break;
    }
    return (struct action){};
}
