#include "core/content/catalogue/presence_words.h"

#include "core/i18n/text.h"

struct presence_words presence_say_now(const struct catalogue *catalogue,
                                       const struct station *station, instant now, enum lang lang,
                                       struct arena *arena)
{
    struct station_presence presence = presence_find(catalogue, station, now);
    instant at = presence_find_change(catalogue, station, PRESENCE_THERE, now);
    const char *moment = at == 0 ? NULL
                         : day_of_instant(at) == day_of_instant(now) && presence.is_there
                             ? text_clock(arena, at)
                             : text_moment(arena, lang, at, now);
    if (presence.is_there) {
        return (struct presence_words){true,
                                       moment != NULL
                                           ? text_fmt(arena, lang, MSG_CALL_STAFFED_UNTIL, moment)
                                           : text_get(lang, MSG_CALL_STAFFED),
                                       NULL};
    }
    return (struct presence_words){
        false, text_get(lang, presence.phone.is_on_call ? MSG_ROTA_NOBODY_HERE : MSG_CALL_EMPTY),
        moment != NULL ? text_fmt(arena, lang, MSG_CALL_EMPTY_UNTIL, moment) : NULL};
}
