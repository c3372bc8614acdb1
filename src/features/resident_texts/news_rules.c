/* For each kind of message to a resident: which details of the ticket it states, whether a neutral
 * message may replace it, and at what time of day it may be sent. */
#include "core/domain/terms.h"
#include "features/resident_texts/news.h"

#include "core/domain/calendar.h"

constexpr int MORNING_S = 8 * HOUR_S;
constexpr int EVENING_S = 20 * HOUR_S;
/* the latest time of day for the reminder of a short loan that is due at night */
constexpr int LAST_REMINDER_S = 19 * HOUR_S;

unsigned news_find_terms_named(enum news_kind kind)
{
    switch (kind) {
    case NEWS_SESSION_OFF:
        return TERM_OFF;
    case NEWS_SESSION_MOVED:
        return TERM_OFF | TERM_TIME;
    case NEWS_PLACE_GIVEN:
    case NEWS_SESSION_HELD:
        return TERM_OFF | TERM_TIME | TERM_STATE;
    case NEWS_SESSION_RELOCATED:
        return TERM_OFF | TERM_TIME | TERM_PLACE;
    case NEWS_SESSION_RETIMED:
        return TERM_OFF | TERM_TIME | TERM_END;
    case NEWS_VISIT_AGREED:
        return TERM_VISIT | TERM_DUE;
    case NEWS_VISIT_OFF:
        return TERM_VISIT;
    case NEWS_REQUEST_DELAYED:
        return TERM_DUE;
    case NEWS_REQUEST_DONE:
    case NEWS_REQUEST_FINISHED:
    case NEWS_REQUEST_REFUSED:
    case NEWS_REQUEST_REFERRED:
        return TERM_STATE | TERM_VISIT;
    default:
        return 0;
    }
}

bool news_may_be_neutral(enum news_kind kind)
{
    return kind == NEWS_VISIT_OFF || kind == NEWS_REQUEST_DELAYED || kind == NEWS_REQUEST_REFUSED ||
           kind == NEWS_PLACE_LAPSED || kind == NEWS_REQUEST_FINISHED ||
           kind == NEWS_REQUEST_REFERRED || kind == NEWS_SESSION_RELOCATED ||
           kind == NEWS_REQUEST_NEWS || kind == NEWS_SESSION_RETIMED;
}

instant news_daytime_from(instant at)
{
    int32_t second = second_of_instant(at);
    return second >= MORNING_S && second < EVENING_S
               ? at
               : instant_of_day(day_of_instant(at) + (second >= EVENING_S), MORNING_S);
}

instant news_loan_reminder_at(instant lent_at, instant due_at)
{
    day_number eve = day_of_instant(due_at - 1) - 1;
    if (day_of_instant(lent_at) < eve) {
        return instant_of_day(eve, NEWS_REMINDER_S);
    }
    instant at = due_at - HOUR_S;
    return news_daytime_from(at) == at
               ? at
               : instant_of_day(day_of_instant(news_daytime_from(at)) - 1, LAST_REMINDER_S);
}
