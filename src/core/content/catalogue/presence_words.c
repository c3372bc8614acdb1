#include "core/content/catalogue/presence_words.h"

#include <string.h>

#include "core/content/catalogue/notices.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/teams.h"
#include "core/i18n/text.h"

struct presence_words presence_say_now(const struct catalogue *catalogue,
                                       const struct station *station, instant now, enum lang lang,
                                       struct arena *arena)
{
    struct station_presence presence = presence_find(catalogue, station, now);
    instant at = presence_find_change(catalogue, station, PRESENCE_THERE, now);
    const char *moment = nullptr;
    if (at != 0) {
        bool leaves_today = day_of_instant(at) == day_of_instant(now) && presence.is_there;
        moment = leaves_today ? text_clock(arena, at) : text_moment(arena, lang, at, now);
    }
    if (presence.is_there) {
        return (struct presence_words){true,
                                       moment != nullptr
                                           ? text_fmt(arena, lang, MSG_CALL_STAFFED_UNTIL, moment)
                                           : text_get(lang, MSG_CALL_STAFFED),
                                       nullptr};
    }
    return (struct presence_words){
        false, text_get(lang, presence.phone.is_on_call ? MSG_ROTA_NOBODY_HERE : MSG_CALL_EMPTY),
        moment != nullptr ? text_fmt(arena, lang, MSG_CALL_EMPTY_UNTIL, moment) : nullptr};
}

instant presence_find_return(const struct catalogue *catalogue, const struct station *station,
                             const struct closure *closure)
{
    instant end = closure->until;
    bool is_door = closure->is_shut && station_find_hours(station, end).week != nullptr;
    enum presence_aspect aspect = is_door ? PRESENCE_OPEN : PRESENCE_THERE;
    return presence_holds_between(catalogue, station, aspect, end, end + 1)
               ? end
               : presence_find_change(catalogue, station, aspect, end);
}

const char *presence_say_return(const struct catalogue *catalogue, const struct station *station,
                                const struct closure *closure, enum lang lang, struct arena *arena)
{
    instant at = presence_find_return(catalogue, station, closure);
    if (at == 0) {
        return nullptr;
    }
    return text_fmt(arena, lang, closure->is_shut ? MSG_CLOSURE_OPENS_AGAIN : MSG_CLOSURE_BACK,
                    text_day(arena, lang, at), text_clock(arena, at));
}

static const char *say_own(struct text text, enum lang lang, struct arena *arena)
{
    return notices_is_untranslated(text, lang)
               ? text_fmt(arena, lang, MSG_NOTICES_IN_CHINESE, text_in(text, lang))
               : text_in(text, lang);
}

/* Returns whether the text contains a phone number. Closure notices written with release 0.8 have
 * one in their text, and the station's night phone must not be shown as a second, different number
 * beside it. */
static bool has_phone_number(const char *text)
{
    constexpr int DIGITS_LEAST = 7;
    int digits = 0;
    for (; *text != '\0' && digits < DIGITS_LEAST; text++) {
        if (*text >= '0' && *text <= '9') {
            digits++;
        } else if (strchr("- ", *text) == nullptr) {
            digits = 0;
        }
    }
    return digits == DIGITS_LEAST;
}

const char *presence_say_closure(const struct catalogue *catalogue, const struct notice *notice,
                                 enum lang lang, struct arena *arena)
{
    const struct station *station = catalogue_find_station(catalogue, notice->station);
    const char *own = say_own(notice->body, lang, arena), *line = "";
    const char *phone = notice->phone[0] != '\0' || station == nullptr || has_phone_number(own)
                            ? notice->phone
                            : station->night_phone;
    const char *const sentences[] = {
        station != nullptr ? presence_say_return(catalogue, station, notice->closure, lang, arena)
                           : nullptr,
        text_is_empty(notice->open)
            ? nullptr
            : text_fmt(arena, lang, MSG_CLOSURE_STAYS_OPEN, say_own(notice->open, lang, arena)),
        strstr(own, phone) == nullptr ? text_fmt(arena, lang, MSG_CLOSURE_RING, phone) : nullptr,
        own[0] != '\0' ? own : nullptr};
    for (size_t i = 0; i < sizeof sentences / sizeof sentences[0]; i++) {
        if (sentences[i] != nullptr) {
            line = line[0] != '\0' ? text_fmt(arena, lang, MSG_CLOSURE_AND_OWN, line, sentences[i])
                                   : sentences[i];
        }
    }
    return line;
}
