/* A booking whose holder wants another date of its series, or comes with more or fewer people
 * (改时间, 改人数): what they can have, by the rule that will judge the op. The table of moves
 * (ticket_offers) says whether a change is offered at all. */
#ifndef SERVICE_STAFF_API_HELD_H
#define SERVICE_STAFF_API_HELD_H

#include <stdbool.h>
#include <stddef.h>

#include "base/buf.h"
#include "core/domain/verdict.h"
#include "core/i18n/text.h"
#include "features/booking/free_turns.h"
#include "features/tickets/description.h"
#include "service/staff_api/agenda.h"
#include "service/staff_api/desk.h"

/* Dates that are looked at; those of a room are its hours. */
enum { HELD_DATES_MAX = 24 };

struct held {
    const struct catalogue *catalogue;
    const char *programme, *session;
    const char *state; /* as struct ticket_view has it */
    instant starts_at, ends_at, turn_at;
    int32_t seats;
    bool has_clock;
};

struct held held_from(const struct catalogue *catalogue, const struct ticket_view *view);
/* The next HELD_DATES_MAX dates of its programme and of the alternatives to it. */
struct agenda held_load_dates(const struct held *held, const struct agenda_source *source,
                              struct arena *arena);
/* ACCEPTED: they can have this many seats of that session, which may be the one they have. */
struct verdict held_judge(const struct held *held, const struct session_info *info, int32_t seats,
                          instant now);
/* A few words for a tag that says why held_judge has refused. */
enum msg held_say_refusal(enum reason reason);
/* Whether the session is shown among the other dates. What is full is shown as well: else its day
 * would seem forgotten. Not what cannot be booked yet, nor, of a room's many hours, what is taken.
 */
bool held_lists(const struct held *held, const struct session_info *info, bool is_free);
/* As many as may be asked for: those who come now may be more than content allows today. */
int32_t held_party_most(const struct held *held, const struct series *series);

/* Lists the other turns of its session that the party can have, and returns their number. */
size_t held_list_turns(const struct held *held, const struct taken_turns *taken, instant now,
                       instant out[TURNS_MAX]);

/* Why the party cannot have `seats` people in its own session `info`, or REASON_NONE. With
 * REASON_TURN_GONE it must choose one of `*n` other times. `taken` is NULL if it is not known. */
enum reason held_judge_party(const struct held *held, const struct session_info *info,
                             const struct taken_turns *taken, int32_t seats, instant now,
                             instant times[TURNS_MAX], size_t *n);

/* The same as held_list_turns for another session. */
size_t held_list_turns_of(const struct held *held, const struct session_info *info,
                          const struct taken_turns *taken, instant now, instant out[TURNS_MAX]);

/* All that the holder can choose from on a web page. A list is empty if its move is not offered. */
struct held_choices {
    bool offers_time; /* another turn or date, even if none is free */
    instant *turns;
    size_t turns_n;
    struct held_date {
        const struct session_info *info;
        bool is_free;
        instant *turns; /* If there are any, she chooses the date by one of them. */
        size_t turns_n;
    } dates[HELD_DATES_MAX];
    size_t dates_n;
    bool has_later_dates;
    struct held_party {
        enum reason reason; /* why it is refused, or REASON_NONE */
        instant *turns;     /* It does not fit at her time, but at these. */
        size_t turns_n;
    } * parties; /* of 1, 2 … people */
    int32_t parties_n;
};
/* Hub: the result lies in the reading's arena. */
struct held_choices held_list_choices(struct store *store, const struct ticket_reading *reading);

/* The question “held” of service/staff_api/desk.h, for who may give the ticket's slip to its
 * holder:
 * {"held":{session seats is_changeable is_called_off may_cancel may_rename turns:[TURN_AT…]
 *          dates:[{session starts_at ends_at is_free is_withdrawn turns}…]
 *          parties:[{seats is_free reason turns}…] ends:[ENDS_AT…] has_hours} or null}
 * A date of an alternative programme also has that programme's name, as `zh` and `en`.
 * With `has_hours` the booking has several slots of a room, and a change names the date's end. */
void held_put(const struct desk *desk, const char *ticket, struct buf *out);
/* Whether dates after the HELD_DATES_MAX of this agenda may be open for booking too. */
bool held_has_later_dates(const struct agenda *agenda);

#endif
