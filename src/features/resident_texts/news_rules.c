/* What a kind of news may replace, and when it may be sent. */
#include "features/resident_texts/news.h"

#include "core/domain/calendar.h"

enum { MORNING_S = 8 * HOUR_S, EVENING_S = 20 * HOUR_S };

bool news_replaces_call(enum news_kind kind)
{
    return kind == NEWS_PLACE_GIVEN || kind == NEWS_SESSION_MOVED || kind == NEWS_SESSION_OFF ||
           kind == NEWS_SESSION_HELD || kind == NEWS_SESSION_RELOCATED;
}

bool news_may_be_neutral(enum news_kind kind)
{
    return kind == NEWS_VISIT_OFF || kind == NEWS_REQUEST_DELAYED || kind == NEWS_REQUEST_REFUSED ||
           kind == NEWS_PLACE_LAPSED || kind == NEWS_REQUEST_FINISHED ||
           kind == NEWS_REQUEST_REFERRED || kind == NEWS_SESSION_RELOCATED ||
           kind == NEWS_REQUEST_NEWS;
}

instant news_daytime_from(instant at)
{
    int32_t second = second_of_instant(at);
    return second >= MORNING_S && second < EVENING_S
               ? at
               : instant_of_day(day_of_instant(at) + (second >= EVENING_S), MORNING_S);
}
