/* Finds the kiosks that have been out of contact, for a warning on a session's list of
 * participants. An offline kiosk confirms places by itself, so the hub's list may lack its
 * bookings. */
#include "core/fleet/trouble.h"
#include "core/i18n/msg/timetable.h"
#include "hub/web/residents/parts.h"
#include "hub/web/residents/residents.h"

struct search {
    const struct turn *turn;
    const struct session_plan *plan;
    instant now;
    struct arena *arena;
    const char *found;
};

static void try_kiosk(void *ctx, const struct fleet_status *status)
{
    struct search *search = ctx;
    const struct session_plan *plan = search->plan;
    enum lang lang = search->turn->lang;
    /* Skip kiosks that cannot hold unsent bookings. One that was in contact after the session has
     * already sent all of them. */
    if (!status->kiosk.is_active ||
        !catalogue_is_for(plan->series->station, status->kiosk.station) ||
        status->last_contact == 0 || search->now - status->last_contact < KIOSK_IN_CONTACT_S ||
        status->last_contact >= plan->ends_at) {
        return;
    }
    const char *one =
        text_fmt(search->arena, lang, MSG_PARTICIPANTS_SILENT,
                 kiosk_name(search->turn->store, search->arena, lang, status->kiosk.id),
                 text_moment(search->arena, lang, status->last_contact, search->now));
    search->found =
        search->found != nullptr ? arena_printf(search->arena, "%s %s", search->found, one) : one;
}

const char *residents_say_silent_kiosks(struct turn *turn, const struct session_plan *plan,
                                        struct arena *arena)
{
    struct search search = {turn, plan, residents_make_desk(turn)->now, arena, nullptr};
    const struct bookable *rules = &plan->series->bookable;
    if (rules->capacity > 0 && search.now >= session_opens_at(rules, plan->starts_at)) {
        fleet_each(turn->store, try_kiosk, &search);
    }
    return search.found;
}
